/** Works out from a partition's effects which nodes it parts, and over which networks they still reach each other. */
import {difference, isSubset, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {canExchangeMessages} from '../../../model/network/queries/reach.ts';
import {removal} from '../../../model/network/queries/removal.ts';
import {nodesOf} from '../../../model/workload/participants.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {droppedAddresses} from '../../interface/effective.ts';
import {formatNameList} from '../words.ts';
import {listCutCables} from '../../interface/effect-lists.ts';

type Pair = readonly [DeviceId, DeviceId];

type Parted = {
	/** The nodes that have lost the same peers. */
	readonly sides: readonly (readonly DeviceId[])[];
	/** The nodes that have lost nobody. */
	readonly between: readonly DeviceId[];
	/** The interfaces on which a node still reaches one that it has lost, and the stores that use that path. */
	readonly ports: readonly string[];
	readonly stores: readonly string[];
};

export const isPartition = ({fault}: {readonly fault: string}): boolean =>
	fault === 'partition' || fault === 'non-transitive-partition';

export const partedBy = memoizePair((network: Network, effects: readonly Effect[]): Parted => {
	const cut = removal({
		cables: listCutCables(effects),
	});
	const nodes = nodesOf(network);
	const dropped = new Map(nodes.map(node => [node, droppedAddresses(network, node, effects)]));
	const reaches = (from: DeviceId, address: string): boolean =>
		dropped.get(from)?.includes(address) !== true && pathTo(network, {from, address}, cut) !== null;
	const openPorts = ([from, to]: Pair): readonly string[] =>
		deviceOf(network, to)
			.ports.filter(({addresses}) => addresses.some(({address}) => reaches(from, address)))
			.map(({name}) => name);
	const isLost = (pair: Pair): boolean =>
		effects.some(effect => effect.kind === 'drop' && isSubset(effect.servers, pair)) ||
		(network.cluster === null
			? openPorts(pair).length === 0
			: !canExchangeMessages(network, pair, cut));
	const lost = unorderedPairs(nodes).filter(isLost);
	const lostBy = (node: DeviceId): readonly DeviceId[] =>
		lost.flatMap(([a, b]) => (a === node ? b : b === node ? a : []));
	const between = nodes.filter(node => lostBy(node).length === 0);
	const sides = groupBy(difference(nodes, between), node => lostBy(node).join(' '));
	const stores = storagePaths(network)
		.filter(
			({from, to}) => lostBy(from.device).includes(to.device) && reaches(from.device, to.address),
		)
		.flatMap(({store}) => store ?? []);
	const ports = lost.flatMap(openPorts);
	return {
		sides: [...sides.values()],
		between,
		ports: uniq(ports),
		stores: uniq(stores),
	};
});

/** Sentences such as `Sides: pve1..2 | pve3..4` and `Still connected: eth1, used by the storage ceph`. */
export function sideSentences(network: Network, effects: readonly Effect[]): readonly string[] {
	const {sides, between, ports, stores} = partedBy(network, effects);
	if (sides.length === 0) {
		return ['All nodes still reach each other'];
	}
	const shown = sides.map(side => nameRanges(side).join(', ')).join(' | ');
	const storage = stores.length === 0 ? '' : `, used by the storage ${formatNameList(stores)}`;
	return [
		`Sides: ${shown}${between.length === 0 ? '' : `, and each still reaches ${formatNameList(between)}`}`,
		ports.length === 0
			? 'No network joins them'
			: `Still connected: ${formatNameList(ports)}${storage} (\`networks: all\` parts every network)`,
	];
}
