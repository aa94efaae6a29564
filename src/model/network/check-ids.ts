import * as z from 'zod';

/** The ids of all checks in alphabetical order, so that the compiler refuses a reference to one that does not exist. */
export const CHECK_IDS = [
	'address-held-once',
	'address-vs-tunnel',
	'arbiter-independence',
	'backup-outside-cluster',
	'bfd-is-heard',
	'bonds-meet-one-switch',
	'broadcast-loops',
	'capacity-with-one-node-down',
	'ceph-keeps-two-copies',
	'ceph-osds-even',
	'ceph-writes-with-one-host-down',
	'cluster-forms',
	'cold-start-order',
	'comes-together-again',
	'consensus-vs-token',
	'corosync-bond-mode',
	'corosync-lacp-rate',
	'corosync-own-nic',
	'disk-paths-independent',
	'disks-fit',
	'even-votes',
	'failover-keeps-writes',
	'features-supported',
	'fencing-race',
	'fencing-reaches-lost-nodes',
	'figures-after-failure',
	'firewalls-take-over',
	'guests-fit-in-memory',
	'ha-rules-valid',
	'hung-storage-vs-watchdog',
	'import-confirmed',
	'jobs-finish-in-time',
	'latency-effects',
	'lease-held-once',
	'leases-move',
	'links-vs-token',
	'mac-addresses-fit',
	'monitors-odd',
	'multicast-loss',
	'multicast-where-needed',
	'network-before-cluster',
	'nodeid-order',
	'spanning-tree-root',
	'outage-after-fault',
	'packet-loss',
	'path-mtu',
	'qdevice-reachable',
	'qdevice-vs-sbd',
	'quorum-configuration',
	'quorum-through-every-single-failure',
	'redundant-ring-links',
	'release-supported',
	'repaired-cable-used',
	'required-failures-survived',
	'resets-leave-a-cluster',
	'resolved-names',
	'ring-and-storage',
	'ring-jitter',
	'ring-latency',
	'spare-links',
	'ring-mtu',
	'ring-on-public-network',
	'ring-under-load',
	'sbd-settings',
	'service-away-after-fault',
	'services-can-move',
	'services-come-back',
	'services-outlive-their-storage',
	'services-run-once',
	'shared-disks-protected',
	'shutdowns-proceed',
	'single-points-of-failure',
	'split-brain-never',
	'storage-latency',
	'storage-loss',
	'storage-rate',
	'storage-reachable',
	'storage-split-brain-never',
	'storage-through-every-single-failure',
	'storage-voters-apart',
	'stretch-sites-equal',
	'stretch-sites-redundant',
	'subnets-kept-apart',
	'switching-vs-token',
	'switching-vs-watchdog',
	'token-and-consensus',
	'token-vs-stalls',
	'token-vs-tunnel-restart',
	'token-vs-watchdog',
	'tunnels-are-encrypted',
	'users-reach-services',
] as const;

/** Tells Ringproof's own source from users' programs: the compiler leaves its member out of the published declarations (`stripInternal`). */
type Source = {
	/** @internal */
	readonly isRingproof: true;
};

type OtherId = 'isRingproof' extends keyof Source ? never : string;

/**
 * Ringproof's own source can name only the checks that exist. In users' programs an id is a plain string, so that they can look one up in a
 * map or a set, and narrow it by comparing.
 */
// oxlint-disable-next-line typescript/no-redundant-type-constituents -- It is `never` only here.
export type CheckId = (typeof CHECK_IDS)[number] | OtherId;

export const isCheckId = (id: string): id is CheckId => CHECK_IDS.some(known => known === id);

/** A check's id in a stored result. It is read as any text, because another release may have other checks. */
export const checkIdSchema = z.string() as z.ZodType as z.ZodType<CheckId>;

/** Whether a list of ids, such as a finding's `checks`, has this check. */
export const hasCheck = (ids: readonly string[], id: CheckId): boolean => ids.includes(id);
