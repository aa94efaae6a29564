/** The round trips in each state of a run's faults. A probe gives them where the run has sent one, and otherwise the delays that were in force. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	type PathPair,
	forecastRoundTrips,
	listPaths,
} from '../../engines/readings/measurements/forecast-round-trips.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {type Span, inTimeOrder} from '../../engines/interface/timeline.ts';
import {followSituation} from '../../engines/readings/situation.ts';
import {hasKind} from '../../core/of-kind.ts';
import {lengthOf} from '../../engines/interface/spans.ts';
import {memoizePair} from '../../core/memoize.ts';

/** A time in which no fault began or ended, and no device stopped or started. */
export type PathState = Span & {
	/** How many of the run's events, in the order of time, had happened by its end. */
	readonly eventCount: number;
	/** The pairs of running nodes that have a path. A pair that is cut off has no round trip. */
	readonly pairs: readonly PathPair[];
	/** `static`: a live lab has not timed it. */
	readonly evidence: Evidence;
	/** Whether bulk traffic ran and no probe did, so that the pairs lack the time in its queues. */
	readonly lacksQueues: boolean;
};

export const listPathStates = memoizePair(
	(network: Network, run: ScenarioRun): readonly PathState[] => {
		const events = inTimeOrder(run.events);
		const probes = readJudgedProbes(network, run, events);
		const situation = followSituation(network);
		const states: PathState[] = [];
		let fromMs = events[0]?.atMs ?? 0;
		let timed = new Map<string, PathPair>();
		for (const [index, event] of events.entries()) {
			const now = situation.see(event);
			probes.get(event)?.forEach(pair => timed.set(keyOf(pair), pair));
			const next = events[index + 1];
			if (!endsState(next)) {
				continue;
			}
			const span = {fromMs, toMs: (next ?? event).atMs};
			if (lengthOf(span) >= HARM_MS.outage) {
				states.push({
					...span,
					eventCount: index + 1,
					pairs: withProbes(forecastRoundTrips(network, now), timed),
					evidence: timed.size === 0 && run.evidence === 'measured' ? 'static' : run.evidence,
					lacksQueues: timed.size === 0 && hasKind(now.broken.effects, 'load'),
				});
			}
			[fromMs, timed] = [span.toMs, new Map<string, PathPair>()];
		}
		return states;
	},
);

const endsState = (next: HistoryEvent | undefined): boolean =>
	next === undefined || next.kind === 'fault' || next.kind === 'device';

const keyOf = ({path, from, to}: PathPair): string => `${path} ${from} ${to}`;

/** A probe may have lost packets in a failover, so the loss stays that of the cables. */
const withProbes = (pairs: readonly PathPair[], timed: ReadonlyMap<string, PathPair>) =>
	timed.size === 0
		? pairs
		: pairs.map(pair => {
				const probed = timed.get(keyOf(pair));
				return probed === undefined ? pair : {...probed, sent: pair.sent, received: pair.received};
			});

/** The answered pairs of the probes that were taken to be held against a limit. Those of a step `probe` may include a lab's own work. */
function readJudgedProbes(
	network: Network,
	{expectations = []}: ScenarioRun,
	events: readonly HistoryEvent[],
) {
	const paths = listPaths(network).map(({path}) => path);
	const probes = new Map<HistoryEvent, readonly PathPair[]>();
	/** An expectation of `roundTripMax` probes each path once. These have yet to come. */
	let due = new Set<string>();
	for (const event of events) {
		if (event.kind === 'expectation') {
			const {claims = []} = expectations.find(({moment}) => moment === event.moment) ?? {};
			due = new Set(hasKind(claims, 'round-trip') ? paths : []);
		} else if (event.kind === 'probe' && event.result.kind === 'rtt') {
			const {path, pairs} = event.result;
			if (due.delete(path) || event.repeats !== undefined) {
				probes.set(
					event,
					pairs.flatMap(pair => (pair.p99Ms === null ? [] : {...pair, path})),
				);
			}
		}
	}
	return probes;
}
