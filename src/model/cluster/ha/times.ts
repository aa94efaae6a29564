/**
 * Times of Proxmox VE's HA manager and of the cluster file system beneath it (pve-ha-manager 5.2.0, pve-cluster).
 * No time can be configured.
 */

/** memdb.c, CFS_LOCK_TIMEOUT: a lock that was not renewed for longer may be taken away. PVE2.pm, get_pve_lock, counts on it. */
export const LOCK_LIFETIME_MS = 120_000;

/** LRM.pm and CRM.pm, `max_time`: from one round at work to the next. */
export const HA_ROUND_MS = 10_000;

/** LRM.pm and CRM.pm: the same while waiting for quorum, for something to do, or for a lock that is lost. */
export const WAITING_ROUND_MS = 5000;

/** LRM.pm, get_protected_ha_agent_lock: a lock that is refused is tried again after a second, six times in all. */
export const LOCK_RETRY_MS = 1000;
export const LOCK_TRIES = 6;

/** LRM.pm, `max_active_idle_rounds`: after more rounds without a service a node gives its lock and its watchdog back. */
export const IDLE_ROUNDS_MAX = 60;

/** NodeStatus.pm, `fence_delay`: so long a node has to be gone before its services are fenced. */
export const FENCE_DELAY_MS = 60_000;

/**
 * The longest time from a node's failure until the first of its guests start elsewhere. If the node was the master, its lock has to run out before
 * a successor waits the fence delay. That successor and the new node's LRM may each just miss a round, and rounds drift by some seconds.
 */
export const SLOWEST_FAILOVER_MS = LOCK_LIFETIME_MS + FENCE_DELAY_MS + 2.5 * HA_ROUND_MS;

/**
 * How much longer starts may wait than the starts and checks before them take, since a worker takes no new command in
 * a round's last second (LRM.pm, run_workers). An estimate from runs of upstream's code.
 */
export const SLOWEST_TURNS_RATIO = 1.25;

/** Resources.pm, the defaults of `max_restart` and `max_relocate`: how often a start is tried again, on the same node and on others. */
export const RESTARTS_MAX = 1;
export const RELOCATIONS_MAX = 1;

/** watchdog-mux.c, CLIENT_WATCHDOG_TIMEOUT: a client that is silent for longer makes the multiplexer give up. */
export const WATCHDOG_CLIENT_MS = 60_000;

/** watchdog-mux.c: it looks at its clients once none has spoken for so long, and ends one such wait after it has given up. */
export const WATCHDOG_POLL_MS = 1000;

/** watchdog-mux.c, `watchdog_timeout`: the device resets the machine so long after the multiplexer's last word. */
export const WATCHDOG_DEVICE_MS = 10_000;

/** The longest that a node runs on after it has last renewed its lock. */
export const SLOWEST_RESET_MS = WATCHDOG_CLIENT_MS + 2 * WATCHDOG_POLL_MS + WATCHDOG_DEVICE_MS;

/** The HA daemons, pmxcfs, watchdog-mux and tinc all read the clock with time(2), which drops the fraction of a second. */
export const wholeSecondsMs = (atMs: number): number => Math.floor(atMs / 1000) * 1000;

/** The longest that a lock's renewal may be held up without a reset: the last one may be a round old. */
export const SAFE_STALL_MS = WATCHDOG_CLIENT_MS - HA_ROUND_MS;

/** The longest time without quorum that resets no node: an LRM that has lost its lock tries again only in its next round. */
export const SAFE_WITHOUT_QUORUM_MS = SAFE_STALL_MS - WAITING_ROUND_MS;

/** The same for the whole network. After the repair, kronosnet's pongs and a new ring take about one token timeout. */
export const safeOutageMs = (effectiveTokenMs: number): number =>
	Math.max(0, wholeSecondsMs(SAFE_WITHOUT_QUORUM_MS - effectiveTokenMs));
