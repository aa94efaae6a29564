/** The types that define a kind of tunnel, and a compiled tunnel network of any kind. */
import type * as z from 'zod';
import type {DeviceId, OverlayId} from '../../core/ids.ts';
import type {DocumentPath} from '../../core/places.ts';
import type {BfdOptions} from './_bfd.ts';
import type {Keys, Section} from '../../core/section.ts';

/** Everything about one kind of tunnel: its section in a design, its compiled form, and the daemon or driver that makes it. */
export type OverlayDefinition<
	Kind extends string,
	Shape extends Keys,
	Options extends {readonly kind: Kind},
> = {
	readonly kind: Kind;
	/** The description of this kind in the design reference. */
	readonly about: string;
	readonly description: string;
	/** The keys of the overlay's section, besides those that all kinds share. */
	readonly shape: Shape;
	/** Returns the member servers in order, each with the path at which the section names it. */
	readonly members: (spec: SpecOf<Shape>) => readonly NamedMember[];
	/** Returns further members that the section names, such as the keys of a mapping. */
	readonly references?: (spec: SpecOf<Shape>) => readonly MemberReference[];
	/** The software that runs the tunnel. Only a `process` can die on its own. */
	readonly madeBy: 'process' | 'kernel' | 'openvswitch';
	/** Whether the lab starts its members one after the other, because daemons that start at once disturb each other. */
	readonly startsInTurn?: true;
	/** For a kind that reports nothing of its sessions: how long one outlives its path, and the longest wait for the next handshake. */
	readonly silentSessions?: {readonly lifeMs: number; readonly handshakeMs: number};
	/** The longest pause between two attempts to connect, if that grows with the outage and no key limits it. */
	readonly growingPauseMsMax?: number;
	/** Whether the tunnel's ports may, must or cannot belong to bridges. */
	readonly bridge: 'possible' | 'openvswitch' | 'never';
	/** The UDP port on which the daemons listen, or `null` if the protocol has no ports. */
	readonly udpPort: (spec: SpecOf<Shape>) => number | null;
	/** Whether the daemons also call each other on that port by TCP, which carries their frames while UDP does not. */
	readonly fallsBackToTcp?: true;
	/** What a firewall has to pass, for a kind without ports. */
	readonly ipProtocol?: string;
	/** The number in each packet by which several tunnels of this kind can share one UDP port. */
	readonly identifier?: (spec: SpecOf<Shape>) => number;
	/** The prefix of the default interface name: `tap` gives `tap0`. */
	readonly portPrefix: string;
	/** The bytes that the tunnel adds to each packet, over IPv4 or IPv6. */
	readonly overheadBytes: (spec: SpecOf<Shape>, underlayFamily: 4 | 6) => number;
	readonly innerMtuBytesDefault: number;
	/** The default over IPv6, where that differs. */
	readonly innerMtuBytesOverIpv6?: number;
	/** The largest inner packet that its software carries, whatever the MTU is. */
	readonly packetBytesMax?: number;
	/** The largest outer packet, for a kind that splits at a size of its own. It gets the overhead over this underlay. */
	readonly pieceBytesMax?: (overheadBytes: number) => number;
	readonly throughput: Throughput;
	readonly resolve: (spec: SpecOf<Shape>, members: readonly DeviceId[]) => KindPart<Options>;
	/** The kind of key or certificate that each member needs before its daemon's files can be written. */
	readonly identity: TunnelIdentity['kind'] | 'none';
	/** Whether either end begins a handshake with its first packet, and both fail if they cross. */
	readonly handshakesCanCross?: true;
	/** The kernel feature that the tunnel needs, if some kernels lack it. */
	readonly kernel?: KernelPart;
	/** The Debian packages of this kind, their systemd units, and the files that a unit expects at another path. */
	readonly packaged?: {
		readonly packages: readonly string[];
		readonly units?: (id: string) => readonly string[];
		/** The units that need the underlay's address, but do not wait for the network. */
		readonly earlyUnits?: (id: string) => readonly string[];
		readonly moved?: (id: string) => Readonly<Record<string, string>>;
	};
	/** How the daemon logs the state of its tunnels. */
	readonly log?: TunnelLog;
	/** Set if the live lab cannot run this kind, with the reason and the closest alternative. */
	readonly notInLab?: {readonly why: string; readonly remedy: string};
	/** The documentation of how the tunnel detects a failure. */
	readonly manual?: {readonly title: string; readonly url: string};
	/** The longest time from the end of a long outage to the next attempt to connect, if the daemon tries ever more rarely. */
	readonly reconnectMsMax?: (network: Stack, options: Options) => number;
	/** Returns why the tunnel does not come up with its settings, beside the `earlier` ones of its kind, or `null` if it does. */
	readonly refusal?: (
		overlay: TunnelNetwork<Options>,
		earlier: readonly TunnelNetwork<Options>[],
	) => TunnelFlaw | null;
	/** Returns why a bridged guest is cut off when it moves from a client to the server, or `null` if it is not. */
	readonly staleAddresses?: (
		overlay: TunnelNetwork<Options>,
		server: DeviceId,
	) => TunnelFlaw | null;
	/** Returns what whoever sets the tunnel up has to do by hand, in Markdown, or `null`. */
	readonly setupNote?: (overlay: TunnelNetwork<Options>) => string | null;
	/** Rewrites options that name members for the search for symmetries, where every two members have a tunnel. */
	readonly optionsOfFullMesh?: (options: Options) => object;
	/** Settings that `ringproof advise` tries in its section. */
	readonly betterSettings?: readonly BetterSettings<SpecOf<Shape>>[];
	readonly daemon: (request: DaemonRequest<Options>) => TunnelDaemon;
	/** Returns the lines of /etc/network/interfaces that create a member's port. It is absent if a daemon creates the port. */
	readonly stanza?: (place: {
		readonly network: Bridges;
		readonly overlay: TunnelNetwork<Options>;
		readonly me: OverlayMember;
	}) => readonly string[];
};

export type TunnelFlaw = {readonly reason: string; readonly remedy: string};

/** What can wait each time a packet passes a tunnel's software: typically, and at most. */
export type TunnelQueue = {readonly bytes: number; readonly bytesMax: number};

/** The TCP payload that one server's tunnel software carries, for all its peers together. A daemon's is that of both directions. */
export type Throughput = {
	readonly typicalBps: number;
	readonly rangeBps: readonly [lowest: number, highest: number];
	readonly queue: (mtuBytes: number) => TunnelQueue;
};

export type SpecOf<Shape extends Keys> = z.infer<Section<Shape>>;

export type BetterSettings<Spec> = {
	/** The id by which users name the change, in kebab-case. */
	readonly id: string;
	readonly isMissing: (spec: Spec) => boolean;
	/** Returns the advice as an instruction that names the overlay, such as `Let vpn notice …`. */
	readonly title: (overlay: string) => string;
	readonly costs: string;
	readonly weakens: string;
	readonly keys: Partial<Spec>;
	/** What differs where a third member may relay the advertisements of CARP, which has no unicast. */
	readonly forCarp?: Pick<BetterSettings<Spec>, 'isMissing' | 'title' | 'keys'>;
};

export type NamedMember = {
	readonly name: string;
	readonly role: OverlayMember['role'];
	readonly path: DocumentPath;
};

export type MemberReference = {
	readonly name: string;
	readonly path: DocumentPath;
	readonly part: 'key' | 'value';
};

/** The fields of an overlay that its kind resolves, which are all but its members and sizes. */
type KindPart<Options extends {readonly kind: string}> = Omit<
	TunnelNetwork<Options>,
	| 'id'
	| 'kind'
	| 'members'
	| 'subnet'
	| 'overheadBytes'
	| 'innerMtuBytes'
	| 'addedRttMs'
	| 'rateBps'
	| 'rateBpsMin'
	| 'queue'
	| keyof Rarities
> &
	Partial<Rarities>;

/** A compiled overlay. All kinds share these fields, and `options` holds the settings of one kind. */
export type TunnelNetwork<Options extends {readonly kind: string}> = Rarities & {
	readonly id: OverlayId;
	readonly kind: Options['kind'];
	readonly members: readonly OverlayMember[];
	/** Pairs of devices that keep a tunnel to each other: the star's spokes or the mesh's edges. */
	readonly tunnels: readonly Tunnel[];
	/** Whether broadcasts follow one spanning tree of the tunnels, and so may pass a third member where a direct tunnel exists. */
	readonly broadcastsAlongTree?: true;
	/** The inner subnet, such as `10.1.0.0/24`, or `null` if the ports only belong to bridges. */
	readonly subnet: string | null;
	/** Whether layer-2 multicast and broadcast cross it. */
	readonly carriesMulticast: boolean;
	/** Whether the traffic is protected against reading and forging. */
	readonly encrypts: boolean;
	/** Bytes that the tunnel adds to an inner IP packet on the underlay (outer headers included). */
	readonly overheadBytes: number;
	/** The MTU of the overlay's ports. */
	readonly innerMtuBytes: number;
	/** What the software at both ends adds to a round trip through one tunnel. */
	readonly addedRttMs: number;
	/** The TCP payload that one member's software carries, for all its peers together. */
	readonly rateBps: number;
	/** The low end of its kind's published throughput. */
	readonly rateBpsMin: number;
	/** The queue in front of that software, and whether sending and receiving share it, as in a daemon. */
	readonly queue: TunnelQueue & {readonly isShared: boolean};
	readonly recovery: OverlayRecovery;
	readonly options: Options;
};

/** Properties that only a few kinds of overlay set. */
export type Rarities = {
	/** Members that pass frames from one of their tunnels on to another. */
	readonly relays: readonly DeviceId[];
	/** Whether the sender splits a tunnel packet that is larger than its underlay port's MTU; if not, it is lost. */
	readonly splitsLargePackets: boolean;
	/** Whether the tunnel refuses to fragment a packet marked "don't fragment" and reports its MTU, as a router does. */
	readonly honoursDontFragment: boolean;
	/** The BFD settings with which the bridges at both ends monitor each tunnel, or `null` without BFD. */
	readonly bfd: BfdOptions | null;
	/** The block size to which frames are padded. At least `innerBytes` of the padded data are not part of the inner IP packet. */
	readonly padding: {readonly blockBytes: number; readonly innerBytes: number} | null;
	/** Whether a relay outside the design takes over within seconds where the path between two members dies alone. */
	readonly hasSparePaths: boolean;
	/** Whether an end takes from a peer only packets of senders that it routes to that peer (WireGuard's `AllowedIPs`). */
	readonly checksSenders: boolean;
	/** The one-way delay that a relay on the internet adds to each packet, or 0 without a relay. */
	readonly relayDelayMs: number;
	/** The longest time for which two members may stay disconnected after a daemon starts. */
	readonly lateStartMsMax: number;
	/** Which ends of a tunnel may be behind a router that does NAT and forwards no port. `calling-end` is one end, if it sends first. */
	readonly mayBeBehindNat: 'no-end' | 'client' | 'calling-end' | 'one-end' | 'both-ends';
};

/** How long the tunnels of an overlay take to detect a failure and to recover. */
export type OverlayRecovery = {
	/** The longest time until an end notices a silent peer. It is 0 for a stateless tunnel. */
	readonly peerLossNoticedMsMax: number;
	/** The longest time without frames after a peer's daemon has lost its sessions and is back (crash, restart). */
	readonly restartOutageMsMax: number;
	/** For how long peers hold on to the key of a member that has crashed, if that can shut it out once it is back. */
	readonly oldKeyKeptMs?: number;
};

export type OverlayMember = {
	readonly device: DeviceId;
	/** The name of the port that the overlay creates on the device. */
	readonly port: string;
	/** The port's address, or `null` if the port belongs to a bridge. */
	readonly address: string | null;
	/** The underlay port that the tunnel's own packets leave through. */
	readonly underlayPort: string;
	readonly underlayAddress: string;
	readonly role: 'server' | 'client' | 'peer';
};

export type Tunnel = {readonly a: DeviceId; readonly b: DeviceId};

/** A route that sends packets for `subnet` through `port` to the neighbour at `gateway`. */
export type StaticRoute = {
	readonly subnet: string;
	readonly gateway: string;
	readonly port: string;
	/** The gateway is outside the port's subnets, as beside a /32. The kernel then needs `onlink`. */
	readonly isOffSubnet?: true;
};

export type KernelPart = {
	/** A command that succeeds if the kernel has this feature. It runs in an empty network namespace. */
	readonly command: string;
	readonly what: string;
	readonly remedy: string;
	/** A program that replaces the kernel feature, and the first Debian release that packages it. */
	readonly program?: {readonly name: string; readonly debian: 11 | 12 | 13};
};

/** The rules for reading the state of tunnels from a daemon's log. */
export type TunnelLog = {
	/** The daemon's usual name. */
	readonly title: string;
	/**
	 * The program's name in log lines. Services that are named after their tunnel, such as `ovpn-office`, are found by a
	 * prefix.
	 */
	readonly program: string;
	readonly servicePrefix: string;
	/** Phrases that only this daemon logs. They identify a log whose lines name no program. */
	readonly ownWords?: RegExp;
	/** The patterns for a tunnel that comes up or goes down. Their groups capture the peer's name. */
	readonly up: RegExp;
	readonly down: RegExp;
	/** The patterns for the start of the daemon, and for its orderly stop. */
	readonly started: RegExp;
	readonly stopped: RegExp;
	/** Returns the state that a log line reports for this end's tunnel to `peer`, or `null`. */
	readonly read: (line: string, end: TunnelEnd) => 'up' | 'down' | null;
	/** Names the connection that a line is about, for a daemon that can have several with one peer. */
	readonly connectionIn?: (line: string) => string | undefined;
};

export type TunnelEnd = {readonly peer: DeviceId; readonly isServer: boolean};

/** A member's credentials. The code that runs the daemons creates them, because pure layers cannot make random keys. */
export type TunnelIdentity = CertificateIdentity | KeyIdentity;

/** A self-signed certificate and its key. */
export type CertificateIdentity = {
	readonly kind: 'certificate';
	readonly certificatePem: string;
	readonly privateKeyPem: string;
	/** The certificate's fingerprint, as `openssl x509 -fingerprint -sha256` prints it: 32 hexadecimal pairs with colons. */
	readonly sha256Fingerprint: string;
};

/** A key pair: RSA in PEM (PKCS #1) for tinc, base64 (Curve25519) for WireGuard. */
export type KeyIdentity = {
	readonly kind: 'rsa' | 'curve25519';
	readonly privateKey: string;
	readonly publicKey: string;
};

/** One identity for every member of the overlay; empty for kinds that need none. */
export type TunnelSecrets = ReadonlyMap<DeviceId, TunnelIdentity>;

export type DaemonRequest<Options extends {readonly kind: string}> = {
	readonly network: Bridges & Stack;
	readonly overlay: TunnelNetwork<Options>;
	readonly device: DeviceId;
	readonly secrets: TunnelSecrets;
};

/** The part of a compiled network that gives the daemons' release. Without it, a current release is assumed. */
export type Stack = {readonly cluster?: {readonly debian: 11 | 12 | 13} | null};

/** The part of a compiled network that says which bridge a port belongs to, and what is routed through it. */
export type Bridges = {
	readonly devices: readonly {
		readonly id: DeviceId;
		readonly routes?: readonly StaticRoute[];
		readonly ports: readonly {
			readonly name: string;
			readonly over: BridgeOver | {readonly kind: 'vlan' | 'bond'} | null;
		}[];
	}[];
};

type BridgeOver = {
	readonly kind: 'bridge';
	readonly ports: readonly string[];
	readonly implementation: 'linux-bridge' | 'openvswitch';
};

/** A file to be written into the device before its daemon starts. */
export type ConfigFile = {
	/** The absolute path inside the device. */
	readonly path: string;
	readonly text: string;
	/** Permission bits, such as 0o600. */
	readonly mode: number;
};

type Words = readonly [string, ...string[]];

/** How one member's daemon of an overlay is run. Everything here is data: the engine does the work. */
export type TunnelDaemon = {
	readonly files: readonly ConfigFile[];
	/** The set-up commands, which run to completion in order after the files are written. */
	readonly setup: readonly (readonly string[])[];
	/** The commands that create the port before `setup`: through the kernel, or else with a process in the foreground. */
	readonly port?: {readonly byKernel: Words; readonly byProcess: Words};
	/**
	 * The daemon's command, which runs in the foreground and logs to standard output. It is empty if the kernel or Open
	 * vSwitch runs the tunnel.
	 */
	readonly command: readonly string[];
	/** A log line that says this end is ready: on a client the tunnel is up, on a server it accepts clients. Kinds without such a line use `/$^/`. */
	readonly readyPattern: RegExp;
};
