/** Judges a command in the background by what it did after the last change, because what it did before shows nothing about that. */
import type {CommandClaim} from '../../interface/expectation.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {BackgroundJob} from '../lab.ts';
import {type CommandOutcome, answerOf, matches} from './answer.ts';
import {ofKind} from '../../../core/of-kind.ts';

export type Changes = {
	/** When the last change began. */
	readonly sinceMs: number;
	/** A shutdown, for example, takes effect seconds after it began. */
	readonly enactedAfter: (beganAtMs: number) => number;
	readonly history: () => readonly HistoryEvent[];
};

/** The time that a line may take from a command to this process. It is a guess. */
const IN_FLIGHT_MS = 250;

/** A job that has not printed something for this long before a change is taken to print it because of the change. */
const SILENT_MS_MIN = 1000;

export function judgeJob(
	claim: CommandClaim,
	job: BackgroundJob,
	changes: Changes,
): CommandOutcome {
	const state = job.state();
	const sinceStart = answerOf(claim, state);
	if (claim.way === 'no-failure') {
		const isMet = ['running', 'interrupted'].includes(state.progress) || state.exitCode === 0;
		return {...sinceStart, isMet, isFinal: true};
	}
	const expectsEnd = claim.exitCode !== null;
	if (expectsEnd && !sinceStart.isMet) {
		return sinceStart;
	}
	const {lastMetMs, hasMissedAll} = faultsOfJob(job, changes.history());
	if (expectsEnd && hasMissedAll) {
		return {...sinceStart, isMet: false, remark: 'before-fault'};
	}
	// A job's end may well come before the repair of the fault that it ran through.
	const sinceMs = expectsEnd ? lastMetMs : changes.sinceMs;
	const isAllRecent = claim.outputMatches === null || job.startedAtMs >= sinceMs;
	return isAllRecent ? sinceStart : recentAnswer(claim, job, {...changes, sinceMs});
}

function recentAnswer(
	claim: CommandClaim,
	job: BackgroundJob,
	{sinceMs, enactedAfter}: Changes,
): CommandOutcome {
	const fromMs = isFirstMatch(claim, job, sinceMs) ? sinceMs : enactedAfter(sinceMs) + IN_FLIGHT_MS;
	const recent = answerOf({...claim, output: null}, job.state({fromMs}));
	return !recent.isMet && matches(claim, job.state()) ? {remark: 'old-match', ...recent} : recent;
}

/** When the last fault of a job's life began, and whether it had ended before there was any. */
function faultsOfJob({startedAtMs, state}: BackgroundJob, history: readonly HistoryEvent[]) {
	const endedAtMs = state().endedAtMs ?? Infinity;
	const faults = ofKind(history, 'fault');
	const starts = faults.filter(({action}) => action === 'start');
	const lastOverlapping = starts.findLast(
		({id, seq, atMs}) =>
			atMs < endedAtMs &&
			!faults.some(end => end.id === id && end.seq > seq && end.atMs <= startedAtMs),
	);
	return {
		lastMetMs: lastOverlapping?.atMs ?? -Infinity,
		hasMissedAll: lastOverlapping === undefined && starts.some(({atMs}) => atMs >= endedAtMs),
	};
}

/** Whether the job ran for a while before the change without printing a match. If not, a line during the change may be about the time before it. */
function isFirstMatch(claim: CommandClaim, job: BackgroundJob, sinceMs: number): boolean {
	const before = job.state({toMs: sinceMs});
	return sinceMs - job.startedAtMs >= SILENT_MS_MIN && !before.isCut && !matches(claim, before);
}
