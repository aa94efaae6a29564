/** Small networks with short timers, for tests of the engines: a switched LAN and an OpenVPN star. */
import type {Cluster} from '../../src/model/network/cluster.types.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {networkOf} from './networks.ts';

export type ClusterOptions = {
	readonly transport?: Cluster['transport'];
	readonly tokenMs?: number;
	/** The keys of corosync.conf's `quorum` section, in YAML: `two_node: true`. */
	readonly quorum?: string;
};

type StarOptions = {
	readonly serverCount: number;
	readonly clientToClient?: boolean;
	/** Whether corosync runs on the tunnel or, wrongly, on the public interfaces. */
	readonly ringOver?: 'vpn' | 'eth0';
};

/** Servers `n1`, `n2`, … at 10.0.0.1, 10.0.0.2, … on the switch `sw`, without corosync. */
export function lan(serverCount: number, {oneWayDelayMs = 0} = {}): Network {
	return networkOf(`${lanDesign(serverCount, oneWayDelayMs)}
name: lan
stack: {preset: none}
`);
}

/** The same LAN, with corosync on every server. */
export function lanCluster(serverCount: number, options: ClusterOptions = {}): Network {
	return networkOf(`${lanDesign(serverCount, 0.1)}
name: lan-cluster
${corosyncStack('eth0', options)}
`);
}

/**
 *   serveur1 ── uplink1 ── hoster ── uplink2 ── serveur2      each in a subnet of its own, no multicast through it
 *      └────── OpenVPN tap, 10.1.0.0/24 ──────────┘
 */
export function openvpnStar({
	serverCount,
	clientToClient = false,
	ringOver = 'vpn',
}: StarOptions): Network {
	return networkOf(`schemaVersion: 1
name: openvpn-star
title: OpenVPN star
sites:
  dc: {title: Data centre}
providers:
  hoster: {preset: routed, title: Hosting company}
servers:
  serveur1..${serverCount}:
    title: Server $n
    site: dc
    interfaces:
      eth0: {address: 198.51.$n.10/24, gateway: 198.51.$n.1}
uplinks:
  uplink1..${serverCount}: {from: serveur$n.eth0, to: hoster, oneWayDelay: 0.25ms, jitter: 0ms, rate: 1Gbit, queue: 1MB}
overlays:
  vpn:
    kind: openvpn
    server: serveur1
    clients: [serveur2..${serverCount}]
    subnet: 10.1.0.0/24
    addresses: {serveur1..${serverCount}: 10.1.0.$n}
    keepalive: {interval: 1s, timeout: 4s}
    clientToClient: ${clientToClient}
    multicastRoute: true
${corosyncStack(ringOver, {})}
requirements: {purpose: none, profile: none}
`);
}

function lanDesign(serverCount: number, oneWayDelayMs: number): string {
	return `schemaVersion: 1
title: Servers on one switch
sites:
  site: {title: Site}
servers:
  n1..${serverCount}: {title: Node $n, site: site, interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches:
  sw: {title: Switch, site: site, igmpSnooping: false}
cables:
  n1..${serverCount}-sw: {ends: [n$n.eth0, sw], oneWayDelay: ${oneWayDelayMs}ms, rate: 1Gbit, queue: 1MB, serverQueue: 1MB}
requirements: {purpose: none, profile: none}`;
}

function corosyncStack(
	over: string,
	{transport = 'udp', tokenMs = 1000, quorum = ''}: ClusterOptions,
): string {
	return `stack:
  preset: corosync-3
  clusterName: lab
  corosync:
    totem: {transport: ${transport}, token: ${tokenMs}, secauth: true}
    quorum: {${quorum}}
    links: [{over: ${over}${transport === 'udp' ? ', mcastaddr: 239.192.1.1' : ''}}]`;
}

/** The same network, for a lab with the daemons of Debian 12. */
export const onDebian12 = (network: Network): Network => ({
	...network,
	cluster: network.cluster && {...network.cluster, debian: 12},
});
