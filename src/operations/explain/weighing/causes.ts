/** What can cause an outage: how much each kind of line weighs, what it can bring about, and how soon. */
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {LoggedCause} from '../explanation.types.ts';

/**
 * How a node came to be missing.
 *
 *   cut       it ran on without its peers
 *   paused    its peers lost it, and its own corosync noticed nothing
 *   dead      the node stopped
 *   stopped   corosync ended
 *   reset     it was reset while it was a member
 *   fenced    Pacemaker decided that before corosync missed the node
 *   return    it did not get back in after a start
 *   votes     quorum went without a change of members
 */
export type LossKind =
	| 'cut'
	| 'dead'
	| 'stopped'
	| 'reset'
	| 'return'
	| 'votes'
	| 'paused'
	| 'fenced';

export type CauseRule = {
	/**
	 * The weight, from 0 to 1, when all circumstances fit. Of two lines about one event, the one nearer to its root cause
	 * weighs more.
	 */
	readonly weight: number;
	readonly explains: readonly LossKind[];
	/** How much longer than corosync's timeouts the fault may take to do harm. */
	readonly leadMs?: number;
	/** How long after the first symptom the fault may be logged. */
	readonly lateMs?: number;
	/** Set if the fault is logged after it has ended, with its duration. */
	readonly isDatedBack?: true;
	/** The event that ends the cause. A restart of the node ends it too. */
	readonly until?: LogEventKind;
	/** Set if a reboot does not end the fault. */
	readonly outlastsBoot?: true;
	/** Set if any node may log the fault, and not only the one that has it. */
	readonly isAnywhere?: true;
};

const MINUTE_MS = 60_000;
const ANY: readonly LossKind[] = ['cut', 'paused', 'dead', 'stopped', 'reset', 'return'];
/** Complaints about a setting go on for as long as it is wrong. */
const WHILE_IT_LASTS = {lateMs: 2 * MINUTE_MS, isAnywhere: true} as const;

/** A tunnel daemon may relay the traffic of other nodes, so its end can cut off any of them. */
export const TUNNEL_STOPPED: CauseRule = {
	weight: 0.88,
	explains: ['cut'],
	until: 'tunnel-started',
	isAnywhere: true,
};

const OF_THE_NETWORK: readonly LossKind[] = ['cut', 'return'];

const cause = (
	weight: number,
	explains: readonly LossKind[],
	more?: Omit<CauseRule, 'weight' | 'explains'>,
): CauseRule => ({weight, explains, ...more});

export const CAUSE_RULES: ReadonlyMap<LogEventKind, CauseRule> = new Map<LogEventKind, CauseRule>([
	['power-out', cause(1, ['dead', 'stopped'], {leadMs: 60 * MINUTE_MS, until: 'power-back'})],
	['overheated', cause(1, ['dead', 'stopped'], {leadMs: 15 * MINUTE_MS})],
	['panic', cause(1, ['paused', 'dead', 'cut', 'reset'], {leadMs: MINUTE_MS})],
	['suspended', cause(1, ANY)],
	['settings-refused', cause(1, ['stopped', 'return'])],
	[
		'database-broken',
		cause(0.97, ['reset', 'stopped', 'return'], {leadMs: 5 * MINUTE_MS, outlastsBoot: true}),
	],
	[
		'disk-full',
		cause(0.98, ['reset', 'stopped', 'return'], {leadMs: 30 * MINUTE_MS, outlastsBoot: true}),
	],
	['start-failed', cause(0.95, ['stopped', 'return'])],
	['fence-reason', cause(0.95, ['fenced', 'stopped'], {leadMs: 2 * MINUTE_MS})],
	['resource-failed', cause(0.95, ['fenced'], {leadMs: 3 * MINUTE_MS})],
	['fence-disk-lost', cause(0.95, ['reset', 'dead'], {leadMs: 2 * MINUTE_MS})],
	['card-hangs', cause(0.95, OF_THE_NETWORK, {lateMs: 20_000, isDatedBack: true})],
	['shutdown', cause(0.94, ['stopped', 'dead'], {leadMs: 15 * MINUTE_MS})],
	[
		'lockup',
		cause(0.92, ['paused', 'cut', 'dead', 'reset'], {
			isDatedBack: true,
			lateMs: 30_000,
			leadMs: 30_000,
		}),
	],
	['network-restarted', cause(0.9, ['cut', 'stopped'], {leadMs: 10_000})],
	['stall', cause(0.9, ['paused', 'cut', 'reset'], {isDatedBack: true})],
	['key-differs', cause(0.88, OF_THE_NETWORK, WHILE_IT_LASTS)],
	['packets-rejected', cause(0.84, OF_THE_NETWORK, WHILE_IT_LASTS)],
	['port-missing', cause(0.88, OF_THE_NETWORK, {until: 'port-up'})],
	// The watchdog multiplexer goes by the wall clock (pve-ha-manager, src/watchdog-mux.c).
	['clock-stepped', cause(0.88, ['reset'])],
	['address-lost', cause(0.87, OF_THE_NETWORK, {leadMs: 5000})],
	['port-down', cause(0.85, OF_THE_NETWORK, {lateMs: 3000, until: 'port-up'})],
	['daemon-died', cause(0.85, ['stopped', 'reset', 'return'])],
	[
		'device-vote-lost',
		cause(0.85, ['votes'], {leadMs: MINUTE_MS, lateMs: 30_000, isAnywhere: true}),
	],
	['daemon-stopped', cause(0.82, ['stopped'])],
	['peer-stopped', cause(0.8, ['stopped'])],
	['tunnel-stopped', TUNNEL_STOPPED],
	[
		'tunnel-down',
		cause(0.8, OF_THE_NETWORK, {lateMs: 2 * MINUTE_MS, until: 'tunnel-up', isAnywhere: true}),
	],
	['mtu-differs', cause(0.78, ['cut', 'reset', 'return'], {leadMs: MINUTE_MS, ...WHILE_IT_LASTS})],
	['network-loop', cause(0.75, ['cut'], {lateMs: 10_000, isAnywhere: true})],
	['table-full', cause(0.75, ['cut'], {lateMs: 10_000})],
	['lacp-lost', cause(0.7, OF_THE_NETWORK, {lateMs: 100_000})],
	[
		'out-of-memory',
		cause(0.7, ['paused', 'dead', 'stopped', 'reset'], {leadMs: 30_000, lateMs: MINUTE_MS}),
	],
	['disk-error', cause(0.75, ['reset', 'dead', 'stopped'], {leadMs: 2 * MINUTE_MS})],
	['task-hangs', cause(0.72, ['reset', 'dead'], {isDatedBack: true, leadMs: 2 * MINUTE_MS})],
	['loop-slow', cause(0.65, ['reset'], {isDatedBack: true, leadMs: 2 * MINUTE_MS})],
	[
		'settings-changed',
		cause(0.65, ['cut', 'stopped', 'votes'], {leadMs: 10_000, isAnywhere: true}),
	],
	['hardware-error', cause(0.65, ['dead'], {leadMs: MINUTE_MS})],
	['sbd-unhealthy', cause(0.6, ['reset', 'dead'])],
	['high-load', cause(0.6, ['paused', 'cut', 'reset'], {leadMs: MINUTE_MS})],
	['cannot-send', cause(0.6, OF_THE_NETWORK, {lateMs: 2 * MINUTE_MS})],
	['waiting-for-all', cause(0.58, ['return'], {lateMs: MINUTE_MS})],
	['daemon-away', cause(0.55, ['stopped'])],
	['daemon-missing', cause(0.55, ['stopped', 'return'], {lateMs: MINUTE_MS})],
	['thin-pool-full', cause(0.8, [])],
	// Fencing by reservation follows the loss of a node, so a conflict does not explain that loss.
	['reservation-conflict', cause(0.8, [])],
	['transport-failed', cause(0.6, ['reset'], {leadMs: 2 * MINUTE_MS})],
	['replica-lost', cause(0.3, [])],
	['no-fence-device', cause(0.3, [])],
	['clock-skew', cause(0.75, [], {isAnywhere: true})],
	['task-failed', cause(0.73, [])],
	['fence-failed', cause(0.55, [])],
	['storage-away', cause(0.45, ['reset'], {leadMs: 2 * MINUTE_MS})],
]);

/** The faults that cut a node off from whatever it reaches over one port. */
export const PORT_FAULTS: readonly LoggedCause[] = [
	'port-down',
	'card-hangs',
	'lacp-lost',
	'network-restarted',
	'address-lost',
];
