/** The routing tables of servers, as far as a design can fill them: connected subnets, static routes, one default gateway a family. */
import {uniq} from 'es-toolkit/array';
import {familyOf} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Device, Network, Port, PortRef} from '../network.types.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import {deviceOf, pathAddresses, portKey} from './lookup.ts';
import type {PathQuestion} from './path.types.ts';

export type Route = {
	readonly port: Port;
	/** `null`: the target is a neighbour, asked for by ARP. */
	readonly gateway: string | null;
};

type TableEntry = {readonly subnet: string; readonly route: Route};

/** Chooses a route as the kernel does: the longest prefix, or else the family's default gateway. Returns `null` if there is none. */
export function routeOf(network: Network, from: DeviceId, address: string): Route | null {
	const device = deviceOf(network, from);
	const fits = subnetTests(network);
	const entry = tableOf(device).find(({subnet}) => fits(subnet)(address));
	if (entry !== undefined) {
		return entry.route;
	}
	const port = device.ports.find(
		({gateway}) => gateway !== null && familyOf(gateway) === familyOf(address),
	);
	return port === undefined ? null : {port, gateway: port.gateway};
}

/** A router takes packets for its own gateway address, and by proxy ARP those for a neighbour on the port's subnet. */
export function routerTakes(port: Port, {gateway}: Route, address: string): boolean {
	return port.addresses.some(held =>
		gateway === null ? isInSubnet(address, subnetOf(held)) : held.address === gateway,
	);
}

/** The longest prefixes first. */
const tableOf = memoize((device: Device): readonly TableEntry[] => {
	const written = device.kind === 'server' ? device.routes : [];
	return device.ports
		.flatMap((port): readonly TableEntry[] => [
			...pathAddresses(port).map(held => ({subnet: subnetOf(held), route: {port, gateway: null}})),
			...written
				.filter(route => route.port === port.name)
				.map(({subnet, gateway}) => ({subnet, route: {port, gateway}})),
		])
		.sort((a, b) => prefixLengthOf(b.subnet) - prefixLengthOf(a.subnet));
});

/** A cached `isInSubnet`, because all servers ask about the same few subnets and addresses. */
const subnetTests = memoize<Network, (subnet: string) => (address: string) => boolean>(() =>
	memoizeByKey((subnet: string) => memoizeByKey((address: string) => isInSubnet(address, subnet))),
);

/**
 * Returns the question for packets from this port's address. An array with several ports in one subnet answers on the port that was
 * asked, and a host binds each path to its NIC.
 */
export function questionFrom(network: Network, from: PortRef, address: string): PathQuestion {
	const sharing = portsSharingSubnets(network);
	return sharing.size > 0 && sharing.has(portKey(from))
		? {from: from.device, address, port: from.port}
		: {from: from.device, address};
}

/** Returns the ports that share a subnet with another port of their server, by `portKey`. Only arrays, HBAs and a disk's NICs may do so. */
export const portsSharingSubnets = memoize(
	({devices}: Network): ReadonlyMap<string, PortRef> =>
		new Map(
			devices
				.filter(({kind}) => kind === 'server')
				.flatMap(({id, ports}) => {
					const subnets = ports.flatMap(subnetsOf);
					const isShared = (subnet: string): boolean =>
						subnets.indexOf(subnet) !== subnets.lastIndexOf(subnet);
					return ports
						.filter(port => subnetsOf(port).some(isShared))
						.map(({name}) => ({device: id, port: name}));
				})
				.map(port => [portKey(port), port]),
		),
);

const subnetsOf = (port: Port): readonly string[] => uniq(pathAddresses(port).map(subnetOf));

/** The route of the question's own port where the address is its neighbour, and otherwise that of the routing table. */
export function routeFor(
	network: Network,
	{from, address, port: name}: PathQuestion,
): Route | null {
	const port =
		name === undefined
			? undefined
			: deviceOf(network, from).ports.find(candidate => candidate.name === name);
	return port !== undefined && subnetsOf(port).some(subnet => isInSubnet(address, subnet))
		? {port, gateway: null}
		: routeOf(network, from, address);
}

const prefixLengthOf = (subnet: string): number => Number(subnet.split('/')[1]);

/**
 * Chooses a port's source address as the kernel does: the one in the target's subnet, or else the one in the gateway's, or else the
 * first of its family. `gateway` is that of the route, if it may be another than the port's default gateway.
 */
export function sourceAddress(port: Port, target: string, gateway = port.gateway): string | null {
	const family = familyOf(target);
	const candidates = port.addresses.filter(held => held.family === family);
	const beside = (address: string | null) =>
		candidates.find(held => address !== null && isInSubnet(address, subnetOf(held)));
	return (beside(target) ?? beside(gateway) ?? candidates[0])?.address ?? null;
}
