/** Lines whose meaning depends on those around them. */
import test from 'ava';
import {
	boots,
	corosync,
	explainFiles,
	explainLines,
	filesOf,
	kernel,
	type Line,
	link,
	peersLose,
	reboots,
	rejoins,
	ring,
} from './_support/cluster-log.ts';

const excerpt = (...lines: readonly Line[]) => explainFiles(filesOf(lines));

test('the last error of a daemon that dies is quoted as the reason', async t => {
	const {outage} = await excerpt(
		[0, 'alpha', "corosync[900]: corosync: totemsrp.c:99: f: Assertion `a < b' failed."],
		[0, 'alpha', 'systemd[1]: corosync.service: Main process exited, code=killed, status=6/ABRT'],
	);
	t.like(outage?.first, {cause: 'daemon-died', quote: {line: 1}});
	t.regex(outage?.first?.text ?? '', /after this error: .*Assertion `a < b' failed\.$/);
});

test('a daemon that systemd kills during a shutdown has not crashed', async t => {
	const {outage, unrest, planned} = await explainLines(reboots(0, 'gamma'), [
		[
			3,
			'gamma',
			'systemd[1]: pve-cluster.service: Main process exited, code=killed, status=9/KILL',
		],
		[3, 'gamma', "systemd[1]: pve-cluster.service: Failed with result 'signal'."],
	]);
	t.deepEqual([outage, unrest, planned.length], [null, null, 1]);
});

test('a hardware error that the next boot reports belongs to the crash', async t => {
	const {outage} = await explainLines(
		peersLose(0, 'gamma'),
		boots(120, 'gamma'),
		rejoins(135, 'gamma'),
		[
			kernel(
				120,
				'gamma',
				'mce: [Hardware Error]: CPU 3: Machine Check: 0 Bank 5: bea0000000000108',
			),
		],
	);
	t.like(outage?.first, {cause: 'hardware-error', nodes: ['gamma']});
});

test('a clock that jumps is the cause, not the long loop that it makes the HA manager report', async t => {
	const step = (second: number): Line => [
		second,
		'gamma',
		'chronyd[5]: System clock was stepped by 600.2 seconds',
	];
	const {outage} = await excerpt(
		step(0),
		[1, 'gamma', 'watchdog-mux[7]: client watchdog expired - disable watchdog updates'],
		[2, 'gamma', 'pve-ha-lrm[8]: loop take too long (606 seconds)'],
	);
	t.like(outage, {first: {cause: 'clock-stepped'}, runnersUp: {length: 0}});
	t.like(await explainLines(reboots(0, 'gamma'), [step(100)]), {outage: null, unrest: null});
});

test('a link that fails while another carries on is no lost node', async t => {
	const down = (node: string, peer: number, link: number) =>
		corosync(0, node, `[KNET  ] link: host: ${peer} link: ${link} is down`);
	const {unrest} = await explainLines([
		down('alpha', 2, 1),
		down('alpha', 3, 1),
		down('beta', 1, 1),
		down('gamma', 1, 1),
	]);
	t.like(unrest?.first, {pattern: 'one-link', nodes: ['alpha']});
	const chosen = corosync(0, 'alpha', '[KNET  ] host: host: 2 (passive) best link: 1 (pri: 1)');
	t.is((await explainLines([down('alpha', 2, 0), chosen])).unrest?.first?.pattern, 'one-link');
	t.is((await explainLines([down('alpha', 2, 0)])).unrest?.first?.pattern, 'one-link');
	const last = corosync(0, 'alpha', '[KNET  ] host: host: 2 has no active links');
	t.is((await explainLines([down('alpha', 2, 0), last])).unrest?.first?.pattern, null);
	const late = await excerpt(down('alpha', 2, 0), ...rejoins(90, 'beta'));
	t.is(late.unrest?.first?.pattern, null);
	t.is((await excerpt(down('alpha', 2, 1))).unrest?.first?.pattern, null);
});

test('two nodes that fence each other each had quorum', async t => {
	const fences = (node: string, peer: string): Line[] => [
		[0, node, `pacemaker-controld[5]: notice: Node ${peer} state is now lost`],
		[1, node, `pacemaker-schedulerd[6]: warning: Scheduling node ${peer} for fencing`],
	];
	const {outage} = await excerpt(...fences('alpha', 'beta'), ...fences('beta', 'alpha'));
	t.regex(outage?.lost[0] ?? '', /^Two parts of the cluster had quorum/);
	t.regex(outage?.nextTime.join() ?? '', /fence race/);
});

const refused = (second: number): Line => [
	second,
	'gamma',
	"pvescheduler[20]: jobs: cfs-lock 'file-jobs_cfg' error: no quorum!",
];

test('jobs that fail for want of quorum show an outage for as long as they fail', async t => {
	const {outage} = await explainLines([refused(0), refused(60), refused(120)]);
	t.is((outage?.toMs ?? 0) - (outage?.fromMs ?? 0), 180_000);
	const atBoot = await explainLines([
		refused(0),
		[20, 'gamma', 'pmxcfs[800]: [status] notice: node has quorum'],
	]);
	t.is(atBoot.outage, null);
});

test('a port that is gone after a boot is why the node stays alone', async t => {
	const {outage} = await excerpt(
		[0, 'gamma', 'networking[700]: error: vmbr0: bridge port enp3s0 does not exist'],
		corosync(1, 'gamma', '[KNET  ] host: host: 1 (passive) best link: 0 (pri: 1)'),
		corosync(1, 'gamma', '[KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)'),
		...ring(8, 'gamma', {members: ['gamma'], joined: ['gamma']}),
		refused(60),
	);
	t.like(outage?.first, {cause: 'port-missing', nodes: ['gamma']});
});

test('an indented time of day is no line number', async t => {
	const {logs} = await explainFiles({
		'post.txt': [
			"   06:35:54 pve-ha-crm[9]: node 'beta': state changed from 'online' => 'unknown'",
		],
	});
	t.is(logs.since, 'midnight');
});

test('a resource agent’s error is quoted as the reason of its resource’s failure', async t => {
	const {unrest} = await excerpt(
		[0, 'alpha', "Filesystem(data)[812]: ERROR: Couldn't unmount /srv, giving up!"],
		[1, 'beta', 'pacemaker-schedulerd[6]: warning: Processing failed stop of data on alpha: error'],
	);
	t.like(unrest?.first, {cause: 'resource-failed', nodes: ['alpha'], quote: {file: 'alpha.log'}});
	t.regex(unrest?.first?.text ?? '', /after this error: Couldn't unmount \/srv/);
});

test('a resource that fails does not explain a faulty ring', async t => {
	const {unrest} = await excerpt(
		[0, 'alpha', 'pengine[6]: warning: Processing failed monitor of web on alpha: unknown error'],
		corosync(15, 'alpha', '[TOTEM ] Marking ringid 0 interface 10.0.0.1 FAULTY'),
		[60, 'alpha', 'crmd[5]: notice: State transition S_IDLE -> S_POLICY_ENGINE'],
	);
	t.like(unrest?.first, {cause: null, pattern: 'one-link'});
});

test('a log of warnings alone does not make a crash of a reboot', async t => {
	const {outage, unrest} = await explainFiles({
		'gamma.log': [
			'Jun 09 14:00:00 gamma pmxcfs[800]: [quorum] crit: quorum_dispatch failed: 2',
			'-- Boot 0f3a --',
			'Jun 09 14:01:40 gamma corosync[900]:   [WD    ] Watchdog not enabled by configuration',
		],
	});
	for (const first of [outage?.first, unrest?.first]) {
		t.not(first?.cause, 'machine-gone');
		t.not(first?.certainty, 'sure');
	}
});

test('a start that fails within its second keeps the node out', async t => {
	const {outage} = await excerpt(
		corosync(0, 'alpha', '[MAIN  ] Corosync Cluster Engine  starting up'),
		corosync(0, 'alpha', '[MAIN  ] parse error in config: No interfaces defined'),
	);
	t.like(outage?.first, {cause: 'settings-refused', nodes: ['alpha']});
});

test('a stamp of an unknown form does not hide the node’s name', async t => {
	const {logs} = await explainFiles({
		'post.txt': ['09/06/2026 14:00 beta corosync[9]: [KNET  ] link: host: 1 link: 0 is down'],
	});
	t.deepEqual(
		logs.members.filter(({hasLog}) => hasLog).map(({name}) => name),
		['beta'],
	);
});

test('a line keeps its date behind the mark of a link, a quote or code', async t => {
	for (const mark of '[>`"') {
		const {logs} = await explainFiles({
			'post.txt': [`${mark}Jun 09 14:00:00 beta kernel: igb 0000:01:00.0 eno1: NIC Link is Down`],
		});
		t.is(logs.since, 'epoch', mark);
	}
});

test('a fence agent’s error is quoted', async t => {
	const {unrest} = await excerpt([0, 'alpha', '/fence_ipmilan: Failed: Unable to connect']);
	t.regex(unrest?.first?.text ?? '', /fence_ipmilan: Failed: Unable to connect/);
});

test('of two long absences, the longer is explained', async t => {
	const away = (from: number, to: number) => [...peersLose(from, 'gamma'), ...rejoins(to, 'gamma')];
	const {outage} = await explainLines(away(4000, 8000), away(10_000, 20_000));
	t.is((outage?.toMs ?? 0) - (outage?.fromMs ?? 0), 9_992_000);
});

test('one link is not reported to have failed alone where the other fails much later', async t => {
	const flaps = Array.from({length: 150}, (_, index) => [
		corosync(20 * index, 'alpha', '[KNET  ] link: host: 2 link: 1 is down'),
		corosync(20 * index + 1, 'alpha', '[KNET  ] rx: host: 2 link: 1 is up'),
	]).flat();
	t.is((await explainLines(flaps)).unrest?.first?.pattern, 'one-link');
	const other = corosync(3100, 'alpha', '[KNET  ] link: host: 2 link: 0 is down');
	t.not((await explainLines(flaps, [other])).unrest?.first?.pattern, 'one-link');
});

test('hundreds of flaps of a port do not crowd out a cause that weighs less', async t => {
	const flaps = Array.from({length: 300}, (_, index) => [
		corosync(10 * index, 'alpha', '[KNET  ] link: host: 2 link: 0 is down'),
		kernel(10 * index + 2, 'alpha', link('eno4', 'Down')),
		kernel(10 * index + 4, 'alpha', link('eno4', 'Up')),
	]).flat();
	const {unrest} = await explainLines(flaps, [
		corosync(0, 'alpha', '[KNET  ] pmtud: Aborting PMTUD process: Too many attempts.'),
	]);
	t.is(unrest?.first?.cause, 'mtu-differs');
});
