/**
 * A run gives a boot, a fence or a port's delay its typical time, unless the design or the scenario states one. An outage that waited for it would
 * be longer with a slower machine, so its limit is confirmed only if it also holds at the slow end of the assumption's range.
 */
import {memoizePair} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {ASSUMPTIONS} from '../../../model/network/assumptions.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {fastestMs, slowestMs, timeMs} from '../../../model/network/times.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import {PORT_SUBJECTS, portWaits} from './port-waits.ts';
import {isFaultStart} from '../../../engines/interface/events.ts';
import {touching} from '../../../engines/interface/spans.ts';
import {isReset} from '../../../engines/interface/resets.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {actedSpanOf, listQuorumLosses} from '../../../outcome/history/downtimes.ts';
import {disruptionsOf, spanOf} from '../../../outcome/disruptions.ts';
import {readDisruptions} from '../../../outcome/history/read.ts';

export const SUBJECTS = {
	'reset-time': 'a node boots',
	'switch-boot': 'a switch boots',
	'bmc-fence': 'a BMC fences its node',
	...PORT_SUBJECTS,
} as const;

/** Something in a run whose length was assumed. */
export type AssumedWait = {
	readonly time: 'reset-time' | 'switch-boot' | 'bmc-fence';
	/** Whether a step of the scenario asked for it. Resets and fences follow from other faults. */
	readonly isRestart: boolean;
	readonly startMs: number;
	readonly endMs: number;
	/** When it would have ended at the fast end of the assumption's range. */
	readonly fastEndMs: number;
};

export type LimitedOutage = {
	readonly span: Span;
	/** How much longer the outage could have been within its limit. */
	readonly spareMs: number;
	/** How much later it can end when the daemons' rounds fall otherwise. */
	readonly laterMs?: number;
	/** The guest that was away, if the outage is that of a guest. */
	readonly guest?: string;
	/** When that guest stopped. Its users may have lost it earlier. */
	readonly stoppedMs?: number | undefined;
	/** Set if the limit is on the total of the guest's outages. They share this object, and `spareMs` and `laterMs` are those of them all. */
	readonly total?: {readonly outageCount: number; readonly stopCount: number};
};

/** The share of the spare time that one boot may take, if each of the guest's stops waits for one. */
export const spareMsPerStop = ({spareMs, total}: LimitedOutage): number =>
	spareMs / Math.max(1, total?.stopCount ?? 1);

type TimeCondition = {
	/** The end of a sentence: `only if a node boots within 90 s (1 min is assumed)`. */
	readonly text: string;
	/** The key under which a design states the time. */
	readonly key: string;
};

/** Returns the condition on which these outages keep their limit, or `null` if they keep it with any plausible time. */
export function timeCondition(
	network: Network,
	run: ScenarioRun,
	outages: readonly LimitedOutage[],
): TimeCondition | null {
	const waits = [
		...assumedWaits(network, run).map(({time, startMs, endMs}) => ({
			time,
			endMs,
			slowEndMs: startMs + slowestMs(network, time),
		})),
		...portWaits(network, run),
	];
	for (const outage of outages.toSorted((a, b) => a.spareMs - b.spareMs)) {
		const wait = waits
			.filter(({endMs, slowEndMs}) => Math.round(slowEndMs - endMs) > spareMsPerStop(outage))
			.find(candidate => hasWaitedFor(candidate, outage, {network, run}));
		if (wait !== undefined) {
			const {typical, key} = ASSUMPTIONS[wait.time];
			const withinMs = Math.floor((typical + spareMsPerStop(outage)) / 1000) * 1000;
			return {
				text: `only if ${SUBJECTS[wait.time]} within ${formatDurationMs(Math.max(typical, withinMs))} (${formatDurationMs(typical)} is assumed)`,
				key,
			};
		}
	}
	return null;
}

/** A machine's own state is recorded this soon before or after the end of its fault. */
export const SAME_MOMENT_MS = 100;

/**
 * Whether an outage was still going on just before the wait ended, and depended on it. A guest that fails over in a quorate cluster
 * waits for the fence, but not for the boot of the machine that it leaves.
 */
export function hasWaitedFor(
	{time, endMs}: {readonly time: keyof typeof SUBJECTS; readonly endMs: number},
	{span, guest}: LimitedOutage,
	{network, run}: {readonly network: Network; readonly run: ScenarioRun},
): boolean {
	const moment = {fromMs: endMs - 2 * SAME_MOMENT_MS, toMs: endMs - SAME_MOMENT_MS};
	const covers = touching(moment.toMs);
	if (!covers(span)) {
		return false;
	}
	const disruptions = readDisruptions(network, run);
	const isFailover = (entry: Disruption): boolean =>
		'node' in entry.cause &&
		entry.restartsOn !== undefined &&
		entry.restartsOn !== entry.cause.node &&
		covers(actedSpanOf(network, entry));
	return (
		time === 'bmc-fence' ||
		!disruptionsOf(disruptions, 'guests', guest ?? '').some(isFailover) ||
		listQuorumLosses(network, run).map(spanOf).some(covers)
	);
}

export const assumedWaits = memoizePair(
	(network: Network, {events}: ScenarioRun): readonly AssumedWait[] =>
		events.flatMap((event): readonly AssumedWait[] => {
			if (isFaultStart(event) && event.bootTime !== undefined) {
				return [{...waitFrom(network, event.bootTime, event.atMs), isRestart: true}];
			}
			if (isReset(event)) {
				return [waitFrom(network, 'reset-time', event.atMs)];
			}
			const isBmcFence =
				event.kind === 'fence' &&
				event.state === 'acknowledged' &&
				network.cluster?.fencing?.agent === 'fence_ipmilan';
			return isBmcFence
				? [waitFrom(network, 'bmc-fence', event.atMs - timeMs(network, 'bmc-fence'))]
				: [];
		}),
);

function waitFrom(network: Network, time: AssumedWait['time'], startMs: number): AssumedWait {
	const [endMs, fastEndMs] = [startMs + timeMs(network, time), startMs + fastestMs(network, time)];
	return {time, isRestart: false, startMs, endMs, fastEndMs};
}
