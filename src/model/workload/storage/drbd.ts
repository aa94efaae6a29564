/** A DRBD resource: a node may write while it has DRBD's own quorum. */
import {uniq} from 'es-toolkit/array';
import {hasQuorum, outdatesCopies} from '../../cluster/drbd/quorum.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {drbdMeshOf} from '../../network/queries/drbd-connections.ts';
import type {DrbdResource, Guest} from '../../network/workload.types.ts';
import {
	type Availability,
	copyKey,
	placeDaemons,
	devicesOfEnds,
	guestsOn,
	type StorageKind,
	type StorageState,
	type Store,
} from './kind.ts';

/** crm-fence-peer.9.sh, `--timeout`: after this time it takes a peer for dead that is neither reachable nor fenced. */
export const HANDLER_TIMEOUT_MS = 90_000;

/** Whether writes wait until the peer is fenced, so that the copy that is promoted later has all of them. */
const isFenced = ({fencing, hasStonith}: DrbdResource): boolean =>
	fencing === 'resource-and-stonith' && hasStonith;

function splitBrainWords(resource: DrbdResource): Store['splitBrain'] {
	const {quorum, fencing, hasStonith} = resource;
	const withoutQuorum = isFenced(resource)
		? 'Writes wait until a lost peer is barred from promotion or powered off'
		: 'Guests stay on their node, so only one copy is written to directly';
	const gap =
		fencing === 'resource-only'
			? 'with `fencing: resource-only` a Primary that is cut off keeps writing until it is fenced'
			: fencing === 'resource-and-stonith'
				? 'its `fencing` policy needs a working fence device, so each side of a partition can become Primary and write'
				: 'when the nodes lose contact, each can become Primary and write';
	return {
		rule: quorum > 0 ? 'Writes need a majority of the copies' : withoutQuorum,
		risk: names =>
			`DRBD has no quorum for ${names}: ${gap}, and afterwards one side’s data has to be discarded.`,
		remedy:
			`Set \`quorum: majority\` for DRBD, and add a diskless tie-breaker; ` +
			`a QDevice’s server will do.${hasStonith ? ' With Pacemaker, `fencing: resource-and-stonith` works too.' : ''}`,
	};
}

export const drbd: StorageKind<DrbdResource> = {
	configs: workload => workload.drbd,
	fullCopies: ({store, nodes, copies}, workload) => ({
		guests: guestsOn(workload, store),
		servers: devicesOfEnds(nodes.slice(0, copies)),
	}),
	store(resource, workload) {
		const {store, nodes, copies, pingIntervalMs, pingTimeoutMs, connectIntervalMs} = resource;
		const diskful = nodes.slice(0, copies);
		const guests = guestsOn(workload, store);
		// A silent node times out, or the next attempt to connect finds it; a resync takes 5 s more.
		const reactionMs = Math.max(pingIntervalMs + pingTimeoutMs, connectIntervalMs) + 6000;
		const barsOutdatedCopies =
			resource.fencing !== 'dont-care' || (outdatesCopies(resource) && nodes.length > copies);
		return {
			name: store,
			ends: nodes,
			dataHosts: devicesOfEnds(diskful),
			clients: devicesOfEnds(nodes),
			networks: [drbdMeshOf(resource)],
			sideConnections: resource.sideConnections,
			traffic: trafficOf(resource, guests),
			serverDaemons: [],
			clientDaemons: placeDaemons(devicesOfEnds(nodes), store),
			status: {nodes: devicesOfEnds(nodes), members: () => copies},
			isReplicated: true,
			mayDiverge: mayDiverge(resource, guests),
			splitBrain: splitBrainWords(resource),
			barsOutdatedCopies,
			whyOrderMatters: barsOutdatedCopies ? 'an outdated copy is barred from promotion' : undefined,
			reactionMs,
			silenceMs: reactionMs,
			memoryBytes: new Map(),
			availability: () => state => availability(resource, guests, state),
		};
	},
};

/** A diskless node that runs guests sends their data over its own connections. */
function trafficOf(resource: DrbdResource, guests: readonly Guest[]): Store['traffic'] {
	const {name, nodes, copies, sideConnections, isAsynchronous} = resource;
	const diskful = nodes.slice(0, copies);
	const common = {title: `the DRBD resource ${name}`, isAsynchronous};
	return [
		{...common, froms: diskful, tos: diskful},
		...sideConnections
			.filter(([inside]) => devicesOfEnds(diskful).includes(inside.device))
			.filter(([, outside]) => guests.some(({server}) => server === outside.device))
			.map(([inside, outside]) => ({...common, froms: [outside], tos: [inside]})),
	];
}

/**
 * Whether the copies can diverge. Without quorum or fencing, any Primary writes. A second node becomes Primary if HA
 * restarts a guest there, or if guests on several nodes share the resource. If the design names no guest, that is
 * assumed to happen.
 */
function mayDiverge(resource: DrbdResource, services: readonly Guest[]): boolean {
	const {store, copies, quorum, allowsTwoPrimaries} = resource;
	const guests = services.filter(({storage}) => storage === store);
	const homes = new Set(guests.map(({server}) => server));
	return (
		copies > 1 &&
		quorum === 0 &&
		!isFenced(resource) &&
		(guests.length === 0 ||
			guests.some(({highlyAvailable}) => highlyAvailable) ||
			(allowsTwoPrimaries && homes.size > 1))
	);
}

function availability(
	resource: DrbdResource,
	guests: readonly Guest[],
	state: StorageState,
): Availability {
	const nodes = devicesOfEnds(resource.nodes);
	const {copies, quorum, allowsTwoPrimaries} = resource;
	const rule = {copies, quorum, diskless: nodes.length - copies};
	const connected = (node: DeviceId, other: DeviceId): boolean => {
		// The mesh is network 0, and the side connections follow it. Without a side connection, `side` is -1.
		const side = resource.sideConnections.findIndex(pair =>
			[node, other].every(node => devicesOfEnds(pair).includes(node)),
		);
		return state.connected(node, other, side + 1);
	};
	const users = nodes.filter(node => {
		const count = (peers: readonly DeviceId[]): number =>
			peers.filter(peer => connected(node, peer)).length;
		const seen = {copies: count(nodes.slice(0, copies)), diskless: count(nodes.slice(copies))};
		return hasQuorum(rule, {...seen, outdated: 0}, true);
	});
	const arePartitioned = (writers: readonly DeviceId[]): boolean =>
		writers.some(writer => writers.some(other => !connected(writer, other)));
	const sharePeerAmong = (thirds: readonly DeviceId[], node: DeviceId, other: DeviceId): boolean =>
		thirds.some(third => connected(node, third) && connected(other, third));
	const outdates = outdatesCopies(resource) && !isFenced(resource);
	// Without quorum, a node that has no news of the Primary at all may write.
	const isOutdated = ({server}: Guest, node: DeviceId): boolean =>
		outdates &&
		users.includes(server) &&
		!sharePeerAmong(nodes.slice(0, copies), server, node) &&
		(quorum > 0 || sharePeerAmong(nodes.slice(copies), server, node));
	const outdated = guests.flatMap(guest =>
		users.filter(node => isOutdated(guest, node)).map(node => copyKey(guest, node)),
	);
	if (outdates && quorum > 0) {
		return {users, isSplit: false, outdated};
	}
	if (isFenced(resource) && arePartitioned(users)) {
		// Only one of two Primaries can fence the other.
		const [first] = users;
		const isBarred = (node: DeviceId): boolean =>
			allowsTwoPrimaries && first !== undefined && !connected(first, node);
		return {users: users.filter(node => !isBarred(node)), isSplit: false};
	}
	if (!arePartitioned(users)) {
		return {users, isSplit: false};
	}
	if (guests.length === 0) {
		// A third node that still sees the Primary refuses a second promotion.
		const allMeet = users.every(user => users.every(other => sharePeerAmong(nodes, user, other)));
		return {users, isSplit: !(outdates && allMeet)};
	}
	const writers = guests.map(guest =>
		writersOf(
			guest,
			users.filter(node => !isOutdated(guest, node)),
			state,
		),
	);
	const volumes = allowsTwoPrimaries ? [uniq(writers.flat())] : writers;
	return {users, isSplit: volumes.some(arePartitioned), outdated};
}

/** Returns the nodes that may write a guest's disk: its own node until that is fenced, and those on which it may restart. */
function writersOf(
	{server, group, highlyAvailable}: Guest,
	users: readonly DeviceId[],
	{isQuorate}: StorageState,
): readonly DeviceId[] {
	const atHome = users.filter(node => node === server);
	if (!highlyAvailable || isQuorate(server)) {
		return atHome;
	}
	const successors = group.filter(node => users.includes(node) && isQuorate(node));
	return atHome.length === 0 ? successors.slice(0, 1) : [...atHome, ...successors];
}
