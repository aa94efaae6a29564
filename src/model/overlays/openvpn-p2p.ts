/** OpenVPN between two taps that name each other: no TLS, no encryption, no authentication, so no header of its own. */
import * as z from 'zod';
import {exercised, notJudged} from '../../core/key-marks.ts';
import {bug} from '../../core/errors.ts';
import {isIpv6} from '../../core/address-family.ts';
import {deviceName, udpPort, wholeSeconds} from '../../core/fields.ts';
import type {DeviceId} from '../../core/ids.ts';
import {parseDurationMs} from '../../core/units.ts';
import {
	ETHERNET_HEADER_BYTES,
	everyPair,
	inSeconds,
	IP_HEADER_BYTES,
	overlayMemberOf,
	peersFrom,
	peersOf,
	tapScript,
	twoEnds,
	UDP_HEADER_BYTES,
} from './_common.ts';
import {OPENVPN_LOG, OPENVPN_MANUAL, OPENVPN_PACKAGE, OPENVPN_THROUGHPUT} from './_openvpn.ts';
import {retryLines, retryPauseMaxKey, retryPauseMaxMsOf, retryPauseMs} from './_openvpn-retry.ts';
import type {DaemonRequest, OverlayDefinition, SpecOf, TunnelDaemon} from './_overlay.types.ts';
import {required} from '../../core/section.ts';

/** The port that is registered with IANA. */
const DEFAULT_PORT = 1194;

const DEFAULT_PING = '5s';
const DEFAULT_PING_RESTART = '60s';

const shape = {
	between: required(exercised(twoEnds)),
	port: notJudged(udpPort('The UDP port on both ends. Default: 1194.')),
	ping: exercised(wholeSeconds('OpenVPN’s `ping`. Default: `5s`.')),
	pingRestart: exercised(
		z
			.union(
				[wholeSeconds('For both ends.'), z.record(deviceName, wholeSeconds('For this end.'))],
				{
					error:
						'a duration in whole seconds such as `60s`, or a mapping of servers to such durations',
				},
			)
			.describe('OpenVPN’s `ping-restart`. Default: `60s`.'),
	),
	retryPauseMax: exercised(retryPauseMaxKey, {weakerIf: 'higher'}),
};

/** Two ends that name each other, without TLS, encryption or authentication. */
export type OpenvpnP2pOptions = {
	readonly kind: 'openvpn-p2p';
	readonly port: number;
	readonly pingIntervalMs: number;
	/** How long each end waits for a silent peer before it restarts. */
	readonly pingRestartMs: ReadonlyMap<DeviceId, number>;
	/** The longest pause of an end after a restart. */
	readonly retryPauseMaxMs: number;
};

export const openvpnP2p: OverlayDefinition<'openvpn-p2p', typeof shape, OpenvpnP2pOptions> = {
	kind: 'openvpn-p2p',
	about: 'OpenVPN between two taps that name each other, without TLS and encryption.',
	description: 'An unencrypted OpenVPN tunnel, for private networks.',
	shape,
	madeBy: 'process',
	identity: 'none',
	log: OPENVPN_LOG,
	packaged: OPENVPN_PACKAGE,
	manual: OPENVPN_MANUAL,
	members: ({between}) => peersFrom('between', between),
	references: ({pingRestart}) =>
		typeof pingRestart === 'object'
			? Object.keys(pingRestart).map(name => ({name, path: ['pingRestart', name], part: 'key'}))
			: [],
	bridge: 'possible',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	portPrefix: 'tap',
	overheadBytes: (_spec, underlayFamily) =>
		IP_HEADER_BYTES[underlayFamily] + UDP_HEADER_BYTES + ETHERNET_HEADER_BYTES,
	innerMtuBytesDefault: 1500,
	throughput: OPENVPN_THROUGHPUT,
	resolve: (spec, members) => {
		const pingRestartMs = new Map(members.map(device => [device, restartMs(spec, device)]));
		return {
			tunnels: everyPair(members),
			carriesMulticast: true,
			encrypts: false,
			// openvpn(8), --ping-restart; without TLS the ends keep no state about each other.
			recovery: {
				peerLossNoticedMsMax: Math.max(...pingRestartMs.values()),
				// Without TLS there is no session to lose: packets are taken as soon as both processes run.
				restartOutageMsMax: 0,
			},
			options: {
				kind: 'openvpn-p2p',
				port: spec.port ?? DEFAULT_PORT,
				pingIntervalMs: parseDurationMs(spec.ping ?? DEFAULT_PING) ?? 0,
				pingRestartMs,
				retryPauseMaxMs: retryPauseMaxMsOf(spec.retryPauseMax),
			},
		};
	},
	reconnectMsMax: (network, options) => retryPauseMs(network, options, Infinity),
	daemon,
};

function restartMs({pingRestart}: SpecOf<typeof shape>, device: DeviceId): number {
	const written = typeof pingRestart === 'object' ? pingRestart[device] : pingRestart;
	return parseDurationMs(written ?? DEFAULT_PING_RESTART) ?? 0;
}

function daemon({network, overlay, device}: DaemonRequest<OpenvpnP2pOptions>): TunnelDaemon {
	const {port, pingIntervalMs, pingRestartMs} = overlay.options;
	const me = overlayMemberOf(overlay, device);
	const [peer] = peersOf(overlay, device);
	if (peer === undefined) {
		bug(`${device} has no peer in ${overlay.id}.`);
	}
	const folder = `/etc/openvpn/${overlay.id}`;
	const config = `${folder}/openvpn.conf`;
	const lines = [
		`dev ${me.port}`,
		'dev-type tap',
		`tun-mtu ${overlay.innerMtuBytes}`,
		`proto ${isIpv6(me.underlayAddress) ? 'udp6' : 'udp4'}`,
		`local ${me.underlayAddress}`,
		`remote ${peer.underlayAddress}`,
		`port ${port}`,
		'cipher none',
		'auth none',
		`ping ${inSeconds(pingIntervalMs)}`,
		`ping-restart ${inSeconds(pingRestartMs.get(device) ?? 0)}`,
		...retryLines(overlay.options),
		'persist-tun',
		'script-security 2',
		`up ${folder}/up.sh`,
		'verb 3',
	];
	return {
		files: [
			{path: config, mode: 0o600, text: `${lines.join('\n')}\n`},
			{path: `${folder}/up.sh`, mode: 0o755, text: tapScript({network, overlay, device}, '$dev')},
		],
		setup: [],
		command: ['openvpn', '--config', config],
		readyPattern: /Initialization Sequence Completed/,
	};
}
