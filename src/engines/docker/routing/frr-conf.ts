/** FRR's configuration of a server that routes for others, as the integrated file that vtysh reads at a start. */
import {isIpv6} from '../../../core/address-family.ts';
import {LOOPBACK, type Routing, type RoutingServer} from '../../../model/network/routing.types.ts';

export function formatFrrConf(routing: Routing, server: RoutingServer): string {
	const lines = {openfabric, ospf, static: () => []}[routing.protocol](routing, server);
	return `${['frr defaults traditional', `hostname ${server.device}`, ...lines].join('\n')}\n`;
}

function openfabric(routing: Routing, server: RoutingServer): readonly string[] {
	const {helloMs, deadMs} = routing;
	const enable = `${isIpv6(server.address) ? 'ipv6' : 'ip'} router openfabric 1`;
	return [
		...section(`interface ${LOOPBACK}`, [enable, 'openfabric passive']),
		...server.ports.flatMap(port =>
			section(`interface ${port}`, [
				enable,
				`openfabric hello-interval ${helloMs / 1000}`,
				`openfabric hello-multiplier ${deadMs / helloMs}`,
				'openfabric csnp-interval 2',
			]),
		),
		// The timers of Proxmox’s page “Full Mesh Network for Ceph Server”: a change is announced within a second.
		...section('router openfabric 1', [
			`net 49.0001.${systemId(routerId(routing, server))}.00`,
			'lsp-gen-interval 1',
		]),
	];
}

/** A router's id has the form of an IPv4 address. A server that has none there is numbered. */
function routerId({servers}: Routing, {device, address}: RoutingServer): string {
	const number = servers.findIndex(server => server.device === device) + 1;
	return isIpv6(address) ? `0.0.${Math.floor(number / 256)}.${number % 256}` : address;
}

/** The digits of the router's id: 10.15.15.1 gives 0100.1501.5001. */
function systemId(id: string): string {
	const digits = id
		.split('.')
		.map(part => part.padStart(3, '0'))
		.join('');
	return [digits.slice(0, 4), digits.slice(4, 8), digits.slice(8)].join('.');
}

function ospf(routing: Routing, server: RoutingServer): readonly string[] {
	const [family, protocol] = isIpv6(server.address) ? ['ipv6', 'ospf6'] : ['ip', 'ospf'];
	const options = (...lines: readonly string[]) =>
		lines.map(line => `${family} ${protocol} ${line}`);
	return [
		...section(`interface ${LOOPBACK}`, options('area 0')),
		...server.ports.flatMap(port =>
			section(
				`interface ${port}`,
				options(
					'area 0',
					'network point-to-point',
					`hello-interval ${routing.helloMs / 1000}`,
					`dead-interval ${routing.deadMs / 1000}`,
				),
			),
		),
		...section(`router ${protocol}`, [`${protocol} router-id ${routerId(routing, server)}`]),
	];
}

function section(title: string, lines: readonly string[]): readonly string[] {
	return [title, ...lines.map(line => ` ${line}`), 'exit'];
}
