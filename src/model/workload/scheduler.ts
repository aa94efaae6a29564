/** What Proxmox VE's static scheduler knows of a design's nodes and guests, and what the design leaves out. */
import {addUsage, type StaticScheduler, type Usage} from '../cluster/ha/static-scheduler.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../network/network.types.ts';
import {memberIds} from '../network/queries/lookup.ts';
import {movedGuests} from '../network/queries/moved-guests.ts';
import {serverMemory} from './capacity.ts';
import {coresOf} from './cpus.ts';
import {unmanagedGuests} from './ha-rules.ts';
import {hasStaticScheduler} from '../design/presets/stacks.ts';

export const isStatic = ({cluster}: Network): boolean => cluster?.haScheduler === 'static';

/** The nodes and guests that lack a size which the static scheduler needs, with its key. It is `null` if none does. Memory is named first. */
export const unstatedSizes = memoize((network: Network) => {
	const nodes = memberIds(network);
	const guests = [...movedGuests(network), ...unmanagedGuests(network)];
	const memory = [
		...nodes.filter(node => !serverMemory(network).has(node)),
		...guests.flatMap(({name, memoryBytes}) => (memoryBytes > 0 ? [] : name)),
	];
	const cores = [
		...nodes.filter(node => coresOf(network, node) === null),
		...guests.flatMap(({name, cpuCores}) => (cpuCores > 0 ? [] : name)),
	];
	if (memory.length > 0) {
		return {key: 'memory', names: memory} as const;
	}
	return cores.length > 0 ? ({key: 'cpuCores', names: cores} as const) : null;
});

/**
 * The design's static scheduler, or `null` if guests are placed by their number. That also stands in where memory is unstated, and
 * where cores are, memory alone decides. `other-orders.ts` then allows for any placement.
 */
export const staticScheduler = memoize((network: Network): StaticScheduler | null => {
	if (!isStatic(network) || unstatedSizes(network)?.key === 'memory') {
		return null;
	}
	const hasCores = unstatedSizes(network) === null;
	const guests = new Map(
		network.workload.services.map(({name, cpuCores, memoryBytes}) => [
			name,
			{cpus: hasCores ? cpuCores : 0, memoryBytes},
		]),
	);
	const nodes: Usage = new Map();
	for (const node of memberIds(network)) {
		const memoryBytes = serverMemory(network).get(node)?.totalBytes ?? 1;
		const total = {cpus: coresOf(network, node) ?? 1, memoryBytes};
		nodes.set(node, {total, used: {cpus: 0, memoryBytes: 0}});
	}
	for (const {name, server} of unmanagedGuests(network)) {
		addUsage(nodes, server, {size: guests.get(name)});
	}
	return {nodes, guests};
});

export function withStaticScheduler(network: Network): Network | null {
	const {cluster} = network;
	const isAvailable = cluster !== null && hasStaticScheduler(cluster.preset) && !isStatic(network);
	return isAvailable && unstatedSizes(network) === null
		? {...network, cluster: {...cluster, haScheduler: 'static'}}
		: null;
}
