/** Selectors that find their targets by votes, nodeids or roles. */
import {difference, uniq} from 'es-toolkit/array';
import {rankedHolders} from '../../model/network/queries/address-holders.ts';
import {memberVotes} from '../../model/network/queries/votes.ts';
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {ClusterMember, Ring} from '../../model/network/cluster.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {ringPath, ringPaths} from '../../model/network/queries/reach.ts';
import {cablesOf} from '../../model/network/queries/storage-paths.ts';
import {storagePaths} from '../../model/workload/storage-paths.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {cablesTarget, groupTargets, nodeTarget, targetsOfKind} from './_named-targets.ts';
import type {Target} from './_target.types.ts';
import {cablesBeneathLinks} from '../../model/network/queries/ports-beneath.ts';
import {cablesFilledByStorage} from '../../model/workload/traffic/filled-by-storage.ts';
import {sendingLinks} from '../../model/workload/traffic/round-trips.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';

type Role = {
	readonly describes: string;
	/** Returns the targets in this role, if the network has any. */
	readonly find: (network: Network) => readonly Target[];
};

/** The largest payload without jumbo frames (IEEE 802.3). */
const ETHERNET_MTU = 1500;

export const ROLES: Readonly<Record<string, Role>> = {
	representative: {
		describes:
			"the node with the lowest nodeid, which starts the ring's token; without corosync the first of `members`",
		find: network =>
			nodesOf(network)
				.slice(0, 1)
				.map(device => nodeTarget(network, device)),
	},
	'last-member': {
		describes: 'the node with the highest nodeid',
		find: network =>
			nodesOf(network)
				.slice(-1)
				.map(device => nodeTarget(network, device)),
	},
	minority: {
		describes: 'the nodes with the highest nodeids that together hold less than half of the votes',
		find: network => groupTargets(network, 'minority', minorityOf(network)),
	},
	majority: {
		describes: 'all nodes that are not in the minority',
		find: findMajority,
	},
	half: {
		describes: 'the nodes with the highest nodeids that together hold exactly half of the votes',
		find: findHalf,
	},
	'qdevice-side': {
		describes:
			'the side that the QDevice votes for: the half with its tie breaker, or else the majority',
		find: findQdeviceSide,
	},
	members: {
		describes:
			'all nodes of the cluster together; without corosync the servers that share storage or an address, or else all servers, each with one vote',
		find: network => groupTargets(network, 'members', nodesOf(network)),
	},
	'all-but-one': {
		describes:
			'all nodes but the one with most votes, of equal ones the one with the highest nodeid',
		find: network => {
			const missing = votersOf(network)
				.toSorted((a, b) => a.votes - b.votes)
				.at(-1);
			return groupTargets(
				network,
				'all-but-one',
				nodesOf(network).filter(node => node !== missing?.device),
			);
		},
	},
	arbiter: {
		describes: "the QDevice's host; without one the host of a volume's arbiter brick",
		find: network => {
			const [ofStore] = sharedStores(network).flatMap(({arbiter}) => arbiter ?? []);
			const device = network.cluster?.qdevice?.device ?? ofStore;
			return device === undefined ? [] : [nodeTarget(network, device)];
		},
	},
	'address-holder': {
		describes: 'the server that holds the first moving address while all is well',
		find: network => {
			const [address] = network.workload.addresses;
			const [preferred] = address === undefined ? [] : rankedHolders(address);
			return preferred === undefined ? [] : [nodeTarget(network, preferred.device)];
		},
	},
	'storage-cables': {
		describes: 'every cable that storage traffic crosses, those beneath tunnels included',
		find: network =>
			cablesTarget(
				network,
				'storage-cables',
				storagePaths(network).flatMap(({path}) => cablesOf(path)),
			),
	},
	'storage-bottlenecks': {
		describes: 'those of `storage-cables` that storage traffic is fast enough to fill',
		find: network =>
			cablesTarget(network, 'storage-bottlenecks', [...cablesFilledByStorage(network)]),
	},
	'active-rings': {
		describes: 'as `ring:NUMBER`, for the links on which corosync sends while nothing has failed',
		find: network => linkCableTargets(network, sendingLinks(network)),
	},
	'ring-cable': {
		describes:
			'the first cable, uplinks aside, between the last node and the representative on the first ring',
		find: network => cablesTarget(network, 'ring-cable', ringCables(network).slice(0, 1)),
	},
	'storage-cable': {
		describes: 'the first cable, uplinks aside, that storage traffic crosses and the rings do not',
		find: network =>
			cablesTarget(network, 'storage-cable', sortStorageCables(network).dedicated.slice(0, 1)),
	},
	'jumbo-cables': {
		describes: 'every cable that carries packets of more than 1500 bytes',
		find: network =>
			cablesTarget(
				network,
				'jumbo-cables',
				network.cables
					.filter(({impairment}) => impairment.aToB.mtuBytes > ETHERNET_MTU)
					.map(({id}) => id),
			),
	},
	'overlay-server': {
		describes: 'every server of an overlay: the centre of a star',
		find: network => {
			const servers = network.overlays
				.flatMap(overlay => overlay.members)
				.filter(member => member.role === 'server');
			return uniq(servers.map(member => member.device)).map(device => nodeTarget(network, device));
		},
	},
};

/** Returns a cable that carries both storage and corosync, away from the nodes between which `ring-cable` lies. */
export function findSharedCable(network: Network): CableId | undefined {
	const near = ringCables(network);
	return sortStorageCables(network).shared.find(id => !near.includes(id));
}

/** Sorts the storage's cables by whether corosync crosses them between any two nodes. */
function sortStorageCables(network: Network): Record<'dedicated' | 'shared', readonly CableId[]> {
	const cables = withoutUplinks(
		network,
		storagePaths(network).map(({path}) => path),
	);
	const rings = cables.length === 0 ? [] : (network.cluster?.rings ?? []);
	const reversed = rings.map(ring => ({...ring, addresses: ring.addresses.toReversed()}));
	const ofCorosync = new Set(ringPaths(network, [...rings, ...reversed]).flatMap(cablesOf));
	return {
		dedicated: cables.filter(id => !ofCorosync.has(id)),
		shared: cables.filter(id => ofCorosync.has(id)),
	};
}

/** Returns the cables between the last node and the first, on all corosync links. */
function ringCables(network: Network): readonly CableId[] {
	const rings = network.cluster?.rings ?? [];
	const paths = rings.flatMap(ring => {
		const [from, to] = [ring.addresses.at(-1), ring.addresses[0]];
		return from === undefined || to === undefined ? [] : (ringPath(network, {from, to}) ?? []);
	});
	return withoutUplinks(network, paths);
}

/** Returns the cables of these paths without the uplinks, which have their own fault. */
const withoutUplinks = (network: Network, paths: readonly Path[]): readonly CableId[] =>
	paths.flatMap(cablesOf).filter(id => cableOf(network, id).kind !== 'uplink');

/** Returns the most nodes, taken from the highest nodeid down, that hold no more than these votes. */
function lastNodesWithin(network: Network, votesMax: number): readonly DeviceId[] {
	const voters = votersOf(network);
	return voters
		.filter((_, index) => memberVotes(voters.slice(index)) <= votesMax)
		.map(({device}) => device);
}

const minorityOf = (network: Network): readonly DeviceId[] =>
	lastNodesWithin(network, (memberVotes(votersOf(network)) - 1) / 2);

/** Returns the cables through which corosync's links leave their nodes, including those below bonds, bridges, tunnels and a routed mesh. */
export function linkCableTargets(network: Network, links: readonly Ring[]): readonly Target[] {
	const cables = cablesBeneathLinks(network, links);
	return targetsOfKind(network, 'cable').filter(({name}) => cables.has(name));
}

export function findHalf(network: Network): readonly Target[] {
	const halfVotes = memberVotes(votersOf(network)) / 2;
	const nodes = lastNodesWithin(network, halfVotes);
	const votes = memberVotes(votersOf(network).filter(({device}) => nodes.includes(device)));
	return votes === halfVotes ? groupTargets(network, 'half', nodes) : [];
}

function findQdeviceSide(network: Network): readonly Target[] {
	const {members = [], qdevice = null} = network.cluster ?? {};
	if (qdevice === null) {
		return [];
	}
	const [half] = findHalf(network);
	if (half === undefined) {
		return findMajority(network);
	}
	const {tieBreaker} = qdevice;
	const preferred =
		members.find(({nodeid}) => nodeid === tieBreaker) ??
		members.at(tieBreaker === 'highest' ? -1 : 0);
	const halfWins = half.devices.some(device => device === preferred?.device);
	const side = nodesOf(network).filter(device => half.devices.includes(device) === halfWins);
	return groupTargets(network, 'qdevice-side', side);
}

function findMajority(network: Network): readonly Target[] {
	const minority = minorityOf(network);
	return minority.length === 0
		? []
		: groupTargets(network, 'majority', difference(nodesOf(network), minority));
}

const votersOf = (network: Network): readonly ClusterMember[] =>
	network.cluster?.members ??
	nodesOf(network).map((device, index) => ({device, nodeid: index + 1, votes: 1}));
