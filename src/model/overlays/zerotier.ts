/** ZeroTier One is a virtual switch whose members send frames directly to each other where they can. */
import {exercised, notJudged} from '../../core/key-marks.ts';
import {udpPort, wholeNumber} from '../../core/fields.ts';
import {everyPair, IP_HEADER_BYTES, memberList, peersFrom, UDP_HEADER_BYTES} from './_common.ts';
import type {DaemonRequest, OverlayDefinition, TunnelDaemon} from './_overlay.types.ts';
import {relayDelay, relayDelayMs} from './_peers.ts';
import {required} from '../../core/section.ts';

/**
 * The size of the packet header, network id and EtherType (VERB_FRAME in node/Packet.hpp of 1.14). Bridged frames also
 * carry their addresses, in 13 more bytes.
 */
const PACKET_HEADER_BYTES = 28 + 8 + 2;

/** ZeroTier splits its packets at this UDP payload (ZT_DEFAULT_PHYSMTU in include/ZeroTierOne.h). */
const PAYLOAD_BYTES_MAX = 1432;

const DEFAULT_PORT = 9993;
/** The default for the number of recipients of a multicast frame (controller/DB.cpp). */
const DEFAULT_MULTICAST_LIMIT = 32;

/**
 * The time after which a silent path expires: four ping periods of 60 s, plus 3 s (node/Constants.hpp,
 * ZT_PEER_PATH_EXPIRATION).
 */
const PATH_EXPIRES_MS = 4 * 60_000 + 3000;
/** The interval at which peers are checked (ZT_PING_CHECK_INTERVAL). */
const PEER_CHECK_INTERVAL_MS = 5000;

const shape = {
	members: required(exercised(memberList)),
	port: notJudged(udpPort('ZeroTier’s `primaryPort`. Default: 9993.')),
	multicastLimit: exercised(
		wholeNumber(
			'The controller’s `multicastLimit`: how many others get a frame to a group. Default: 32.',
			{min: 0, max: 1_000_000},
		),
	),
	relayDelay: exercised(relayDelay('`zerotier-cli peers` shows `RELAY`')),
};

type ZerotierOptions = {readonly kind: 'zerotier'; readonly port: number};

export const zerotier: OverlayDefinition<'zerotier', typeof shape, ZerotierOptions> = {
	kind: 'zerotier',
	about:
		'ZeroTier: every server with every other on layer 2, through relays where none finds a direct path.',
	description: 'A ZeroTier network.',
	shape,
	members: ({members}) => peersFrom('members', members),
	madeBy: 'process',
	bridge: 'possible',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	portPrefix: 'zt',
	overheadBytes: (_spec, underlayFamily) =>
		IP_HEADER_BYTES[underlayFamily] + UDP_HEADER_BYTES + PACKET_HEADER_BYTES,
	// This is ZT_DEFAULT_MTU.
	innerMtuBytesDefault: 2800,
	pieceBytesMax: overheadBytes => overheadBytes - PACKET_HEADER_BYTES + PAYLOAD_BYTES_MAX,
	// 815 Mbit/s in each direction at once, in github.com/Qubasa/vpn-bench. The low end is that of Nebula, a similar daemon
	// (github.com/slackhq/nebula, issue 42), and the high end is a guess.
	throughput: {
		typicalBps: 1.63e9,
		rangeBps: [200e6, 2e9],
		// This is fitted to round trips of 2.9 ms on average and 3.6 ms at most. The largest is a guess.
		queue: () => ({bytes: 230_000, bytesMax: 460_000}),
	},
	resolve: (spec, members) => ({
		tunnels: everyPair(members),
		// Above the limit, a random subset of the members misses each frame (node/Multicaster.cpp).
		carriesMulticast: members.length - 1 <= (spec.multicastLimit ?? DEFAULT_MULTICAST_LIMIT),
		encrypts: true,
		relayDelayMs: relayDelayMs(spec),
		// The relays take over only after four minutes, which is too late for a cluster.
		hasSparePaths: false,
		// A root relays the first packets, and tells each peer the other's outer address (node/Peer.cpp, introduce).
		mayBeBehindNat: 'both-ends',
		// ZeroTier 1.14, node/Constants.hpp and Peer.cpp, getAppropriatePath: a direct path counts until nothing has come by it for 243 s, and only
		// then relays are used.
		recovery: {
			peerLossNoticedMsMax: PATH_EXPIRES_MS,
			restartOutageMsMax: PEER_CHECK_INTERVAL_MS,
		},
		options: {kind: 'zerotier', port: spec.port ?? DEFAULT_PORT},
	}),
	identity: 'none',
	notInLab: {
		why: 'Debian has no package of it, and its networks need a controller.',
		remedy: 'Use the simulator, which has the timers of ZeroTier 1.14.',
	},
	manual: {title: 'ZeroTier: the protocol', url: 'https://docs.zerotier.com/protocol/'},
	daemon,
};

/** Configures a member's port and joins the network, which must already exist on the controller. */
function daemon({overlay}: DaemonRequest<ZerotierOptions>): TunnelDaemon {
	const settings = {settings: {primaryPort: overlay.options.port}};
	return {
		files: [
			{
				path: '/var/lib/zerotier-one/local.conf',
				mode: 0o644,
				text: `${JSON.stringify(settings, null, 2)}\n`,
			},
		],
		setup: [],
		command: ['zerotier-cli', 'join', `<ID-OF-THE-NETWORK-${overlay.id}>`],
		readyPattern: /$^/,
	};
}
