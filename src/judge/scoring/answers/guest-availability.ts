/** Decides the third answer of a result: do the guests stay available to their users, and which failures stop them? */
import {type Finding, isOfCheck, isOpenFinding, isFatal} from '../findings/read.ts';
import type {CheckResult, Result} from '../result.types.ts';
import type {AnswerInput, Unworded} from './answers.types.ts';
import {findFailedSplitBrainCheck} from './quorum.ts';
import type {GuestsAnswer} from './schema.ts';
import {
	type AnswerState,
	decideStateAndMark,
	findDenyingFinding,
	findLeadingQuestion,
	isUnformed,
	keepWorstRows,
	qualifyYes,
} from './state-and-mark.ts';
import {isAccessUnchecked} from './unchecked-access.ts';
import {withoutRedundantDaemons} from '../../../outcome/words/failure-names.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {countLostGuests, isWithoutHa, takesGuests} from '../../../outcome/rows.ts';
import {countSilentlyLostGuests} from '../../../outcome/weights.ts';
import {findInterruption, type Interruption, isLowerBound} from '../../../outcome/fates.ts';
import {readCheckFigures} from '../../checks/_figures.ts';

type Users = NonNullable<Result['users']>;

type GuestFacts = {
	readonly users: Users;
	/** The rows of the impact table in which users lose guests. */
	readonly stopping: readonly Row[];
	/** The findings that bear on this answer, the most severe first. */
	readonly behind: readonly Finding[];
	/** How many guests stay down with their node because they have no HA. */
	readonly withoutHa: number;
};

/** A failure may block for its lost quorum, and stop only guests that are allowed to stay down. Its finding then has no bearing on this answer. */
export const withoutQuorumBlockers = (judged: AnswerInput): AnswerInput => ({
	...judged,
	findings: judged.findings.filter(
		finding =>
			!isFatal(finding) ||
			isOfCheck(finding) ||
			finding.failures.length === 0 ||
			finding.questions.join() !== 'quorum',
	),
});

export function decideGuestsAnswer(
	whole: AnswerInput,
	{users, guestsWithoutHa}: {readonly users: Users; readonly guestsWithoutHa: number},
): Unworded<GuestsAnswer> {
	const judged = withoutQuorumBlockers(whole);
	const stopping = judged.consequences.filter(takesGuests);
	const behind = findingsBehind(judged, stopping).filter(
		// In a design without guests, only two findings matter here: that it has none, and that the cluster does not form.
		({id}) => users.guests > 0 || id === 'gap:guests' || id === 'cluster-forms',
	);
	const withoutHa = stopping.some(isWithoutHa) ? guestsWithoutHa : 0;
	const state = stateOf(judged, {users, stopping, behind, withoutHa});
	const isRefuted = !isUnformed(judged) && judged.silentFailures.some(countSilentlyLostGuests);
	const recovery = findRecovery(judged, behind);
	const isBounded = recovery?.restarts === true && !isLowerBound(recovery);
	return {
		...qualifyYes(decideStateAndMark(state, behind), isRefuted),
		...(isAccessUnchecked(judged) && {isAccessUnchecked: true}),
		exceptions: stopping.map(({id}) => id),
		restartWithinS: isBounded ? Math.ceil(recovery.lastsMs / 1000) : null,
		withoutHa,
	};
}

/** Lists the findings that bear on this answer. A mere note about other failures is left out, such as the one that the users' own switch can fail. */
function findingsBehind(judged: AnswerInput, stopping: readonly Row[]): readonly Finding[] {
	const exceptions = new Set(
		judged.consequences.flatMap(row =>
			stopping.includes(row) || row.status === 'unclear' ? row.id : [],
		),
	);
	return judged.findings.filter(
		finding =>
			finding.failures.some(id => exceptions.has(id)) ||
			(finding.questions.includes('users') &&
				(isOpenFinding(finding) || finding.failures.length === 0)),
	);
}

/**
 * Finds the interruption from which guests recover by themselves: a restart, or else a pause. Returns `null` if there is none or if none may be
 * promised, which is when a check denies the answer, or the loss of some node leaves guests with HA down.
 */
export function findRecovery(judged: AnswerInput, behind: readonly Finding[]): Interruption | null {
	const {consequences, checks} = judged;
	const isDenied =
		findDenyingFinding(behind) !== undefined ||
		findFailedSplitBrainCheck(checks)?.gate === true ||
		consequences.some(row => row.part === 'node' && takesGuests(row) && !isWithoutHa(row));
	const rows = consequences.filter(row => !takesGuests(row) || isWithoutHa(row));
	return isDenied
		? null
		: (findInterruption(rows, 'restarted') ?? findInterruption(rows, 'paused'));
}

/** The check which shows that users cannot reach some guests on their own nodes, before anything fails. */
export const findUnreachedCheck = ({checks}: AnswerInput): CheckResult | undefined =>
	checks.find(
		check =>
			check.id === 'users-reach-services' &&
			check.status === 'fail' &&
			readCheckFigures(check).unreachedAtHome !== 0,
	);

/** The state by the failures and the open questions alone. `decideStateAndMark` makes it worse if a finding blocks. */
function stateOf(judged: AnswerInput, facts: GuestFacts): AnswerState {
	const {users, behind} = facts;
	if (isUnformed(judged) || (users.guests > 0 && findUnreachedCheck(judged) !== undefined)) {
		return 'no';
	}
	const isOpen = judged.consequences.length === 0 || findLeadingQuestion(behind) !== undefined;
	return users.guests === 0 || isOpen ? 'unknown' : stateFromFailures(judged, facts);
}

function stateFromFailures(judged: AnswerInput, facts: GuestFacts): AnswerState {
	const {withoutHa} = facts;
	if (findFailedSplitBrainCheck(judged.checks)?.gate === true || costsMoreThanNode(judged, facts)) {
		return 'partly';
	}
	return withoutHa === 0 ? 'yes' : 'partly';
}

/** Whether a failure takes every guest, or has a more severe finding than the loss of a node without HA. */
function costsMoreThanNode(judged: AnswerInput, {stopping, users}: GuestFacts): boolean {
	const others = withoutRedundantDaemons(stopping).filter(row => !isWithoutHa(row));
	return (
		keepWorstRows(judged, others).some(row => countLostGuests(row) === users.guests) ||
		(others.length > 0 && !keepWorstRows(judged, stopping).some(isWithoutHa))
	);
}
