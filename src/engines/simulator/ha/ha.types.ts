/** What the HA managers of a simulation share. */
import type {Agent} from '../../../model/cluster/ha/agent.ts';
import type {HaService} from '../../../model/cluster/ha/ha.types.ts';
import type {Replicas} from '../../../model/cluster/ha/replicas.ts';
import type {Watchdog} from '../../../model/cluster/ha/watchdog.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {GuestMove} from '../../../model/workload/traffic/networks.ts';

export type Ha = {
	/** The HA guests in the form that the managers use, with names only. */
	readonly services: readonly HaService[];
	readonly designed: ReadonlyMap<string, Guest>;
	readonly replicas: Replicas;
	/** The stores' tests of whether a node may not open a guest's disk at present. */
	readonly refusesDisk: ((guest: string, on: DeviceId) => boolean)[];
	/** When each node's cluster file system was started: with the machine, not with the manager. */
	readonly filesSince: Map<DeviceId, {readonly powerCycle: number; readonly atMs: number}>;
	/** Guests that no cluster moves, by the server that they run on. */
	readonly otherGuests: ReadonlyMap<string, number>;
	/** The nodes that `stopHostCluster` is stopping. Their LRM ends at once, whatever the shutdown policy says. */
	readonly dismissed: Set<DeviceId>;
	/** Requests for maintenance that came while HA was disarmed. */
	readonly dropped: WeakSet<Effect>;
	/** The order to migrate that the manager has last taken for a guest. It is forgotten with the order to come back. */
	readonly takenMoves: Map<string, Effect>;
	/** Where the local disks are that have migrated with their guests. */
	readonly diskHosts: Map<string, DeviceId>;
	/** The nodes whose Pacemaker controller has joined the cluster, in the order of joining. */
	readonly joined: Set<string>;
	/** The guests that run on each node. They keep running when their manager dies. */
	readonly running: Map<DeviceId, Set<string>>;
	/** Asks the corosync of each node whose manager has started. */
	readonly isQuorate: Map<DeviceId, () => boolean>;
	/** The LRM that was last started on each node. */
	readonly agents: Map<DeviceId, Agent>;
	readonly migrations: {
		/** Those that run or wait for a worker, in their order, and those whose result no LRM has asked for yet. */
		readonly byGuest: Map<string, RunningMigration>;
		/** The pairs of nodes between which the last attempt found no path. The history notes only the first. */
		readonly withoutPath: Set<string>;
		isTicking: boolean;
	};
	/** The watchdog of each node whose HA manager runs. It is empty if the cluster does not use fencing. */
	readonly watchdogs: Map<DeviceId, Watchdog>;
	/** Called before a machine loses or gets its power in the middle of a run. */
	readonly beforePowerChanges: () => void;
};

export type RunningMigration = GuestMove & {
	/** The sum of both nodes' power losses when the migration started. A further power loss aborts it. */
	readonly powerCycles: number;
	leftBytes: number;
	/** For how long its path has been down. */
	stalledMs: number;
	/** `null` while the migration runs or waits for a worker. */
	hasSucceeded: boolean | null;
};
