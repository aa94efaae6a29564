/** Works out from a partition's effects which nodes it parts, and over which networks they still reach each other. */
import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {nodesOf} from '../../../model/workload/participants.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {ServerPair} from '../../interface/postcondition.types.ts';
import {contactUnder} from './contact.ts';
import {formatNameList} from '../words.ts';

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
	const nodes = nodesOf(network);
	const reached = contactUnder(network, effects);
	const openPorts = (pair: ServerPair): readonly string[] => {
		const open = reached(pair, 'all');
		return deviceOf(network, pair[1])
			.ports.filter(({addresses}) => addresses.some(({address}) => open.includes(address)))
			.map(({name}) => name);
	};
	const isLost = (pair: ServerPair): boolean => reached(pair, 'corosync').length === 0;
	const lost = unorderedPairs(nodes).filter(isLost);
	const lostBy = (node: DeviceId): readonly DeviceId[] =>
		lost.flatMap(([a, b]) => (a === node ? b : b === node ? a : []));
	const between = nodes.filter(node => lostBy(node).length === 0);
	const sides = groupBy(difference(nodes, between), node => lostBy(node).join(' '));
	const stores = storagePaths(network)
		.filter(
			({from, to}) =>
				lostBy(from.device).includes(to.device) &&
				reached([from.device, to.device], 'all').includes(to.address),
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
		...(ports.length === 0
			? []
			: [
					`Still connected: ${formatNameList(ports)}${storage} (\`networks: all\` parts every network)`,
				]),
	];
}
