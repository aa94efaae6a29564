/**
 * The table of causes: what each kind of flaw means for a result. A check's flaw has the line of its category, changed by the line of the check, and
 * then by that of its kind. So a check needs a line only where it differs from its category.
 */
import type {Category} from '../../checks/check.types.ts';
import {type CauseKind, type Flaw, checkOf, hasCause, isFatalFlaw, isKnown} from './flaw.ts';
import type {CheckResult} from '../result.types.ts';
import type {Finding} from './schema.ts';
import {
	type Relation,
	SLOW_FAILOVER,
	UNSTABLE_MEMBERSHIP,
	findsRoot,
	itsRows,
	known,
	outageOfDiscovery,
	outageOrReset,
	rowsOfWeakSpot,
	rowsThatAcceptIt,
	rowsThatShowIt,
	rowsWith,
	sameRequest,
	unformedBy,
} from './relations.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {isSubset} from 'es-toolkit/array';
import {memoize} from '../../../core/memoize.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

type Questions = Finding['questions'];

export type Cause = {
	/** The answers that it bears on. */
	readonly bearsOn?: Questions;
	/** The further answers that it denies when it blocks. */
	readonly denies?: Questions;
	/** What it takes from the score (`weights.ts`), whether it is certain or open. */
	readonly weight?: number;
	/** Why no shortened list of findings may leave it out. What can stop every guest also bears on the answer on guests. */
	readonly harm?: NonNullable<Finding['harm']>;
	/** The flaws that it only repeats. It joins the finding of the gravest, unless it is graver itself. */
	readonly follows?: readonly Relation[];
	/** The flaws that are its symptoms. They join its finding, which is then as grave as they are. Of several causes, the first in the table gets them. */
	readonly explains?: readonly Relation[];
	/** How an owner accepts it as a risk: by the name of this check, or not at all. Otherwise a check that fails is accepted by its own name. */
	readonly acceptedAs?: CheckId | 'never';
	/** Whether it fails with the rows of the impact table, so that a guess which may explain those explains it too. */
	readonly failsWithRows?: true;
};

/** Guests need quorum to restart, and are reset without it. */
const BOTH: Questions = ['quorum', 'users'];

export const CATEGORIES: Readonly<Record<Category, Cause & {readonly weight: number}>> = {
	// Without quorum every guest stops; it is what the cluster is bought for.
	quorum: {weight: 0.5, denies: BOTH},
	// Two active partitions corrupt data permanently.
	'split-brain': {
		weight: 0.5,
		bearsOn: ['quorum'],
		denies: BOTH,
		harm: 'data',
		acceptedAs: 'never',
	},
	reachability: {weight: 0.3, denies: BOTH},
	redundancy: {weight: 0.2, denies: ['users']},
	// Slow rings slow every configuration write, but break a membership only far later.
	latency: {weight: 0.2, denies: ['latency']},
	// Mandatory checks judge its split brain.
	storage: {weight: 0.1, denies: ['users']},
	// How long an outage lasts matters after whether it happens.
	recovery: {weight: 0.1, denies: BOTH},
	configuration: {weight: 0.1, denies: ['users']},
};

const both = (line: ReturnType<typeof findsRoot>, more: Cause): Cause => ({
	...more,
	follows: [...line.follows, ...(more.follows ?? [])],
	explains: [...line.explains, ...(more.explains ?? [])],
});

/** A check that only reports the impact table. */
const OF_TABLE: Cause = {follows: [itsRows, 'violations', 'cluster-forms']};

const STAYS_FULL: Cause = {denies: BOTH, harm: 'every-guest'};

export const CAUSES: Readonly<Partial<Record<CauseKind, Cause>>> = {
	// What a check finds in the design, and the impact table shows.
	'required-failures-survived': {
		// The rows say which answers they deny.
		denies: [],
		follows: [
			(other, own) =>
				(isFatalFlaw(own) ? isFatalFlaw(other) : other.cause === 'unclear-failures') &&
				other.rows.length > 0,
			'cluster-forms',
		],
		// Only the check knows that rare timing makes the rows a risk, or that an import's guess makes them a question.
		explains: [(other, own) => other.cause === 'violations' && !isFatalFlaw(own)],
		failsWithRows: true,
	},
	// It fails without any fault, so no failure can add to its weight.
	'cluster-forms': {
		bearsOn: BOTH,
		weight: 100,
		explains: [(other, own) => isKnown(own) && other.rows.length > 0],
	},
	'users-reach-services': both(findsRoot('subnet'), {
		bearsOn: ['users'],
		denies: [],
		weight: 10,
		follows: ['cluster-forms', 'storage-reachable'],
	}),
	'even-votes': findsRoot('split-brain', 'votes'),
	'arbiter-independence': both(findsRoot('votes', 'qdevice-path'), {follows: [rowsOfWeakSpot]}),
	'split-brain-never': findsRoot('split-brain'),
	'storage-split-brain-never': findsRoot('diverged'),
	'redundant-ring-links': both(findsRoot('partition', 'qdevice-path'), {
		follows: [rowsThatAcceptIt],
	}),
	'fencing-reaches-lost-nodes': findsRoot('unfenced'),
	'sbd-settings': {...findsRoot('unfenced'), denies: ['users']},
	'cold-start-order': {...findsRoot('circular'), harm: 'every-guest'},
	'path-mtu': findsRoot('mtu'),
	'ha-workers-suffice': {...findsRoot('workers'), bearsOn: ['users'], denies: []},
	'monitors-odd': findsRoot('monitors'),
	'services-outlive-their-storage': {...findsRoot('storage-host'), harm: 'every-guest'},
	'disk-paths-independent': findsRoot('storage-path'),
	'services-run-once': both(findsRoot('runs-twice'), {
		follows: ['sbd-settings', 'split-brain-never'],
	}),
	'services-can-move': both(findsRoot('votes', 'pinned', 'disk-access'), {
		bearsOn: ['users'],
		follows: ['services-run-once'],
	}),
	'ceph-writes-with-one-host-down': both(findsRoot('monitors', 'copies'), {
		follows: ['ceph-keeps-two-copies', 'stretch-sites-redundant'],
	}),
	'resets-leave-a-cluster': both(
		findsRoot('split-brain', 'votes', 'partition', 'qdevice-path', 'unstable', 'unfenced'),
		{
			harm: 'every-guest',
			follows: ['cluster-forms', rowsThatShowIt],
			failsWithRows: true,
		},
	),

	// Causes in the design of what a run shows, the surest first.
	'broadcast-loops': {explains: [unformedBy('loop'), ...UNSTABLE_MEMBERSHIP]},
	'storage-reachable': {
		bearsOn: ['users'],
		follows: ['cluster-forms'],
		// If the loss of a server cuts the path to storage, the other nodes had no path except through that server.
		explains: [rowsWith(['storage-path'], failures => failures.some(id => isOfKind(id, 'server')))],
	},
	'qdevice-reachable': {bearsOn: ['quorum'], explains: [rowsWith(['qdevice-path'])]},
	'fence-loop': {bearsOn: ['quorum'], explains: [known('split-brain-never')]},
	'token-vs-stalls': both(findsRoot('unstable'), {denies: BOTH, explains: UNSTABLE_MEMBERSHIP}),
	'leases-expire': {bearsOn: ['users'], denies: [], explains: [rowsWith(['slow'])]},
	'stretch-sites-redundant': {
		explains: [
			rowsWith(['monitors', 'copies', 'storage-path'], failures =>
				failures.some(id => isOfKind(id, 'server', 'daemon')),
			),
		],
	},
	'token-vs-watchdog': {harm: 'every-guest', explains: [outageOrReset]},
	// With the other check of a silent cable, it weighs less than a cable whose every failure resets a node.
	'switching-vs-watchdog': {
		bearsOn: ['quorum'],
		weight: 0.05,
		harm: 'every-guest',
		explains: [known('resets-leave-a-cluster'), ...SLOW_FAILOVER],
	},
	'token-vs-tunnel-restart': {follows: ['switching-vs-watchdog'], explains: SLOW_FAILOVER},
	'address-vs-tunnel': {
		explains: [rowsWith(['address'], (failures, own) => isSubset(own, failures))],
	},
	'switching-vs-token': {weight: 0.05, follows: ['switching-vs-watchdog'], explains: SLOW_FAILOVER},
	'ring-mtu': {explains: [outageOfDiscovery]},
	'multicast-where-needed': {follows: ['cluster-forms'], explains: UNSTABLE_MEMBERSHIP},
	'multicast-loss': {follows: ['cluster-forms'], explains: UNSTABLE_MEMBERSHIP},
	'packet-loss': both(findsRoot('unstable'), {denies: ['quorum'], explains: UNSTABLE_MEMBERSHIP}),
	'consensus-vs-token': {denies: BOTH, explains: UNSTABLE_MEMBERSHIP},
	'latency-effects': {explains: UNSTABLE_MEMBERSHIP},
	'bonds-meet-one-switch': {explains: UNSTABLE_MEMBERSHIP},
	// A flaw beneath every corosync link leaves no way to keep quorum.
	'bond-beneath-every-link': {bearsOn: ['quorum'], harm: 'every-guest', explains: [outageOrReset]},

	// Round trips.
	'ring-latency': {
		bearsOn: ['latency'],
		explains: [
			(other, own) => own.isOpen && other.cause === 'short-ping' && other.state === 'blocks',
		],
	},
	// What a full link does to corosync rests on buffers that nobody can measure before the purchase, so the owner may take even the open risk.
	'ring-under-load': {bearsOn: ['latency'], acceptedAs: 'ring-under-load'},
	'ring-and-storage': {
		bearsOn: ['latency'],
		denies: BOTH,
		follows: ['ring-under-load'],
		explains: [(other, own) => isFatalFlaw(own) && hasCause(other, 'ring-under-load')],
	},
	'link-stays-full': STAYS_FULL,
	'link-stays-full-beyond-limit': STAYS_FULL,
	// Lost packets endanger quorum, and not the round trip.
	'lossy-detour': {denies: ['quorum']},
	'spare-links': {harm: 'hidden-dependency'},
	'slow-fallback': {bearsOn: ['latency']},
	'root-decides-latency': {bearsOn: ['latency']},
	'corosync-own-nic': {follows: ['ring-under-load', 'ring-and-storage']},
	// An owner who accepts round trips beyond the platform's limit accepts those within it.
	'misses-2ms': {
		bearsOn: ['latency'],
		weight: 0.2,
		follows: ['ring-latency'],
		acceptedAs: 'ring-latency',
	},
	'may-miss-2ms': {bearsOn: ['latency'], weight: 0.2, follows: [sameRequest]},
	'best-case-delay': {bearsOn: ['latency'], weight: 0.2},
	'doubtful-delay': {weight: 0.2},
	'short-ping': {weight: 0.2, follows: [sameRequest]},

	// Paths and links.
	'no-path': {follows: []},
	'no-path-as-corosync': {follows: ['cluster-forms']},
	'no-path-as-storage': {follows: ['storage-reachable']},
	'no-path-as-guests': {follows: ['users-reach-services']},
	'one-working-link': {follows: ['spare-links']},
	// An owner who accepts the loss of a switch has not accepted that the second link is useless.
	'links-share-port': {harm: 'hidden-dependency', follows: [rowsOfWeakSpot]},
	'links-share-part': both(findsRoot('partition', 'qdevice-path'), {
		follows: [rowsThatAcceptIt, rowsOfWeakSpot],
	}),
	// Whoever listens in takes neither quorum nor guests away.
	'ring-on-public-network': {denies: []},
	'tunnels-are-encrypted': {follows: ['ring-on-public-network']},
	'corosync-lacp-rate': {follows: ['switching-vs-watchdog', 'switching-vs-token']},
	'needs-multicast': {weight: 0.1, harm: 'hidden-dependency'},
	'no-corosync-link': {bearsOn: BOTH},
	'slow-edge-ports': {weight: 0.1},

	// Quorum and recovery.
	'single-points-of-failure': OF_TABLE,
	'quorum-through-every-single-failure': {...OF_TABLE, failsWithRows: true},
	'quorum-configuration': {denies: BOTH},
	'token-and-consensus': {follows: ['token-vs-watchdog']},
	'links-vs-token': {follows: ['token-vs-stalls']},
	'qdevice-vs-sbd': {harm: 'every-guest'},
	'fencing-race': {bearsOn: BOTH, harm: 'every-guest'},
	// No change to the votes makes up for it.
	'ha-without-fencing': {follows: []},
	'outage-after-fault': {failsWithRows: true},
	'comes-together-again': {follows: ['cluster-forms']},

	// Guests and storage. An open question about them weighs as much as a server whose failure stops all guests.
	'service-away-after-fault': {denies: ['users'], failsWithRows: true},
	'services-come-back': {
		bearsOn: ['users'],
		denies: [],
		follows: ['storage-reachable', 'violations', 'cluster-forms'],
	},
	'firewalls-take-over': {bearsOn: ['users']},
	'capacity-with-one-node-down': {bearsOn: ['users']},
	'guests-fit-in-memory': {bearsOn: ['users']},
	'storage-through-every-single-failure': {...OF_TABLE, failsWithRows: true},
	'storage-voters-apart': OF_TABLE,
	'leases-move': {denies: ['users']},
	'hung-storage-vs-watchdog': {harm: 'every-guest'},
	'ceph-osds-even': {follows: ['stretch-sites-equal', 'capacity-with-one-node-down']},
	'ceph-keeps-two-copies': {harm: 'data'},
	'failover-keeps-writes': {harm: 'data'},
	'backup-outside-cluster': {harm: 'data'},
	'shared-disks-protected': {harm: 'data'},
	'disk-timeout': {bearsOn: ['users'], weight: 0.1},
	'no-guests': {bearsOn: ['users'], weight: 1},
	'no-guest-network': {bearsOn: ['users'], weight: 1},
	'untimed-pause': {bearsOn: ['users'], weight: 1},
	'bmc-without-power': {bearsOn: ['users'], weight: 1},
	'disk-paths-given-up': {bearsOn: ['users'], weight: 1},
};

export const causeOfCheck = (check: Pick<CheckResult, 'id' | 'category' | 'flaw'>): Cause => ({
	...CATEGORIES[check.category],
	...CAUSES[check.id],
	...(check.flaw && CAUSES[check.flaw]),
});

/** Returns a flaw's line. */
export const causeOf = memoize((found: Flaw): Cause => {
	const check = checkOf(found);
	return check === undefined ? (CAUSES[found.cause] ?? {}) : causeOfCheck(check);
});
