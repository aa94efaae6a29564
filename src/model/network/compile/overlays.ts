/** Compiles tunnel networks: members, inner addresses, the underlay port of each member, overhead and MTU. */
import {isIpv6} from '../../../core/address-family.ts';
import {overlayId, type DeviceId} from '../../../core/ids.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {parseDurationMs, parseRateBps} from '../../../core/units.ts';
import type {OverlaySpec} from '../../design/design.types.ts';
import type {NamedMember} from '../../overlays/_overlay.types.ts';
import {hasDaemon, overlayKindOf} from '../../overlays/index.ts';
import {TUNNEL_DELAYS} from '../delays/table.ts';
import type {InterfaceAddress, Overlay, OverlayMember} from '../network.types.ts';
import {isInSubnet, subnetOf} from '../subnet.ts';
import {hostAddress, writtenSubnet} from './addresses.ts';
import {
	type Compilation,
	entryAt,
	isAlreadyReported,
	reportKey,
	reportMistake,
} from './compilation.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {checkRate} from './impairment.ts';
import {
	bridgeAbove,
	checkBridges,
	checkListening,
	checkReferences,
	type TakenPorts,
} from './overlay-rules.ts';
import {portOn} from '../interface-choice.ts';
import {isInterfaceOf, newPort, portNamed} from './drafts.ts';
import {resolveListed} from './ends.ts';

/** Adds one port to each member. An overlay may run over one that stands before it in the file. */
export function compileOverlays(
	compilation: Compilation,
	devices: DraftDevices,
): readonly Overlay[] {
	const taken: TakenPorts = new Map();
	return Object.entries(compilation.spec.overlays ?? {}).flatMap(
		([name, spec]) => compileOverlay(compilation, devices, {name, spec, taken}) ?? [],
	);
}

/** What holds for most kinds of tunnel. A kind's `resolve` overrides those in which it differs. */
const FEATURE_DEFAULTS = {
	relays: [],
	splitsLargePackets: true,
	honoursDontFragment: false,
	bfd: null,
	padding: null,
	hasSparePaths: false,
	checksSenders: false,
	relayDelayMs: 0,
	lateStartMsMax: 0,
	mayBeBehindNat: 'no-end',
} as const;

type Named = {
	readonly name: string;
	readonly spec: OverlaySpec;
	/** Addresses and ports that overlays before it listen on. */
	readonly taken: TakenPorts;
};

function compileOverlay(
	compilation: Compilation,
	devices: DraftDevices,
	{name, spec, taken}: Named,
): Overlay | null {
	const path = ['overlays', name];
	const rules = overlayKindOf(spec);
	const servers = resolveListed(
		compilation,
		devices,
		rules.members(spec).map(member => ({...member, path: [...path, ...member.path]})),
	);
	if (!checkSubnet(compilation, spec, path)) {
		return null;
	}
	const ruled = {spec, rules, path};

	checkReferences(
		compilation,
		ruled,
		servers.map(({server}) => server.id),
	);
	const portName = spec.device ?? freePortName(rules.portPrefix, servers);
	const mtuBytes = spec.mtu ?? defaultMtuBytes(spec, servers);
	const underlays = servers.flatMap(({server}) => underlayOf(spec, server) ?? []);
	const members = servers.flatMap(
		server =>
			joinMember(compilation, server, {name, spec, taken, path, portName, mtuBytes, underlays}) ??
			[],
	);
	if (members.length < servers.length || members.length < 2) {
		return null;
	}
	checkBridges(compilation, ruled, members);
	checkListening(compilation, ruled, {members, taken});
	const rateBps = parseRateBps(spec.rate ?? '') ?? rules.throughput.typicalBps;
	checkRate(compilation, [...path, 'rate'], rateBps);
	const family = members.some(member => isIpv6(member.underlayAddress)) ? 6 : 4;
	return {
		id: overlayId(name),
		kind: spec.kind,
		members,
		subnet: spec.subnet ?? null,
		overheadBytes: rules.overheadBytes(spec, family),
		innerMtuBytes: mtuBytes,
		addedRttMs: parseDurationMs(spec.addedRtt ?? '') ?? TUNNEL_DELAYS[spec.kind].typicalMs,
		rateBps,
		rateBpsMin: rules.throughput.rangeBps[0],
		queue: {...rules.throughput.queue(mtuBytes), isShared: hasDaemon(spec)},
		...FEATURE_DEFAULTS,
		...rules.resolve(
			spec,
			members.map(member => member.device),
		),
	};
}

function defaultMtuBytes(spec: OverlaySpec, members: readonly MemberServer[]): number {
	const {innerMtuBytesDefault, innerMtuBytesOverIpv6 = innerMtuBytesDefault} = overlayKindOf(spec);
	const isOverIpv6 = members.some(
		({server}) => underlayOf(spec, server)?.addresses[0]?.family === 6,
	);
	return isOverIpv6 ? innerMtuBytesOverIpv6 : innerMtuBytesDefault;
}

const underlayOf = ({underlay}: OverlaySpec, server: DraftServer): DraftPort | undefined => {
	const name = portOn(underlay, server.id);
	return name === undefined ? publicPort(server) : portNamed(server, name);
};

function checkSubnet(compilation: Compilation, spec: OverlaySpec, path: DocumentPath): boolean {
	if (spec.subnet === undefined) {
		const isNumbered = Object.keys(spec.addresses ?? {}).length > 0;
		if (isNumbered) {
			reportKey(compilation, [...path, 'addresses'], {
				code: 'subnet-missing',
				message: 'The overlay has addresses, but no subnet.',
				remedy: 'Add `subnet`, such as `10.1.0.0/24`.',
			});
		}
		return !isNumbered;
	}
	return writtenSubnet(compilation, spec.subnet, {path: [...path, 'subnet']}) !== null;
}

type MemberServer = {readonly server: DraftServer; readonly role: NamedMember['role']};

type Joining = Named & {
	readonly path: DocumentPath;
	readonly portName: string;
	readonly mtuBytes: number;
	/** The ports of all members that carry the tunnel's packets. */
	readonly underlays: readonly DraftPort[];
};

function joinMember(
	compilation: Compilation,
	{server, role}: MemberServer,
	joining: Joining,
): OverlayMember | null {
	const underlay = underlayPort(compilation, server, joining);
	const {portName, path} = joining;
	const needsAddress = !isUnnumbered(compilation, server.id, joining);
	const address = needsAddress ? innerAddress(compilation, server.id, joining) : null;
	if (server.ports.some(port => port.name === portName)) {
		if (!isAlreadyReported(compilation, [...path, 'device'])) {
			reportMistake(compilation, [...path, 'device'], {
				code: 'port-name-taken',
				message: `\`${server.id}\` already has an interface \`${portName}\`.`,
				remedy: 'Give the overlay another `device` name.',
			});
		}
		return null;
	}
	if (underlay === null || (needsAddress && address === null)) {
		return null;
	}
	server.ports.push(tunnelPort(server.id, address, joining));
	return {
		device: server.id,
		port: portName,
		address: address?.address ?? null,
		underlayPort: underlay.name,
		underlayAddress: underlayAddress(underlay, joining),
		role,
	};
}

/** Of several addresses, a tunnel uses one in a subnet that all members share, and prefers the one in the gateway's subnet. */
function underlayAddress({addresses, gateway}: DraftPort, {underlays}: Joining): string {
	const ofFamily = addresses.filter(({family}) => family === addresses[0]?.family);
	const shared = ofFamily.filter(candidate =>
		underlays.every(port =>
			port.addresses.some(({address}) => isInSubnet(address, subnetOf(candidate))),
		),
	);
	const candidates = shared.length > 0 ? shared : ofFamily;
	const routed = candidates.find(
		candidate => gateway !== null && isInSubnet(gateway, subnetOf(candidate)),
	);
	return (routed ?? candidates[0])?.address ?? '';
}

function tunnelPort(
	device: DeviceId,
	address: InterfaceAddress | null,
	{name, path, portName, mtuBytes}: Joining,
): DraftPort {
	return newPort({
		name: portName,
		mtuBytes,
		addresses: address === null ? [] : [address],
		overlay: overlayId(name),
		path: [...path, 'addresses', device],
	});
}

/** Whether a tunnel's port has no address because it is in a bridge. */
function isUnnumbered({spec}: Compilation, device: DeviceId, joining: Joining): boolean {
	return (
		bridgeAbove(spec, device, joining.portName) !== undefined &&
		entryAt(joining.spec.addresses, device) === undefined
	);
}

function innerAddress(compilation: Compilation, device: DeviceId, {spec, path}: Joining) {
	const written = entryAt(spec.addresses, device);
	if (written === undefined || spec.subnet === undefined) {
		const part = spec.addresses === undefined ? [] : ['addresses'];
		reportKey(compilation, [...path, ...part], {
			code: 'address-missing',
			message: `\`${device}\` has no address in the overlay.`,
			remedy: `Add \`${device}\` to \`addresses\`${spec.subnet === undefined ? '' : ` with an address of ${spec.subnet}`}, or put its interface into a bridge.`,
		});
		return null;
	}
	const where = [...path, 'addresses', device];
	const prefixLength = spec.subnet.split('/')[1] ?? '';
	const address = hostAddress(compilation, `${written}/${prefixLength}`, where);
	if (address !== null && !isInSubnet(address.address, spec.subnet)) {
		reportMistake(compilation, where, {
			code: 'address-outside-subnet',
			message: `${written} is outside the overlay’s subnet ${spec.subnet}.`,
			remedy: 'Choose an address of that subnet.',
		});
		return null;
	}
	return address;
}

function underlayPort(
	compilation: Compilation,
	server: DraftServer,
	{spec, path}: Joining,
): DraftPort | null {
	const named = portOn(spec.underlay, server.id);
	const where = [...path, 'underlay', ...(typeof spec.underlay === 'object' ? [server.id] : [])];
	if (named !== undefined && !isInterfaceOf(compilation, server, {name: named, path: where})) {
		return null;
	}
	const port = underlayOf(spec, server);
	if (port?.addresses[0] === undefined) {
		if (isAlreadyReported(compilation, ['servers', server.id, 'interfaces'])) {
			return null;
		}
		reportMistake(compilation, where, {
			code: 'underlay-without-address',
			message: `\`${server.id}\` has no interface with an address for the tunnel packets${named === undefined ? '' : ` (\`${named}\` has none)`}.`,
			remedy: 'Give the interface an address, or name another one as `underlay`.',
		});
		return null;
	}
	return port;
}

/** The default port for a tunnel's packets: the one with the default gateway, else the first with an address. */
export function publicPort(server: DraftServer): DraftPort | undefined {
	const addressed = server.ports.filter(port => port.addresses.length > 0);
	return addressed.find(port => port.gateway !== null) ?? addressed[0];
}

function freePortName(prefix: string, members: readonly MemberServer[]): string {
	const taken = new Set(members.flatMap(({server}) => server.ports.map(port => port.name)));
	let index = 0;
	while (taken.has(`${prefix}${index}`)) {
		index += 1;
	}
	return `${prefix}${index}`;
}
