/** The closed lists of words that the forms of the first screen take. A new case adds a value here, and never a clause to a form. */
import type {BriefCause} from '../root-causes.ts';

/** Each question's words, with the opening of the sentence that stands for the word where there are no columns. */
export const ANSWER_WORDS = {
	latency: {
		'below 2 ms': 'Latency is below 2 ms:',
		'can exceed 2 ms': 'Latency can exceed 2 ms:',
		'not below 2 ms': 'Latency is not below 2 ms:',
		'over the limit': 'Latency is over the limit:',
		'at risk': 'Latency is at risk:',
		'no limit': 'Latency has no limit:',
		unknown: 'Latency is unknown:',
		'as saved': 'Latency, as it was saved:',
	},
	quorum: {
		holds: 'Quorum holds',
		'holds in part': 'Quorum holds in part:',
		lost: 'Quorum is lost',
		splits: 'Quorum splits',
		'at risk': 'Quorum is at risk:',
		'never complete': 'The cluster does not form.',
		unknown: 'Quorum is unknown:',
	},
	'split-brain': {
		none: 'There is no split brain',
		possible: 'Split brain is possible:',
		unknown: 'Split brain is not ruled out:',
	},
	users: {
		'keep running': 'Guests keep running',
		pause: 'Guests pause',
		interrupted: 'Guests are interrupted',
		restart: 'Guests restart',
		'safe in part': 'Guests are safe in part:',
		'stay down': 'Guests stay down:',
		stop: 'Guests stop:',
		unreachable: 'Guests are unreachable:',
		'cannot start': 'Guests cannot start:',
		'down too long': 'Guests are down for too long:',
		'data at risk': 'The guests’ data is at risk:',
		'at risk': 'Guests are at risk:',
		unavailable: 'Guests are unavailable from the start.',
		unknown: 'The guests’ availability is unknown:',
	},
} as const;

export const QUORUM_STATES = {
	holds: 'holds',
	lost: 'lost',
	reset: 'lost, nodes reset',
	'may-be-lost': 'may be lost',
	unstable: 'unstable',
	'may-be-unstable': 'may be unstable',
	split: 'split brain',
	'awaits-fence': 'split, no takeover',
	unknown: 'unknown',
} as const;

/** The causes that a row's other columns do not show. */
export const CAUSES = {
	monitors: 'too few Ceph monitors',
	copies: 'too few copies',
	reporters: 'OSDs not marked down',
	'storage-host': 'no storage',
	'storage-side': 'Ceph may choose the site without quorum',
	'storage-path': 'no path to storage',
	leases: 'sanlock’s leases expire',
	mtu: 'MTU too small',
	diverged: 'copies diverge',
	'runs-twice': 'guests run twice',
	unfenced: 'no fencing',
	pinned: 'no other node allowed',
	'group-lost': 'no other node allowed',
	affinity: 'no other node allowed',
	'local-disk': 'local disk',
	'cut-off': 'node cut off',
	'no-node': 'no node is left',
	'own-users': 'their users are on it',
	'address-stays': 'the address stays behind',
	'disk-access': 'HA may pick a node without the disk',
	'not-restarted': 'no HA',
	'by-hand': 'until started by hand',
	memory: 'too little memory',
	workers: 'too few HA workers',
	'some-users': 'for some users',
	'other-side': 'from the other side of the split',
	subnet: 'wrong subnet',
	address: 'the shared address fails',
	circular: 'circular dependency',
	slow: 'too slow',
	frozen: 'frozen node',
} as const satisfies Partial<Record<BriefCause, string>>;

export type ShownCause = keyof typeof CAUSES;

/** The effects that have no figure. */
export const PLAIN_EFFECTS = {
	running: 'keep running',
	up: 'stays up',
	'may-pause': 'keep running, but may pause',
	'service-may-pause': 'stays up, but may pause',
	'storage-stops': 'storage stops',
	'address-fails': 'the shared address fails',
	replication: 'replication stops',
	'some-replication': 'some replication stops',
	backups: 'backups stop',
	'some-backups': 'some backups stop',
	failover: 'no failover until the repair',
	'some-failover': 'no failover for some guests',
	'no-start': 'none can start',
	unclear: 'unknown: forecast and run differ',
	'not-judged': 'not judged',
	'access-unknown': 'unknown whether users reach them',
} as const;

/** What checks know of a failure beyond its lasting effect, where that has no figure. */
export const WARNINGS = {
	load: 'at risk: load can fill the link',
	reset: 'nodes may be reset',
	'silent-loss': 'may be lost if it fails with its link up',
	'silent-cut': 'users are cut off if it fails with its link up',
	'both-active': 'both switches stay active',
	'disk-timeout': 'disks may time out',
	leases: 'sanlock may kill all',
	unformed: 'no full cluster',
} as const;

export const SILENT_WAYS = {
	'hung-switch': 'hangs',
	'silent-cable': 'goes silent',
	'one-way-cable': 'works one way',
} as const;

export const TRAFFIC = {
	migration: 'a migration fills',
	backup: 'backups fill',
	replication: 'replication fills',
	guests: 'guests fill',
	ceph: 'Ceph fills',
	storage: 'storage traffic fills',
	bulk: 'bulk traffic fills',
} as const;

export type Traffic = keyof typeof TRAFFIC;

/** Why an answer is unknown, has no limit, or is at risk. */
export const REASONS = {
	unformed: 'not all nodes reach each other',
	'no-cluster': 'the cluster does not form',
	untimed: 'no round trip was timed',
	unconfirmed: 'this run did not confirm the forecast',
	'busy-host': 'the lab’s own delays were too large to confirm the forecast',
	'no-storage-path': 'the storage is not reached',
	'nothing-waits': 'there is no corosync, and no write waits for the network',
	'no-link': 'the design does not state the link that corosync uses',
	'no-failures': 'no failure was judged',
	'not-run': 'it is not tested yet',
	'workload-not-run': 'quorum cannot split; the rest needs a run',
	'no-guests': 'the design has no guests',
	'no-guest-network': 'the design has no guest network',
	'not-saved': 'the saved run does not hold its figures, so run `ringproof recheck`',
	'as-quorum': 'for the same reason as quorum',
	'split-brain': 'a split brain can damage their data',
	'one-segment': 'storage traffic may arrive on corosync’s NIC',
	'replication-behind': 'replication falls behind, so a restart can lose any amount of data',
} as const;

export type Reason = keyof typeof REASONS;

/** The sentences that may follow an answer, and have no figure. */
export const REMARKS = {
	undeclared: 'The design plans no such load.',
	bursts: 'A rate limit keeps these peaks short.',
	'no-ha': 'Without HA, delays reset no node.',
	lasting: 'That is not known to reset nodes.',
	spare: 'A slow spare link is better than none.',
	accepted: 'The design accepts that.',
	close: 'That is close to the limit.',
	drops: 'A full link can drop corosync’s packets.',
	'no-traffic': 'The design has no traffic that could add load.',
	'idle-only': 'Load on the storage network is not modelled.',
	'one-site': 'That assumes one data centre.',
	'no-relay': 'That assumes a direct path through NAT.',
	'lab-delay': 'The lab saw more delay than the design has, and its host may be the cause.',
	'short-ping': 'Your ping had too few replies to rule out spikes.',
	'no-majority': 'One node of two has no majority, and can start no guest.',
	'no-fence': 'Neither side can fence the other and take over.',
	ignored: 'Pacemaker is set to ignore that.',
	'access-unknown': 'Unknown whether users reach them: the design has no guest network.',
} as const;

export type Remark = keyof typeof REMARKS;
