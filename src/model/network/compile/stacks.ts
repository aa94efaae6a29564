/** VLANs, bonds and bridges of servers: what each is made of, once NICs and tunnels are there. */
import type {DocumentPath} from '../../../core/places.ts';
import type {InterfaceSpec} from '../../design/design.types.ts';
import type {InterfaceSettings} from '../copied/settings.ts';
import type {BondPort, PortStack, PortVlans} from '../layer2.types.ts';
import {namesBelow} from '../queries/lookup.ts';
import {DEFAULT_VLAN} from '../vlan.ts';
import {type Compilation, isKnown, reportKey, reportMistake} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {checkInterfaceKeys} from './interface-keys.ts';
import {draftServers, isInterfaceOf, portNamed} from './drafts.ts';

/** IEEE 802.1D, 9.2.5 and table 17-2. */
export const DEFAULT_BRIDGE_PRIORITY = 32_768;

const LACP_MODES: readonly (string | undefined)[] = ['802.3ad', 'balance-tcp'];

type Part = {
	readonly server: DraftServer;
	readonly port: DraftPort;
	readonly spec: InterfaceSpec;
	readonly path: DocumentPath;
};

export function compileStacks(compilation: Compilation, devices: DraftDevices): void {
	draftServers(devices).forEach(server => stackServer(compilation, server));
}

/** `null`: every frame passes as it is. */
export function compilePortVlans(
	spec: NonNullable<InterfaceSpec['vlans']>[string] | undefined,
): PortVlans | null {
	return spec === undefined ? null : {untagged: spec.untagged ?? null, tagged: spec.tagged ?? []};
}

function stackServer(compilation: Compilation, server: DraftServer): void {
	const parts = Object.entries(compilation.spec.servers[server.id]?.interfaces ?? {}).flatMap(
		([name, spec]): Part[] => {
			const port = portNamed(server, name);
			const path = ['servers', server.id, 'interfaces', name];
			return port === undefined ? [] : [{server, port, spec, path}];
		},
	);
	const owners = new Map<string, string>();
	for (const part of parts) {
		if (checkInterfaceKeys(compilation, part.spec, part.path)) {
			part.port.over = stackOf(compilation, part);
			claimPorts(compilation, part, owners);
			nameVlans(compilation, part);
		}
	}
	for (const part of parts) {
		checkLoop(compilation, part);
		part.port.mtuBytes = mtuOf(part, parts, new Set());
	}
}

function stackOf(compilation: Compilation, part: Part): PortStack | null {
	const {spec} = part;
	const ports = (spec.ports ?? []).filter((name, index) =>
		isPort(compilation, part, {name, at: ['ports', index]}),
	);
	if (spec.kind === 'vlan') {
		const {of = '', tag = 0} = spec;
		const known = isPort(compilation, part, {name: of, at: ['of']});
		return known ? {kind: 'vlan', port: of, tag} : null;
	}
	if (spec.kind === 'bond') {
		return bondOf(spec, ports);
	}
	return spec.kind === 'bridge' ? bridgeOf(spec, ports) : null;
}

function bondOf(spec: InterfaceSettings, ports: readonly string[]): PortStack {
	const {mode = 'active-backup', lacpRate = 'slow', switchLacpRate, primary} = spec;
	const hasLacp = spec.hasLacp === true || LACP_MODES.includes(mode);
	return {
		kind: 'bond',
		ports: ports.toSorted((a, b) => Number(b === primary) - Number(a === primary)),
		mode,
		lacpRate: hasLacp ? lacpRate : null,
		...(hasLacp && switchLacpRate !== undefined && {switchLacpRate}),
		...(primary !== undefined && spec.keepsBackup !== true && {failsBack: true}),
		...monitoringOf(spec, hasLacp),
	};
}

function monitoringOf(spec: InterfaceSettings, hasLacp: boolean): Partial<BondPort> {
	const {isOvs = false, miimon, downdelay} = spec;
	return {
		// Open vSwitch watches the carrier (vswitchd/bridge.c, port_configure_bond).
		...(isOvs ? {isOvs} : miimon !== undefined && {miimonMs: miimon}),
		...(downdelay !== undefined && !(isOvs && hasLacp) && {downdelayMs: downdelay}),
		...(hasArpMonitor(spec) && {hasArpMonitor: true}),
	};
}

/**
 * Only commands can give an active-backup bond an ARP monitor. ifupdown2 3.0 lacks `bond-arp-interval`, and later releases discard it in
 * that mode (addons/bond.py, check_miimon_arp).
 */
function hasArpMonitor({extraLines = []}: InterfaceSpec): boolean {
	const commands = extraLines.filter(line => /^\s*(post-)?up\s/.test(line)).join('\n');
	return (
		/ arp_interval [1-9]|echo "?[1-9]\d*"? ?> ?\S+\/arp_interval/.test(commands) &&
		commands.includes('arp_ip_target')
	);
}

function bridgeOf(spec: InterfaceSpec, ports: readonly string[]): PortStack {
	const {implementation = 'linux-bridge', spanningTree = 'none'} = spec;
	const {priority = DEFAULT_BRIDGE_PRIORITY, igmpSnooping = false, igmpQuerier = false} = spec;
	return {kind: 'bridge', ports, implementation, spanningTree, priority, igmpSnooping, igmpQuerier};
}

function isPort(
	compilation: Compilation,
	{server, path}: Part,
	{name, at}: {name: string; at: DocumentPath},
): boolean {
	return isInterfaceOf(compilation, server, {name, path: [...path, ...at]});
}

/** A port belongs to one bond or bridge, and has no address then. */
function claimPorts(compilation: Compilation, part: Part, owners: Map<string, string>): void {
	const {server, port, spec, path} = part;
	for (const [index, name] of (spec.ports ?? []).entries()) {
		const below = portNamed(server, name);
		const owner = owners.get(name);
		if (owner !== undefined) {
			reportMistake(compilation, [...path, 'ports', index], {
				code: 'port-in-use',
				message: `\`${name}\` already belongs to \`${owner}\`.`,
				remedy: 'Keep it in one of the two.',
			});
		} else if ((below?.addresses.length ?? 0) > 0) {
			reportMistake(compilation, [...path, 'ports', index], {
				code: 'member-with-address',
				message: `\`${name}\` has an address, though it belongs to \`${port.name}\`.`,
				remedy: `Give the address to \`${port.name}\`.`,
			});
		}
		owners.set(name, port.name);
	}
}

function nameVlans(compilation: Compilation, {server, port, spec, path}: Part): void {
	// A VLAN interface with tag 1 takes that VLAN away from the bridge's own address.
	const hasOwnVlan =
		spec.implementation !== 'openvswitch' &&
		!Object.values(compilation.spec.servers[server.id]?.interfaces ?? {}).some(
			({of, tag}) => of === port.name && tag === DEFAULT_VLAN,
		);
	for (const [name, vlans] of Object.entries(spec.vlans ?? {})) {
		const below = portNamed(server, name);
		const known = isKnown(compilation, {
			name,
			path: [...path, 'vlans', name],
			what: `a port of \`${port.name}\``,
			candidates: spec.ports ?? [],
			part: 'key',
		});
		if (known && below !== undefined) {
			const portSettings = compilePortVlans(vlans);
			below.vlans =
				portSettings?.untagged === DEFAULT_VLAN && hasOwnVlan
					? {...portSettings, isBridgesOwn: true}
					: portSettings;
		}
	}
}

function checkLoop(compilation: Compilation, {server, port, path}: Part): void {
	const seen = new Set(namesBelow(port.over));
	for (const name of seen) {
		const below = portNamed(server, name);
		for (const next of namesBelow(below?.over)) {
			seen.add(next);
		}
	}
	if (seen.has(port.name)) {
		reportKey(compilation, path, {
			code: 'interface-in-itself',
			message: `\`${server.id}.${port.name}\` is made of itself.`,
			remedy: 'Name the interfaces below it.',
		});
	}
}

/** Returns the written MTU, or else the smallest of the ports below, as the kernel does. `seen` ends a loop, which is reported elsewhere. */
function mtuOf({server, port, spec}: Part, parts: readonly Part[], seen: Set<string>): number {
	seen.add(port.name);
	if (spec.mtu !== undefined) {
		return spec.mtu;
	}
	const below = namesBelow(port.over)
		.filter(name => !seen.has(name))
		.map(name => {
			const part = parts.find(candidate => candidate.port.name === name);
			// A tunnel's port is no part of the server's section; its MTU is the overlay's.
			const mtuBytes = portNamed(server, name)?.mtuBytes;
			return part === undefined ? (mtuBytes ?? port.mtuBytes) : mtuOf(part, parts, seen);
		});
	return below.length === 0 ? port.mtuBytes : Math.min(...below);
}
