/** Tailscale is a WireGuard mesh that finds direct paths by itself, and falls back on relays (DERP). */
import {exercised, notJudged} from '../../core/key-marks.ts';
import {udpPort} from '../../core/fields.ts';
import {everyPair, memberList, peersFrom} from './_common.ts';
import type {DaemonRequest, OverlayDefinition, TunnelDaemon} from './_overlay.types.ts';
import {relayDelay, relayDelayMs} from './_peers.ts';
import {WIREGUARD_TRAITS, wireguardOverheadBytes} from './_wireguard.ts';
import {required} from '../../core/section.ts';

/** The default UDP port, from cmd/tailscaled/tailscaled.defaults. */
const DEFAULT_PORT = 41_641;

/** How long a direct path is trusted without an answer (wgengine/magicsock/magicsock.go, trustUDPAddrDuration). */
const PATH_TRUSTED_MS = 6500;
/** WireGuard’s Rekey-Timeout. */
const HANDSHAKE_AGAIN_MS = 5000;

const shape = {
	members: required(exercised(memberList)),
	port: notJudged(udpPort('tailscaled’s `--port`. Default: 41641.')),
	relayDelay: exercised(relayDelay('`tailscale status` shows `relay`')),
};

type TailscaleOptions = {readonly kind: 'tailscale'; readonly port: number};

export const tailscale: OverlayDefinition<'tailscale', typeof shape, TailscaleOptions> = {
	kind: 'tailscale',
	about:
		'Tailscale: WireGuard between every two servers, through relays where none finds a direct path: layer 3, so no multicast.',
	description: 'A Tailscale network (tailnet).',
	shape,
	members: ({members}) => peersFrom('members', members),
	madeBy: 'process',
	bridge: 'never',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	portPrefix: 'tailscale',
	overheadBytes: wireguardOverheadBytes,
	// This is safeTUNMTU in net/tstun/mtu.go.
	innerMtuBytesDefault: 1280,
	// 800 Mbit/s in each direction at once, in github.com/Qubasa/vpn-bench. The low end is half of their sum, which is a guess. The high end is
	// from Tailscale’s post “Surpassing 10Gb/s over Tailscale”.
	throughput: {
		typicalBps: 1.6e9,
		rangeBps: [800e6, 10e9],
		// This is fitted to round trips of 9 to 13 ms on average, and the largest to the 35 ms of a later run.
		queue: () => ({bytes: 1_100_000, bytesMax: 2_700_000}),
	},
	resolve: (spec, members) => ({
		tunnels: everyPair(members),
		...WIREGUARD_TRAITS,
		relayDelayMs: relayDelayMs(spec),
		hasSparePaths: true,
		// The peers meet at a DERP server, and stay on it if they find no direct path (Tailscale's manual, "DERP servers").
		mayBeBehindNat: 'both-ends',
		// Tailscale 1.102, magicsock.go: a direct path is trusted for 6.5 s without an answer; tstest/natlab/vmtest: after a restart the first
		// handshake may be lost, and the next comes 5 s later.
		recovery: {
			peerLossNoticedMsMax: PATH_TRUSTED_MS,
			restartOutageMsMax: HANDSHAKE_AGAIN_MS,
		},
		options: {kind: 'tailscale', port: spec.port ?? DEFAULT_PORT},
	}),
	identity: 'none',
	notInLab: {
		why: 'Debian has no package of it, and it needs its control server.',
		remedy:
			'Use the simulator, or `kind: wireguard` with `mtu: 1280`: the same packets, without relays.',
	},
	manual: {
		title: 'Tailscale: connection types',
		url: 'https://tailscale.com/kb/1257/connection-types',
	},
	daemon,
};

/** Configures only the port, because keys and peers come from the control server. */
function daemon({overlay}: DaemonRequest<TailscaleOptions>): TunnelDaemon {
	return {
		files: [
			{
				path: '/etc/default/tailscaled',
				mode: 0o644,
				text: `PORT="${overlay.options.port}"\nFLAGS=""\n`,
			},
		],
		setup: [],
		command: ['tailscale', 'up'],
		readyPattern: /$^/,
	};
}
