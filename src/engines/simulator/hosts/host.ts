/** The state of a simulated server: its power, its disk and its daemons. */
import type {DaemonName} from '../../interface/effect.types.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Server} from '../../../model/network/network.types.ts';
import type {FabricDevice} from '../net/fabric.types.ts';

export type Host = {
	readonly device: FabricDevice;
	readonly server: Server;
	/** The daemons that a boot starts, in order. */
	readonly wanted: Map<DaemonName, (atMs: number) => void>;
	readonly running: Map<DaemonName, Daemon>;
	readonly disk: Disk;
	/** The packet handler of each daemon that is listening. */
	readonly listeners: Map<PortOwner, Listener>;
	/** Corosync's listener is kept outside that map, because nearly all packets go to it. */
	corosyncListener: Listener | null;
	/** The daemons that are frozen, so that their packets wait. */
	readonly deaf: Set<PortOwner>;
	/** The interfaces that its tunnels' daemons create, by name. One that does not exist now is `null`. */
	readonly tunnelPorts: Map<string, TunnelPort | null>;
	/** These are called whenever one of those is created or vanishes. */
	readonly tunnelPortWatchers: Set<() => void>;
	/** When a daemon here last joined the multicast group, with a report that switches hear. */
	joinedGroupMs: number;
	/** Stops the host's guests at a power loss, even if no daemon manages them any more. */
	endGuests: () => void;
	/** Whether the whole machine is frozen. Single frozen daemons do not set this. */
	frozen: boolean;
	/** The orderly shutdown in progress, or `null`. */
	ending: HostEnding | null;
	/** The number of power losses. Scheduled work checks it, so that it does not run after one. */
	powerCycles: number;
	/** When Pacemaker last learnt that it had fenced this machine. */
	fencedMs: number;
};

/** One life of a tunnel's interface. */
export type TunnelPort = {
	readonly hasMac: boolean;
	/** The host's count of power losses when it was created. */
	readonly powerCycles: number;
	/** Its first ARP request tells every neighbour its MAC address. */
	hasSentArp: boolean;
};

export type HostEnding = {
	readonly how: 'shutdown' | 'reboot';
	/** Called once when the power is off, however the shutdown ended. */
	readonly ended: () => void;
	/** The time at which systemd forces a shutdown that waits for guests to leave. */
	forcedAtMs?: number;
};

export type PortOwner = DaemonName | 'echo';

/** Receives a packet's body when the packet arrives. */
export type Listener = (body: unknown, atMs: number) => void;

/** The state that survives a restart. */
export type Disk = {
	ringSeq: number;
	expectedVotes: number;
	/** How often corosync was started here. */
	corosyncStarts: number;
	/** The node's corosync.conf, if a scenario has changed it. */
	config?: Cluster;
};

/** The interface through which a host controls a process. */
export type Daemon = {
	/** Ends the process at once, like SIGKILL. */
	readonly kill: (atMs: number) => void;
	/** Asks the process to stop, and calls `ended` when it has. */
	readonly stop: (atMs: number, ended: (atMs: number) => void) => void;
	readonly freeze: (atMs: number) => void;
	readonly thaw: (atMs: number) => void;
};

export function createHost(device: FabricDevice, server: Server): Host {
	return {
		device,
		server,
		wanted: new Map(),
		running: new Map(),
		listeners: new Map(),
		corosyncListener: null,
		deaf: new Set(),
		tunnelPorts: new Map(),
		tunnelPortWatchers: new Set(),
		disk: {ringSeq: 0, expectedVotes: 0, corosyncStarts: 0},
		joinedGroupMs: -Infinity,
		endGuests: () => undefined,
		frozen: false,
		ending: null,
		powerCycles: 0,
		fencedMs: -Infinity,
	};
}
