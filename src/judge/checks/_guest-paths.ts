/** Finds the nodes that may run a guest but are not connected to that guest's network, even before anything has failed. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {listed} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {areJoined, lastingTieAt} from '../../model/network/queries/guest-address.ts';
import {
	deviceOf,
	lookupOf,
	portKey,
	portOf,
	portRefsOf,
} from '../../model/network/queries/lookup.ts';
import {hasLinkBeneath} from '../../model/network/queries/guest-network.ts';
import {possibleHosts} from '../../model/network/queries/moved-guests.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {
	accessOf,
	isShownPort,
	needsNoGuess,
	statesUsers,
	type UnreachedReason,
	whyUnreached,
} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {
	findInterceptingVlan,
	findLossAtPort,
	findLossBetweenPorts,
	findLossInBond,
	findLostFrames,
	findVlanOf,
	hearersAtRest,
	type LostFrames,
	tagOf,
} from './_lost-frames.ts';
import type {MissingPath} from './_missing-path.types.ts';
import {findMisconfiguredInterface} from './_misconfigured-interface.ts';
import {describeUnreached} from '../../model/network/queries/unreached-text.ts';

/** Guests with the same node, the same possible hosts and the same users. `ports` are the interfaces that they use on those hosts. */
type GuestGroup = {
	readonly guests: readonly [Guest, ...Guest[]];
	readonly ports: readonly PortRef[];
};

/** Why a port is cut off. Without `isCertain`, that rests on a guess, so users are only reported as possibly cut off. */
type PortFault = Pick<LostFrames, 'why' | 'remedy'> & {
	readonly isCertain: boolean;
	readonly lacksGateway?: boolean;
};

/** Returns one missing path for each interface that is cut off, with the guests that are certain to be affected. Those of running guests come first. */
export function findMissingGuestPaths(network: Network): readonly MissingPath[] {
	const groups = groupGuestsByAttachment(network);
	const everyPort = uniqBy(
		groups.flatMap(({ports}) => ports),
		portKey,
	);
	const found = groups.flatMap(attached =>
		attached.ports.flatMap(port => {
			const ends = everyPort.filter(
				other =>
					attached.ports.some(guestPort => portKey(guestPort) === portKey(other)) ||
					isSameLan(network, [port, other]),
			);
			const fault = findPortFault(network, {attached, port, ends});
			return fault === undefined ? [] : {...fault, port, ends, guests: attached.guests};
		}),
	);
	const paths = [...groupBy(found, ({port}) => portKey(port)).values()].map(faults => {
		const certain = faults.filter(({isCertain}) => isCertain);
		const fault = certain.find(hitsRunningGuests) ?? certain[0] ?? faults[0];
		const path: MissingPath = {
			use: 'guests',
			port: fault.port,
			ends: fault.ends,
			text: describeFault(fault, found),
			remedy: fault.remedy,
			guests: certain.flatMap(({guests}) => guests),
		};
		return {path, isAtHome: fault.isCertain && hitsRunningGuests(fault)};
	});
	return paths
		.sort(
			(a, b) =>
				Number(b.isAtHome) - Number(a.isAtHome) || b.path.guests.length - a.path.guests.length,
		)
		.map(({path}) => path);
}

type FoundFault = PortFault & Pick<GuestGroup, 'guests'> & {readonly port: PortRef};

/** Whether the guests run on this node, as opposed to being able to move there. */
const hitsRunningGuests = ({guests: [{server}], port}: FoundFault): boolean =>
	server === port.device;

/** Names all guests that run where the same fault cuts them off. A missing `gateway` does that on every node. */
function describeFault(fault: FoundFault, all: readonly FoundFault[]): string {
	const {port, why, isCertain, lacksGateway = false} = fault;
	const running = all.filter(
		other =>
			hitsRunningGuests(other) &&
			other.why === why &&
			other.isCertain === isCertain &&
			(lacksGateway || portKey(other.port) === portKey(port)),
	);
	const guests = (running.length > 0 ? running : [fault]).flatMap(other => other.guests);
	const names = listed(uniq(guests.map(({name}) => name)));
	const reach = running.length > 0 ? 'nobody reaches' : 'nobody would reach';
	const place = lacksGateway && running.length > 0 ? '' : ` on ${port.device}`;
	return `${isCertain ? reach : 'users may not reach'} ${names}${place}, because ${why}`;
}

/**
 * A guest that is itself a server of the design, such as a virtual firewall, has its own interfaces, and is left out unless it names its users.
 * A host in another subnet is left out too: the guest's address is the problem there, and not a missing path.
 */
function groupGuestsByAttachment(network: Network): readonly GuestGroup[] {
	const guests = network.workload.services.filter(
		guest => guest.machine === null || statesUsers(guest),
	);
	const groups = groupBy(guests, guest =>
		JSON.stringify([guest.server, possibleHosts(guest), guest.users]),
	);
	return [...groups.values()].map(group => {
		const [guest] = group;
		const portsOn = (host: DeviceId): readonly PortRef[] => {
			const {basis, attachments} = accessOf(network, guest, host);
			return basis === 'unknown' || lastingTieAt(network, guest, host)?.kind === 'subnet'
				? []
				: attachments.map(({port}) => port);
		};
		return {guests: group, ports: possibleHosts(guest).flatMap(portsOn)};
	});
}

/** Interfaces with the same name at the same site, such as `vmbr0` of two nodes, are assumed to belong to one network. */
const isSameLan = (network: Network, [port, other]: readonly [PortRef, PortRef]): boolean =>
	port.port === other.port &&
	deviceOf(network, port.device).site === deviceOf(network, other.device).site;

type GuestPort = {
	readonly attached: GuestGroup;
	readonly port: PortRef;
	/** The guests' interfaces that should be on one network with it. */
	readonly ends: readonly PortRef[];
};

/** Returns the first reason why the guests' users cannot reach this interface, or `undefined` if none is found. */
function findPortFault(network: Network, place: GuestPort): PortFault | undefined {
	const {attached, port, ends} = place;
	const [guest] = attached.guests;
	const unreached = whyUnreached(network, {guest, server: port.device, removal: NOTHING_REMOVED});
	const misconfiguration =
		findMisconfiguredInterface(network, port, ends) ?? findLossInBond(network, port, ends);
	if (misconfiguration !== undefined) {
		return {...misconfiguration, isCertain: isShownPort(network, guest, port)};
	}
	if (statesUsers(guest) && unreached === null && !findInterceptingVlan(network, port)) {
		// Users at a switch are in one VLAN. A path from that switch may use any VLAN, so the port is also compared with those of the other nodes.
		return findGapToPeers(network, place);
	}
	// A design does not state the guests' own VLAN tags, so an untagged bridge that has a link may carry them in any VLAN, and is not suspected.
	const isSuspect = tagOf(network, port) !== 0 || !hasLinkBeneath(network, port, NOTHING_REMOVED);
	const portFault = isSuspect ? findLossAtPort(network, port, ends) : undefined;
	if (portFault !== undefined) {
		return {...portFault, isCertain: isShownPort(network, guest, port)};
	}
	if (unreached === null) {
		return findGapToPeers(network, place) ?? findGapToGateway(network, port);
	}
	const lacksGateway = lacksOnlyGateway(network, guest, port);
	const inVlan = nameVlan(network, port, unreached.reason);
	return {
		lacksGateway,
		why: lacksGateway
			? 'no `gateway` is stated for the way to the users'
			: describeUnreached(unreached.reason).text + inVlan,
		remedy: describeConnection(network, guest, {port, inVlan}),
		isCertain: needsNoGuess(guest, unreached),
	};
}

/** Names the VLAN of the guests, or else that of the machines which stand for their users, as in ` in VLAN 10`. */
function nameVlan(network: Network, port: PortRef, reason: UnreachedReason): string {
	const machines = (reason.kind === 'no-path' ? reason.places : [])
		.filter(place => deviceOf(network, place).kind === 'server')
		.flatMap(place => portRefsOf(network, place));
	const vlan = findVlanOf(network, [port, ...machines]);
	const isOfPath = ['no-path', 'no-gateway', 'peer-link'].includes(reason.kind);
	return vlan !== undefined && isOfPath ? ` in VLAN ${vlan}` : '';
}

/** Returns the remedy. A guest that names its users does not inherit its node's gateway, so its `gateway` key may be all that is missing. */
function describeConnection(
	network: Network,
	guest: Guest,
	{port, inVlan}: {readonly port: PortRef; readonly inVlan: string},
): string {
	const router = findRouter(network, port);
	return router !== undefined && statesUsers(guest) && guest.users?.gateway === null
		? `If the guests reach their users through ${router.device}, give them \`gateway: ${router.device}\`.`
		: `Connect ${port.port} of ${port.device} to the guests’ users or their gateway${inVlan}.`;
}

/** Whether users would reach the guest if it had its node's gateway as its own. */
function lacksOnlyGateway(network: Network, guest: Guest, port: PortRef): boolean {
	const router = findRouter(network, port);
	if (router === undefined || !statesUsers(guest) || guest.users?.gateway !== null) {
		return false;
	}
	const users = {...guest.users, gateway: {kind: 'server', device: router.device} as const};
	const visit = {guest: {...guest, users}, server: port.device, removal: NOTHING_REMOVED};
	return whyUnreached(network, visit) === null;
}

const findRouter = (network: Network, port: PortRef): PortRef | undefined =>
	lookupOf(network).serverPorts.get(portOf(network, port).gateway ?? '');

/**
 * Finds why a port does not reach the same network's ports on at least half of the nodes. A missing trunk is never certain, because two
 * switches may be joined by a router that the design leaves out.
 */
function findGapToPeers(
	network: Network,
	{attached, port, ends}: GuestPort,
): PortFault | undefined {
	const [guest] = attached.guests;
	const isNamed = (guest.users?.ports.length ?? 0) > 0;
	const others = ends.filter(
		other =>
			other.device !== port.device &&
			hasLinkBeneath(network, other, NOTHING_REMOVED) &&
			findMisconfiguredInterface(network, other, ends) === undefined,
	);
	const isJoined = (other: PortRef): boolean => areJoined(network, [port, other], {isNamed});
	const unreachedNodes = [...groupBy(others, ({device}) => device).values()].filter(
		ofNode => !ofNode.some(isJoined),
	);
	const nodes = new Set(ends.map(({device}) => device)).size;
	const [[peer] = []] = unreachedNodes;
	const lost =
		peer && 2 * unreachedNodes.length >= nodes
			? findLossBetweenPorts(network, [port, peer])
			: undefined;
	const mayMoveThere = attached.ports.some(({device}) => device === peer?.device);
	return (
		lost && {
			...lost,
			isCertain:
				mayMoveThere && lost.isBetweenSwitches !== true && isShownPort(network, guest, port),
		}
	);
}

/** Finds why the port's frames do not reach its gateway, if that gateway is a server of the design. */
function findGapToGateway(network: Network, port: PortRef): PortFault | undefined {
	const router = findRouter(network, port);
	if (router === undefined) {
		return undefined;
	}
	const heard = hearersAtRest(network, port);
	const lost = heard.has(portKey(router)) ? null : findLostFrames(network, [port, router]);
	return lost === null ? undefined : {...lost, isCertain: false};
}
