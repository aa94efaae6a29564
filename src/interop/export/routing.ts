/** What servers that route for each other need beside FRR's own file: options of their interfaces, and its daemon. */
import type {Network, Server} from '../../network/network.types.ts';
import {routedKernel} from '../../network/queries/routed-hops.ts';
import {routeCommands} from '../../overlays/_common.ts';

/** Options for /etc/network/interfaces by the interface that they belong to. */
export function routedOptions(
	network: Network,
	server: Server,
): ReadonlyMap<string, readonly string[]> {
	const own = network.routing?.servers.find(({device}) => device === server.id)?.address ?? '';
	const {borrowing, fixed} = routedKernel(network, server);
	return new Map(
		server.ports.map(({name}) => [
			name,
			[
				...(borrowing.includes(name) ? [`address ${own}/32`] : []),
				...fixed
					.filter(({port}) => port === name)
					.map(({address}) => `up ip route replace ${address}/32 dev ${name} src ${own}`),
				...routeCommands(network, {device: server.id, port: name}).map(command => `up ${command}`),
			],
		]),
	);
}

export const FORWARDING_PATH = 'etc/sysctl.d/90-routing.conf';

/** A gateway does, and with FRR a packet for the server behind a cut cable goes through the one between. */
export const passesPacketsOn = ({routing}: Network, {id, forwards}: Server): boolean =>
	forwards ||
	(routing !== null &&
		routing.protocol !== 'static' &&
		routing.servers.some(({device}) => device === id));

export function forwardingText({ports, forwards}: Server): string {
	const hasIpv6 = ports.some(({addresses}) => addresses.some(({family}) => family === 6));
	return `net.ipv4.ip_forward = 1\n${forwards && hasIpv6 ? 'net.ipv6.conf.all.forwarding = 1\n' : ''}`;
}

/** The package's list of daemons stays as it is, but for the one that is needed. */
export function frrCommands({routing}: Network): readonly string[] {
	if (routing === null || routing.protocol === 'static') {
		return [];
	}
	const daemon = routing.protocol === 'ospf' ? 'ospfd' : 'fabricd';
	return [
		'apt install frr',
		`sed -i 's/^${daemon}=no/${daemon}=yes/' /etc/frr/daemons`,
		'install -o frr -g frr -m 640 etc/frr/frr.conf /etc/frr/frr.conf',
		'systemctl enable frr && systemctl restart frr',
	];
}
