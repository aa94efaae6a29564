/** What a line of a log says about the cluster, in one form for all daemons. */

export type LogEventKind =
	// Deliberate stops and power failures.
	| 'power-out'
	| 'power-back'
	| 'overheated'
	| 'suspended'
	| 'shutdown'
	| 'log-closed'
	| 'peer-stopped'
	| 'daemon-stopped'
	| 'pacemaker-stopped'
	| 'network-restarted'
	| 'settings-changed'
	| 'settings-refused'
	// Faults of the node itself.
	| 'panic'
	| 'lockup'
	| 'hardware-error'
	| 'clock-stepped'
	| 'out-of-memory'
	| 'high-load'
	| 'stall'
	| 'task-hangs'
	| 'disk-error'
	| 'disk-full'
	| 'database-broken'
	| 'daemon-died'
	| 'daemon-away'
	| 'daemon-missing'
	| 'start-failed'
	| 'task-failed'
	// The node's guests.
	| 'guest-killed'
	| 'guest-ended'
	// The node's storage.
	| 'storage-away'
	| 'storage-back'
	| 'path-down'
	| 'path-given-up'
	| 'path-up'
	| 'path-closed'
	| 'connect-failed'
	| 'io-failed'
	| 'thin-pool-full'
	| 'transport-failed'
	| 'reservation-conflict'
	| 'storage-split'
	| 'data-damaged'
	// The node's network.
	| 'card-hangs'
	| 'port-down'
	| 'port-up'
	| 'port-missing'
	| 'bond-failover'
	| 'lacp-lost'
	| 'address-lost'
	| 'address-back'
	| 'network-loop'
	| 'table-full'
	| 'tunnel-down'
	| 'tunnel-up'
	| 'tunnel-stopped'
	| 'tunnel-started'
	// What corosync notices of the network.
	| 'mtu-differs'
	| 'cannot-send'
	| 'packets-rejected'
	| 'key-differs'
	| 'ring-faulty'
	| 'link-down'
	| 'link-up'
	| 'link-chosen'
	| 'no-links'
	| 'retransmit'
	| 'token-late'
	| 'messages-lost'
	| 'token-lost'
	// Membership and quorum.
	| 'ring-members'
	| 'ring-left'
	| 'membership'
	| 'went-silent'
	| 'sync-stuck'
	| 'synced'
	| 'members'
	| 'peer-lost'
	| 'peer-back'
	| 'device-vote-lost'
	| 'waiting-for-all'
	| 'quorum-lost'
	| 'not-quorate'
	| 'quorum'
	| 'monitors-vote'
	| 'monitors-down'
	| 'clock-skew'
	| 'replica-lost'
	| 'address-moved'
	| 'writes-stuck'
	// Ceph.
	| 'osd-no-reply'
	| 'osd-marked-down'
	| 'osd-refused'
	| 'osd-still-running'
	| 'osd-flapped'
	| 'osd-up'
	| 'osd-disk-error'
	| 'osd-disk-slow'
	| 'osd-slow-requests'
	| 'osd-full'
	| 'ceph-died'
	| 'ceph-stopped'
	| 'ceph-start-failed'
	| 'ceph-health'
	| 'ceph-cleared'
	| 'monitor-out'
	| 'monitor-without-quorum'
	| 'monitors-quorum'
	// High availability.
	| 'loop-slow'
	| 'lock-lost'
	| 'watchdog-warns'
	| 'watchdog-expired'
	| 'watchdog-left'
	| 'watchdog-closed'
	| 'resource-failed'
	| 'no-fence-device'
	| 'fence-disk-lost'
	| 'sbd-unhealthy'
	| 'fence-reason'
	| 'fencing'
	| 'fence-failed'
	| 'fenced'
	| 'was-fenced'
	| 'guest-fenced'
	| 'recovered'
	// Boots and daemon starts.
	| 'boot'
	| 'unclean-boot'
	| 'daemon-started'
	| 'pacemaker-started'
	// Events that are shown as context, never as the cause.
	| 'backup'
	| 'migration'
	| 'task-done'
	| 'unknown-error'
	// Lines that identify a node.
	| 'own-id'
	| 'peer-name';

export type LogEvent = {
	readonly kind: LogEventKind;
	/** The ids of the nodes concerned, such as those that left, those whose link is down, or the members. */
	readonly nodes?: readonly number[];
	readonly joined?: readonly number[];
	readonly left?: readonly number[];
	/** The names of the nodes concerned, if the daemon logs names. */
	readonly names?: readonly string[];
	/** The ring id of a membership, which is the same on every member. */
	readonly ring?: string;
	readonly link?: number;
	/** A port, daemon, guest, address or overlay. */
	readonly what?: string;
	/** Which variant of its kind it is, or the daemon's own words for it. */
	readonly detail?: string;
	/** The OSD that wrote the line. It runs on the node that logged it. */
	readonly daemon?: string;
	/** Set if a daemon ended by its own decision, and did not crash. */
	readonly isExit?: true;
	/** Set if the line repeats a state that began earlier. */
	readonly isReminder?: true;
	/** Set if the line is only logged about something that worked until then. */
	readonly isOnset?: true;
	readonly speedMbps?: number;
	/** How long something took. */
	readonly ms?: number;
	/** How long corosync then waits for the others to agree. */
	readonly consensusMs?: number;
	/** A size in bytes. */
	readonly size?: number;
	/** The number of occurrences that the line stands for. */
	readonly count?: number;
};

/** Turns the groups that a pattern captured into events. A group that did not match is `''`. */
export type ReadSigns = (
	groups: readonly string[],
	message: string,
) => LogEvent | readonly LogEvent[] | null;

/**
 * A pattern for a daemon's message, and what it stands for. The first rule that matches is used. A kind stands for one event with
 * these fields, and whatever the pattern captures is that event's `what`.
 */
export type Rule =
	| {
			readonly pattern: RegExp;
			readonly kind: LogEventKind;
			readonly fields?: Omit<LogEvent, 'kind'>;
	  }
	| {readonly pattern: RegExp; readonly read: ReadSigns};

export const ids = (list = ''): readonly number[] => list.split(/\D+/).filter(Boolean).map(Number);

/** Joins patterns as alternatives. Their groups keep their order. */
export const anyOfPatterns = (...patterns: readonly RegExp[]): RegExp =>
	new RegExp(patterns.map(({source}) => source).join('|'));
