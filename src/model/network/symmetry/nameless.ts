/**
 * Rewrites a network into its "nameless form", a plain document that `graph.ts` turns into a graph for the search for symmetries.
 * Each name is put under a key that shows its kind, and anything that order or numbering decides is made explicit. Two parts are
 * interchangeable if swapping their names leaves this form unchanged. The failure of only one of them then has to be tested.
 *
 * For example, the cable `{id: 'c1', a, b}` becomes `{cable: 'c1', ends: [a, b]}`. The key `cable` marks `c1` as a name, and `ends` is
 * listed as unordered, so it no longer matters which end was written first.
 *
 * The three lists below have to follow `Network` and the types within it, and the compiler does not check them. They match a key at
 * any depth of the form. When you add a nested field, decide whether it holds a name, is an unordered list, or has no effect. A missing
 * entry is safe: fewer parts are found interchangeable, so more runs are made. A wrong entry can hide a failure that differs from the tested one.
 */
import {familyOf} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {overlayKindOf} from '../../overlays/index.ts';
import type {Cluster} from '../cluster.types.ts';
import type {Cable, Device, InterfaceAddress, Network, Overlay, Port} from '../network.types.ts';
import {firstMaster} from '../queries/moved-guests.ts';
import {NOTHING_REMOVED} from '../queries/removal.ts';
import {neighbourHops} from '../queries/routed-hops.ts';
import {speakingBridges} from '../queries/spanning-tree.ts';
import {stepThrough, tunnelsFrom} from '../queries/tunnel-steps.ts';
import {viewOf} from '../queries/view.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import {guestKinds} from './guest-kinds.ts';

/** The keys whose strings are names, with the kind of part that they name. All other strings are plain values, which no swap may change. */
export const KINDS_OF_NAMES: Readonly<Record<string, string>> = {
	device: 'device',
	devices: 'device',
	server: 'device',
	at: 'device',
	group: 'device',
	relays: 'device',
	switches: 'device',
	lowest: 'device',
	decides: 'device',
	bridges: 'device',
	lag: 'lag',
	machine: 'device',
	tiebreaker: 'device',
	cable: 'cable',
	cables: 'cable',
	overlay: 'overlay',
	overlays: 'overlay',
	site: 'site',
	port: 'port',
	underlayPort: 'port',
	inOrder: 'port',
	provider: 'provider',
	address: 'address',
	underlayAddress: 'address',
	gateway: 'address',
	subnet: 'subnet',
	subnets: 'subnet',
	inside: 'address',
};

/** The lists whose order does not matter. It matters in all others, such as the NICs of a bond or the bricks of a volume. */
export const UNORDERED_LISTS: ReadonlySet<string> = new Set([
	'sites',
	'devices',
	'ports',
	'cables',
	'overlays',
	'segments',
	'failureDomains',
	'names',
	'addresses',
	'members',
	'tunnels',
	'ends',
	'relays',
	'switches',
	'subnets',
	'blocked',
	'routes',
	'monitors',
	'osdHosts',
	'publicNetwork',
	'clusterNetwork',
	'clients',
	'initiators',
	'hosts',
	'services',
	'group',
	'inside',
	'neighbourhoods',
]);

/** The keys that do not affect behaviour, such as titles and unique numbers. */
export const KEYS_WITHOUT_EFFECT: ReadonlySet<string> = new Set([
	'title',
	'source',
	'mac',
	'hostId',
]);

/** The keys of `Network` that the search does not see. A new key is a type error until it is listed here or added to the form. */
type IgnoredKey =
	| 'name'
	| 'title'
	| 'file'
	| 'remarks'
	| 'assumptions'
	| 'unconfirmed'
	| 'untestedLines'
	| 'guesses'
	| 'delays'
	| 'power'
	| 'requirements'
	| 'prices'
	| 'lineRentsEur'
	| 'extras'
	| 'times';

type NamelessForm = Record<
	Exclude<keyof Network, IgnoredKey> | 'services' | 'master' | 'neighbourhoods' | 'trees',
	unknown
>;

export function namelessForm(network: Network): NamelessForm {
	const {sites, devices, cables, overlays, segments, cluster, names, failureDomains} = network;
	const {services, ceph, ...workload} = network.workload;
	return {
		sites: sites.map(({id}) => ({site: id})),
		devices: devices.map(namelessDevice),
		cables: cables.map(namelessCable),
		overlays: overlays.map(overlay => namelessOverlay(network, overlay)),
		routing: namelessRouting(network),
		segments: segments.map(({id, ...segment}) => segment),
		failureDomains: failureDomains.map(({id, ...domain}) => domain),
		names: names.map(({name, ...found}) => ({...found, device: name})),
		cluster: cluster && namelessCluster(cluster),
		// Ceph's first monitor is the leader, so it is marked. The order of the other monitors does not matter.
		workload: {...workload, ceph: ceph && {...ceph, leader: ceph.monitors.slice(0, 1)}},
		services: guestKinds(services),
		// The priority switches move to `switches`, a key that holds an unordered list of device names.
		traffic: {
			...network.traffic,
			prioritySwitches: null,
			switches: network.traffic.prioritySwitches,
		},
		master: {device: firstMaster(network)},
		neighbourhoods: neighbourhoodsOf(network),
		trees: spanningTreeForm(network),
	};
}

function namelessDevice({id, ports, ...device}: Device): object {
	return {...device, device: id, ports: ports.map(namelessPort)};
}

/** Rewrites a port. `held` and `inOrder` are ordered lists: the first address is the source address, and a bond prefers its first NIC. */
function namelessPort({name, over, addresses, ...port}: Port): object {
	const isBondOrBridge = over !== null && over.kind !== 'vlan';
	const stack = isBondOrBridge ? {...over, ports: null, inOrder: over.ports} : over;
	return {...port, port: name, over: stack, held: addresses};
}

function namelessCable({id, kind, a, b, impairment: {aToB, bToA}}: Cable): object {
	return {
		cable: id,
		kind,
		ends: [
			{...a, leaving: aToB},
			{...b, leaving: bToA},
		],
	};
}

/**
 * Rewrites the cluster without nodeids, which would make every node unique. `lowest` marks the node that represents the ring and breaks
 * ties by default. `decides` marks the nodes that a tie-breaker setting names instead.
 */
function namelessCluster({members, quorum, qdevice, ...cluster}: Cluster): object {
	const {autoTieBreakerNode, ...votes} = quorum;
	const membersNamedBy = (rule: 'lowest' | 'highest' | number): readonly DeviceId[] =>
		rule === 'lowest'
			? []
			: rule === 'highest'
				? members.slice(-1).map(({device}) => device)
				: members.filter(({nodeid}) => nodeid === rule).map(({device}) => device);
	const rules = typeof autoTieBreakerNode === 'string' ? [autoTieBreakerNode] : autoTieBreakerNode;
	return {
		...cluster,
		quorum: votes,
		members: members.map(({device, votes: memberVotes}) => ({device, votes: memberVotes})),
		lowest: members[0]?.device ?? null,
		decides: [...rules, ...(qdevice === null ? [] : [qdevice.tieBreaker])].flatMap(membersNamedBy),
		qdevice: qdevice && {...qdevice, tieBreaker: null},
	};
}

/** Of equally short routes, a server takes the one by its earlier port. That order does not matter if it has exactly one hop to each other server. */
function namelessRouting(network: Network): object | null {
	if (!network.routing) {
		return null;
	}
	const {servers, ...settings} = network.routing;
	const members = servers.map(({ports, ...server}) => {
		const neighbours = neighbourHops(network, server.device).map(({to}) => to.device);
		const hasChoice =
			neighbours.length !== servers.length - 1 || new Set(neighbours).size !== neighbours.length;
		return hasChoice
			? {...server, inOrder: ports}
			: {...server, ports: ports.map(port => ({port}))};
	});
	return {...settings, members};
}

/** Lists the addresses in each subnet, which is all that matters to routing tables. */
function neighbourhoodsOf({devices, workload}: Network): readonly object[] {
	const held = devices.flatMap(({ports}) => ports.flatMap(({addresses}) => addresses));
	const virtual = workload.addresses.map(({address, prefixLength}): InterfaceAddress => {
		return {address, prefixLength, family: familyOf(address)};
	});
	const inside = new Map(
		[...held, ...virtual].map(address => [subnetOf(address), new Set<string>()]),
	);
	const lengths = new Set(held.map(({prefixLength}) => prefixLength));
	for (const entry of [...held, ...virtual]) {
		for (const prefixLength of lengths) {
			if (entry.family === 6 || prefixLength <= 32) {
				inside.get(subnetOf({...entry, prefixLength}))?.add(entry.address);
			}
		}
	}
	for (const {subnet} of devices.flatMap(device =>
		device.kind === 'server' ? device.routes : [],
	)) {
		const all = [...held, ...virtual].map(({address}) => address);
		inside.set(subnet, new Set(all.filter(address => isInSubnet(address, subnet))));
	}
	return [...inside].map(([subnet, addresses]) => ({subnet, inside: [...addresses]}));
}

/** Describes the spanning tree. If it blocks ports, the ranks of all bridges matter. Otherwise only the root is marked. */
function spanningTreeForm(network: Network): object {
	const blocked = [...viewOf(network, NOTHING_REMOVED).blockedPorts].map(key => {
		const dot = key.indexOf('.');
		return {device: key.slice(0, dot), port: key.slice(dot + 1)};
	});
	const bridges = speakingBridges(network).map(({device}) => device);
	return {blocked, bridges: blocked.length === 0 ? bridges.slice(0, 1) : bridges};
}

/** A mesh up to this size keeps its tunnels in the form, although that may cost more runs. Those are cheap, and each may show a race between daemons. */
const SMALL_MESH_MEMBERS_MAX = 16;

/** Leaves out the tunnels of a large full mesh. They distinguish no member, and among hundreds of them the search misses most symmetries. */
function namelessOverlay(network: Network, overlay: Overlay): object {
	const {id, tunnels, ...rest} = overlay;
	if (overlay.members.length > SMALL_MESH_MEMBERS_MAX && isFullMesh(network, overlay)) {
		const options = overlayKindOf(overlay).optionsOfFullMesh?.(overlay.options) ?? overlay.options;
		return {...rest, overlay: id, options};
	}
	const ends = tunnels.map(({a, b}) => ({ends: [{device: a}, {device: b}]}));
	return {...rest, overlay: id, tunnels: ends};
}

/** Whether every two members have a tunnel that works, so that nobody relays while nothing is broken. */
function isFullMesh(network: Network, overlay: Overlay): boolean {
	const view = viewOf(network, NOTHING_REMOVED);
	return overlay.members.every(({device}) => {
		const working = tunnelsFrom(overlay, device).filter(
			tunnel => stepThrough(view, tunnel) !== null,
		);
		return working.length === overlay.members.length - 1;
	});
}
