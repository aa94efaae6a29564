/** Whether the users of a guest get to it: over layer 2 to its server, or by way of what routes between. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../network.types.ts';
import type {Guest, GuestGateway} from '../workload.types.ts';
import {holdersIn} from './find-path.ts';
import {
	type Attachment,
	attachmentAt,
	guestPortsOf,
	hasLinkBeneath,
	guestHostsOf,
	isBridged,
	isWithMostHosts,
	listReachedBridges,
	providersBehind,
	reachesSwitch,
	sidesOf,
} from './guest-network.ts';
import {deviceOf, masterOf, portKey, portRefsOf} from './lookup.ts';
import {hearersOf} from './path.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {wayOutOf} from './routed-bridge.ts';
import {isRoutedThroughTunnel} from './routed-users.ts';
import {viewOf} from './view.ts';

/** How the guest is reached on one server. */
export type Access = {
	/** `stated`: the design names the users. `assumed`: they are guessed. `unknown`: not even the guests' network is known. */
	readonly basis: 'stated' | 'assumed' | 'unknown';
	/** It needs all of them; where the basis is unknown, it needs one of them. */
	readonly attachments: readonly Attachment[];
};

export const statesUsers = ({users}: Guest): boolean => users !== null && users.at.length > 0;

export function accessOf(network: Network, guest: Guest, server: DeviceId): Access {
	const {at = [], ports = []} = guest.users ?? {};
	const written = ports.filter(({device}) => device === server);
	const found =
		at.length > 0 || written.length > 0
			? {ports: written, isKnown: true}
			: guestPortsOf(network, server);
	return {
		basis: at.length > 0 ? 'stated' : found.isKnown ? 'assumed' : 'unknown',
		attachments: found.ports.map(port => attachmentOf(network, guest, port)),
	};
}

/** The way from a guest that is on this port to its users. */
export function attachmentOf(network: Network, {users}: Guest, port: PortRef): Attachment {
	const {at = [], gateway = null} = users ?? {};
	const wayOut = wayOutOf(network, port, at);
	if (wayOut === null) {
		return attachmentWith(network, {port, gateway, at});
	}
	// The design may name a node as the gateway, but on this bridge it is whichever node runs the guest.
	const isNode = gateway?.kind === 'server' && guestHostsOf(network).includes(gateway.device);
	const outside = attachmentWith(network, {port: wayOut, gateway: isNode ? null : gateway, at});
	return {...outside, routedBridge: port};
}

/** Completes what the design says of an attachment with guesses. */
function attachmentWith(network: Network, written: Attachment): Attachment {
	const {port, gateway, at} = written;
	if (at.length > 0) {
		return written;
	}
	return gateway === null
		? attachmentAt(network, port)
		: {...written, at: providersBehind(network, gateway)};
}

export type Visit = {
	readonly guest: Guest;
	/** The server that runs it. */
	readonly server: DeviceId;
	readonly removal: Removal;
	/** The holders of the gateway's address, as observed in a run. If absent, they are worked out from the rules of its daemons. */
	readonly holders?: ReadonlySet<DeviceId>;
};

export type UnreachedReason =
	| {readonly kind: 'server-down' | 'no-switch'; readonly server: DeviceId}
	| {readonly kind: 'no-link' | 'vlan-split'; readonly port: PortRef}
	/** `hasSwitch`: the port still reaches a switch, so there may be users on its side. */
	| {readonly kind: 'network-split'; readonly port: PortRef; readonly hasSwitch: boolean}
	| {readonly kind: 'peer-link'; readonly server: DeviceId; readonly member: DeviceId}
	| {readonly kind: 'no-path'; readonly server: DeviceId; readonly places: readonly DeviceId[]}
	| {readonly kind: 'no-gateway'; readonly server: DeviceId; readonly gateway: string}
	| {
			readonly kind: 'gateway-cut-off';
			readonly router: DeviceId;
			readonly holdsAddress: boolean;
			readonly places: readonly DeviceId[];
	  }
	/** The guest is the machine that serves as the others' gateway. */
	| {readonly kind: 'is-gateway'; readonly machine: DeviceId; readonly isDown: boolean}
	| {readonly kind: 'users-down'; readonly places: readonly DeviceId[]}
	| {
			readonly kind: 'other-subnet';
			readonly from: string;
			readonly to: string;
			readonly server: DeviceId;
	  }
	/** Only a run shows these. */
	| {readonly kind: 'runs-nowhere' | 'no-answer'};

export type Unreached = {
	readonly reason: UnreachedReason;
	/** `users-down`: the users' own switch or machine failed, and the guest is still on its network. `some-users`: others get there. */
	readonly extent: 'all-users' | 'some-users' | 'users-down';
	/** The guest's bridge has no link, so nobody reaches it, wherever its users are. */
	readonly hasNoLink?: true;
	/** With `some-users`, where those are who do not get there. */
	readonly missed?: readonly DeviceId[];
};

/** Whether the reason holds without a guess of where the users are. */
export const needsNoGuess = (guest: Guest, {hasNoLink}: Unreached): boolean =>
	statesUsers(guest) || hasNoLink === true;

/** Whether the design shows that the guest is on this port: it names the port, or the port is a bridge. */
export const isShownPort = (network: Network, {users}: Guest, port: PortRef): boolean =>
	(users?.ports.length ?? 0) > 0 || isBridged(network, port);

/** Returns why users do not reach the guest. It is `null` if they do, or if they may and the guest's network is unknown. */
export function whyUnreached(network: Network, visit: Visit): Unreached | null {
	const {guest, server, removal, holders} = visit;
	if (holders !== undefined || lacksPortOn(guest, server)) {
		return findReason(network, visit);
	}
	const byUsers = answers(network)(removal);
	const key = attachmentKey(guest);
	const known = byUsers.get(key) ?? new Map<DeviceId, Unreached | null>();
	const answer = known.get(server);
	if (answer !== undefined) {
		return answer;
	}
	const found = findReason(network, visit);
	byUsers.set(key, known.set(server, found));
	return found;
}

/** Guests with the same attachment share one answer for each server. */
const answers = memoize<Network, (removal: Removal) => Map<string, ByServer>>(() =>
	memoize(() => new Map()),
);

type ByServer = Map<DeviceId, Unreached | null>;

/** Returns one guest of each group for which `whyUnreached` gives the same answer on their own node. */
export function differentlyAttached(guests: readonly Guest[]): readonly Guest[] {
	return [...groupBy(guests, attachmentKey).values()].flatMap(sameAttachment => [
		...new Map(sameAttachment.map(guest => [guest.server, guest])).values(),
	]);
}

/** A guest that names its ports on other servers only shares no answer with one that has a port on this server. */
const lacksPortOn = ({users}: Guest, server: DeviceId): boolean =>
	users !== null && users.ports.length > 0 && !serversOf(users).has(server);

const serversOf = memoize(
	({ports}: NonNullable<Guest['users']>) => new Set(ports.map(({device}) => device)),
);

const attachmentKey = ({users}: Guest): string => (users === null ? '' : usersKey(users));

const usersKey = memoize(({at, gateway, ports}: NonNullable<Guest['users']>) => {
	const names = new Set(ports.map(({port}) => port));
	return JSON.stringify([at, gateway, names.size === 1 ? [...names] : ports]);
});

const cutOff = (reason: UnreachedReason): Unreached => ({reason, extent: 'all-users'});

function findReason(network: Network, visit: Visit): Unreached | null {
	const {guest, server, removal} = visit;
	const {basis, attachments} = accessOf(network, guest, server);
	if (removal.devices.has(server) || (basis === 'stated' && attachments.length === 0)) {
		return cutOff({kind: 'server-down', server});
	}
	if (basis === 'unknown') {
		return attachments.length === 0 ||
			attachments.some(({port}) => hasLinkBeneath(network, port, removal))
			? null
			: cutOff({kind: 'no-switch', server});
	}
	const why = attachments.map(way => reasonOn(network, way, visit)).find(reason => reason !== null);
	const hasNoLink =
		why?.extent === 'all-users' &&
		attachments.every(
			({port}) => isShownPort(network, guest, port) && !hasLinkBeneath(network, port, removal),
		);
	return hasNoLink ? {...why, hasNoLink} : (why ?? null);
}

/** Returns why users do not reach the guest over one attachment, or `null`. `places` are the devices with users that still run. */
function reasonOn(
	network: Network,
	{port, gateway, at}: Attachment,
	visit: Visit,
): Unreached | null {
	const {server, removal} = visit;
	const places = at.filter(place => !removal.devices.has(place));
	if (at.length > 0 && places.length === 0) {
		return usersDown(network, {port, at}, removal);
	}
	if (gateway === null) {
		return places.length === 0
			? offItsNetwork(network, port, removal)
			: (missedFrom(network, places, {port, removal}) ??
					behindPeerLink(network, places, {port, removal}) ??
					outsideUsersVlan(network, places, {port, removal}));
	}
	const routers =
		gateway.kind === 'server' ? [gateway.device] : currentHolders(network, gateway.address, visit);
	const inside = routers.filter(router => hears(network, {from: router, port, removal}));
	if (inside.length === 0) {
		return cutOff({kind: 'no-gateway', server, gateway: gatewayName(gateway)});
	}
	const holdsAddress = gateway.kind !== 'server';
	const reasons = inside.map(router =>
		missedPlaces(network, places, {
			reaches: from =>
				listOwnPorts(network, router).some(routerPort =>
					hears(network, {from, port: routerPort, removal}),
				) || isRoutedBy(network, router, {from, port, removal}),
			reason: missed => ({kind: 'gateway-cut-off', router, holdsAddress, places: missed}),
		}),
	);
	return reasons.find(why => why !== null) ?? null;
}

type At = Pick<Call, 'port' | 'removal'>;

/** Whether users behind a tunnel get to this router's port in the guest's network. */
const isRoutedBy = (network: Network, router: DeviceId, {from, port, removal}: Call): boolean =>
	network.overlays.length > 0 &&
	portRefsOf(network, router)
		.filter(routerPort => hearersOf(network, port, {removal}).has(portKey(routerPort)))
		.some(inside => isRoutedThroughTunnel(network, {place: from, inside, removal}));

const missedFrom = (network: Network, places: readonly DeviceId[], at: At): Unreached | null =>
	missedPlaces(network, places, {
		reaches: from =>
			hears(network, {...at, from}) ||
			isRoutedThroughTunnel(network, {place: from, inside: at.port, removal: at.removal}),
		reason: missed => ({kind: 'no-path', server: at.port.device, places: missed}),
	});

/** Users come in at any member of an MLAG pair or a stack, so a peer link that is up has to carry the guest's VLAN. */
function behindPeerLink(network: Network, places: readonly DeviceId[], at: At): Unreached | null {
	const members = places.filter(place => isInAnyVlan(network, place, at.port));
	if (members.length < 2 || at.removal.oneWayCuts.size > 0) {
		return null;
	}
	const {leaders, peerPorts} = viewOf(network, at.removal).mlag;
	const isReached = (from: DeviceId): boolean => hears(network, {...at, from});
	const missed = [...groupBy(members, id => leaders.get(id) ?? id).values()]
		.filter(linked => linked.length > 1 && linked.some(isReached))
		.flat()
		.find(id => !isReached(id));
	if (missed === undefined) {
		return null;
	}
	// A peer link that does not forward yet, as after a boot, says nothing about its VLANs.
	const isBlocked = [...peerPorts].some(port => at.removal.blockedPorts?.has(port) === true);
	const server = at.port.device;
	return cutOff(
		isBlocked
			? {kind: 'no-path', server, places: [missed]}
			: {kind: 'peer-link', server, member: missed},
	);
}

/**
 * The users of a switch are in one VLAN. So if several nodes get to that switch and do not hear each other, only one side can be
 * with the users. That is taken to be the larger one.
 */
function outsideUsersVlan(network: Network, places: readonly DeviceId[], at: At): Unreached | null {
	const {port, removal} = at;
	if (
		removal.oneWayCuts.size > 0 ||
		!places.some(place => isInAnyVlan(network, place, port)) ||
		isWithMostHosts(network, port, removal)
	) {
		return null;
	}
	const {side, apart} = sidesOf(network, port, removal);
	const rivals = apart.filter(peer => missedFrom(network, places, {port: peer, removal}) === null);
	return side.length >= rivals.length ? null : cutOff({kind: 'vlan-split', port});
}

export function hasVlans(network: Network, id: DeviceId): boolean {
	const {kind, ports} = deviceOf(network, id);
	return kind === 'switch' && ports.some(({vlans}) => vlans !== null);
}

export const gatewayName = (gateway: GuestGateway): string =>
	gateway.kind === 'server' ? gateway.device : gateway.address;

/** The users' switch or machine has failed. That counts against the cluster if it was also the guest's last link, or is a provider. */
function usersDown(
	network: Network,
	{port, at}: Pick<Attachment, 'port' | 'at'>,
	removal: Removal,
): Unreached {
	const isUsersOwn =
		hasLinkBeneath(network, port, removal) &&
		at.every(id => deviceOf(network, id).kind !== 'router');
	return {
		reason: {kind: 'users-down', places: at},
		extent: isUsersOwn ? 'users-down' : 'all-users',
	};
}

function offItsNetwork(network: Network, port: PortRef, removal: Removal): Unreached | null {
	if (!hasLinkBeneath(network, port, removal)) {
		return cutOff({kind: 'no-link', port});
	}
	return isWithMostHosts(network, port, removal)
		? null
		: cutOff({kind: 'network-split', port, hasSwitch: reachesSwitch(network, port, removal)});
}

type Question = {
	readonly reaches: (place: DeviceId) => boolean;
	readonly reason: (missed: readonly DeviceId[]) => UnreachedReason;
};

/** Users behind an MLAG pair or a stack need one of its members, and those on the internet one of the providers. */
function missedPlaces(
	network: Network,
	places: readonly DeviceId[],
	{reaches, reason}: Question,
): Unreached | null {
	const groups = groupBy(places, id => {
		const device = deviceOf(network, id);
		const union = device.kind === 'switch' ? device.union : null;
		return device.kind === 'router'
			? 'providers'
			: union === null
				? `at ${id}`
				: `in ${union.name}`;
	});
	const missed = [...groups.values()].filter(group => !group.some(reaches));
	if (missed.length === 0) {
		return null;
	}
	const why = cutOff(reason(missed.flat()));
	return missed.length === groups.size
		? why
		: {...why, extent: 'some-users', missed: missed.flat()};
}

/** Who holds the address: as a run says, or the best of those that run and hear each other. */
function currentHolders(network: Network, name: string, visit: Visit): readonly DeviceId[] {
	const address = network.workload.addresses.find(candidate => candidate.name === name);
	if (address === undefined) {
		return [];
	}
	if (visit.holders !== undefined) {
		return [...visit.holders];
	}
	return holdersIn(viewOf(network, visit.removal), address).map(({device}) => device);
}

type Call = {readonly from: DeviceId; readonly port: PortRef; readonly removal: Removal};

/** A machine uses the NICs of a bond only through that bond, which may stay on a silent cable. */
const listOwnPorts = (network: Network, device: DeviceId): readonly PortRef[] =>
	portRefsOf(network, device).filter(
		port =>
			deviceOf(network, device).kind !== 'server' || masterOf(network, port)?.over?.kind !== 'bond',
	);

/** Whether a frame from any port of a device gets to this port. */
const hears = (network: Network, call: Call): boolean =>
	call.from === call.port.device ||
	hearsUntagged(network, call) ||
	(isInAnyVlan(network, call.from, call.port) &&
		listReachedBridges(network, call.port, call.removal).has(call.from));

const hearsUntagged = (network: Network, {from, port, removal}: Call): boolean =>
	listOwnPorts(network, from).some(start =>
		hearersOf(network, start, {removal}).has(portKey(port)),
	);

/**
 * Whether the users at a switch are in whichever VLAN a port's frames arrive. Cables without `vlans` pass every tag, so that also holds if
 * untagged frames never get to the port. An unmanaged switch cannot put its users into a VLAN.
 */
function isInAnyVlan(network: Network, from: DeviceId, port: PortRef): boolean {
	const device = deviceOf(network, from);
	return (
		hasVlans(network, from) ||
		(device.kind === 'switch' &&
			device.managed &&
			!hearsUntagged(network, {from, port, removal: NOTHING_REMOVED}))
	);
}
