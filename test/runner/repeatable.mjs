/**
 * The tests that may pass at a second try after any failure, each with the reason why a stall of the host can end it although it is
 * right. Their labs have to have recorded that stall. A test that fails for a race does not belong here: fix the race. Nor does one
 * that expects a verdict: it calls `noteIfInconclusive` (test/_support/inconclusive.ts), so that a wrong verdict always stands.
 */

/** @type {readonly {reason: string, files: readonly string[]}[]} */
export const REPEATABLE = [
	{
		reason:
			'it pastes commands that have timeouts of their own, and run without real-time priority',
		files: [
			'live/export',
			'live/rehearsal-addresses',
			'live/rehearsal-ceph',
			'live/rehearsal-links',
			'live/rehearsal-nodes',
			'live/rehearsal-pcs',
			'live/rehearsal-pcs-changes',
		],
	},
	{
		reason:
			'storage daemons and Pacemaker have no real-time priority, so a stall looks like a failure',
		files: [
			'contract/ceph',
			'contract/pacemaker',
			'live/ceph',
			'live/company',
			'live/gluster',
			'live/gluster-leases',
			'live/iscsi',
			'live/leases',
			'live/pacemaker',
		],
	},
	{
		reason:
			'Open vSwitch gives up its real-time priority on a starved host, and then misses its timers',
		files: [
			'live/bfd',
			'live/bonds',
			'live/loops',
			'live/mlag',
			'live/snooping',
			'live/spanning-tree',
		],
	},
	{
		reason: 'it judges measured round trips, losses or rates, which a stall changes',
		files: [
			'live/acceptance',
			'live/full-line',
			'live/hidden-delays',
			'live/import',
			'live/lan-faults',
		],
	},
	{
		reason: 'its services have no real-time priority, and have to answer within a set time',
		files: [
			'live/attached',
			'live/compose',
			'live/library',
			'live/pipelines',
			'live/service-example',
			'live/service-faults',
		],
	},
];

/**
 * These repeat only the runs in which the host stalled, and do so themselves: the whole file would take too long.
 *
 * @type {typeof REPEATABLE}
 */
export const REPEATING_THEMSELVES = [
	{
		reason: 'a daemon that the host held up does not do what the simulated one does',
		files: ['contract/agreement'],
	},
];

/** Returns why this file, such as `test/live/ceph.test.ts`, is on the list, or `undefined` if it is not. */
export function reasonIn(list, file) {
	return list.find(({files}) => files.some(name => file === `test/${name}.test.ts`))?.reason;
}
