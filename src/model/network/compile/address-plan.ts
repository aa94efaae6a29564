/** Gives routers their gateway addresses, and checks the whole design for address conflicts. */
import {bug} from '../../../core/errors.ts';
import {arrayWithController} from '../../design/arrays.ts';
import {boundPathPorts, targetNames} from '../../design/storage.ts';
import type {Cable, InterfaceAddress, PortRef, Segment} from '../network.types.ts';
import {isRoutedBridge} from '../queries/routed-bridge.ts';
import {isInSubnet, isOffSubnet, overlaps, parseAddress, subnetOf} from '../subnet.ts';
import {type Compilation, isAlreadyReported, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevice, DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {hasPort, portKey} from '../queries/lookup.ts';
import {draftPortAt, draftServers} from './drafts.ts';

/** Gives each router port the gateway addresses that its servers name, unless a server has that address itself. */
export function giveRoutersAddresses(devices: DraftDevices, segments: readonly Segment[]): void {
	for (const segment of segments) {
		const ends = segment.ports.map(ref => draftPort(devices, ref));
		const gateways = new Map<string, InterfaceAddress>();
		for (const {device, port} of ends) {
			for (const hop of nextHopsOf(device, port)) {
				const home = port.addresses.find(address => isInSubnet(hop, subnetOf(address)));
				const template = home ?? parseAddress(hop, 'host');
				if (template !== null) {
					gateways.set(hop, {...template, address: hop});
				}
			}
		}
		for (const {address} of ends.flatMap(({port}) => port.addresses)) {
			gateways.delete(address);
		}
		for (const {device, port} of ends) {
			if (device.kind === 'router') {
				port.addresses = [...gateways.values()];
			}
		}
	}
}

const nextHopsOf = (device: DraftDevice, {name, gateway}: DraftPort): readonly string[] => [
	...(gateway === null ? [] : [gateway]),
	...(device.kind === 'server' ? device.routes : [])
		.filter(({port}) => port === name)
		.map(route => route.gateway),
];

/** The kinds of the other devices in a port's broadcast domain. */
export function neighbourKinds(
	devices: DraftDevices,
	segments: readonly Segment[],
	end: PortRef,
): readonly DraftDevice['kind'][] {
	const segment = segments.find(({ports}) => hasPort(ports, end));
	return (segment?.ports ?? [])
		.filter(({device}) => device !== end.device)
		.flatMap(({device}) => devices.get(device)?.kind ?? []);
}

export function checkAddressPlan(
	compilation: Compilation,
	devices: DraftDevices,
	wiring: {segments: readonly Segment[]; cables: readonly Cable[]},
): void {
	const servers = draftServers(devices);
	checkDuplicates(compilation, servers);
	for (const server of servers) {
		checkOverlaps(compilation, server);
		checkSingleGateway(compilation, server);
	}
	for (const segment of wiring.segments) {
		checkPrefixes(compilation, devices, segment);
	}
	checkUplinks(compilation, devices, wiring.cables);
	checkOffSubnetGateways(compilation, devices, wiring.segments);
}

/** Reports an address that is given twice. Only the routed bridges of different nodes may share one, so that a guest finds its gateway on each. */
function checkDuplicates(compilation: Compilation, servers: readonly DraftServer[]): void {
	const owners = new Map<string, {readonly server: DraftServer; readonly port: DraftPort}>();
	for (const server of servers) {
		for (const port of server.ports) {
			for (const {address} of port.addresses) {
				const owner = owners.get(address);
				if (owner === undefined) {
					owners.set(address, {server, port});
				} else if (owner.server === server || ![owner.port, port].every(isRoutedBridge)) {
					reportMistake(compilation, addressPath(port), {
						code: 'duplicate-address',
						message: `${address} is given to \`${owner.server.id}.${owner.port.name}\` and to \`${server.id}.${port.name}\`.`,
						remedy: 'Give every interface an address of its own.',
					});
				}
			}
		}
	}
}

/**
 * Reports two interfaces in one subnet, which make routing ambiguous. Arrays are exempt, because they answer on the
 * port that was asked. So are storage paths that are bound to their NICs.
 */
function checkOverlaps(compilation: Compilation, server: DraftServer): void {
	const {spec} = compilation;
	const isArray =
		arrayWithController(spec, server.id) !== undefined ||
		(server.role !== 'member' && !server.forwards && targetNames(spec).includes(server.id));
	const areBound = (...ports: readonly DraftPort[]): boolean =>
		ports.every(
			({name, gateway}) => gateway === null && boundPathPorts(spec, server.id).includes(name),
		);
	const subnets = server.ports.flatMap(port =>
		port.addresses.map(address => ({port, subnet: subnetOf(address)})),
	);
	for (const [index, later] of subnets.entries()) {
		const earlier = subnets
			.slice(0, index)
			.filter(
				({port, subnet}) => subnet !== later.subnet || !(isArray || areBound(port, later.port)),
			)
			.find(({port, subnet}) => port !== later.port && overlaps(subnet, later.subnet));
		if (earlier !== undefined) {
			reportMistake(compilation, addressPath(later.port), {
				code: 'overlapping-subnets',
				message:
					`\`${server.id}\` reaches ${later.subnet} through \`${later.port.name}\` ` +
					`and ${earlier.subnet} through \`${earlier.port.name}\`: the subnets overlap.`,
				remedy:
					'Give the interfaces subnets that share no address. Only NICs that carry nothing but the paths to an iSCSI or NVMe/TCP disk may share one.',
			});
		}
	}
}

function checkSingleGateway(compilation: Compilation, server: DraftServer): void {
	// An IPv4 address has a dot, and an IPv6 address a colon. Each family may have one gateway.
	for (const family of ['.', ':']) {
		const [first, second] = server.ports.filter(port => port.gateway?.includes(family) === true);
		if (first !== undefined && second !== undefined) {
			reportMistake(compilation, [...second.path, 'gateway'], {
				code: 'two-gateways',
				message: `\`${server.id}\` has a default gateway on \`${first.name}\` and on \`${second.name}\`.`,
				remedy: 'Keep the one that unknown addresses are sent to.',
			});
		}
	}
}

/** Reports different prefix lengths in one segment, with which hosts would disagree on who is a neighbour. */
function checkPrefixes(compilation: Compilation, devices: DraftDevices, segment: Segment): void {
	const first = new Map<string, {prefixLength: number; where: string}>();
	for (const ref of segment.ports) {
		const {device, port} = draftPort(devices, ref);
		if (device.kind !== 'server') {
			continue;
		}
		for (const address of port.addresses) {
			const subnet = subnetOf(address);
			const other = [...first].find(
				([known, {prefixLength}]) =>
					overlaps(known, subnet) && prefixLength !== address.prefixLength,
			);
			if (other !== undefined) {
				reportMistake(compilation, addressPath(port), {
					code: 'prefix-mismatch',
					message: `${address.address}/${address.prefixLength} shares a network with ${other[1].where}, which has the prefix /${other[1].prefixLength}.`,
					remedy: 'Give all interfaces on one network the same prefix length.',
				});
			}
			first.set(subnet, {
				prefixLength: address.prefixLength,
				where: `\`${device.id}.${port.name}\``,
			});
		}
	}
}

/**
 * A next hop outside the subnet is modelled only where it is a provider's router, on the server's own uplink. The servers of one
 * network share the mistake, so only the first is reported.
 */
function checkOffSubnetGateways(
	compilation: Compilation,
	devices: DraftDevices,
	segments: readonly Segment[],
): void {
	if (
		isAlreadyReported(compilation, ['uplinks']) ||
		isAlreadyReported(compilation, ['providers'])
	) {
		return;
	}
	for (const {ports} of segments) {
		const [first] = ports.flatMap(ref => {
			const {device, port} = draftPort(devices, ref);
			const hop = nextHopsOf(device, port).find(nextHop => isOffSubnet(nextHop, port.addresses));
			if (device.kind !== 'server' || hop === undefined) return [];
			const others = neighbourKinds(devices, segments, ref);
			const isShared = others.includes('server');
			return others.includes('router') && !isShared ? [] : {device, port, hop, isShared};
		});
		if (first !== undefined) {
			const {device, port, hop, isShared} = first;
			reportMistake(compilation, [...port.path, hop === port.gateway ? 'gateway' : 'address'], {
				code: 'gateway-outside-subnet',
				message: `The gateway ${hop} is outside the subnet of \`${device.id}.${port.name}\`, which has no uplink of its own to a routed provider.`,
				remedy: isShared ? SHARED_REMEDY : ALONE_REMEDY,
			});
		}
	}
}

const ALONE_REMEDY =
	'Add that uplink, or write the prefix of a subnet that holds both the address and the gateway.';

/** Hetzner's documentation, "Network configuration": even packets for the next server in the rack go to the gateway. */
const SHARED_REMEDY =
	'A hoster routes all traffic of such an address, so leave its switch out: give each server an uplink to a provider with `preset: routed`. ' +
	'List uplinks that fail together under `sharedRisks`. On a switch of your own, write the prefix of a subnet that holds the gateway.';

/** Reports a server behind a router that lacks an address, or has neither a gateway nor a route. */
function checkUplinks(
	compilation: Compilation,
	devices: DraftDevices,
	cables: readonly Cable[],
): void {
	for (const cable of cables) {
		const {device, port} = draftPort(devices, cable.a);
		// An uplink has its provider at the end `b`.
		if (devices.get(cable.b.device)?.kind !== 'router' || device.kind !== 'server') {
			continue;
		}
		const written = writtenFor(compilation, device.id, port.name);
		const hasRoute =
			device.routes.some(route => [port.name, written.name].includes(route.port)) ||
			isAlreadyReported(compilation, [...device.path, 'routes']);
		if (written.address === undefined || (written.gateway === undefined && !hasRoute)) {
			reportKey(compilation, port.path, {
				code: 'uplink-without-gateway',
				message:
					`\`${device.id}.${port.name}\` leads into the routed network \`${cable.b.device}\` ` +
					`without ${written.address === undefined ? 'an address' : 'a gateway'}.`,
				remedy:
					'Give it `address` and `gateway`. For a second routed network, give the server `routes`, such as `{10.0.0.0/16: 10.0.0.1}`.',
			});
		}
	}
}

/**
 * Returns an interface as it was written, or its bridge if it has one. An invalid address is then not reported again
 * as missing.
 */
function writtenFor({spec}: Compilation, server: string, port: string) {
	const interfaces = spec.servers[server]?.interfaces ?? {};
	const bridge = Object.keys(interfaces).find(
		name => interfaces[name]?.ports?.includes(port) === true,
	);
	const name = bridge ?? port;
	return {name, ...interfaces[name]};
}

/** Returns the document path of a port's address. The path of an overlay's port already points there. */
function addressPath(port: DraftPort) {
	return port.overlay === null ? [...port.path, 'address'] : port.path;
}

function draftPort(devices: DraftDevices, ref: PortRef): {device: DraftDevice; port: DraftPort} {
	const [device, port] = [devices.get(ref.device), draftPortAt(devices, ref)];
	return device && port ? {device, port} : bug(`No port ${portKey(ref)}`);
}
