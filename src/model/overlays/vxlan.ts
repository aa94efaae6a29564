/** VXLAN of the Linux kernel with a list of peers: every member floods to all others, and nobody passes frames on. */
import * as z from 'zod';
import {exercised, notJudged} from '../../core/key-marks.ts';
import {isIpv6} from '../../core/address-family.ts';
import {udpPort} from '../../core/fields.ts';
import {
	backlogQueue,
	bridgeOf,
	ETHERNET_HEADER_BYTES,
	everyPair,
	innerAddress,
	IP_HEADER_BYTES,
	memberList,
	overlayMemberOf,
	peersFrom,
	peersOf,
	UDP_HEADER_BYTES,
	routeCommands,
} from './_common.ts';
import type {
	DaemonRequest,
	OverlayDefinition,
	TunnelDaemon,
	TunnelFlaw,
	TunnelNetwork,
} from './_overlay.types.ts';
import {required} from '../../core/section.ts';

/** RFC 7348, section 5. */
const VXLAN_HEADER_BYTES = 8;

/** The port that is registered with IANA. */
const DEFAULT_PORT = 4789;

const shape = {
	members: required(exercised(memberList)),
	vni: required(notJudged(z.int().min(1).max(16_777_215).describe('The network identifier.'))),
	port: notJudged(udpPort('The UDP port. Default: 4789.')),
};

type VxlanOptions = {readonly kind: 'vxlan'; readonly vni: number; readonly port: number};

type Vxlan = TunnelNetwork<VxlanOptions>;

export const vxlan: OverlayDefinition<'vxlan', typeof shape, VxlanOptions> = {
	kind: 'vxlan',
	about: 'VXLAN with a list of peers: a full mesh in which nobody passes frames on.',
	description: 'A VXLAN.',
	shape,
	madeBy: 'kernel',
	identity: 'none',
	kernel: {
		command: 'ip link add rpd type vxlan id 1 dstport 4789',
		what: 'VXLAN',
		remedy: 'Load the module: `modprobe vxlan`.',
	},
	members: ({members}) => peersFrom('members', members),
	bridge: 'possible',
	udpPort: ({port}) => port ?? DEFAULT_PORT,
	identifier: ({vni}) => vni,
	portPrefix: 'vxlan',
	overheadBytes: (_spec, underlayFamily) =>
		IP_HEADER_BYTES[underlayFamily] + UDP_HEADER_BYTES + VXLAN_HEADER_BYTES + ETHERNET_HEADER_BYTES,
	// What the kernel sets over an underlay of 1500 bytes (drivers/net/vxlan, VXLAN_HEADROOM).
	innerMtuBytesDefault: 1450,
	innerMtuBytesOverIpv6: 1430,
	// 14.6 Gbit/s in Kube-OVN’s guide to performance tuning. 3 Gbit/s on one core without offload, and twice 10 Gbit/s with it (blog.ipspace.net,
	// February 2015).
	throughput: {
		typicalBps: 14.6e9,
		rangeBps: [3e9, 20e9],
		queue: backlogQueue,
	},
	resolve: (spec, members) => ({
		tunnels: everyPair(members),
		carriesMulticast: true,
		encrypts: false,
		// ip-link(8), vxlan df: unset, so the sender's kernel may fragment the outer packet.
		splitsLargePackets: true,
		// RFC 7348: the ends keep no state about each other.
		recovery: {
			peerLossNoticedMsMax: 0,
			restartOutageMsMax: 0,
		},
		options: {kind: 'vxlan', vni: spec.vni, port: spec.port ?? DEFAULT_PORT},
	}),
	refusal,
	setupNote: ({id, members}) =>
		members.some(({underlayAddress}) => isIpv6(underlayAddress))
			? `The VXLAN ${id} runs over IPv6, which Debian 12’s ifupdown2 refuses. If \`ifreload\` reports an invalid \`vxlan-local-tunnelip\`, ` +
				'replace the lines that begin with `vxlan` by `pre-up ip link add … type vxlan`, and an `up bridge fdb append …` for each peer.'
			: null,
	daemon,
	stanza: ({overlay, me}) => [
		`vxlan-id ${overlay.options.vni}`,
		`vxlan-port ${overlay.options.port}`,
		// ifupdown2 reads both spellings. With hyphens, Proxmox VE refuses this line beside `vxlan-remoteip`.
		`vxlan_local_tunnelip ${me.underlayAddress}`,
		...peersOf(overlay, me.device).map(peer => `vxlan-remoteip ${peer.underlayAddress}`),
	],
};

/** The kernel's VXLANs listen on all addresses of a family, so two underlays do not keep them apart (vxlan_config_validate). */
function refusal({id, members, options}: Vxlan, earlier: readonly Vxlan[]): TunnelFlaw | null {
	const {vni, port} = options;
	for (const other of earlier.filter(
		candidate => candidate.options.vni === vni && candidate.options.port === port,
	)) {
		const both = members.find(({device, underlayAddress}) =>
			other.members.some(
				end => end.device === device && isIpv6(end.underlayAddress) === isIpv6(underlayAddress),
			),
		);
		if (both !== undefined) {
			return {
				reason: `The kernel of ${both.device} refuses ${id}, because ${other.id} has the same vni ${vni} on port ${port}.`,
				remedy: `Give ${id} another \`vni\`.`,
			};
		}
	}
	return null;
}

function daemon({network, overlay, device}: DaemonRequest<VxlanOptions>): TunnelDaemon {
	const {vni, port} = overlay.options;
	const me = overlayMemberOf(overlay, device);
	const bridge = bridgeOf(network, me);
	const address = innerAddress(overlay, me);
	const words = (line: string): readonly string[] => line.split(' ');
	const joinBridge =
		bridge?.implementation === 'openvswitch'
			? [words(`ovs-vsctl --may-exist add-port ${bridge.name} ${me.port}`)]
			: bridge === null
				? []
				: [words(`ip link set ${me.port} master ${bridge.name}`)];
	return {
		files: [],
		setup: [
			words(
				`ip link add ${me.port} type vxlan id ${vni} dstport ${port} local ${me.underlayAddress} dev ${me.underlayPort}`,
			),
			words(`ip link set ${me.port} mtu ${overlay.innerMtuBytes} up`),
			// The address of all zeros is where frames go whose receiver is not known yet: to every peer.
			...peersOf(overlay, device).map(peer =>
				words(`bridge fdb append 00:00:00:00:00:00 dev ${me.port} dst ${peer.underlayAddress}`),
			),
			...(address === null ? [] : [words(`ip address replace ${address} dev ${me.port}`)]),
			...joinBridge,
			...routeCommands(network, me).map(words),
		],
		command: [],
		readyPattern: /$^/,
	};
}
