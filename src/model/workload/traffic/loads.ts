/** The sets of flows that run at the same time. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {hasRttGate} from '../../network/rtt-gate.ts';
import {TRAFFIC_KINDS, type Flow, type TrafficKind} from '../../network/traffic.types.ts';
import {flowsOf} from './flows.ts';

export type Load = {
	/** The kind of traffic. `limited` stands for all rate-limited traffic at once. */
	readonly kind: TrafficKind | 'limited';
	/** The only node whose flows run, or `null` for all nodes. */
	readonly node: DeviceId | null;
	readonly flows: readonly Flow[];
};

/**
 * Returns the loads to test. Each kind runs on all nodes and on each node alone, because the last node to finish a
 * backup has the server to itself and only then fills its own cable. Limited kinds also run together, because their
 * limits add up.
 */
export const listTrafficLoads = memoize((network: Network): readonly Load[] => {
	const flows = flowsOf(network);
	const byKind = groupBy(flows, ({kind}) => kind);
	const limited = flows.filter(({limitBps}) => limitBps !== null);
	const hasSeveralLimits = limited.some(({kind}) => kind !== limited[0]?.kind);
	return [
		...TRAFFIC_KINDS.flatMap(kind => variantsOf(kind, byKind.get(kind) ?? [])),
		...(hasSeveralLimits ? variantsOf('limited', limited) : []),
	];
});

/** Returns a load for all nodes and one for each node. Migrations empty only one node at a time. */
function variantsOf(kind: Load['kind'], flows: readonly Flow[]): readonly Load[] {
	const evacuated = flows.find(flow => flow.kind === 'migration')?.from.device;
	const all = flows.filter(flow => flow.kind !== 'migration' || flow.from.device === evacuated);
	const byNode = new Map(flows.map(({from}): [DeviceId, Flow[]] => [from.device, []]));
	for (const flow of flows) {
		byNode.get(flow.from.device)?.push(flow);
		if (flow.kind !== 'migration' && flow.to.device !== flow.from.device) {
			byNode.get(flow.to.device)?.push(flow);
		}
	}
	const single = [...byNode].map(([node, nodeFlows]) => ({kind, node, flows: nodeFlows}));
	if (kind === 'migration') {
		return [...single, ...single.flatMap(toOneTarget)];
	}
	return all.length === 0 ? single : [{kind, node: null, flows: all}, ...single];
}

/** Returns the variant in which all guests go to one target, as in a bulk migration (pve-manager, API2/Nodes.pm, migrateall). */
function toOneTarget(load: Load): readonly Load[] {
	const [slowest] = load.flows;
	return slowest === undefined || load.flows.every(({address}) => address === slowest.address)
		? []
		: [{...load, flows: load.flows.map(({id}) => ({...slowest, id}))}];
}

/**
 * Returns the loads that count against a design: those that follow from what it says. Guests' traffic that nobody declared is a
 * what-if, and so are a home's undeclared migrations. A mandatory round-trip limit is held against all of them.
 */
export const judgedLoadsOf = memoize((network: Network): readonly Load[] => {
	const {requirements, traffic} = network;
	const {ends, limitBps} = traffic.migration;
	const isHome = requirements.survival.purpose.startsWith('home');
	const isUndeclared = ({kind}: Load): boolean =>
		(kind === 'guests' && traffic.guestLimitBps === null) ||
		(kind === 'migration' && isHome && ends === null && limitBps === null);
	return hasRttGate(network)
		? listTrafficLoads(network)
		: listTrafficLoads(network).filter(load => !isUndeclared(load));
});

const TITLES: Readonly<Record<Load['kind'], string>> = {
	migration: 'live migration',
	backup: 'the backup',
	replication: 'ZFS replication',
	rebuild: 'a storage rebuild',
	disks: 'guests’ disk traffic',
	guests: 'guests’ own traffic',
	limited: 'all limited traffic together',
};

/** Names a load in a sentence, such as `live migration from node1`. */
export function loadTitle({kind, node}: Load): string {
	return node === null
		? TITLES[kind]
		: `${TITLES[kind]} ${kind === 'migration' ? 'from' : 'on'} ${node}`;
}
