/**
 * The routes between guests and their users. The live lab sends test traffic along them, and the export learns from them which
 * machines have to forward packets. A route is either direct, or it leads through the guest's gateway:
 *
 *   guest's bridge ─────────────────────────────── users' interface
 *   guest's bridge ── inside [router] outside ──── users' interface
 *
 * A gateway that is a virtual IP has one router for each machine that can hold the address.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../network.types.ts';
import type {Guest} from '../workload.types.ts';
import {portKey, portOf, portRefsOf} from './lookup.ts';
import {hearersOf} from './path.ts';
import {attachmentOf, hasVlans} from './users.ts';

export type UserRoute = {
	/** The name of the guest. */
	readonly service: string;
	/** The interface that the guest's NIC is bridged to, on one of the nodes that may run the guest. Behind a routed bridge, it is the node's way out. */
	readonly guest: PortRef;
	/** The interfaces of the users' device. A direct route has one, and any other route has one for each router. */
	readonly users: readonly PortRef[];
	/** The guest's gateway, or `null` if the guest and its users are on one network. */
	readonly gateway: {
		readonly address: string;
		readonly routers: readonly UserRouter[];
	} | null;
};

export type UserRouter = {
	/** The router's interface on the guest's network. */
	readonly inside: PortRef;
	/** The router's interface on the users' network. */
	readonly outside: PortRef;
	readonly outsideAddress: string;
	/** The interface with which the users' device reaches this router. */
	readonly users: PortRef;
};

/** Returns a route for each guest and each node that may run it. A node that is itself the users' device or a router has none. */
export function userRoutes(network: Network): readonly UserRoute[] {
	return network.workload.services.flatMap(guest =>
		(guest.users?.ports ?? []).flatMap(bridge => routeFrom(network, guest, bridge) ?? []),
	);
}

function routeFrom(network: Network, guest: Guest, guestPort: PortRef): UserRoute | null {
	const {port: bridge, gateway: named} = attachmentOf(network, guest, guestPort);
	const usersDevice = deviceOfUsers(network, guest.users?.at ?? []);
	if (usersDevice === null || usersDevice === bridge.device) {
		return null;
	}
	const start = {service: guest.name, guest: bridge};
	if (named === null) {
		const usersInterface = interfaceThatReaches(network, usersDevice, bridge);
		return usersInterface === null ? null : {...start, users: [usersInterface], gateway: null};
	}
	const gateway =
		named.kind === 'address'
			? virtualGateway(network, named.address)
			: fixedGateway(network, named.device, bridge);
	if (gateway === null || gateway.interfaces.some(({device}) => device === bridge.device)) {
		return null;
	}
	const routers = gateway.interfaces.flatMap(
		inside => routerTo(network, usersDevice, inside) ?? [],
	);
	if (routers.length === 0) {
		return null;
	}
	return {
		...start,
		users: routers.map(router => router.users),
		gateway: {address: gateway.address, routers},
	};
}

/**
 * Returns the device that stands for the users. The lab gives the users a single address, so there is no such device if they are
 * in several places, or at a switch with VLANs.
 */
function deviceOfUsers(network: Network, places: readonly DeviceId[]): DeviceId | null {
	const [place] = places;
	return place === undefined || places.length > 1 || hasVlans(network, place) ? null : place;
}

/** The address that a guest sends its packets to, and the routers' interfaces that can have this address. */
type Gateway = {readonly address: string; readonly interfaces: readonly PortRef[]};

function virtualGateway({workload}: Network, addressName: string): Gateway | null {
	const virtualIp = workload.addresses.find(({name}) => name === addressName);
	if (virtualIp === undefined) {
		return null;
	}
	const interfaces = virtualIp.holders.map(({device, port}) => ({device, port}));
	return {address: virtualIp.address, interfaces};
}

function fixedGateway(network: Network, router: DeviceId, bridge: PortRef): Gateway | null {
	const inside = interfaceThatReaches(network, router, bridge);
	if (inside === null) {
		return null;
	}
	const address = ipv4AddressOf(network, inside);
	return address === null ? null : {address, interfaces: [inside]};
}

/**
 * Finds the router's outside interface: the first one that has an address and that the users reach. The inside interface is tried
 * last, for a router that has both networks on one NIC.
 */
function routerTo(network: Network, usersDevice: DeviceId, inside: PortRef): UserRouter | null {
	const otherInterfaces = portRefsOf(network, inside.device).filter(
		({port}) => port !== inside.port,
	);
	for (const outside of [...otherInterfaces, inside]) {
		const outsideAddress = ipv4AddressOf(network, outside);
		const users =
			outsideAddress === null ? null : interfaceThatReaches(network, usersDevice, outside);
		if (outsideAddress !== null && users !== null) {
			return {inside, outside, outsideAddress, users};
		}
	}
	return null;
}

/** Returns the first interface of a device whose frames arrive at the target while nothing is broken. */
function interfaceThatReaches(network: Network, device: DeviceId, target: PortRef): PortRef | null {
	const reachesTarget = (port: PortRef): boolean => hearersOf(network, port).has(portKey(target));
	return portRefsOf(network, device).find(reachesTarget) ?? null;
}

function ipv4AddressOf(network: Network, port: PortRef): string | null {
	return portOf(network, port).addresses.find(({family}) => family === 4)?.address ?? null;
}
