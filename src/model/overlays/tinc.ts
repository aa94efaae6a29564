/** tinc 1.0 with `Mode = switch`: every node is a switch, and frames find their way through the others. */
import * as z from 'zod';
import {exercised, notJudged} from '../../core/key-marks.ts';
import {bug} from '../../core/errors.ts';
import {isIpv6} from '../../core/address-family.ts';
import {deviceName, reference, udpPort, wholeSeconds} from '../../core/fields.ts';
import type {DeviceId} from '../../core/ids.ts';
import {parseDurationMs} from '../../core/units.ts';
import {
	daemonQueue,
	ETHERNET_HEADER_BYTES,
	everyPair,
	inSeconds,
	IP_HEADER_BYTES,
	memberList,
	overlayMemberOf,
	peersFrom,
	tapScript,
	UDP_HEADER_BYTES,
} from './_common.ts';
import type {
	BetterSettings,
	ConfigFile,
	DaemonRequest,
	MemberReference,
	OverlayDefinition,
	OverlayMember,
	SpecOf,
	Tunnel,
	TunnelDaemon,
	TunnelLog,
	TunnelNetwork,
	TunnelSecrets,
} from './_overlay.types.ts';
import {required} from '../../core/section.ts';

/**
 * tinc.conf(5) of 1.0.36: `Cipher = aes-256-cbc` pads number and frame to blocks of 16 bytes, `Digest = sha256` is cut to
 * `MACLength = 4`.
 */
const SEQUENCE_NUMBER_BYTES = 4;
const PADDING_BYTES_MAX = 16;
const PADDING_BYTES_MIN = 1;
const DIGEST_BYTES = 4;

/** 1500 bytes, an Ethernet header and a VLAN tag. Debian builds tinc without jumbo frames (net.h, MTU; debian/rules). */
export const FRAME_BYTES_MAX = 1518;

/** tinc's port, as registered with IANA. */
const DEFAULT_PORT = 655;

/** Thirty batches of probes, one a second, find the size of a way at the latest (net_packet.c, send_mtu_probe). */
const PROBING_MS_MAX = 30_000;

const shape = {
	members: required(exercised(memberList)),
	connectTo: exercised(
		z
			.record(deviceName, z.array(reference('A server that it connects to.')).max(64))
			.describe('tinc’s `ConnectTo`. Default: every server names all others.'),
	),
	port: notJudged(udpPort('The TCP and UDP port. Default: 655.')),
	pingInterval: exercised(wholeSeconds('tinc’s `PingInterval`. Default: `60s`.'), {
		weakerIf: 'higher',
	}),
	pingTimeout: exercised(
		wholeSeconds('tinc’s `PingTimeout`, at most `pingInterval`. Default: `5s`.'),
		{weakerIf: 'higher'},
	),
};

type TincSpec = SpecOf<typeof shape>;

export type TincOptions = {
	readonly kind: 'tinc';
	readonly port: number;
	/** A quiet connection is pinged this often, and given up when no answer comes for `pingTimeoutMs`. */
	readonly pingIntervalMs: number;
	readonly pingTimeoutMs: number;
	/** The meta connections that each node opens itself. */
	readonly connectTo: ReadonlyMap<DeviceId, readonly DeviceId[]>;
};

type Tinc = TunnelNetwork<TincOptions>;

const UP = /Connection with (\S+) \([^)]*\) activated/;
const DOWN =
	/Closing connection with (\w+) \((?!MYSELF)|(\S+) \(\S+ port \d+\) didn't respond to PING/;

/** tinc 1.0 at its first level of debugging (protocol_auth.c, ack_h; net.c, terminate_connection). */
const log: TunnelLog = {
	title: 'tinc',
	program: 'tincd',
	servicePrefix: 'tinc',
	ownWords: /[Cc]onnection with \w+ \(\S+ port \d+\)/,
	up: UP,
	down: DOWN,
	started: /tincd \d\S* (?:\(.*\) )?starting/,
	stopped: /Got (?:TERM|QUIT|Terminated) signal/,
	connectionIn: line => /\((\S+ port \d+)\)/.exec(line)?.[1],
	read: (line, {peer}) => {
		const names = (pattern: RegExp): boolean =>
			pattern.exec(line)?.slice(1).includes(tincName(peer)) === true;
		return names(UP) ? 'up' : names(DOWN) ? 'down' : null;
	},
};

export const tinc: OverlayDefinition<'tinc', typeof shape, TincOptions> = {
	kind: 'tinc',
	about: 'tinc 1.0 with `Mode = switch`: a mesh in which every node passes frames on.',
	description: 'A tinc network.',
	shape,
	madeBy: 'process',
	// Connections that cross close each other, and a key that was on its way then replaces a newer one.
	startsInTurn: true,
	// It waits 5 s longer after each failed attempt, up to its `MaxTimeout`.
	growingPauseMsMax: 900_000,
	identity: 'rsa',
	packaged: {
		packages: ['tinc'],
		units: id => ['tinc', `tinc@${id}`],
		earlyUnits: id => [`tinc@${id}`],
	},
	log,
	manual: {
		title: 'tinc.conf(5): PingInterval, PingTimeout',
		url: 'https://manpages.debian.org/bookworm/tinc/tinc.conf.5.en.html',
	},
	members: ({members}) => peersFrom('members', members),
	references: connectReferences,
	bridge: 'possible',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	fallsBackToTcp: true,
	portPrefix: 'tap',
	overheadBytes: (_spec, underlayFamily) =>
		IP_HEADER_BYTES[underlayFamily] +
		UDP_HEADER_BYTES +
		SEQUENCE_NUMBER_BYTES +
		ETHERNET_HEADER_BYTES +
		PADDING_BYTES_MAX +
		DIGEST_BYTES,
	innerMtuBytesDefault: 1500,
	packetBytesMax: FRAME_BYTES_MAX - ETHERNET_HEADER_BYTES,
	// 345 Mbit/s in each direction at once, in github.com/Qubasa/vpn-bench. The ends are those of Nebula, a similar daemon
	// (github.com/slackhq/nebula, issues 42 and 637).
	throughput: {
		typicalBps: 690e6,
		rangeBps: [200e6, 1e9],
		queue: daemonQueue,
	},
	resolve: (spec, members) => {
		const connectTo = new Map(
			members.map(device => [device, connectionsOf(spec, device, members)]),
		);
		const pingIntervalMs = pingIntervalMsOf(spec);
		// A longer timeout is cut down to the interval (net_setup.c, setup_network).
		const pingTimeoutMs = Math.min(parseDurationMs(spec.pingTimeout ?? '5s') ?? 0, pingIntervalMs);
		return {
			tunnels: connections(connectTo),
			relays: members,
			// The tree's weights are the times that the handshakes took (tinc 1.0 net_packet.c, broadcast_packet).
			broadcastsAlongTree: true,
			carriesMulticast: true,
			encrypts: true,
			// It takes frames for what they carry: a large IPv4 packet is cut in two, and one that forbids that is answered
			// with the size that passes (tinc 1.0 route.c, route_mac); until it knows the path, it sends over TCP.
			splitsLargePackets: true,
			honoursDontFragment: true,
			// tinc.conf(5), PingInterval and PingTimeout; tinc 1.0 net_socket.c, retry_outgoing.
			recovery: {
				// A ping is sent and missed after interval + timeout; the probes of the straight way, which frames leave only
				// when these stay unanswered, take a timeout more (net_packet.c, send_mtu_probe).
				peerLossNoticedMsMax: pingIntervalMs + 2 * pingTimeoutMs,
				// The first new attempt comes 5 s after the connection was refused.
				restartOutageMsMax: 5000,
				oldKeyKeptMs: pingIntervalMs + pingTimeoutMs,
			},
			padding: {
				blockBytes: PADDING_BYTES_MAX,
				innerBytes: SEQUENCE_NUMBER_BYTES + ETHERNET_HEADER_BYTES + PADDING_BYTES_MIN,
			},
			// After a start, an outdated key may replace a newer one. The two members then stay apart until the MTU probes have finished, and the next
			// one gets no answer (protocol_key.c, ans_key_h, and net_packet.c, send_mtu_probe; docs/reference/tunnels.md).
			lateStartMsMax: PROBING_MS_MAX + pingIntervalMs + pingTimeoutMs,
			options: {
				kind: 'tinc',
				port: spec.port ?? DEFAULT_PORT,
				pingIntervalMs,
				pingTimeoutMs,
				connectTo,
			},
		};
	},
	betterSettings: [
		{
			// With the default of 60 s and 5 s a mesh goes round a dead line only after 63 s (measured); with 2 s after 4 s.
			id: 'tinc-ping',
			...pingsEvery(2),
			costs: 'Two lines in each tinc.conf.',
			weakens: 'A connection that is silent for a few seconds is closed and reopened.',
			// A standby takes the address after three seconds.
			forCarp: pingsEvery(1),
		},
	],
	optionsOfFullMesh,
	daemon,
};

/** Where each member connects to all others, only the first name differs: it relays when a connection fails (graph.c, sssp_bfs). */
function optionsOfFullMesh(options: TincOptions): object {
	const names = [...options.connectTo.keys()].toSorted();
	const isFullMesh = [...options.connectTo.values()].every(
		({length}) => length === names.length - 1,
	);
	return isFullMesh ? {...options, connectTo: null, lowest: names[0]} : options;
}

function pingIntervalMsOf({pingInterval = '60s'}: TincSpec): number {
	return parseDurationMs(pingInterval) ?? 0;
}

function pingsEvery(seconds: number): NonNullable<BetterSettings<TincSpec>['forCarp']> {
	return {
		isMissing: spec => pingIntervalMsOf(spec) > seconds * 1000,
		title: id =>
			`Let ${id} notice a dead line within ${3 * seconds} s (PingInterval ${seconds}, PingTimeout ${seconds}).`,
		keys: {pingInterval: `${seconds}s`, pingTimeout: `${seconds}s`},
	};
}

function connectReferences({connectTo = {}}: TincSpec): readonly MemberReference[] {
	return Object.entries(connectTo).flatMap(([from, to]) => [
		{name: from, path: ['connectTo', from], part: 'key' as const},
		...to.map((name, index) => ({name, path: ['connectTo', from, index], part: 'value' as const})),
	]);
}

function connectionsOf(
	{connectTo}: TincSpec,
	device: DeviceId,
	members: readonly DeviceId[],
): readonly DeviceId[] {
	const written = connectTo === undefined ? null : (connectTo[device] ?? []);
	return members.filter(
		member => member !== device && (written === null || written.includes(member)),
	);
}

/** Each pair that at least one of both connects, once. */
function connections(connectTo: ReadonlyMap<DeviceId, readonly DeviceId[]>): readonly Tunnel[] {
	const devices = [...connectTo.keys()];
	const isConnected = (a: DeviceId, b: DeviceId): boolean =>
		connectTo.get(a)?.includes(b) === true || connectTo.get(b)?.includes(a) === true;
	return everyPair(devices).filter(({a, b}) => isConnected(a, b));
}

/** Every node knows the public key of all, since frames may come from any of them through the others. */
function daemon({network, overlay, device, secrets}: DaemonRequest<TincOptions>): TunnelDaemon {
	const me = overlayMemberOf(overlay, device);
	const folder = `/etc/tinc/${overlay.id}`;
	return {
		files: [
			{path: `${folder}/tinc.conf`, mode: 0o644, text: configText(overlay, me)},
			{
				path: `${folder}/tinc-up`,
				mode: 0o755,
				text: tapScript({network, overlay, device}, '$INTERFACE'),
			},
			{path: `${folder}/rsa_key.priv`, mode: 0o600, text: keyOf(secrets, device, 'privateKey')},
			...overlay.members.map(member => hostFile(folder, member, {overlay, secrets})),
		],
		setup: [],
		command: ['tincd', '-n', overlay.id, '-D', '-d', '1'],
		readyPattern: /Ready/,
	};
}

function configText(overlay: Tinc, me: OverlayMember): string {
	const {connectTo, pingIntervalMs, pingTimeoutMs} = overlay.options;
	const lines = [
		`Name = ${tincName(me.device)}`,
		'Mode = switch',
		`Interface = ${me.port}`,
		'DeviceType = tap',
		`AddressFamily = ${isIpv6(me.underlayAddress) ? 'ipv6' : 'ipv4'}`,
		`BindToAddress = ${me.underlayAddress}`,
		`PingInterval = ${inSeconds(pingIntervalMs)}`,
		`PingTimeout = ${inSeconds(pingTimeoutMs)}`,
		...(connectTo.get(me.device) ?? []).map(peer => `ConnectTo = ${tincName(peer)}`),
	];
	return `${lines.join('\n')}\n`;
}

function hostFile(
	folder: string,
	member: OverlayMember,
	{overlay, secrets}: {overlay: Tinc; secrets: TunnelSecrets},
): ConfigFile {
	const lines = [`Address = ${member.underlayAddress}`, `Port = ${overlay.options.port}`];
	const key = keyOf(secrets, member.device, 'publicKey');
	return {
		path: `${folder}/hosts/${tincName(member.device)}`,
		mode: 0o644,
		text: `${lines.join('\n')}\n\n${key}`,
	};
}

/** tinc's names are letters, digits and underscores (tinc.conf(5), Name). */
function tincName(device: DeviceId): string {
	return device.replaceAll('-', '_');
}

function keyOf(secrets: TunnelSecrets, device: DeviceId, part: 'privateKey' | 'publicKey'): string {
	const identity = secrets.get(device);
	return identity?.kind === 'rsa' ? identity[part] : bug(`There is no RSA key for ${device}.`);
}
