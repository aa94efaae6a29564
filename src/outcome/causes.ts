/** The closed list of causes, by the root that a repair has to address. */
import type {Cause} from './cause.types.ts';

/** Failures with the same root form one finding, with one remedy. A root that explains others comes first. */
const KINDS_BY_ROOT = {
	votes: ['too-few-votes', 'site-votes', 'boots-with-too-few-votes'],
	'split-brain': ['two-quorums', 'two-quorums-apart', 'overlap', 'fenced-together'],
	partition: [
		'nodes-cut-off',
		'partitioned',
		'partly-connected',
		'awaits-fence',
		'until-repair',
		'all-reset',
		'outvoted',
		'watchdog',
		'fenced',
		'reset-with-node',
		'stopped-without-quorum',
		'outdated',
	],
	'qdevice-path': ['qdevice-unreachable'],
	unstable: ['membership-flaps', 'does-not-form'],
	monitors: ['too-few-monitors'],
	copies: ['too-few-copies', 'too-few-reporters'],
	'storage-host': ['store-hosts-lost', 'no-witness'],
	diverged: ['copies-diverge'],
	mtu: ['mtu'],
	'storage-side': ['sites-disagree'],
	'storage-path': ['store-unreachable', 'store-lost', 'no-disk-path', 'writes-fail', 'lease-lost'],
	'runs-twice': ['runs-twice'],
	unfenced: ['unfenced', 'sbd-disk-lost', 'sbd-resets-survivor'],
	pinned: ['pinned', 'pinned-to-disk', 'too-wide'],
	'group-lost': ['group-lost'],
	'disk-access': ['no-disk'],
	'not-restarted': [
		'local-disk',
		'no-ha',
		'not-started',
		'no-node-left',
		'no-quorum',
		'node-frozen',
		'fault',
	],
	affinity: ['kept-apart'],
	memory: ['no-memory', 'too-large'],
	workers: ['no-worker'],
	subnet: ['other-subnet'],
	users: [
		'server-down',
		'no-switch',
		'no-link',
		'vlan-split',
		'network-split',
		'peer-link',
		'no-path',
		'no-gateway',
		'gateway-cut-off',
		'is-gateway',
		'users-down',
		'runs-nowhere',
		'no-answer',
		'address-stays',
	],
	address: ['no-holder', 'two-holders', 'two-gateways', 'gateway-per-side', 'holder-cut-off'],
	'wait-for-all': ['waits-for-all'],
	circular: ['guest-needs-quorum', 'voter-lost-with-host', 'guest-needs-store'],
	slow: [
		'node-lost',
		'restarted',
		'address-moves',
		'store-pauses',
		'lease-expires',
		'new-membership',
	],
} as const satisfies Record<string, readonly Cause['kind'][]>;

export type RootCause = keyof typeof KINDS_BY_ROOT;

export const ROOT_CAUSES = Object.keys(KINDS_BY_ROOT) as [RootCause, ...RootCause[]];

/** The compiler refuses a kind that the list above lacks. */
const ROOTS: Readonly<Record<Cause['kind'], RootCause>> = Object.fromEntries(
	ROOT_CAUSES.flatMap(root => KINDS_BY_ROOT[root].map(kind => [kind, root])),
) as Record<(typeof KINDS_BY_ROOT)[RootCause][number], RootCause>;

export const CAUSE_KINDS = Object.keys(ROOTS) as [Cause['kind'], ...Cause['kind'][]];

export const rootOf = ({kind}: Pick<Cause, 'kind'>): RootCause => ROOTS[kind];

/** Whether the guest went down with its node, and nothing tries to start it. */
export const isLeftWithNode = ({kind}: Cause): boolean => kind === 'local-disk' || kind === 'no-ha';
