/**
 * The compiled network: everything that a design leaves open is resolved here, so no field is optional that an engine
 * or a check would have to guess. A missing thing is `null`, never `undefined`.
 *
 *   device ──port── cable ──port── device          (layer 2, impaired one way at a time)
 *   overlay: tunnels between devices, one port more on each of them
 *   segment: the ports (of cables and overlays) that share one broadcast domain
 *   ring: the addresses that corosync uses on one link number
 */
import type {NetworkScope} from '../design/presets/providers.ts';
import type {CableId, DeviceId, OverlayId, SiteId} from '../../core/ids.ts';
import type {Price} from '../../core/money.ts';
import type {FailureClass, PurposeName, Survival} from '../design/presets/purposes.ts';
import type {Guesses} from './assumptions.ts';
import type {Cluster} from './cluster.types.ts';
import type {Delays} from './delays/delays.types.ts';
import type {PortStack, PortVlans} from './layer2.types.ts';
import type {StaticRoute} from '../overlays/_overlay.types.ts';
import type {Overlay} from '../overlays/index.ts';
import type {Routing} from './routing.types.ts';
import type {Traffic} from './traffic.types.ts';
import type {Workload} from './workload.types.ts';
import type {StatedTimes} from './times.ts';
import type {ReliabilityPreset} from '../design/presets/reliability.ts';
import type {Profile} from '../design/presets/profiles.ts';

export type {OverlayMember, StaticRoute, Tunnel} from '../overlays/_overlay.types.ts';
export type {Overlay} from '../overlays/index.ts';

export type Network = {
	readonly name: string;
	readonly title: string;
	/** The author's words for the report. Left out where there are none. */
	readonly remarks?: readonly string[];
	readonly assumptions: readonly string[];
	readonly unconfirmed: readonly Unconfirmed[];
	/** The copied lines that may change a failover and are not modelled, each with its interface. Left out where there are none. */
	readonly untestedLines?: readonly UntestedLine[];
	readonly guesses: Guesses;
	readonly delays: Delays;
	readonly sites: readonly Site[];
	/** The servers, then the switches, then the routers, each in the design's order. */
	readonly devices: readonly Device[];
	readonly cables: readonly Cable[];
	readonly overlays: readonly Overlay[];
	/** The routed mesh, or `null` if no server routes for another. */
	readonly routing: Routing | null;
	readonly segments: readonly Segment[];
	readonly cluster: Cluster | null;
	/** The results of name resolution, if the design states them. */
	readonly names: readonly ResolvedName[];
	/** The storage, virtual IPs and guests. */
	readonly workload: Workload;
	readonly traffic: Traffic;
	readonly power: readonly PowerFeed[];
	readonly failureDomains: readonly FailureDomain[];
	readonly requirements: Requirements;
	/** The prices by the part's path in the design, such as `servers.node1`. It is absent if the design has none. */
	readonly prices?: Readonly<Record<string, Price>>;
	/** The monthly prices of cables and uplinks, by name. Left out where the design has none. */
	readonly lineRentsEur?: Readonly<Record<string, number>>;
	/** The parts to buy that are no device or cable of the network. Left out where the design has none. */
	readonly extras?: readonly {
		readonly name: string;
		readonly title: string;
		readonly count: number;
	}[];
	/** Left out where the design states none. `timeMs` adds the defaults. */
	readonly times?: StatedTimes;
	/** The design's file, which the commands in a result name. */
	readonly file?: string | undefined;
};

/** The address to which a server's name resolves on the server `at`. */
export type ResolvedName = {
	readonly name: DeviceId;
	readonly at: DeviceId;
	/** The address without a prefix length. It may be a loopback address for the machine's own name. */
	readonly address: string;
};

export type Site = {
	readonly id: SiteId;
	readonly title: string;
	/** Where the site is, or `null` if the design states no place or a doubtful one. */
	readonly location: Location | null;
	/** What has to be asked before its place counts. */
	readonly placeQuestion?: {readonly text: string; readonly remedy: string};
};

export type Location = {
	/** A text that a design can use as its `place`, or a hoster's town with its code. */
	readonly title: string;
	/** Its name within a sentence, such as `Perth, Australia`. */
	readonly name: string;
	readonly latitude: number;
	readonly longitude: number;
	/** Whether it is one building or campus, and not somewhere in a city or region. */
	readonly isExact: boolean;
};

export type Device = Server | Switch | Router;

type DeviceBase = {
	readonly id: DeviceId;
	readonly title: string;
	/** The device's site, or `null` if the design names none, as for a provider's network that spans several. */
	readonly site: SiteId | null;
	readonly ports: readonly Port[];
};

/** A machine that runs daemons: a cluster member, an arbiter (qnetd, a vote without VMs) or a bystander. */
export type Server = DeviceBase & {
	readonly kind: 'server';
	readonly role: 'member' | 'arbiter' | 'bystander';
	/** Whether it passes on packets for others, without changing their addresses. */
	readonly forwards: boolean;
	/** The design says that each NIC answers ARP only for its own addresses. */
	readonly strictArp: boolean;
	/** Whether the design declares it a firewall. Its role is then `bystander`. */
	readonly isFirewall: boolean;
	readonly routes: readonly StaticRoute[];
	readonly resources: Resources | null;
	readonly monthlyPriceEur: number | null;
};

/** A server's hardware. A figure is `null` if the design does not state it. */
export type Resources = {
	readonly cpuCores: number | null;
	readonly memoryBytes: number | null;
	readonly hostMemoryBytes: number | null;
	readonly diskBytes: number | null;
};

/** A layer-2 switch: one broadcast domain over all its ports (VLANs come with the port). */
export type Switch = DeviceBase & {
	readonly kind: 'switch';
	/** The scope of a provider's switched network. The owner's own switches are `private`. */
	readonly scope: NetworkScope;
	/** Whether a provider's network stands for a VPN, so that others cannot read what crosses it. */
	readonly isEncrypted: boolean;
	readonly implementation: 'linux-bridge' | 'openvswitch';
	readonly spanningTree: 'none' | 'stp' | 'rstp';
	/** Set if the design says that it is an Open vSwitch, and gives it no spanning tree. */
	readonly dropsBpdus?: true;
	/** Whether the switch is managed. An unmanaged one supports neither LACP nor VLANs. */
	readonly managed: boolean;
	/** The most MAC addresses that a provider's network accepts from one port of a server, if it has a limit. */
	readonly macsPerPortMax?: number;
	/** Set on a hoster's private network for which it sells public subnets. */
	readonly carriesPublicSubnets?: true;
	/** The stack or MLAG pair that the switch belongs to, or `null`. */
	readonly union: SwitchUnion | null;
	/** The spanning tree priority. The lowest becomes the root. */
	readonly bridgePriority: number;
	/** The storm control of each port, or `null` without any. */
	readonly stormControl: StormControl | null;
	/** Whether frames to multicast groups are forwarded at all. */
	readonly carriesMulticast: boolean;
	readonly igmpSnooping: boolean;
	readonly igmpQuerier: boolean;
};

/** A stack or an MLAG pair. A stack shares one control plane, while each switch of an MLAG pair has its own. */
export type SwitchUnion = {
	readonly kind: 'stack' | 'mlag';
	readonly name: string;
	/** Whether its members hear each other's heartbeat without the peer link. */
	readonly keepalive: boolean;
	/** How long this switch keeps its MLAG ports down after a boot while its peer runs; 0 in a stack. */
	readonly initDelayMs: number;
	/** How long this switch keeps its MLAG ports down after a boot while its peer is down. */
	readonly reloadTimerMs: number;
	/** Whether the secondary has its own LACP system id while the primary is dead. */
	readonly lacpIdFallback: boolean;
};

/** The limits of storm control. `null` means no limit for that kind of frame. */
export type StormControl = {
	readonly broadcastPacketsPerSecond: number | null;
	readonly multicastPacketsPerSecond: number | null;
};

/**
 * A provider's routed network: forwards unicast between its ports and, being layer 3, never multicast unless it says so.
 * Each port is a broadcast domain of its own and carries the gateway address of the server behind it, so two ports may
 * hold the same address: the router has a host route to every server and answers ARP for the servers behind its other
 * ports (proxy ARP), as hosters do for machines of one subnet that may not see each other's frames.
 */
export type Router = DeviceBase & {
	readonly kind: 'router';
	readonly provider: string;
	readonly scope: NetworkScope;
	readonly isEncrypted: boolean;
	readonly carriesMulticast: boolean;
};

/** A network interface of a device. Overlay interfaces are ports too, with `cable: null`. */
export type Port = {
	/** The interface's name in the device, at most 15 characters: `eth0`, `tap0`. */
	readonly name: string;
	readonly mac: string;
	readonly mtuBytes: number;
	readonly addresses: readonly InterfaceAddress[];
	/**
	 * The internal address of an HBA. An HBA carries no IP, but paths are found by addresses, so it has one from
	 * 240.0.0.0/4 (reserved by RFC 1112). That is never shown or exported.
	 */
	readonly fabricAddress?: InterfaceAddress;
	/** The default gateway that is reached through this port, as an address without prefix. */
	readonly gateway: string | null;
	readonly cable: CableId | null;
	readonly overlay: OverlayId | null;
	/** The ports that this one is built on. It is `null` for a NIC, a switch's port or a tunnel's interface. */
	readonly over: PortStack | null;
	/** The VLAN filter of a switch or bridge port. With `null`, all frames pass unchanged. */
	readonly vlans: PortVlans | null;
};

export type InterfaceAddress = {
	/** The address without its prefix length, such as `10.1.0.1`. */
	readonly address: string;
	readonly prefixLength: number;
	readonly family: 4 | 6;
};

export type PortRef = {readonly device: DeviceId; readonly port: string};

/** A cable, or an uplink, whose end `b` is always the provider. `impairment.aToB` holds for frames that leave end `a`. */
export type Cable = {
	readonly id: CableId;
	readonly kind: 'cable' | 'uplink';
	readonly a: PortRef;
	readonly b: PortRef;
	readonly impairment: {readonly aToB: Impairment; readonly bToA: Impairment};
};

/** The effect of one direction of a cable on frames. A perfect cable has only zeros and `null`. */
export type Impairment = {
	readonly oneWayDelayMs: number;
	/** The half-width of a uniform distribution around the delay. Frames stay in order. */
	readonly jitterMs: number;
	readonly lossRatio: number;
	/** Gilbert–Elliott two-state loss on top of `lossRatio`, or `null` without it. */
	readonly burstLoss: BurstLoss | null;
	readonly duplicateRatio: number;
	readonly reorderRatio: number;
	readonly corruptRatio: number;
	/** The rate limit, or `null` without one. */
	readonly rateBps: number | null;
	/** The size of the queue in front of the rate limit. */
	readonly queueBytes: number;
	/** The largest layer-3 packet that passes; larger frames vanish silently. */
	readonly mtuBytes: number;
	readonly blocksMulticast: boolean;
};

export type BurstLoss = {
	/** The probability for each frame of a change from the good to the bad state. */
	readonly goodToBadRatio: number;
	readonly badToGoodRatio: number;
	/** The share of frames that are lost in the bad state. */
	readonly badLossRatio: number;
};

/** A broadcast domain, whose ports receive each other's ARP. */
export type Segment = {
	readonly id: string;
	readonly ports: readonly PortRef[];
	readonly switches: readonly DeviceId[];
	readonly overlay: OverlayId | null;
	readonly subnets: readonly string[];
};

/** A UPS or a circuit. */
export type PowerFeed = {
	readonly id: string;
	readonly title: string;
	readonly kind: 'ups' | 'mains';

	/** The id of its failure domain, which holds only the devices that have no other feed. */
	readonly domain: string;
	/** Everything that is plugged into it. */
	readonly devices: readonly DeviceId[];
};

/** A set of parts that fail together. */
export type FailureDomain = {
	/** An id such as `site:paris`, `switch:sw1`, `provider:hoster`, `overlay-server:vpn`. */
	readonly id: string;
	readonly kind: 'device' | 'cable' | 'site' | 'provider' | 'overlay' | 'shared-risk';
	/** What a shared risk is, if that is known. A `stack` is one of switches. */
	readonly risk?: 'chassis' | 'power' | 'rack' | 'other' | 'stack';
	readonly title: string;
	readonly devices: readonly DeviceId[];
	readonly cables: readonly CableId[];
	/** The overlays whose tunnels all stop although their devices run, because their central daemon fails. */
	readonly overlays: readonly OverlayId[];
	/** The failure rate, or `null` for a shared risk that states none. */
	readonly reliability: Reliability | null;
};

/** The mean time between a part's failures, and its mean time to repair. */
export type Reliability = {
	/** The mean time from a repair to the next failure. */
	readonly mtbfMs: number;
	readonly mttrMs: number;
	/** The source of the figures, which is the design or the reference for a default. */
	readonly source: string;
	/** Only a default has a range. */
	readonly range?: ReliabilityPreset['range'];
};

export type Requirements = {
	readonly profile: string;
	readonly survival: SurvivalDemands;
	readonly lines: readonly Requirement[];
	/** The 2 ms of a design that states no profile and no limit. Unlike `lines`, it holds only for the idle link in use. */
	readonly defaultLimit?: Requirement;
	/** The owner has chosen the profile, and not only taken that of the preset. */
	readonly statesProfile?: true;
	readonly acceptRegressions?: Readonly<Record<string, string>>;
};

/** The failures that the cluster must survive, and what each may cost. */
export type SurvivalDemands = {
	readonly purpose: PurposeName;
	/** An explanation of whether the design stated the purpose or the tool guessed it. */
	readonly why: string;
	readonly survive: Readonly<Record<FailureClass, Survival>>;
	/** The classes that `requirements.survive` sets. */
	readonly written?: readonly FailureClass[];
	readonly backWithinMs: number;
	/** The design's own limit on `service-away`. */
	readonly ownBackWithinMs?: number;
	/** The owner's reason for each accepted failure, by the id of its failure domain. */
	readonly accepted: Readonly<Record<string, string>>;
	/** All purposes that the design could have, including this one. It is set only if the purpose was guessed. */
	readonly candidates?: readonly SurvivalDemands[];
};

/** A parsed requirement, such as `rtt: p99 < 2ms`. */
export type Requirement = {
	readonly metric:
		| 'rtt'
		| 'loss'
		| 'jitter'
		| 'outage'
		| 'service-away'
		| 'failures-survived'
		| 'multicast-loss'
		| 'storage-rtt';
	readonly statistic: 'p50' | 'p95' | 'p99' | 'max' | 'ratio' | 'count';
	readonly relation: '<' | '<=' | '>' | '>=';
	/** The limit, in milliseconds for times and from 0 to 1 for ratios. */
	readonly value: number;
	readonly text: string;
	/**
	 * Who set the limit: the owner with `--max-rtt`, with `requirements.maxRtt` or under `requirements.lines`, or else the profile of
	 * Proxmox VE or of another platform.
	 */
	readonly origin: 'max-rtt-flag' | 'max-rtt-key' | 'design-line' | Profile['origin'];
	/** The citation that a reader sees. */
	readonly source: string;
};

export type UntestedLine = {
	readonly setting: string;
	readonly port: string;
	readonly servers: readonly DeviceId[];
};

/** What an import guessed or dropped; the design's schema describes the fields. */
type Unconfirmed = {
	/** The kind of figure that is a guess. */
	readonly assumption?: 'cable-rate' | 'line-delay' | 'gateway';
	readonly kind: 'guessed' | 'dropped' | 'conflict';
	readonly text: string;
	readonly worstCase: boolean;
	readonly confirmed: boolean;
	readonly failures: readonly string[];
	readonly checks: readonly string[];
};
