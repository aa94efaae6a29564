/** Static routes, and default gateways that are servers: each has to lead to a neighbour that forwards, or to a provider's router. */
import {addressBits, familyOf} from '../../../core/address-family.ts';
import type {DocumentPath} from '../../../core/places.ts';
import type {Segment, StaticRoute} from '../network.types.ts';
import {isInSubnet, isOffSubnet, parseAddress, subnetOf} from '../subnet.ts';
import {neighbourKinds} from './address-plan.ts';
import {writtenSubnet} from './addresses.ts';
import {isAlreadyReported, reportMistake, type Compilation} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {draftServers} from './drafts.ts';

type Owners = ReadonlyMap<string, DraftServer>;

export function compileGateways(
	compilation: Compilation,
	devices: DraftDevices,
	segments: readonly Segment[],
): void {
	const servers = draftServers(devices);
	const owners: Owners = new Map(
		servers.flatMap(server => addressesOf(server).map(({address}) => [address, server] as const)),
	);
	for (const server of servers) {
		for (const {gateway, path} of server.ports) {
			checkForwards(compilation, {gateway: gateway ?? '', owners, path: [...path, 'gateway']});
		}
		const routedPorts = server.ports.filter(({name}) =>
			neighbourKinds(devices, segments, {device: server.id, port: name}).includes('router'),
		);
		server.routes = Object.entries(compilation.spec.servers[server.id]?.routes ?? {}).flatMap(
			([to, via]) => staticRoute(compilation, server, {to, via, owners, routedPorts}) ?? [],
		);
	}
}

const addressesOf = ({ports}: DraftServer) => ports.flatMap(({addresses}) => addresses);

type Written = {
	readonly to: string;
	readonly via: string;
	readonly owners: Owners;
	/** The server's ports that lead to a provider's router. */
	readonly routedPorts: readonly DraftPort[];
};

/** Whether the port has a /32 inside this subnet, as Hetzner Cloud delivers a private network. */
const isSingleIn = (subnet: string, {addresses}: DraftPort): boolean =>
	addresses.some(
		({address, prefixLength}) =>
			prefixLength === addressBits(address) && isInSubnet(address, subnet),
	);

const SINGLE_REMEDY =
	'A /32 has no neighbours. Give it an uplink to a routed provider, such as `{preset: hetzner-cloud}`, or write the prefix of its subnet.';

function staticRoute(
	compilation: Compilation,
	server: DraftServer,
	written: Written,
): StaticRoute | null {
	const {to, via, owners, routedPorts} = written;
	const path = [...server.path, 'routes', to];
	const subnet = writtenSubnet(compilation, to, {path, part: 'key'});
	// An interface or a tunnel that was refused is not there to be routed through.
	if (
		subnet === null ||
		[server.path, ['overlays']].some(part => isAlreadyReported(compilation, part))
	) {
		return null;
	}
	const refuse = (message: string, remedy: string): null => {
		reportMistake(compilation, path, {code: 'route-invalid', message, remedy});
		return null;
	};
	const serverSubnets = addressesOf(server).map(subnetOf);
	if (serverSubnets.includes(subnet)) {
		return refuse(`\`${server.id}\` is in ${subnet} itself.`, 'Remove the route.');
	}
	const next = nextHop(server, subnet, written);
	if (next === null) {
		const isUnrouted = server.ports.some(
			candidate => isSingleIn(subnet, candidate) && !routedPorts.includes(candidate),
		);
		return refuse(
			`\`${server.id}\` cannot reach ${subnet} by way of ${via}.`,
			isUnrouted
				? SINGLE_REMEDY
				: `The next hop is a neighbour, with the same version of IP: an address in ${serverSubnets.join(' or ')}.`,
		);
	}
	const {gateway, port} = next;
	const owner = owners.get(gateway);
	if (owner === undefined ? !routedPorts.includes(port) : owner === server) {
		return refuse(
			`No other server has the address ${via}.`,
			'Name the next hop’s address. If that is a provider’s router, add an uplink from this network to a routed provider.',
		);
	}
	// A server takes packets for any of its own addresses without forwarding them.
	const [first = ''] = subnet.split('/');
	if (subnet !== `${first}/${addressBits(first)}` || owners.get(first) !== owner) {
		checkForwards(compilation, {gateway, owners, path});
	}
	const route = {subnet, gateway, port: port.name};
	return isOffSubnet(gateway, port.addresses) ? {...route, isOffSubnet: true} : route;
}

/** Finds the port that reaches the next hop: one in its subnet, or a /32 on an uplink to a provider's router. */
function nextHop(
	{ports}: DraftServer,
	subnet: string,
	{via, owners, routedPorts}: Written,
): {readonly gateway: string; readonly port: DraftPort} | null {
	const gateway = parseAddress(via, 'host')?.address;
	if (gateway === undefined || familyOf(gateway) !== familyOf(subnet)) {
		return null;
	}
	const port =
		ports.find(({addresses}) => !isOffSubnet(gateway, addresses)) ??
		routedPorts.find(routedPort => !owners.has(gateway) && isSingleIn(subnet, routedPort));
	return port === undefined ? null : {gateway, port};
}

function checkForwards(
	compilation: Compilation,
	{gateway, owners, path}: {gateway: string; owners: Owners; path: DocumentPath},
): void {
	const owner = owners.get(gateway);
	if (owner?.forwards === false) {
		reportMistake(compilation, path, {
			code: 'gateway-is-a-server',
			message: `The gateway ${gateway} is the address of \`${owner.id}\`, which does not route.`,
			remedy: `Set \`forwards: true\` on \`${owner.id}\`, or give the address of a router.`,
		});
	}
}
