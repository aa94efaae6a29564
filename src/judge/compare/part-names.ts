/** Finds the names that a design's parts had in an earlier one, also of those that have no row in the table. */
import {memoize} from '../../core/memoize.ts';
import type {Network, Port} from '../../model/network/network.types.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {WithNetwork} from './change.types.ts';
import {pairTables, pairUp} from './pairing.ts';
import {findById} from '../../core/named-items.ts';

/** A new part of one of these kinds takes the place of one that is gone. */
const KINDS: readonly ((network: Network) => readonly string[])[] = [
	({devices}) => devices.flatMap(({id, kind}) => (kind === 'server' ? id : [])),
	network => sharedStores(network).map(({name}) => name),
	({workload}) => workload.gluster.map(({name}) => name),
	({workload}) => workload.addresses.map(({name}) => name),
	({overlays}) => overlays.map(({id}) => id),
	({sites}) => sites.map(({title}) => title),
];

/** What a cluster gains as it grows: devices with their ports, guests, failures and runs. */
const listGrowingNames = ({network, result}: WithNetwork): readonly string[] => [
	...[network.devices, network.failureDomains, result.consequences, result.scenarios].flatMap(
		parts => parts.map(({id}) => id),
	),
	...network.workload.services.map(({name}) => name),
];

const PORT_RULES = [
	(old: Port, now: Port) => JSON.stringify(old.over) === JSON.stringify(now.over),
	(old: Port, now: Port) => old.over?.kind === now.over?.kind,
];

/** Returns a function that gives a part's earlier name, or `undefined` if the part came with the cluster's growth. Any other word stays as it is. */
export const nameEarlierParts = memoize((before: WithNetwork) =>
	memoize((after: WithNetwork) => {
		const names = new Map<string, string | undefined>([
			...listGrowingNames(after).map(name => [name, undefined] as const),
			...listGrowingNames(before).map(name => [name, name] as const),
			...KINDS.flatMap(list => [
				...pairUp([list(before.network), list(after.network)], String, [() => true]),
			]),
			...pairTables(before.result, after.result).names,
		]);
		for (const {id, ports} of after.network.devices) {
			const old = findById(before.network.devices, names.get(id));
			const pairs = pairUp([old?.ports ?? [], ports], ({name}) => name, PORT_RULES);
			for (const {name} of ports) {
				names.set(`${id}.${name}`, old && `${old.id}.${pairs.get(name)?.name ?? name}`);
			}
		}
		return (name: string): string | undefined => (names.has(name) ? names.get(name) : name);
	}),
);
