/**
 * Rewrites a network for the search for symmetries. Each name is put under a key that shows its kind, and anything
 * that order or numbering decides is made explicit. Two parts are interchangeable if swapping their names leaves this
 * form unchanged.
 */
import {familyOf} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../cluster.types.ts';
import type {Cable, Device, InterfaceAddress, Network, Port} from '../network.types.ts';
import {firstMaster} from '../queries/moved-guests.ts';
import {speakingBridges} from '../queries/spanning-tree.ts';
import {NOTHING_REMOVED} from '../queries/removal.ts';
import {viewOf} from '../queries/view.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import {guestKinds} from './guests.ts';
import {namelessOverlay} from './overlays.ts';

/** The keys whose strings are names, with the kind of part that they name. All other strings are plain values. */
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
export const WITHOUT_ORDER: ReadonlySet<string> = new Set([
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
export const SAYS_NOTHING: ReadonlySet<string> = new Set(['title', 'source', 'mac', 'hostId']);

export function namelessForm(network: Network): object {
	const {sites, devices, cables, overlays, segments, cluster, names, failureDomains} = network;
	const {services, ceph, ...workload} = network.workload;
	return {
		sites: sites.map(({id}) => ({site: id})),
		devices: devices.map(namelessDevice),
		cables: cables.map(namelessCable),
		overlays: overlays.map(overlay => namelessOverlay(network, overlay)),
		segments: segments.map(({id, ...segment}) => segment),
		failureDomains: failureDomains.map(({id, ...domain}) => domain),
		names: names.map(({name, ...found}) => ({...found, device: name})),
		cluster: cluster && namelessCluster(cluster),
		// The monitor of the lowest rank leads; which of the others would be next makes no difference to anybody.
		workload: {...workload, ceph: ceph && {...ceph, leader: ceph.monitors.slice(0, 1)}},
		services: guestKinds(services),
		traffic: {
			...network.traffic,
			prioritySwitches: null,
			switches: network.traffic.prioritySwitches,
		},
		master: {device: firstMaster(network)},
		neighbourhoods: neighbourhoodsOf(network),
		trees: treesOf(network),
	};
}

function namelessDevice({id, ports, ...device}: Device): object {
	return {...device, device: id, ports: ports.map(namelessPort)};
}

/** Rewrites a port. Its addresses keep their order, because the first is the source address. */
function namelessPort({name, over, addresses, ...port}: Port): object {
	const isOfSeveral = over !== null && over.kind !== 'vlan';
	const stack = isOfSeveral ? {...over, ports: null, inOrder: over.ports} : over;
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
 * Rewrites the cluster without nodeids. Only the lowest, which represents the ring and breaks ties, and those that
 * settings name are marked.
 */
function namelessCluster({members, quorum, qdevice, ...cluster}: Cluster): object {
	const {autoTieBreakerNode, ...votes} = quorum;
	const byRule = (rule: 'lowest' | 'highest' | number): readonly DeviceId[] =>
		rule === 'lowest'
			? []
			: rule === 'highest'
				? members.slice(-1).map(({device}) => device)
				: members.filter(({nodeid}) => nodeid === rule).map(({device}) => device);
	const rules = typeof autoTieBreakerNode === 'string' ? [autoTieBreakerNode] : autoTieBreakerNode;
	return {
		...cluster,
		quorum: votes,
		members: members.map(({device, votes: own}) => ({device, votes: own})),
		lowest: members[0]?.device ?? null,
		decides: [...rules, ...(qdevice === null ? [] : [qdevice.tieBreaker])].flatMap(byRule),
		qdevice: qdevice && {...qdevice, tieBreaker: null},
	};
}

/** Lists the addresses in each subnet, which is all that matters to routing tables. */
function neighbourhoodsOf({devices, workload}: Network): readonly object[] {
	const held = devices.flatMap(({ports}) => ports.flatMap(({addresses}) => addresses));
	const moving = workload.addresses.map(({address, prefixLength}): InterfaceAddress => {
		return {address, prefixLength, family: familyOf(address)};
	});
	const inside = new Map([...held, ...moving].map(own => [subnetOf(own), new Set<string>()]));
	const lengths = new Set(held.map(({prefixLength}) => prefixLength));
	for (const own of [...held, ...moving]) {
		for (const prefixLength of lengths) {
			if (own.family === 6 || prefixLength <= 32) {
				inside.get(subnetOf({...own, prefixLength}))?.add(own.address);
			}
		}
	}
	for (const {subnet} of devices.flatMap(device =>
		device.kind === 'server' ? device.routes : [],
	)) {
		const all = [...held, ...moving].map(({address}) => address);
		inside.set(subnet, new Set(all.filter(address => isInSubnet(address, subnet))));
	}
	return [...inside].map(([subnet, addresses]) => ({subnet, inside: [...addresses]}));
}

/** Describes the spanning tree. If it blocks ports, the order of all bridges matters. */
function treesOf(network: Network): object {
	const blocked = [...viewOf(network, NOTHING_REMOVED).blockedPorts].map(key => {
		const dot = key.indexOf('.');
		return {device: key.slice(0, dot), port: key.slice(dot + 1)};
	});
	const bridges = speakingBridges(network).map(({device}) => device);
	return {blocked, bridges: blocked.length === 0 ? bridges.slice(0, 1) : bridges};
}
