/** What must hold whatever happens: safety while faults are in force, liveness after all of them have healed. */
import {maxOf} from '../../../core/lists.ts';
import {splitBrainSpans} from '../../../engines/interface/quorum-time.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder, runTimeline, aroundPhase} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {longestMsOf, clip} from '../../../engines/interface/spans.ts';
import type {RunPhase} from '../../../engines/interface/history.types.ts';
import {WAITED} from '../../../engines/interface/stored-words.ts';
import {readLastingSplits} from '../../../outcome/history/lasting-harm.ts';
import {spanOf} from '../../../outcome/disruptions.ts';

export const PROPERTIES = [
	'split-brain-never',
	'storage-split-never',
	'comes-to-rest',
	'comes-together-again',
	'quorum-overlap-never',
] as const;

export type Property = (typeof PROPERTIES)[number];

export const PROPERTY_TITLES: Readonly<Record<Property, string>> = {
	'split-brain-never': 'Two partitions had quorum at once',
	'storage-split-never': 'Storage replicas diverged',
	'comes-to-rest': 'The membership did not come to rest while the faults stayed as they were',
	'comes-together-again': 'The cluster did not re-form after all faults were cleared',
	'quorum-overlap-never': 'Two partitions had quorum at once, too briefly for HA to act',
};

/** A brief overlap is reported and fails nothing, as in `prove`. */
export const isHarmfulViolation = (property: Property): boolean =>
	property !== 'quorum-overlap-never';

export type Violation = {
	readonly property: Property;
	/** The longest overlap or split, or how long the run waited for a state that never came. */
	readonly figureMs: number;
};

/** Lists the properties that a run violates. A run that did not complete, as when the cluster never formed, violates none. */
export function findPropertyViolations(network: Network, run: ScenarioRun): readonly Violation[] {
	// What the other faults of a schedule did counts, even if one of them missed.
	if (run.status !== 'completed' && run.hasMissedFault !== true) {
		return [];
	}
	const splitMs = longestMsOf(
		clip(readLastingSplits(network, run).map(spanOf), runTimeline(network, run)),
	);
	const overlapMs = longestMsOf(splitBrainSpans(runTimeline(network, run)));
	const figures: Readonly<Record<Property, number>> = {
		'split-brain-never': splitMs,
		'quorum-overlap-never': splitMs > 0 ? 0 : overlapMs,
		'storage-split-never': longestContradictionMs(run),
		'comes-to-rest': timedOutWaitMs(run, 'faults', WAITED.settled),
		'comes-together-again': Math.max(
			timedOutWaitMs(run, 'settle', WAITED.allJoined),
			timedOutWaitMs(run, 'settle', WAITED.workloadWhole),
		),
	};
	return PROPERTIES.filter(property => figures[property] > 0).map(property => ({
		property,
		figureMs: figures[property],
	}));
}

/** Returns the longest time for which a server reported a split brain of a store. It is at least 1 ms if any did. */
function longestContradictionMs({events}: ScenarioRun): number {
	const sorted = inTimeOrder(events);
	const endMs = sorted.at(-1)?.atMs ?? 0;
	const lengths = sorted.flatMap((event, index) => {
		if (event.kind !== 'storage' || event.state !== 'split-brain') {
			return [];
		}
		const next = sorted
			.slice(index + 1)
			.find(
				later =>
					later.kind === 'storage' && later.store === event.store && later.node === event.node,
			);
		return [Math.max(1, (next?.atMs ?? endMs) - event.atMs)];
	});
	return maxOf(lengths, 0);
}

/** Returns how long the phase had run when its wait for this condition timed out. It is 0 if the condition was met, or nothing waited for it. */
function timedOutWaitMs({events}: ScenarioRun, phase: RunPhase, condition: string): number {
	const inPhase = aroundPhase(events, phase).during;
	const waited = inPhase.findLast(
		event => event.kind === 'waited' && event.condition.startsWith(condition),
	);
	return waited?.kind === 'waited' && waited.outcome === 'limit'
		? Math.max(1, waited.atMs - (inPhase[0]?.atMs ?? 0))
		: 0;
}
