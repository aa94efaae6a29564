/**
 * Derives an answer's state (yes, partly, unknown, no) and its mark (what it does to the verdict) from the findings that bear on it. Those findings
 * are called `behind` throughout, and come with the most severe first.
 */
import {
	findCheckWith,
	type Finding,
	findingsByFailure,
	isOfCheck,
	isOpenFinding,
	type WithFindings,
	isFatal,
	isGap,
	isBlocker,
} from '../findings/read.ts';
import {FINDING_STATES} from '../findings/schema.ts';
import type {Result} from '../result.types.ts';
import type {StoredAnswer} from './schema.ts';
import type {Row} from '../../../outcome/row.schema.ts';

type Question = Finding['questions'][number];

export type AnswerState = StoredAnswer['state'];

type UnwordedAnswer = Omit<StoredAnswer, 'text'>;

/** The findings that bear on a question, the most severe first. */
export const findingsOn = (judged: WithFindings, question: Question): readonly Finding[] =>
	judged.findings.filter(({questions}) => questions.includes(question));

export const isUnformed = (judged: Pick<WithFindings, 'checks'>): boolean =>
	findCheckWith(judged, 'cluster-forms', 'fail') !== undefined;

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
 * An answer has the mark of its worst finding, by the first line that applies. `state` is what its figures and failures give by themselves.
 *
 *   a finding blocks                                        no        ✕
 *   an open finding blocks, or the answer itself is open    unknown   ?   (a certain no stays a no)
 *   only gaps in the design are to decide                   unknown   ?
 *   a finding is to decide                                            !
 *   there is an exception                                             ○
 *   there is none                                           yes       ✓
 */
export function decideStateAndMark(state: AnswerState, behind: readonly Finding[]): UnwordedAnswer {
	const findings = behind.map(({id}) => id);
	const open = behind.filter(isOpenFinding);
	if (behind.some(isFatal)) {
		return {state: 'no', mark: 'fail', findings};
	}
	if (state === 'unknown' || behind.some(isBlocker) || (open.length > 0 && open.every(isGap))) {
		return {state: state === 'no' ? state : 'unknown', mark: 'unknown', findings};
	}
	if (state === 'yes' && open.length === 0) {
		return {state, mark: 'pass', findings: []};
	}
	return {
		state: state === 'no' ? state : 'partly',
		mark: open.length > 0 ? 'risk' : 'accepted',
		findings,
	};
}

/** Turns a yes into `partly` if a part that fails with its links up refutes it. The mark stays, because the verdict is not affected. */
export const qualifyYes = (answer: UnwordedAnswer, isRefuted: boolean): UnwordedAnswer =>
	answer.state === 'yes' && isRefuted ? {...answer, state: 'partly'} : answer;

/** Finds the most severe open finding in which a failed check denies an answer, whatever the impact table shows. */
export const findDenyingFinding = (behind: readonly Finding[]): Finding | undefined =>
	behind.find(
		finding => isOpenFinding(finding) && isOfCheck(finding) && finding.unanswered !== true,
	);

/** Keeps those rows whose findings have the most severe state. For example, if one row blocks, the rows that are only to decide are dropped. */
export function keepWorstRows(judged: WithFindings, rows: readonly Row[]): readonly Row[] {
	const findings = findingsByFailure(judged);
	const rankOf = ({id}: Row): number => FINDING_STATES.indexOf(findings.get(id)?.state ?? 'note');
	const rank = Math.min(...rows.map(rankOf));
	return rows.filter(row => rankOf(row) === rank);
}

/** The unanswered finding that an answer begins with. Returns `undefined` if a known flaw is at least as severe. */
export function findLeadingQuestion(behind: readonly Finding[]): Finding | undefined {
	const [worst] = behind.filter(isOpenFinding);
	return worst?.unanswered === true && !behind.some(isFatal) ? worst : undefined;
}
