/** The one list of the paths that a design needs and lacks. What the design leaves unsaid is assumed to be there. */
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
import {missingGuestPaths} from './_guest-paths.ts';
import {lostFrames} from './_lost-frames.ts';
import type {MissingPath, PathUse} from './_missing-path.types.ts';

export function missingPaths(network: Network, use: PathUse): readonly MissingPath[] {
	return FINDERS[use](network);
}

export const missingPathCount = (network: Network): number =>
	Object.values(FINDERS).flatMap(find => find(network)).length;

const FINDERS: Readonly<Record<PathUse, (network: Network) => readonly MissingPath[]>> = {
	corosync: memoize(ofCorosync),
	storage: memoize((network: Network) => [...ofStorage(network), ...ofCephClients(network)]),
	replication: memoize(ofReplication),
	guests: memoize(missingGuestPaths),
	backup: memoize(ofBackup),
};

type Gap = {
	/** The end that is off the network, and one that it misses. */
	readonly pair: readonly [PortRef, PortRef];
	readonly ends: readonly PortRef[];
	/** The network's name, to follow "on". */
	readonly title: string;
};

function described(
	network: Network,
	{pair, ends, title}: Gap,
): Omit<MissingPath, 'use' | 'guests'> {
	const [port, peer] = pair;
	const lost = lostFrames(network, pair, ends);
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

/** Guests need a link only if no other one connects the same nodes. */
function ofCorosync(network: Network): readonly MissingPath[] {
	const rings = network.cluster?.rings ?? [];
	const guests = unjoinedByAll(network, rings).length > 0 ? network.workload.services : [];
	return rings.flatMap(ring => {
		const {addresses: ends, linkNumber} = ring;
		const [one, other] = (oddPair(unjoinedPairs(network)(ring)) ?? []).map(node =>
			ends.find(({device}) => device === node),
		);
		const title = `corosync’s link ${linkNumber}`;
		return one === undefined || other === undefined
			? []
			: {use: 'corosync', ...described(network, {pair: [one, other], ends, title}), guests};
	});
}

/** A dead spare path or a missing copy leaves the guests their disks. */
function ofStorage(network: Network): readonly MissingPath[] {
	return storageGaps(network).map(({store, pair, ends}) => ({
		use: 'storage',
		...described(network, {pair, ends, title: `the network of ${storeText(store.name)}`}),
		guests: guestsOn(network.workload, store.name).filter(guest =>
			possibleHosts(guest).some(host => lacksPathToDisk(network, guest, host)),
		),
		// A design without guests is judged by its storage.
		isNeededWithoutGuests:
			network.workload.services.length === 0 && usersAsBuilt(network)(store).size === 0,
	}));
}

function ofCephClients(network: Network): readonly MissingPath[] {
	const isCutOff = (host: DeviceId): boolean => withoutWayToCeph(network).has(host);
	const guests = guestsOn(network.workload, 'ceph').filter(guest =>
		possibleHosts(guest).some(isCutOff),
	);
	const nodes = [...new Set(guests.flatMap(possibleHosts))].filter(isCutOff);
	const text = `${listed(nodes)} ${oneOrMany(nodes, 'has', 'have')} no address on Ceph’s public network, and no route to it`;
	const remedy = `Give ${listed(nodes)} a port on Ceph’s public network.`;
	return guests.length === 0 ? [] : [{use: 'storage', port: null, ends: [], text, remedy, guests}];
}

/** Without its replica, a guest with HA has no disk to restart from. */
function ofReplication(network: Network): readonly MissingPath[] {
	const ends = replicationEnds(network);
	const endOf = (node: DeviceId): StackEnd | undefined => ends.find(({device}) => device === node);
	const jobs = network.workload.services.flatMap(guest =>
		(guest.replication?.devices ?? []).map(to => ({guest, nodes: [guest.server, to] as const})),
	);
	const lacksEnd = ({nodes}: Job): boolean => nodes.some(node => endOf(node) === undefined);
	const unjoined = [...groupBy(jobs, ({nodes}) => nodes.join()).values()].flatMap(alike => {
		const [{guest, nodes}] = alike;
		const pair = replicationPairs(network, {guest, from: nodes[0], to: nodes[1]}).find(
			needed => needed !== null && !areEndsJoined(network, needed),
		);
		return pair ? {pair, alike} : [];
	});
	const pair = oddPair(unjoined.map(one => one.pair));
	if (pair !== undefined) {
		const path = described(
			network,
			ends.includes(pair[0])
				? {pair, ends, title: 'the network for replication'}
				: {pair, ends: managementEnds(network), title: 'the management network'},
		);
		return [{use: 'replication', ...path, guests: withHa(unjoined.flatMap(({alike}) => alike))}];
	}
	const {replication, migration} = network.traffic;
	const outside = (replication.ends ?? migration.ends) === null ? [] : jobs.filter(lacksEnd);
	const nodes = [...new Set(outside.flatMap(job => job.nodes))].filter(node => !endOf(node));
	const text = `${listed(nodes)} ${oneOrMany(nodes, 'has', 'have')} no address on the network for replication`;
	const remedy = `Give ${listed(nodes)} a port on that network, or replicate over another one.`;
	return outside.length === 0
		? []
		: [{use: 'replication', port: null, ends, text, remedy, guests: withHa(outside)}];
}

type Job = {readonly guest: Guest; readonly nodes: readonly DeviceId[]};

const withHa = (jobs: readonly Job[]): readonly Guest[] => [
	...new Set(jobs.map(({guest}) => guest).filter(({highlyAvailable}) => highlyAvailable)),
];

/** A guest runs without its backup. */
function ofBackup(network: Network): readonly MissingPath[] {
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
	const path = pair && described(network, {pair, ends: pairs.flat(), title: 'the backup network'});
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
