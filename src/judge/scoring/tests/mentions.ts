/** Whether a test's expectations cover an outage, so that it is no unmentioned harm. */
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Mark} from '../../../engines/interface/expectation.types.ts';

export type WatchedRun = {
	readonly network: Network;
	readonly run: ScenarioRun;
	/** The time from the first step to the end of the run. */
	readonly watched: Span;
	readonly repairMs: number;
	/** The claims that have an answer, by the name of their subject or by their kind. */
	readonly claims: ReadonlyMap<string, readonly JudgedClaim[]>;
};

/**
 * Whether one of these claims covers an outage of their subject. It covers one that is under way at its moment, and one whose end it waited for. For example,
 * a claim that a guest runs within three minutes of a crash covers the restart. It covers neither a later outage, nor an earlier one that only a
 * repair ended.
 */
export function isMentioned(
	{run}: WatchedRun,
	span: Span,
	claims: readonly JudgedClaim[] = [],
): boolean {
	return claims.some(({mark}) => {
		if (mark === null || span.fromMs > mark.atMs || span.toMs <= mark.sinceMs) {
			return false;
		}
		const isRepaired = run.events.some(
			event =>
				event.kind === 'fault' &&
				event.action === 'heal' &&
				span.fromMs < event.atMs &&
				event.atMs <= Math.min(span.toMs, mark.atMs) &&
				span.fromMs < mark.sinceMs,
		);
		return span.toMs >= mark.atMs || !isRepaired;
	});
}

/**
 * Whether one of these limits, such as on downtime, covers this span. Such a claim counts the time up to its own moment. So a pass covers a
 * loss of quorum only if that had ended by then, or the faults had been repaired.
 */
export function isLimited(
	{repairMs, run}: WatchedRun,
	span: Span,
	claims: readonly JudgedClaim[] = [],
): boolean {
	// Whether the claim had begun to count. With `since`, it counts from the first expectation, which must not be later than the span's start.
	const isCounted = ({since}: JudgedClaim['expectation'], {startSeq = 0}: Mark): boolean => {
		const start = run.events.find(
			({seq, kind}) => seq >= startSeq && (since === undefined || kind === 'expectation'),
		);
		return start !== undefined && start.atMs <= (since === undefined ? span.toMs : span.fromMs);
	};
	return claims.some(
		({asked, mark, status, failedAtMs = 0, expectation}) =>
			mark !== null &&
			span.fromMs <= Math.max(mark.atMs, status === 'fail' ? failedAtMs : 0) &&
			(status === 'fail' ||
				asked.kind !== 'without-quorum' ||
				Math.min(span.toMs, repairMs) <= mark.atMs) &&
			isCounted(expectation, mark),
	);
}

/** With `since`, the faults before the first expectation are given, and cost nothing. */
export function judgedSinceMs(run: ScenarioRun): number {
	const hasGiven = run.expectations?.some(({since}) => since !== undefined) === true;
	return (hasGiven ? run.events.find(({kind}) => kind === 'expectation')?.atMs : 0) ?? 0;
}
