/** OpenVPN 2.6 in server mode over tap devices: a star of layer-2 tunnels over UDP. */
import {exercised, notJudged} from '../../core/key-marks.ts';
import {Netmask} from 'netmask';
import * as z from 'zod';
import {bug} from '../../core/errors.ts';
import {isIpv6} from '../../core/address-family.ts';
import {bool, choice, duration, reference, udpPort} from '../../core/fields.ts';
import type {DeviceId} from '../../core/ids.ts';
import {formatDurationMs, parseDurationMs} from '../../core/units.ts';
import {
	bridgeOf,
	IP_HEADER_BYTES,
	joinBridgeCommands,
	overlayMemberOf,
	UDP_HEADER_BYTES,
	inSeconds,
	routeCommands,
} from './_common.ts';
import {OPENVPN_LOG, OPENVPN_MANUAL, OPENVPN_PACKAGE, OPENVPN_THROUGHPUT} from './_openvpn.ts';
import {retryLines, retryPauseMaxKey, retryPauseMaxMsOf, retryPauseMs} from './_openvpn-retry.ts';
import type {
	Bridges,
	CertificateIdentity,
	DaemonRequest,
	OverlayDefinition,
	OverlayMember,
	SpecOf,
	Stack,
	TunnelDaemon,
	TunnelNetwork,
	TunnelSecrets,
} from './_overlay.types.ts';
import {required, section} from '../../core/section.ts';

/**
 * What a data packet adds to an inner IP packet (openvpn, doc/…/Data_v2 format; AEAD ciphers): 4 bytes of opcode and
 * peer id, 4 of packet id, 16 of tag, and, since tap carries Ethernet frames, 14 of inner Ethernet header.
 * Measured with OpenVPN 2.6.14 over IPv4: an inner packet of 1000 bytes leaves as one of 1066, and as one of 1050 without
 * a cipher, for want of the tag.
 */
const TAG_BYTES = 16;
const DATA_PACKET_BYTES = 4 + 4 + 14;

/** The port that is registered with IANA. */
const DEFAULT_PORT = 1194;

/** A client sends its first packet again after 2, 6, 14 and 30 s, and gives an attempt up after 60 s (`tls-timeout`, `hand-window`). */
const ATTEMPT_SILENT_MS_MAX = 30_000;

const shape = {
	server: required(exercised(reference('The server that the tunnels end at.'))),
	clients: required(
		exercised(
			z
				.array(reference('A server that connects as a client.'))
				.min(1, {error: 'at least one client'})
				.max(64, {error: 'at most 64 clients'})
				.describe('The servers that connect to it.'),
		),
	),
	port: notJudged(udpPort('The UDP port of the server. Default: 1194.')),
	keepalive: section('OpenVPN’s `keepalive`, in whole seconds. Default: `10s` and `120s`.', {
		interval: required(
			exercised(duration('Time between pings in a quiet tunnel.'), {weakerIf: 'higher'}),
		),
		timeout: required(
			exercised(
				duration('Silence after which a client restarts; the server waits twice as long.'),
				{weakerIf: 'higher'},
			),
		),
	}),
	retryPauseMax: exercised(retryPauseMaxKey, {weakerIf: 'higher'}),
	clientToClient: exercised(
		bool('OpenVPN’s `client-to-client`: whether the server relays between clients. Default: no.'),
		{weakerIf: [false]},
	),
	multicastRoute: notJudged(bool('Whether a hook routes 224.0.0.0/4 over the tap. Default: no.'), {
		weakerIf: [false],
	}),
	cipher: exercised(
		choice(
			['AES-256-GCM', 'AES-128-GCM', 'CHACHA20-POLY1305', 'none'],
			'OpenVPN’s `data-ciphers`; `AES-256-GCM` if not given. With `none` packets are neither encrypted nor authenticated.',
		),
		{weakerIf: ['none']},
	),
};

export type OpenvpnOptions = {
	readonly kind: 'openvpn';
	readonly port: number;
	readonly keepaliveIntervalMs: number;
	/** The client restarts after this; the server after twice as long (OpenVPN manual, --keepalive). */
	readonly keepaliveTimeoutMs: number;
	/** The longest pause of a client between two attempts to connect. */
	readonly retryPauseMaxMs: number;
	/** Whether the server relays between clients inside its own process. */
	readonly clientToClient: boolean;
	/** Whether the up-hook routes 224.0.0.0/4 over the tap. */
	readonly multicastRoute: boolean;
	/** OpenVPN's `--data-ciphers`, or `none`. */
	readonly cipher: string;
};

type Openvpn = TunnelNetwork<OpenvpnOptions>;

export const openvpn: OverlayDefinition<'openvpn', typeof shape, OpenvpnOptions> = {
	kind: 'openvpn',
	about: 'OpenVPN 2.6 in server mode with tap devices over UDP: a star.',
	description: 'An OpenVPN server and its clients.',
	shape,
	madeBy: 'process',
	identity: 'certificate',
	log: OPENVPN_LOG,
	packaged: OPENVPN_PACKAGE,
	manual: OPENVPN_MANUAL,
	members: spec => [
		{name: spec.server, role: 'server', path: ['server']},
		...spec.clients.map((name, index) => ({
			name,
			role: 'client' as const,
			path: ['clients', index],
		})),
	],
	bridge: 'possible',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	portPrefix: 'tap',
	overheadBytes: ({cipher}, underlayFamily) =>
		DATA_PACKET_BYTES +
		(cipher === 'none' ? 0 : TAG_BYTES) +
		UDP_HEADER_BYTES +
		IP_HEADER_BYTES[underlayFamily],
	// openvpn(8): --tun-mtu is 1500 unless it is set.
	innerMtuBytesDefault: 1500,
	throughput: OPENVPN_THROUGHPUT,
	resolve: (spec, [server, ...clients]) => {
		if (server === undefined) {
			bug('An OpenVPN overlay always has its server.');
		}
		const options = resolveOptions(spec);
		return {
			tunnels: clients.map(client => ({a: server, b: client})),
			relays: options.clientToClient ? [server] : [],
			carriesMulticast: true,
			mayBeBehindNat: 'client',
			encrypts: options.cipher !== 'none',
			// Without --mtu-disc the sender's kernel fragments large datagrams (measured: 1500 bytes with DF cross the tap).
			splitsLargePackets: true,
			// openvpn(8), --keepalive: ping-restart after the timeout on clients, twice that on the server.
			recovery: {
				peerLossNoticedMsMax: 2 * options.keepaliveTimeoutMs,
				// A client whose server forgot it sends into the void until its own keepalive timeout restarts it.
				restartOutageMsMax: options.keepaliveTimeoutMs,
			},
			options,
		};
	},
	reconnectMsMax: (network, options) =>
		ATTEMPT_SILENT_MS_MAX + retryPauseMs(network, options, Infinity),
	refusal: ({id, options}) =>
		isRefused(options)
			? {
					reason:
						`OpenVPN refuses the keepalive of ${id}, ${formatDurationMs(options.keepaliveIntervalMs)} and ` +
						`${formatDurationMs(options.keepaliveTimeoutMs)}, so its server does not start.`,
					remedy:
						'Give `keepalive` an interval of at least 1 s, and a timeout of at least twice that.',
				}
			: null,
	// The server learns MAC addresses from its clients and never from its own tap (multi.c, multi_learn_addr).
	staleAddresses: ({id, options}, server) =>
		options.clientToClient
			? {
					reason:
						`A guest that migrates to ${server}, the OpenVPN server of ${id}, is cut off from the clients: ` +
						'OpenVPN keeps its MAC address at the client that it left.',
					remedy: `After such a migration, restart openvpn@${id} on the node that the guest left. A tinc mesh or a VXLAN follows a guest by itself.`,
				}
			: null,
	betterSettings: [
		{
			// Without it the clients of a star reach the server only, and corosync relays for nobody.
			id: 'client-to-client',
			isMissing: ({clients, clientToClient}) => clients.length > 1 && clientToClient !== true,
			title: id => `Let the server of ${id} relay between its clients (client-to-client).`,
			costs: 'One line in the server’s configuration.',
			weakens: 'Traffic between clients crosses two tunnels and depends on the server.',
			keys: {clientToClient: true},
		},
		{
			id: 'tunnel-keepalive',
			isMissing: spec =>
				resolveOptions(spec).keepaliveTimeoutMs > 5000 || isRefused(resolveOptions(spec)),
			title: id => `Let the tunnels of ${id} notice a lost session within 5 s (keepalive 1 5).`,
			costs: 'One line in each configuration.',
			weakens: 'An outage of a few seconds now restarts the tunnels, where they used to wait.',
			keys: {keepalive: {interval: '1s', timeout: '5s'}},
		},
		{
			id: 'tunnel-retry',
			isMissing: spec => retryPauseMaxMsOf(spec.retryPauseMax) > 5000,
			title: id =>
				`Let the clients of ${id} pause for only 1 s between attempts to connect (connect-retry 1 1).`,
			costs: 'One line in each client’s configuration.',
			weakens: 'The clients log more attempts while their server is down.',
			keys: {retryPauseMax: '1s'},
		},
	],
	daemon,
};

/** OpenVPN's registered port (IANA) and the keepalive of its sample configurations stand in for what is not written. */
function resolveOptions(spec: SpecOf<typeof shape>): OpenvpnOptions {
	const {interval, timeout} = spec.keepalive ?? {interval: '10s', timeout: '120s'};
	const {clientToClient = false, multicastRoute = false, cipher = 'AES-256-GCM'} = spec;
	return {
		kind: 'openvpn',
		port: spec.port ?? DEFAULT_PORT,
		keepaliveIntervalMs: inWholeSecondsMs(interval),
		keepaliveTimeoutMs: inWholeSecondsMs(timeout),
		retryPauseMaxMs: retryPauseMaxMsOf(spec.retryPauseMax),
		clientToClient,
		multicastRoute,
		cipher,
	};
}

/** Rounds a time as the configuration has it. One that would become 0 stays, so that the refusal can name it. */
function inWholeSecondsMs(written: string): number {
	const ms = parseDurationMs(written) ?? 0;
	return ms < 500 ? ms : Math.round(ms / 1000) * 1000;
}

/** Whether OpenVPN refuses to start with this keepalive (helper.c, helper_keepalive). */
export function isRefused({keepaliveIntervalMs, keepaliveTimeoutMs}: OpenvpnOptions): boolean {
	return keepaliveIntervalMs < 1000 || keepaliveTimeoutMs < 2 * keepaliveIntervalMs;
}

/** No certificate authority: each end has a self-signed certificate and is told whom it may talk to. */
function daemon({network, overlay, device, secrets}: DaemonRequest<OpenvpnOptions>): TunnelDaemon {
	const me = overlayMemberOf(overlay, device);
	const identity = certificateOf(secrets, device);
	const hook = upHook(network, overlay, me);
	const folder = `/etc/openvpn/${overlay.id}`;
	const config = `${folder}/openvpn.conf`;
	return {
		setup: [],
		files: [
			{
				path: config,
				mode: 0o600,
				text: configText({network, overlay, me, secrets, folder, hasHook: hook !== null}),
			},
			{path: `${folder}/certificate.pem`, mode: 0o644, text: identity.certificatePem},
			{path: `${folder}/key.pem`, mode: 0o600, text: identity.privateKeyPem},
			...(hook === null ? [] : [{path: `${folder}/up.sh`, mode: 0o755, text: hook}]),
		],
		command: ['openvpn', '--config', config],
		readyPattern: /Initialization Sequence Completed/,
	};
}

/**
 * OpenVPN calls it after it has opened the tap, with the tap's name in `dev` (openvpn(8), --up). `null`: there is nothing
 * to do that OpenVPN does not do itself.
 */
function upHook(network: Bridges, overlay: Openvpn, me: OverlayMember): string | null {
	const bridge = bridgeOf(network, me);
	const {multicastRoute} = overlay.options;
	// OpenVPN sets a tap's MTU only together with an address of its own `ifconfig`, so the hook of any other tap does.
	const lines = [
		...(bridge === null
			? []
			: [`ip link set "$dev" mtu ${overlay.innerMtuBytes}`, ...joinBridgeCommands(bridge, '$dev')]),
		...routeCommands(network, me),
		...(multicastRoute
			? [
					"# All multicast goes over the tunnel: the hoster's network does not carry it.",
					'ip route replace 224.0.0.0/4 dev "$dev"',
				]
			: []),
	];
	return lines.length === 0 ? null : `#!/bin/sh\nset -e\n${lines.join('\n')}\n`;
}

type ConfigParts = {
	readonly network: Stack;
	readonly overlay: Openvpn;
	readonly me: OverlayMember;
	readonly secrets: TunnelSecrets;
	readonly folder: string;
	readonly hasHook: boolean;
};

function configText({network, overlay, me, secrets, folder, hasHook}: ConfigParts): string {
	const {options} = overlay;
	const server =
		overlay.members.find(({role}) => role === 'server') ??
		bug('An OpenVPN overlay always has its server.');
	const peers = me === server ? overlay.members.filter(member => member !== server) : [server];
	const lines = [
		...(me === server ? serverLines(options, me) : clientLines(options, server)),
		`dev ${me.port}`,
		'dev-type tap',
		`tun-mtu ${overlay.innerMtuBytes}`,
		...ifconfigLines(me, overlay),
		`cert ${folder}/certificate.pem`,
		`key ${folder}/key.pem`,
		...trustLines(
			network,
			peers.map(({device}) => certificateOf(secrets, device)),
		),
		`data-ciphers ${options.cipher}`,
		...(options.cipher === 'none' ? ['auth none'] : []),
		'persist-key',
		'persist-tun',
		...(hasHook ? ['script-security 2', `up ${folder}/up.sh`] : []),
		'verb 3',
	];
	return `${lines.join('\n')}\n`;
}

/** `peer-fingerprint` came with OpenVPN 2.6; before, an end trusts the others' certificates as if each were an authority's. */
function trustLines({cluster}: Stack, peers: readonly CertificateIdentity[]): readonly string[] {
	return cluster?.debian === 11
		? ['<ca>', ...peers.map(({certificatePem}) => certificatePem.trim()), '</ca>']
		: [
				'<peer-fingerprint>',
				...peers.map(({sha256Fingerprint}) => sha256Fingerprint),
				'</peer-fingerprint>',
			];
}

/** `keepalive` on a server also pushes the interval and the timeout to its clients. */
function serverLines(options: OpenvpnOptions, me: OverlayMember): readonly string[] {
	return [
		'mode server',
		'tls-server',
		'dh none',
		'topology subnet',
		`proto ${udpFor(me)}`,
		`local ${me.underlayAddress}`,
		`port ${options.port}`,
		`keepalive ${inSeconds(options.keepaliveIntervalMs)} ${inSeconds(options.keepaliveTimeoutMs)}`,
		...(options.clientToClient ? ['client-to-client'] : []),
	];
}

function clientLines(options: OpenvpnOptions, server: OverlayMember): readonly string[] {
	return [
		'client',
		'nobind',
		`proto ${udpFor(server)}`,
		`remote ${server.underlayAddress} ${options.port}`,
		'resolv-retry infinite',
		...retryLines(options),
	];
}

function udpFor({underlayAddress}: OverlayMember): string {
	return isIpv6(underlayAddress) ? 'udp6' : 'udp4';
}

function ifconfigLines({address}: OverlayMember, {subnet}: Openvpn): readonly string[] {
	if (address === null || subnet === null) {
		return [];
	}
	const [, prefixLength = ''] = subnet.split('/');
	// The second address is required, but only `route-ipv6` would use it.
	return isIpv6(address)
		? [`ifconfig-ipv6 ${address}/${prefixLength} ${address}`]
		: [`ifconfig ${address} ${new Netmask(subnet).mask}`];
}

function certificateOf(secrets: TunnelSecrets, device: DeviceId): CertificateIdentity {
	const identity = secrets.get(device);
	return identity?.kind === 'certificate'
		? identity
		: bug(`There is no certificate for ${device}.`);
}
