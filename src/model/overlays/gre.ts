/** Ethernet in GRE between two Open vSwitch bridges: a port of each, without a daemon or a state of its own. */
import * as z from 'zod';
import {exercised} from '../../core/key-marks.ts';
import {bfdColumns, bfdDetectionMs, bfdSchema, resolveBfd} from './_bfd.ts';
import {
	backlogQueue,
	bridgeOf,
	ETHERNET_HEADER_BYTES,
	everyPair,
	IP_HEADER_BYTES,
	overlayMemberOf,
	peersFrom,
	peersOf,
	twoEnds,
} from './_common.ts';
import type {
	DaemonRequest,
	OverlayDefinition,
	OverlayMember,
	TunnelDaemon,
	TunnelNetwork,
} from './_overlay.types.ts';
import {required} from '../../core/section.ts';

/** The size of GRE's flags and protocol fields (RFC 2784). The key of RFC 2890 adds four bytes. */
const GRE_HEADER_BYTES = 4;
const KEY_BYTES = 4;

const shape = {
	between: required(exercised(twoEnds)),
	key: exercised(z.int().min(0).max(4_294_967_295).describe('The GRE key.')),
	bfd: bfdSchema,
};

type GreOptions = {readonly kind: 'gre'; readonly key: number | null};

export const gre: OverlayDefinition<'gre', typeof shape, GreOptions> = {
	kind: 'gre',
	about: 'A GRE port of Open vSwitch (Ethernet in GRE); both ends belong to bridges.',
	description: 'A GRE tunnel between two Open vSwitch bridges.',
	shape,
	madeBy: 'openvswitch',
	identity: 'none',
	members: ({between}) => peersFrom('between', between),
	bridge: 'openvswitch',
	udpPort: () => null,
	ipProtocol: 'IP protocol 47 (GRE)',
	portPrefix: 'gre',
	overheadBytes: ({key}, underlayFamily) =>
		IP_HEADER_BYTES[underlayFamily] +
		GRE_HEADER_BYTES +
		(key === undefined ? 0 : KEY_BYTES) +
		ETHERNET_HEADER_BYTES,
	// The port itself takes any frame; what the bridge hands it is at most Ethernet's 1500.
	innerMtuBytesDefault: 1500,
	// VXLAN’s figures. Open vSwitch without offload was reported at 1 Gbit/s (blog.ipspace.net, February 2015).
	throughput: {
		typicalBps: 14.6e9,
		rangeBps: [1e9, 20e9],
		queue: backlogQueue,
	},
	resolve: (spec, members) => {
		const bfd = resolveBfd(spec.bfd);
		return {
			tunnels: everyPair(members),
			carriesMulticast: true,
			encrypts: false,
			// ovs-vswitchd.conf.db(5), options:df_default: the outer packet may not be fragmented.
			splitsLargePackets: false,
			// ovs-vswitchd.conf.db(5), column bfd; without BFD a GRE port is always up.
			recovery: {
				peerLossNoticedMsMax: bfd === null ? 0 : bfdDetectionMs(bfd),
				restartOutageMsMax: 0,
			},
			bfd,
			options: {kind: 'gre', key: spec.key ?? null},
		};
	},
	daemon,
	stanza: ({network, overlay, me}) => [
		'ovs_type OVSTunnel',
		`ovs_bridge ${bridgeOf(network, me)?.name ?? ''}`,
		'ovs_tunnel_type gre',
		`ovs_tunnel_options ${optionColumns(overlay, me).join(' ')}`,
		...(overlay.bfd === null
			? []
			: [`ovs_extra set interface ${me.port} ${bfdColumns(overlay.bfd).join(' ')}`]),
	],
};

function optionColumns(overlay: TunnelNetwork<GreOptions>, me: OverlayMember): readonly string[] {
	const {key} = overlay.options;
	return [
		...peersOf(overlay, me.device).map(peer => `options:remote_ip=${peer.underlayAddress}`),
		`options:local_ip=${me.underlayAddress}`,
		...(key === null ? [] : [`options:key=${key}`]),
	];
}

function daemon({network, overlay, device}: DaemonRequest<GreOptions>): TunnelDaemon {
	const {bfd} = overlay;
	const me = overlayMemberOf(overlay, device);
	const bridge = bridgeOf(network, me);
	if (bridge?.implementation !== 'openvswitch') {
		throw new Error(`${device}.${me.port} is no port of an Open vSwitch bridge.`);
	}
	return {
		files: [],
		setup: [
			[
				'ovs-vsctl',
				'--may-exist',
				'add-port',
				bridge.name,
				me.port,
				'--',
				'set',
				'interface',
				me.port,
				'type=gre',
				...optionColumns(overlay, me),
				...(bfd === null ? [] : bfdColumns(bfd)),
			],
		],
		command: [],
		readyPattern: /$^/,
	};
}
