/** Finds the nodes that may run a guest and are off that guest's network, before anything has failed. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {areJoined, lastingTieAt} from '../../model/network/queries/guest-address.ts';
import {deviceOf, lookupOf, portKey, portOf} from '../../model/network/queries/lookup.ts';
import {hasLink} from '../../model/network/queries/guest-network.ts';
import {possibleHosts} from '../../model/network/queries/moved-guests.ts';
import {hearersOf} from '../../model/network/queries/path.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {
	accessOf,
	isShownPort,
	needsNoGuess,
	statesUsers,
	whyUnreached,
} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {
	lostAt,
	lostBetween,
	type LostFrames,
	lostFrames,
	lostInBond,
	tagOf,
} from './_lost-frames.ts';
import type {MissingPath} from './_missing-path.types.ts';
import {oddInterface} from './_odd-interface.ts';
import {describeUnreached} from '../../model/network/queries/unreached-text.ts';

/** Guests that are attached alike and may run on the same nodes, with their interfaces there. */
type Attached = {
	readonly guests: readonly [Guest, ...Guest[]];
	readonly ports: readonly PortRef[];
};

type Fault = Pick<LostFrames, 'why' | 'remedy'> & {readonly isCertain: boolean};

export function missingGuestPaths(network: Network): readonly MissingPath[] {
	const all = attachedGuests(network);
	const everyPort = [
		...groupBy(
			all.flatMap(({ports}) => ports),
			portKey,
		).values(),
	].map(([port]) => port);
	const found = all.flatMap(attached =>
		attached.ports.flatMap(port => {
			const ends = everyPort.filter(
				other =>
					attached.ports.some(own => portKey(own) === portKey(other)) ||
					isSameLan(network, [port, other]),
			);
			const fault = faultAt(network, {attached, port, ends});
			return fault === undefined ? [] : {...fault, port, ends, guests: attached.guests};
		}),
	);
	const paths = [...groupBy(found, ({port}) => portKey(port)).values()].map(
		(alike): MissingPath => {
			const certain = alike.filter(({isCertain}) => isCertain);
			const {port, ends, why, remedy, guests} = certain[0] ?? alike[0];
			const text = `nobody reaches ${guests[0].name} on ${port.device}, because ${why}`;
			const doubt = `users may not reach ${guests[0].name} on ${port.device}, because ${why}`;
			const needing = certain.flatMap(one => one.guests);
			return {use: 'guests', port, ends, text: certain[0] ? text : doubt, remedy, guests: needing};
		},
	);
	return paths.toSorted((a, b) => b.guests.length - a.guests.length);
}

/** A guest that is a machine of the design has interfaces of its own. A node in another subnet is a matter of the guest's address. */
function attachedGuests(network: Network): readonly Attached[] {
	const guests = network.workload.services.filter(one => one.machine === null || statesUsers(one));
	const kinds = groupBy(guests, guest =>
		JSON.stringify([guest.server, possibleHosts(guest), guest.users]),
	);
	return [...kinds.values()].map(alike => {
		const [guest] = alike;
		const portsOn = (host: DeviceId): readonly PortRef[] => {
			const {basis, attachments} = accessOf(network, guest, host);
			return basis === 'unknown' || lastingTieAt(network, guest, host)?.kind === 'subnet'
				? []
				: attachments.map(({port}) => port);
		};
		return {guests: alike, ports: possibleHosts(guest).flatMap(portsOn)};
	});
}

/** Interfaces of one name at one site are taken to be meant as one network. */
const isSameLan = (network: Network, [one, other]: readonly [PortRef, PortRef]): boolean =>
	one.port === other.port &&
	deviceOf(network, one.device).site === deviceOf(network, other.device).site;

type Place = {
	readonly attached: Attached;
	readonly port: PortRef;
	/** The guests' interfaces that should be on one network with it. */
	readonly ends: readonly PortRef[];
};

function faultAt(network: Network, place: Place): Fault | undefined {
	const {attached, port, ends} = place;
	const [guest] = attached.guests;
	const unreached = whyUnreached(network, {guest, server: port.device, removal: NOTHING_REMOVED});
	const slip = oddInterface(network, port, ends) ?? lostInBond(network, port, ends);
	if (slip !== undefined) {
		return {...slip, isCertain: isShownPort(network, guest, port)};
	}
	if (statesUsers(guest) && unreached === null) {
		// The users of a switch are in one VLAN, which a path from that switch does not show.
		return apartFromOthers(network, place);
	}
	// A design has no VLAN tags of guests, so they may use any VLAN that an untagged bridge passes.
	const isSuspect = tagOf(network, port) !== 0 || !hasLink(network, port, NOTHING_REMOVED);
	const own = isSuspect ? lostAt(network, port, ends) : undefined;
	if (own !== undefined) {
		return {...own, isCertain: isShownPort(network, guest, port)};
	}
	if (unreached === null) {
		return apartFromOthers(network, place) ?? withoutGateway(network, port);
	}
	return {
		why: describeUnreached(unreached.reason).text,
		remedy: describeConnection(network, guest, port),
		isCertain: needsNoGuess(guest, unreached),
	};
}

/** A guest that names its users does not take its node's gateway, so a key may be missing and no cable. */
function describeConnection(network: Network, guest: Guest, port: PortRef): string {
	const router = findRouter(network, port);
	return router !== undefined && statesUsers(guest) && guest.users?.gateway === null
		? `If the guests reach their users through ${router.device}, give them \`gateway: ${router.device}\`.`
		: `Connect ${port.port} of ${port.device} to the guests’ users or their gateway.`;
}

const findRouter = (network: Network, port: PortRef): PortRef | undefined =>
	lookupOf(network).serverPorts.get(portOf(network, port).gateway ?? '');

/** Switches that the design does not join may meet at a router that it leaves out, so only a wrong VLAN is certain. */
function apartFromOthers(network: Network, {attached, port, ends}: Place): Fault | undefined {
	const [guest] = attached.guests;
	const isNamed = (guest.users?.ports.length ?? 0) > 0;
	const others = ends.filter(
		other =>
			other.device !== port.device &&
			hasLink(network, other, NOTHING_REMOVED) &&
			oddInterface(network, other, ends) === undefined,
	);
	const isJoined = (other: PortRef): boolean => areJoined(network, [port, other], {isNamed});
	const apart = [...groupBy(others, ({device}) => device).values()].filter(
		ofNode => !ofNode.some(isJoined),
	);
	const nodes = new Set(ends.map(({device}) => device)).size;
	const [[peer] = []] = apart;
	const lost = peer && 2 * apart.length >= nodes ? lostBetween(network, [port, peer]) : undefined;
	const mayMoveThere = attached.ports.some(({device}) => device === peer?.device);
	return (
		lost && {
			...lost,
			isCertain:
				mayMoveThere && lost.isBetweenSwitches !== true && isShownPort(network, guest, port),
		}
	);
}

/** Finds a gateway that is a server of the design, and does not hear the port. */
function withoutGateway(network: Network, port: PortRef): Fault | undefined {
	const router = findRouter(network, port);
	if (router === undefined) {
		return undefined;
	}
	const heard = hearersOf(network, port, {removal: NOTHING_REMOVED, multicast: false});
	const lost = heard.has(portKey(router)) ? null : lostFrames(network, [port, router]);
	return lost === null ? undefined : {...lost, isCertain: false};
}
