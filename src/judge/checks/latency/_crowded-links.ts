/** Finds the periods of a run in which load filled every link that corosync had left. Unlike the checks, it takes the run's own faults into account. */
import {uniq} from 'es-toolkit/array';
import type {Effect} from '../../../engines/interface/effect.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {FaultSpan} from '../../../engines/interface/timeline.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {FailureDomain, Network} from '../../../model/network/network.types.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import type {Flow} from '../../../model/network/traffic.types.ts';
import type {RouteChannel} from '../../../model/workload/traffic/channels.ts';
import {cablesOfLinks, worstRoundTrip} from '../../../model/workload/traffic/round-trips.ts';
import {sharedRateBpsMin} from './_starved-by-ceph.ts';

export type EffectSpan = Pick<FaultSpan, 'fromMs' | 'toMs' | 'effects'>;

/** A time under load in which no fault begins or ends. */
export type LoadedSpan = {
	readonly fromMs: number;
	readonly effects: readonly Effect[];
	/** The corosync links that were still usable at the end of this period. */
	readonly links: readonly Ring[];
};

/** Whether an effect fills a queue but drops nothing, unlike a real full queue. If the scenario states a `loss`, the run does show the drops. */
export const isLosslessQueue = (effect: Effect): effect is Effect & {readonly kind: 'impair'} =>
	effect.kind === 'impair' && effect.fills !== undefined && (effect.settings.lossRatio ?? 0) === 0;

export const isLoad = (effect: Effect): boolean =>
	effect.kind === 'load' || isLosslessQueue(effect);

export const flowsIn = (effects: readonly Effect[]): readonly Flow[] =>
	effects.flatMap(effect => (effect.kind === 'load' ? effect.flows : []));

export function loadedSpans(
	network: Network,
	run: ScenarioRun,
	faults: readonly EffectSpan[],
): readonly LoadedSpan[] {
	const edgesMs = uniq(faults.flatMap(({fromMs, toMs}) => [fromMs, toMs])).sort((a, b) => a - b);
	return edgesMs.flatMap((atMs, index) => {
		const effects = faults
			.filter(({fromMs, toMs}) => fromMs <= atMs && atMs < toMs)
			.flatMap(fault => fault.effects);
		return effects.some(isLoad)
			? {fromMs: atMs, effects, links: linksLeft(network, run, edgesMs[index + 1] ?? Infinity)}
			: [];
	});
}

/** Leaves out each link that is down between two nodes which still reach each other over another. */
function linksLeft(network: Network, {events}: ScenarioRun, untilMs: number): readonly Ring[] {
	const links = workingLinks(network);
	const downByPair = new Map<string, Set<number>>();
	for (const event of events) {
		if (event.kind === 'knet-link' && event.atMs < untilMs) {
			const pair = `${event.node} ${event.peer}`;
			const down = downByPair.get(pair) ?? new Set();
			down[event.state === 'down' ? 'add' : 'delete'](event.link);
			downByPair.set(pair, down);
		}
	}
	const joined = [...downByPair.values()].filter(down =>
		links.some(({linkNumber}) => !down.has(linkNumber)),
	);
	return links.filter(({linkNumber}) => joined.every(down => !down.has(linkNumber)));
}

export const isCrowded = (network: Network, {links, effects}: LoadedSpan): boolean =>
	links.length > 0 && links.every(ring => isFull(network, ring, effects));

/**
 * Whether the effects fill a queue in which this link has no priority. Storage traffic, and a queue that the scenario simply declares full, count
 * only on a cable that is slower than `sharedRateBpsMin`. Any other traffic counts on every cable.
 */
function isFull(network: Network, ring: Ring, effects: readonly Effect[]): boolean {
	const isExposed = ({isPrioritised}: RouteChannel): boolean => !isPrioritised;
	const isSlow = (queue: RouteChannel): boolean =>
		isExposed(queue) && (queue.rateBps ?? Infinity) < sharedRateBpsMin(network);
	const full = new Set(effects.filter(isLosslessQueue).map(({cable}) => cable));
	if ([...cablesOfLinks(network, [ring])].some(queue => full.has(queue.cable) && isSlow(queue))) {
		return true;
	}
	const flows = flowsIn(effects);
	const loads = asOneLoad(flows);
	const isStorage = flows.every(({kind}) => kind === 'disks' || kind === 'rebuild');
	return [null, ...mergeFailures(effects)]
		.flatMap(
			failure => worstRoundTrip(network, {ring, loads, failure, withoutBursts: true})?.queues ?? [],
		)
		.some(isStorage ? isSlow : isExposed);
}

/** Returns all cut cables and dead devices as one failure, which may move flows and corosync onto one member of a bond. */
function mergeFailures(effects: readonly Effect[]): readonly FailureDomain[] {
	const cables = effects.flatMap(effect => (effect.kind === 'cut' ? effect.cable : []));
	const devices = effects.flatMap(effect => (effect.kind === 'device' ? effect.device : []));
	const rest = {id: 'faults', title: 'the faults', overlays: [], reliability: null};
	return cables.length + devices.length === 0
		? []
		: [{...rest, kind: 'shared-risk', cables, devices}];
}

/** All flows together form one load, which takes the kind of the first. */
export const asOneLoad = (flows: readonly Flow[]) =>
	flows.slice(0, 1).map(({kind}) => ({kind, node: null, flows}));
