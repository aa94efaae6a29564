/** Link speeds by ethtool and cabling by LLDP, compared for the NICs that these have seen. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {listed, counted} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import {isOfSplitSwitch} from '../../model/network/failure-ids.ts';
import type {Network, Port} from '../../model/network/network.types.ts';
import type {Imported} from '../import/import.ts';
import {nicsUnderPort, portsOf, sortedList} from './machines.ts';
import type {Difference} from './traits.types.ts';

type Nic = {
	/** `ash.eno1`. */
	readonly id: string;
	readonly name: string;
	readonly rateBps: number | null;
	readonly medium: string;
	/** The device at the other end of its cable. */
	readonly peer: string;
	readonly isToSwitch: boolean;
};

/** The NICs below one address, in the design and in the cluster. Their names may differ. */
type NicsOfAddress = {
	readonly node: string;
	readonly address: string;
	readonly proven: readonly Nic[];
	readonly found: readonly Nic[];
};

export function compareCables(
	proven: Network,
	found: Network,
	{seen}: Imported,
): {readonly differences: readonly Difference[]; readonly untold: readonly string[]} {
	const all = nicsByAddress(proven, found);
	const unseen = (ids: readonly string[], what: string): readonly string[] => {
		const lacking = all.filter(below => below.found.some(({id}) => !ids.includes(id)));
		const nodes = uniq(lacking.map(({node}) => node));
		const count = lacking.flatMap(below => below.found).filter(({id}) => !ids.includes(id)).length;
		const nics = `${counted(count, 'NIC')} in ${listed(nodes)}`;
		return count === 0 ? [] : [ids.length === 0 ? what : `${what} of ${nics}`];
	};
	const plugged = all.filter(below => below.found.every(({id}) => seen.neighbours.includes(id)));
	return {
		differences: [
			...all.flatMap(below => speedDifferences(below, seen.speeds)),
			...all.flatMap(mediumDifferences),
			...cablingDifferences(plugged),
		],
		untold: [...unseen(seen.speeds, 'link speeds'), ...unseen(seen.neighbours, 'cabling')],
	};
}

function nicsByAddress(proven: Network, found: Network): readonly NicsOfAddress[] {
	const all = found.devices
		.filter(device => device.kind === 'server' && device.role === 'member')
		.flatMap(({id: node, ports}) =>
			ports.flatMap(keysOf).map(address => ({
				node,
				address,
				proven: cabledNics(proven, node, address),
				found: cabledNics(found, node, address),
			})),
		)
		.filter(below => below.proven.length > 0 && below.found.length > 0);
	// The VLANs of one bond have the same NICs.
	return uniqBy(all, below => below.found.map(({id}) => id).join(' '));
}

/** Returns the keys by which a port is matched: its addresses, or the name of a bridge for guests, which has none. */
const keysOf = ({name, addresses, over}: Port): readonly string[] =>
	addresses.length === 0 && over?.kind === 'bridge'
		? [name]
		: addresses.map(({address}) => address);

function cabledNics(network: Network, node: string, address: string): readonly Nic[] {
	const ports = portsOf(network, node) ?? [];
	const holder = ports.find(port => keysOf(port).includes(address));
	return (holder === undefined ? [] : nicsUnderPort(holder, ports)).flatMap(
		port => nicAt(network, node, port) ?? [],
	);
}

function nicAt(
	{cables, delays, devices, failureDomains}: Network,
	node: string,
	port: Port,
): Nic | null {
	const cable = cables.find(({id}) => id === port.cable);
	if (cable === undefined) return null;
	const {device} = cable.a.device === node ? cable.b : cable.a;
	const splitSwitch = failureDomains.find(
		({id, devices: parts}) => isOfSplitSwitch(id) && parts.includes(device),
	);
	return {
		id: `${node}.${port.name}`,
		name: port.name,
		rateBps: cable.impairment.aToB.rateBps,
		medium: delays.cables[cable.id]?.medium ?? 'ethernet',
		peer: splitSwitch?.devices[0] ?? device,
		isToSwitch: devices.find(({id}) => id === device)?.kind !== 'server',
	};
}

function speedDifferences(
	{node, address, proven, found}: NicsOfAddress,
	seen: readonly string[],
): readonly Difference[] {
	const slowest = Math.min(...proven.map(({rateBps}) => rateBps ?? Infinity));
	return found
		.filter(({id}) => seen.includes(id))
		.flatMap(({name, rateBps}): readonly Difference[] => {
			const wanted = proven.find(nic => nic.name === name)?.rateBps ?? slowest;
			return rateBps === null || rateBps === wanted || wanted === Infinity
				? []
				: [
						{
							weight: rateBps < wanted ? 'serious' : 'minor',
							what: `link speed of ${node} ${name} (${address})`,
							proven: formatRateBps(wanted),
							found: formatRateBps(rateBps),
						},
					];
		});
}

/** Files can show a radio or a USB NIC, but not powerline. So only a medium that was found, and that the design lacks, differs. */
function mediumDifferences({node, address, proven, found}: NicsOfAddress): readonly Difference[] {
	const designed = uniq(proven.map(({medium}) => medium));
	return found
		.filter(({medium}) => medium !== 'ethernet' && !designed.includes(medium))
		.map(({name, medium}) => ({
			weight: 'serious',
			what: `medium of ${node} ${name} (${address})`,
			proven: designed.join(', '),
			found: medium,
		}));
}

function cablingDifferences(all: readonly NicsOfAddress[]): readonly Difference[] {
	const designed = designedNames(all);
	return all.flatMap(({node, address, proven, found}): readonly Difference[] => {
		const wanted = sortedList(proven.map(({peer}) => peer));
		const there = found.map(({peer}) => ({peer, as: designed.get(peer)}));
		return wanted === sortedList(there.map(({as}) => as ?? ''))
			? []
			: [
					{
						weight: 'serious',
						what: `cabling of ${address} on ${node}`,
						proven: wanted,
						found: sortedList(
							there.map(({peer, as = peer}) => (as === peer ? peer : `${peer} (as ${as})`)),
						),
					},
				];
	});
}

type FarEnd = Pick<Nic, 'peer' | 'isToSwitch'>;

/** Which device of the design each real one is: the one of its name, else the one that has most of its cables. */
export function designedNames(
	all: readonly {readonly proven: readonly FarEnd[]; readonly found: readonly FarEnd[]}[],
): ReadonlyMap<string, string> {
	const pairs = all.flatMap(({proven, found}) =>
		found.flatMap(real =>
			proven
				.filter(({peer, isToSwitch}) => peer === real.peer || (isToSwitch && real.isToSwitch))
				.map(({peer}) => ({real: real.peer, designed: peer})),
		),
	);
	const rankOf = ([{real, designed}, ...more]: readonly [
		(typeof pairs)[number],
		...unknown[],
	]): number => (real === designed ? pairs.length : more.length);
	const ranked = [...groupBy(pairs, pair => JSON.stringify(pair)).values()].toSorted(
		(a, b) => rankOf(b) - rankOf(a),
	);
	const names = new Map<string, string>();
	for (const [{real, designed}] of ranked) {
		if (!names.has(real) && ![...names.values()].includes(designed)) names.set(real, designed);
	}
	return names;
}
