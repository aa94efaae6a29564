/** Lists the paths that a design needs, but does not have even before anything fails. Whatever the design does not describe is assumed to work. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import {listed, oneOrMany} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {withoutWayToCeph} from '../../model/network/queries/ceph-clients.ts';
import {areEndsJoined} from '../../model/network/queries/joined-ends.ts';
import {possibleHosts} from '../../model/network/queries/moved-guests.ts';
import {routeOf} from '../../model/network/queries/routes.ts';
import {unjoinedByAll, unjoinedPairs} from '../../model/network/queries/unjoined-pairs.ts';
import type {Guest, StackEnd} from '../../model/network/workload.types.ts';
import {
	lacksPathToDisk,
	oddPair,
	storageGaps,
	usersAsBuilt,
} from '../../model/workload/storage-gaps.ts';
import {guestsOn} from '../../model/workload/storage/kind.ts';
import {storeText} from '../../model/workload/store-text.ts';
import {guestsByNode} from '../../model/workload/traffic/flows.ts';
import {
	backupEnd,
	managementEnds,
	replicationEnds,
	replicationPairs,
} from '../../model/workload/traffic/networks.ts';
import {findMissingGuestPaths} from './_guest-paths.ts';
import {findLostFrames} from './_lost-frames.ts';
import type {MissingPath, PathUse} from './_missing-path.types.ts';
import {corosyncLinks} from './_network.ts';

export function missingPaths(network: Network, use: PathUse): readonly MissingPath[] {
	return FINDERS[use](network);
}

export const missingPathCount = (network: Network): number =>
	Object.values(FINDERS).flatMap(find => find(network)).length;

const FINDERS: Readonly<Record<PathUse, (network: Network) => readonly MissingPath[]>> = {
	corosync: memoize(findCorosyncGaps),
	storage: memoize((network: Network) => [
		...findStorageGaps(network),
		...findCephClientGaps(network),
	]),
	replication: memoize(findReplicationGaps),
	guests: memoize(findMissingGuestPaths),
	backup: memoize(findBackupGaps),
};

type Gap = {
	/** The interface that is cut off from the network, and one that it does not reach. */
	readonly pair: readonly [PortRef, PortRef];
	readonly ends: readonly PortRef[];
	/** The network's name as it follows "on" in a sentence, such as `the backup network`. */
	readonly title: string;
};

function describeGap(
	network: Network,
	{pair, ends, title}: Gap,
): Omit<MissingPath, 'use' | 'guests'> {
	const [port, peer] = pair;
	const lost = findLostFrames(network, pair, ends);
	const missed = `cannot reach ${peer.device} on ${title}`;
	return {
		port,
		peer: peer.device,
		ends,
		text: lost
			? `${port.device} ${missed}, because ${lost.why}`
			: `${port.port} of ${port.device} ${missed}`,
		remedy:
			lost?.remedy ??
			`Check the cable, the VLAN, the address and the routes of ${port.port} on ${port.device}.`,
	};
}

/** A broken corosync link affects the guests only if some pair of nodes is connected by no link at all. */
function findCorosyncGaps(network: Network): readonly MissingPath[] {
	const rings = corosyncLinks(network);
	const guests = unjoinedByAll(network, rings).length > 0 ? network.workload.services : [];
	return rings.flatMap(ring => {
		const {addresses: ends, linkNumber} = ring;
		const [end, other] = (oddPair(unjoinedPairs(network)(ring)) ?? []).map(node =>
			ends.find(({device}) => device === node),
		);
		const title = `corosync’s link ${linkNumber}`;
		return end === undefined || other === undefined
			? []
			: {use: 'corosync', ...describeGap(network, {pair: [end, other], ends, title}), guests};
	});
}

/** A gap affects only the guests that have no path to their disk on some host. A dead spare path or an unreachable copy affects none. */
function findStorageGaps(network: Network): readonly MissingPath[] {
	return storageGaps(network).map(({store, pair, ends}) => ({
		use: 'storage',
		...describeGap(network, {pair, ends, title: `the network of ${storeText(store.name)}`}),
		guests: guestsOn(network.workload, store.name).filter(guest =>
			possibleHosts(guest).some(host => lacksPathToDisk(network, guest, host)),
		),
		// In a design without guests, the path is needed if no server can use the store.
		isNeededWithoutGuests:
			network.workload.services.length === 0 && usersAsBuilt(network)(store).size === 0,
	}));
}

function findCephClientGaps(network: Network): readonly MissingPath[] {
	const isCutOff = (host: DeviceId): boolean => withoutWayToCeph(network).has(host);
	const guests = guestsOn(network.workload, 'ceph').filter(guest =>
		possibleHosts(guest).some(isCutOff),
	);
	const nodes = uniq(guests.flatMap(possibleHosts)).filter(isCutOff);
	const text = `${listed(nodes)} ${oneOrMany(nodes, 'has', 'have')} no address on Ceph’s public network, and no route to it`;
	const remedy = `Give ${listed(nodes)} a port on Ceph’s public network.`;
	return guests.length === 0 ? [] : [{use: 'storage', port: null, ends: [], text, remedy, guests}];
}

/**
 * Returns one missing path at most: between two nodes that replicate but are not joined, or else for the nodes without an address on the network
 * that the design names for replication. Only guests with HA are listed, since without a replica they have no disk to restart from.
 */
function findReplicationGaps(network: Network): readonly MissingPath[] {
	const ends = replicationEnds(network);
	const endOf = (node: DeviceId): StackEnd | undefined => ends.find(({device}) => device === node);
	const jobs = network.workload.services.flatMap(guest =>
		(guest.replication?.devices ?? []).map(to => ({guest, nodes: [guest.server, to] as const})),
	);
	const lacksEnd = ({nodes}: Job): boolean => nodes.some(node => endOf(node) === undefined);
	const unjoined = [...groupBy(jobs, ({nodes}) => nodes.join()).values()].flatMap(pairJobs => {
		const [{guest, nodes}] = pairJobs;
		const pair = replicationPairs(network, {guest, from: nodes[0], to: nodes[1]}).find(
			needed => needed !== null && !areEndsJoined(network, needed),
		);
		return pair ? {pair, pairJobs} : [];
	});
	const pair = oddPair(unjoined.map(gap => gap.pair));
	if (pair !== undefined) {
		const path = describeGap(
			network,
			ends.includes(pair[0])
				? {pair, ends, title: 'the network for replication'}
				: {pair, ends: managementEnds(network), title: 'the management network'},
		);
		return [
			{
				use: 'replication',
				...path,
				guests: haGuests(unjoined.flatMap(({pairJobs}) => pairJobs)),
			},
		];
	}
	const {replication, migration} = network.traffic;
	const jobsWithoutEnd = (replication.ends ?? migration.ends) === null ? [] : jobs.filter(lacksEnd);
	const nodes = uniq(jobsWithoutEnd.flatMap(job => job.nodes)).filter(node => !endOf(node));
	const text = `${listed(nodes)} ${oneOrMany(nodes, 'has', 'have')} no address on the network for replication`;
	const remedy = `Give ${listed(nodes)} a port on that network, or replicate over another one.`;
	return jobsWithoutEnd.length === 0
		? []
		: [{use: 'replication', port: null, ends, text, remedy, guests: haGuests(jobsWithoutEnd)}];
}

type Job = {readonly guest: Guest; readonly nodes: readonly DeviceId[]};

const haGuests = (jobs: readonly Job[]): readonly Guest[] =>
	uniq(jobs.map(({guest}) => guest).filter(({highlyAvailable}) => highlyAvailable));

/** Guests still run without their backup, so the missing path lists no guests and never blocks. */
function findBackupGaps(network: Network): readonly MissingPath[] {
	const targets = network.traffic.backup?.ends ?? [];
	const nodes = [...guestsByNode(network).keys()].filter(
		node => node !== targets[0]?.device && backupEnd(network, node) === undefined,
	);
	if (network.traffic.backup === null || nodes.length === 0) {
		return [];
	}
	const pairs = nodes.flatMap(node =>
		targets.flatMap(target => {
			const route = routeOf(network, node, target.address);
			return route?.gateway === null
				? [[{device: node, port: route.port.name}, target] as const]
				: [];
		}),
	);
	const [pair] = pairs;
	const path =
		pair && describeGap(network, {pair, ends: pairs.flat(), title: 'the backup network'});
	return [
		{
			use: 'backup',
			port: null,
			ends: [],
			text: `the backup server cannot be reached from ${listed(nodes)}`,
			remedy: 'Give the backup server an address on a network of these nodes.',
			...path,
			guests: [],
		},
	];
}
