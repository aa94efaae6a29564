/** What the findings behind an answer make of its state and its mark. */
import type {Row} from '../../impact/index.ts';
import {isFatal} from '../findings/draft.ts';
import {isGap} from '../findings/of-gaps.ts';
import {
	DISK_TIMEOUT,
	doubtTitle,
	type Finding,
	findingsByFailure,
	isOfCheck,
	isOpen,
	titleAsClause,
	type WithFindings,
} from '../findings/read.ts';
import {STATES} from '../findings/schema.ts';
import type {Result} from '../result.types.ts';
import type {Answer} from './schema.ts';

type Question = Finding['questions'][number];

export type State = Answer['state'];

export type UnwordedAnswer = Omit<Answer, 'text'>;

/** A sentence that gives a failed check as the reason keeps its id, so that a later answer need not repeat it. */
export type Sentence = string | {readonly text: string; readonly deniedBy: string};

export type Sentences = readonly (Sentence | null)[];

/** The answers that the reader has seen already, by their question. */
export type EarlierAnswers = Readonly<Record<string, Answer | undefined>>;

/** The findings that bear on a question, the gravest first. */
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

/**
 * Decides an answer by the first line that applies. `state` is what its figures and failures give by themselves.
 *
 *   a finding blocks                                 no        ✕
 *   a mandatory check or the answer itself is open   unknown   ?   (a certain no stays a no)
 *   a finding is to decide                                     !
 *   there is an exception                                      ○
 *   there is none                                    yes       ✓
 */
export function standingOf(state: State, behind: readonly Finding[]): UnwordedAnswer {
	const findings = behind.map(({id}) => id);
	if (behind.some(isFatal)) {
		return {state: 'no', mark: 'fail', findings};
	}
	if (state === 'unknown' || behind.some(one => one.state === 'blocks')) {
		return {state: state === 'no' ? state : 'unknown', mark: 'unknown', findings};
	}
	if (state === 'yes' && !behind.some(isOpen)) {
		return {state, mark: 'pass', findings: []};
	}
	return {
		state: state === 'no' ? state : 'partly',
		mark: behind.some(isOpen) ? 'risk' : 'accepted',
		findings,
	};
}

/** The failed check that these sentences give as their reason. */
export const findDenial = (sentences: Sentences): string | undefined =>
	sentences.find(sentence => sentence !== null && typeof sentence !== 'string')?.deniedBy;

/** Adds the words, which are chosen after the state so that they cannot contradict it. */
export function worded(
	standing: UnwordedAnswer,
	sentences: Sentences,
	earlier: EarlierAnswers = {},
): Answer {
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
	return {...standing, text: texts.join(' '), ...(deniedBy !== undefined && {deniedBy})};
}

/** The gravest finding in which a check denies an answer, whatever the table of failures shows. */
export const denialAmong = (behind: readonly Finding[]): Finding | undefined =>
	behind.find(finding => isOpen(finding) && isOfCheck(finding) && finding.unanswered !== true);

export function notAssured(finding: Finding): Sentence {
	const text = `Not assured: ${titleAsClause(finding)}.`;
	if (isOfCheck(finding)) {
		return {text, deniedBy: finding.id};
	}
	return finding.id === DISK_TIMEOUT ? text : `Not assured if ${finding.title} fails.`;
}

/** Says which claim is open. */
export function notConfirmed(finding: Finding): string {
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

/** Of some failures, those that belong to the findings of the gravest state. */
export function gravestOf(judged: WithFindings, rows: readonly Row[]): readonly Row[] {
	const findings = findingsByFailure(judged);
	const rankOf = ({id}: Row): number => STATES.indexOf(findings.get(id)?.state ?? 'note');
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

/** The open question that an answer begins with, unless a known flaw is at least as grave. */
export function leadingQuestion(behind: readonly Finding[]): Finding | undefined {
	const [gravest] = behind.filter(isOpen);
	return gravest?.unanswered === true && !behind.some(isFatal) ? gravest : undefined;
}

/** The answer for a design without a table of failures. A flaw that keeps the cluster from starting is a no. */
export function withoutTable(behind: readonly Finding[]): Sentence {
	const flaw = behind.find(isFatal);
	return flaw === undefined ? 'Unknown: no failure was judged.' : notAssured(flaw);
}

/** Names the gravest open finding, for an answer that is no yes although no failure in the table speaks against it. */
export function gravestSentence(behind: readonly Finding[]): Sentence | null {
	const gravest = behind.find(isOpen);
	if (gravest === undefined) {
		return null;
	}
	return gravest.unanswered === true ? notConfirmed(gravest) : notAssured(gravest);
}

/** Beside a flaw that blocks, an answer leaves the failures that need no decision to the table. */
export function isOutweighed(
	judged: WithFindings,
	rows: readonly Row[],
	behind: readonly Finding[],
): boolean {
	const [gravest] = gravestOf(judged, rows);
	return gravest !== undefined && toleratedText(judged, gravest) !== null && behind.some(isFatal);
}
