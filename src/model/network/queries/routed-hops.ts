/**
 * Servers that route for each other, and the ways over them. Such a way is a row of hops, each over layer 2 from an
 * interface of one server to an interface of its neighbour.
 */
import {isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Device, Network, PortRef} from '../network.types.ts';
import type {Routing, RoutingServer} from '../routing.types.ts';
import type {PathQuestion} from './path.types.ts';
import {hasPort} from './lookup.ts';

export type RoutedHop = {readonly from: PortRef; readonly to: PortRef};

export type RoutedEnds = {readonly from: RoutingServer; readonly to: RoutingServer};

/** `null`: the address is none that these servers have a route to. */
export function routedEnds({routing}: Network, {from, address}: PathQuestion): RoutedEnds | null {
	const to = routing?.servers.find(server => server.address === address);
	const sender = routing?.servers.find(({device}) => device === from);
	return to === undefined || sender === undefined ? null : {from: sender, to};
}

/**
 * The way that packets take, by the fewest hops. `isNeighbour` says which hops the servers know of at present; a route
 * that somebody has written down stays whatever happens to its cable. `null`: there is no route.
 */
export function hopsBetween(
	network: Network,
	{from, to}: RoutedEnds,
	isNeighbour: (hop: RoutedHop) => boolean,
): readonly RoutedHop[] | null {
	if (network.routing?.protocol === 'static') {
		const hop = neighbourHops(network, from.device).find(({to: end}) => end.device === to.device);
		return hop === undefined ? null : [hop];
	}
	const ways = new Map<DeviceId, readonly RoutedHop[]>([[from.device, []]]);
	for (const [device, way] of ways) {
		if (device === to.device) {
			return way;
		}
		for (const hop of neighbourHops(network, device)) {
			if (!ways.has(hop.to.device) && isNeighbour(hop)) {
				ways.set(hop.to.device, [...way, hop]);
			}
		}
	}
	return null;
}

/** Returns the hops from a server's interfaces to those of others in the same broadcast domain, in the order of the interfaces. */
export function neighbourHops(
	{routing, segments}: Network,
	device: DeviceId,
): readonly RoutedHop[] {
	const isRouting = ({device: id, port}: PortRef): boolean =>
		routing?.servers.some(server => server.device === id && server.ports.includes(port)) === true;
	const routedPorts = routing?.servers.find(server => server.device === device)?.ports ?? [];
	return routedPorts.flatMap(port => {
		const segment = segments.find(({ports}) => hasPort(ports, {device, port}));
		return (segment?.ports ?? [])
			.filter(end => end.device !== device && isRouting(end))
			.map(to => ({from: {device, port}, to}));
	});
}

export const routesIpv6 = ({servers}: Routing): boolean =>
	servers.some(({address}) => isIpv6(address));

/** Returns the daemon of FRR that speaks the protocol. */
export function routingDaemon(routing: Routing): 'fabricd' | 'ospfd' | 'ospf6d' {
	return routing.protocol !== 'ospf' ? 'fabricd' : routesIpv6(routing) ? 'ospf6d' : 'ospfd';
}

/** The settings of a server's kernel that have to be configured, because no routing daemon makes them. */
type RoutedKernel = {
	/**
	 * Interfaces that borrow the loopback's address. OSPF needs one to speak over IPv4. Neighbours that ask for that address on a
	 * cable get no answer without it, over IPv6 and where `arp_ignore` is set.
	 */
	readonly borrowing: readonly string[];
	/** Routes that somebody writes down: each neighbour's address, and the interface that leads there. */
	readonly fixed: readonly {readonly address: string; readonly port: string}[];
};

/** `hasStrictArp`: the server answers ARP only on the interface that has the address. */
export function routedKernel(
	network: Network,
	{id, ports}: Pick<Device, 'id' | 'ports'>,
	hasStrictArp: boolean,
): RoutedKernel {
	const {routing} = network;
	const routingServer = routing?.servers.find(({device}) => device === id);
	if (!routing || routingServer === undefined) {
		return {borrowing: [], fixed: []};
	}
	const meshPorts = ports.filter(({name}) => routingServer.ports.includes(name));
	const bare = meshPorts.filter(({addresses}) => addresses.length === 0);
	// A fixed route has no next hop, so its neighbour is asked for the loopback's address whatever its NIC has.
	const borrowers = isIpv6(routingServer.address)
		? {openfabric: [], ospf: [], static: meshPorts}
		: {openfabric: hasStrictArp ? bare : [], ospf: bare, static: hasStrictArp ? meshPorts : []};
	const others =
		routing.protocol === 'static' ? routing.servers.filter(to => to !== routingServer) : [];
	return {
		borrowing: borrowers[routing.protocol].map(({name}) => name),
		fixed: others.flatMap(to => {
			const [hop] = hopsBetween(network, {from: routingServer, to}, () => true) ?? [];
			return hop === undefined ? [] : [{address: to.address, port: hop.from.port}];
		}),
	};
}
