/** WireGuard, every member with every other: IP packets only, so neither multicast nor bridges. */
import {exercised, notJudged} from '../../core/key-marks.ts';
import {bug} from '../../core/errors.ts';
import {addressBits, bracketed} from '../../core/address-family.ts';
import {udpPort, wholeSeconds} from '../../core/fields.ts';
import type {DeviceId} from '../../core/ids.ts';
import {parseDurationMs} from '../../core/units.ts';
import {
	kernelQueue,
	everyPair,
	innerAddress,
	memberList,
	overlayMemberOf,
	peersFrom,
	peersOf,
	inSeconds,
	routeCommands,
	routesThrough,
} from './_common.ts';
import type {
	DaemonRequest,
	KeyIdentity,
	OverlayDefinition,
	OverlayMember,
	TunnelDaemon,
	TunnelSecrets,
} from './_overlay.types.ts';
import {WIREGUARD_TRAITS, wireguardOverheadBytes, WIREGUARD_TIMES} from './_wireguard.ts';
import {required} from '../../core/section.ts';

/** The port that is registered with IANA. */
const DEFAULT_PORT = 51_820;

const shape = {
	members: required(exercised(memberList)),
	port: notJudged(udpPort('The UDP port. Default: 51820.')),
	persistentKeepalive: exercised(wholeSeconds('WireGuard’s `PersistentKeepalive`. Default: off.'), {
		weakerIf: 'higher',
	}),
};

type WireguardOptions = {
	readonly kind: 'wireguard';
	readonly port: number;
	readonly persistentKeepaliveMs: number | null;
};

export const wireguard: OverlayDefinition<'wireguard', typeof shape, WireguardOptions> = {
	kind: 'wireguard',
	about: 'WireGuard, every server with every other: layer 3, so no multicast.',
	description: 'A WireGuard network.',
	shape,
	madeBy: 'kernel',
	silentSessions: {
		lifeMs: WIREGUARD_TIMES.rejectAfterMs,
		handshakeMs: WIREGUARD_TIMES.rekeyTimeoutMs + WIREGUARD_TIMES.rekeyJitterMs,
	},
	identity: 'curve25519',
	handshakesCanCross: true,
	packaged: {packages: ['wireguard-tools']},
	kernel: {
		command: 'ip link add rpe type wireguard',
		what: 'WireGuard',
		remedy: 'Load the module (`modprobe wireguard`), or use another tunnel.',
		program: {name: 'wireguard-go', debian: 12},
	},
	members: ({members}) => peersFrom('members', members),
	bridge: 'never',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	portPrefix: 'wg',
	overheadBytes: wireguardOverheadBytes,
	// wg-quick(8): 80 bytes less than the underlay, so that IPv6 fits too.
	innerMtuBytesDefault: 1420,
	// 5 and 10 Gbit/s in github.com/slackhq/nebula, issues 136 and 637. The low end is the slowest published result that no cable limited.
	throughput: {
		typicalBps: 5e9,
		rangeBps: [1.5e9, 10e9],
		// This is MAX_QUEUED_PACKETS in drivers/net/wireguard/messages.h.
		queue: kernelQueue(1024),
	},
	resolve: (spec, members) => ({
		tunnels: everyPair(members),
		...WIREGUARD_TRAITS,
		// A peer answers to where the last valid packet came from (wg(8), Endpoint), but one end must know where to begin.
		// Without a keepalive, that end is silent until it has a packet to send (wg(8), PersistentKeepalive).
		mayBeBehindNat: spec.persistentKeepalive === undefined ? 'calling-end' : 'one-end',
		// The WireGuard paper, section 6: a packet without a session begins a handshake.
		recovery: {
			peerLossNoticedMsMax: 0,
			// Whoever has lost its sessions begins a new one with the first packet that it sends, and corosync sends all the time.
			restartOutageMsMax: 0,
		},
		options: {
			kind: 'wireguard',
			port: spec.port ?? DEFAULT_PORT,
			persistentKeepaliveMs:
				spec.persistentKeepalive === undefined
					? null
					: (parseDurationMs(spec.persistentKeepalive) ?? null),
		},
	}),
	daemon,
	stanza: ({me: {port}}) => [
		`pre-up ip link add ${port} type wireguard`,
		`pre-up wg setconf ${port} /etc/wireguard/${port}.conf`,
		`post-down ip link delete ${port}`,
	],
};

function daemon(request: DaemonRequest<WireguardOptions>): TunnelDaemon {
	const {network, overlay, device} = request;
	const me = overlayMemberOf(overlay, device);
	const config = `/etc/wireguard/${me.port}.conf`;
	const words = (line: string): readonly string[] => line.split(' ');
	return {
		files: [{path: config, mode: 0o600, text: configText(request, me)}],
		port: {
			byKernel: ['ip', 'link', 'add', me.port, 'type', 'wireguard'],
			// The same protocol and timers: device/timers.go follows the kernel's timers.c.
			byProcess: ['env', 'WG_PROCESS_FOREGROUND=1', 'LOG_LEVEL=verbose', 'wireguard-go', me.port],
		},
		setup: [
			words(`wg setconf ${me.port} ${config}`),
			words(`ip address replace ${innerAddress(overlay, me) ?? ''} dev ${me.port}`),
			words(`ip link set ${me.port} mtu ${overlay.innerMtuBytes} up`),
			...routeCommands(network, me).map(words),
		],
		command: [],
		readyPattern: /UAPI listener started/,
	};
}

function configText(
	{network, overlay, secrets}: DaemonRequest<WireguardOptions>,
	me: OverlayMember,
): string {
	const {port, persistentKeepaliveMs} = overlay.options;
	const localKeys = keysOf(secrets, me.device);
	const peers = peersOf(overlay, me.device).flatMap(peer => {
		const endpoint = bracketed(peer.underlayAddress);
		const allowed = [
			`${peer.address ?? ''}/${addressBits(peer.address ?? '')}`,
			...routesThrough(network, me)
				.filter(({gateway}) => gateway === peer.address)
				.map(({subnet}) => subnet),
		];
		return [
			'',
			'[Peer]',
			`PublicKey = ${keysOf(secrets, peer.device).publicKey}`,
			`Endpoint = ${endpoint}:${port}`,
			`AllowedIPs = ${allowed.join(', ')}`,
			...(persistentKeepaliveMs === null
				? []
				: [`PersistentKeepalive = ${inSeconds(persistentKeepaliveMs)}`]),
		];
	});
	const lines = [
		'[Interface]',
		`PrivateKey = ${localKeys.privateKey}`,
		`ListenPort = ${port}`,
		...peers,
	];
	return `${lines.join('\n')}\n`;
}

function keysOf(secrets: TunnelSecrets, device: DeviceId): KeyIdentity {
	const identity = secrets.get(device);
	return identity?.kind === 'curve25519'
		? identity
		: bug(`There is no WireGuard key for ${device}.`);
}
