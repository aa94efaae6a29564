/**
 * Derives an answer's state (yes, partly, unknown, no) and its mark (what it does to the verdict) from the findings that bear on it. Those findings
 * are called `behind` throughout, and come with the most severe first. The sentences that all three answers share are here too.
 */
import type {Row} from '../../impact/index.ts';
import {isFatal} from '../findings/draft.ts';
import {isGap} from '../findings/of-gaps.ts';
import {
	DISK_TIMEOUT,
	doubtTitle,
	type Finding,
	findingsByFailure,
	isOfCheck,
	isOpenFinding,
	titleAsClause,
	type WithFindings,
} from '../findings/read.ts';
import {FINDING_STATES} from '../findings/schema.ts';
import type {Result} from '../result.types.ts';
import type {StoredAnswer} from './schema.ts';

type Question = Finding['questions'][number];

export type AnswerState = StoredAnswer['state'];

export type UnwordedAnswer = Omit<StoredAnswer, 'text'>;

/** A sentence that gives a failed check as the reason keeps its id, so that a later answer need not repeat it. */
export type AnswerSentence = string | {readonly text: string; readonly deniedBy: string};

export type AnswerSentences = readonly (AnswerSentence | null)[];

/** The answers that the reader has seen already, by their question. */
export type EarlierAnswers = Readonly<Record<string, StoredAnswer | undefined>>;

/** The findings that bear on a question, the most severe first. */
export const findingsOn = (judged: WithFindings, question: Question): readonly Finding[] =>
	judged.findings.filter(({questions}) => questions.includes(question));

export const isUnformed = ({checks}: Pick<WithFindings, 'checks'>): boolean =>
	checks.some(({id, status}) => id === 'cluster-forms' && status === 'fail');

/** Whether nothing shows on which side of 2 ms the round trips lie. */
export const isLatencyUnknown = ({
	answers,
	storageLatency,
}: Partial<Pick<Result, 'answers' | 'storageLatency'>>): boolean =>
	(answers?.latency ?? storageLatency)?.state === 'unknown';

/** Whether an answer is unknown, or leaves open whether users reach the guests. In a forecast, that includes what only a run can show. */
export const hasUnknownAnswer = ({
	answers,
	storageLatency,
}: Pick<Result, 'answers' | 'storageLatency'>): boolean =>
	[answers.latency, answers.quorum, answers.guests, storageLatency].some(
		answer => answer?.mark === 'unknown',
	) || answers.guests?.isAccessUnchecked === true;

/**
 * Decides an answer by the first line that applies. `state` is what its figures and failures give by themselves.
 *
 *   a finding blocks                                 no        ✕
 *   a mandatory check or the answer itself is open   unknown   ?   (a certain no stays a no)
 *   a finding is to decide                                     !
 *   there is an exception                                      ○
 *   there is none                                    yes       ✓
 */
export function decideStateAndMark(state: AnswerState, behind: readonly Finding[]): UnwordedAnswer {
	const findings = behind.map(({id}) => id);
	if (behind.some(isFatal)) {
		return {state: 'no', mark: 'fail', findings};
	}
	if (state === 'unknown' || behind.some(finding => finding.state === 'blocks')) {
		return {state: state === 'no' ? state : 'unknown', mark: 'unknown', findings};
	}
	if (state === 'yes' && !behind.some(isOpenFinding)) {
		return {state, mark: 'pass', findings: []};
	}
	return {
		state: state === 'no' ? state : 'partly',
		mark: behind.some(isOpenFinding) ? 'risk' : 'accepted',
		findings,
	};
}

/** The failed check that these sentences give as their reason. */
export const findDenial = (sentences: AnswerSentences): string | undefined =>
	sentences.find(sentence => sentence !== null && typeof sentence !== 'string')?.deniedBy;

/**
 * Adds the text to an answer whose state is decided, so that the two cannot contradict each other. If the first sentence blames a check that an
 * earlier answer has blamed already, it is shortened: `Not assured, for the same reason as quorum.`
 */
export function addAnswerText(
	unworded: UnwordedAnswer,
	sentences: AnswerSentences,
	earlier: EarlierAnswers = {},
): StoredAnswer {
	const present = sentences.filter(sentence => sentence !== null);
	const deniedBy = findDenial(sentences);
	const texts = present.map((sentence, index) => {
		if (typeof sentence === 'string') {
			return sentence;
		}
		const question = Object.keys(earlier).find(
			name => earlier[name]?.deniedBy === sentence.deniedBy,
		);
		return index === 0 && question !== undefined
			? `Not assured, for the same reason as ${question}.`
			: sentence.text;
	});
	return {...unworded, text: texts.join(' '), ...(deniedBy !== undefined && {deniedBy})};
}

/** Finds the most severe open finding in which a failed check denies an answer, whatever the impact table shows. */
export const findDenyingFinding = (behind: readonly Finding[]): Finding | undefined =>
	behind.find(
		finding => isOpenFinding(finding) && isOfCheck(finding) && finding.unanswered !== true,
	);

export function describeNotAssured(finding: Finding): AnswerSentence {
	const text = `Not assured: ${titleAsClause(finding)}.`;
	if (isOfCheck(finding)) {
		return {text, deniedBy: finding.id};
	}
	return finding.id === DISK_TIMEOUT ? text : `Not assured if ${finding.title} fails.`;
}

/** The sentence for a finding without an answer. It says what is unknown. */
export function describeUnconfirmed(finding: Finding): string {
	if (finding.id === DISK_TIMEOUT) {
		return `Unknown: ${titleAsClause(finding)}.`;
	}
	if (isGap(finding)) {
		return `Unknown ${finding.title}.`;
	}
	return isOfCheck(finding)
		? `${doubtTitle(finding.title)}.`
		: `Unknown if ${finding.title} fails.`;
}

/** Keeps those rows whose findings have the most severe state. For example, if one row blocks, the rows that are only to decide are dropped. */
export function keepWorstRows(judged: WithFindings, rows: readonly Row[]): readonly Row[] {
	const findings = findingsByFailure(judged);
	const rankOf = ({id}: Row): number => FINDING_STATES.indexOf(findings.get(id)?.state ?? 'note');
	const rank = Math.min(...rows.map(rankOf));
	return rows.filter(row => rankOf(row) === rank);
}

/** Returns ` (accepted)` if the owner has accepted all these failures, ` (allowed)` if none is left to decide, and otherwise `null`. */
export function toleratedText(judged: WithFindings, ...rows: readonly Row[]): string | null {
	const byFailure = findingsByFailure(judged);
	const findings = rows.map(({id}) => byFailure.get(id));
	if (!findings.every(finding => finding?.state === 'accepted' || finding?.state === 'note')) {
		return null;
	}
	return findings.every(finding => finding?.accepted?.by === 'design')
		? ' (accepted)'
		: ' (allowed)';
}

/** The unanswered finding that an answer begins with. Returns `undefined` if a known flaw is at least as severe. */
export function findLeadingQuestion(behind: readonly Finding[]): Finding | undefined {
	const [worst] = behind.filter(isOpenFinding);
	return worst?.unanswered === true && !behind.some(isFatal) ? worst : undefined;
}

/** The answer for a design without a table of failures. A flaw that keeps the cluster from starting is a no. */
export function answerWithoutTable(behind: readonly Finding[]): AnswerSentence {
	const flaw = behind.find(isFatal);
	return flaw === undefined ? 'Unknown: no failure was judged.' : describeNotAssured(flaw);
}

/** Words the most severe open finding, for an answer that is not a yes although no failure in the table speaks against it. */
export function describeWorstFinding(behind: readonly Finding[]): AnswerSentence | null {
	const worst = behind.find(isOpenFinding);
	if (worst === undefined) {
		return null;
	}
	return worst.unanswered === true ? describeUnconfirmed(worst) : describeNotAssured(worst);
}

/** Whether an answer should leave these failures unmentioned: they are accepted or allowed, and another flaw blocks the design. */
export function isOutweighed(
	judged: WithFindings,
	rows: readonly Row[],
	behind: readonly Finding[],
): boolean {
	const [worst] = keepWorstRows(judged, rows);
	return worst !== undefined && toleratedText(judged, worst) !== null && behind.some(isFatal);
}
