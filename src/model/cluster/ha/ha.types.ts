/** What the HA manager's parts keep, share through the cluster file system, and ask of their node. */
import type {StaticScheduler} from './static-scheduler.ts';

/** A service that the cluster keeps running; nodes are named as the cluster names them. */
export type HaService<Node extends string = string> = {
	readonly name: string;
	/** Where it is when the manager first hears of it. */
	readonly home: Node;
	/** It returns to the nodes that it prefers; in Proxmox VE also to its partners, and after maintenance (Resources.pm). */
	readonly failback: boolean;
	/** Services that are never on its node, and those that always are, as far as that can be had. */
	readonly apartFrom: readonly string[];
	readonly togetherWith: readonly string[];
	/** Where it may run, its home included, by priority (Rules/NodeAffinity.pm): the most preferred nodes first. */
	readonly tiers: readonly (readonly Node[])[];
	/** Pacemaker goes on to nodes of a lower priority where no preferred one will do; Proxmox VE only when all are offline. */
	readonly triesLowerTiers?: boolean;
	/** Resources.pm, `max_restart` and `max_relocate`, where they differ from their defaults. */
	readonly maxRestart?: number | undefined;
	readonly maxRelocate?: number | undefined;
};

/** Manager.pm, `valid_service_states`, as far as services that shall run get into them. */
export type ServiceState = 'started' | 'freeze' | 'migrate' | 'fence' | 'recovery' | 'error';

export type ServiceEntry = {
	readonly state: ServiceState;
	/** The node that has the service, and whose LRM carries out this order. */
	readonly node: string;
	/** `migrate`: where to. */
	readonly target: string | null;
	/** Changes with every order, so that a result cannot be mistaken for that of an earlier order. */
	readonly uid: number;
	/** Where it could not be started. */
	readonly failedNodes: readonly string[];
	/** The node in maintenance that it left, and returns to; `null`: it left none. */
	readonly leftNode: string | null;
};

/**
 * NodeStatus.pm: `unknown` nodes are in no quorate partition but may run; `fence`: has to be fenced; `maintenance`: runs, and is
 * to be left by its services.
 */
export type NodeState = 'online' | 'maintenance' | 'unknown' | 'fence';

/** A lock directory of the cluster file system. */
export type Lock = {
	/** The node whose daemons may renew it. */
	readonly owner: string;
	renewedMs: number;
	/** It has run out and somebody has asked for its removal, which is done by then. */
	goneMs?: number;
};

/** What the cluster file system holds for the HA manager; all nodes of a quorate partition see the same. */
export type HaFiles = {
	/** Counts the writes: of two copies the one with more of them is the newer. */
	version: number;
	readonly locks: Map<string, Lock>;
	readonly nodes: Map<string, NodeState>;
	readonly services: Map<string, ServiceEntry>;
	/** The number of services on each node. One that migrates counts at both ends. */
	readonly guestCounts: Map<string, number>;
	/** What each node's LRM made of its orders, by their uid. */
	readonly results: Map<string, ReadonlyMap<number, boolean>>;
	/** Nodes whose LRM has said that it will be back (its mode `restart`): their services are frozen until it is. */
	readonly restarting: Set<string>;
	/** Nodes whose LRM is in the mode `maintenance`: their services move away, and are back once it is over. */
	readonly leaving: Set<string>;
	/** `disarmed`: every running node's LRM has released its watchdog, and the master may release its own. */
	armedState: 'armed' | 'disarming' | 'disarmed';
	/** Nodes whose LRM is in the mode `disarm`. */
	readonly released: Set<string>;
	lastUid: number;
};

/** The daemons that feed the watchdog. It fires if one of them dies without closing it, or stops feeding it. */
export type WatchdogClient = 'agent' | 'manager';

/** `ha-manager migrate`. It stays among the orders until the manager calls `take`. */
export type MoveOrder = {readonly name: string; readonly to: string; readonly take: () => void};

/** What a node's daemons find around them. */
export type HaNode = {
	readonly name: string;
	readonly services: readonly HaService[];
	readonly nowMs: () => number;
	/** Whether the cluster file system can be written: this node has quorum. */
	readonly quorate: () => boolean;
	/** The nodes of this one's membership. */
	readonly online: () => readonly string[];
	/** Whether somebody has asked for this node's maintenance mode. */
	readonly isMaintained: () => boolean;
	/** Whether somebody has asked to disarm HA, and not to arm it again. */
	readonly isDisarmAsked: () => boolean;
	/** Services whose requested state is `stopped`. */
	readonly stoppedServices: () => ReadonlySet<string>;
	readonly moveOrders?: () => readonly MoveOrder[];
	/** The files as this node sees them; without quorum, as it saw them last. */
	readonly files: () => HaFiles;
	/**
	 * Since when the cluster file system's member with the lowest id, which alone decides on that, counts how old locks
	 * are: its boot (pve-cluster, dcdb.c and memdb_update_locks).
	 */
	readonly locksWatchedSinceMs: () => number;
	/** The time until a lock's removal takes effect. Nobody waits for that, so a second attempt in one round may come too early. */
	readonly unlockMs: () => number;
	/** How many guests run on the node that the manager has nothing to do with. */
	readonly otherGuests: (node: string) => number;
	/** Without it, the node with the fewest guests is chosen. */
	readonly scheduler?: StaticScheduler | null;
	/** How many guests it starts at a time (`max_workers`). */
	readonly workers: number;
	/** Of the services that it has orders for, those that never get a worker. Without it, all get one. */
	readonly withoutWorker?: (ordered: readonly string[]) => readonly string[];
	readonly runningCount: () => number;
	readonly isRunning: (service: string) => boolean;
	/** `false`: it cannot be started here. */
	readonly start: (service: string) => boolean;
	readonly stop: (service: string) => void;
	/** Moves a service to another node, which runs it from then on if this one did; `false`: it cannot be moved; `null`: it is on its way. */
	readonly migrate: (service: string, to: string) => boolean | null;
	/** Opens the watchdog if need be, and tells it that all is well. */
	readonly feedWatchdog: (client: WatchdogClient) => void;
	readonly closeWatchdog: (client: WatchdogClient) => void;
	/** The master has a node's lock, so the node is known to be down: its services may move. */
	readonly fenced: (node: string) => void;
};
