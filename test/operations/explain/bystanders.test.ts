/** A fault is a cause only of an effect that it can produce, at a fitting time and on a fitting node. */
import test from 'ava';
import {
	boots,
	corosync,
	cutOff,
	explainFiles,
	explainLines,
	filesOf,
	HANG,
	kernel,
	type Line,
	link,
	peersLose,
	reboots,
	rejoins,
	misses,
	shutsDown,
} from './_support/cluster-log.ts';

async function causeOf(...lines: readonly Line[]) {
	const {outage, unrest} = await explainLines(lines);
	return (outage ?? unrest)?.first?.cause;
}

const crash = [...peersLose(0, 'beta'), ...boots(100, 'beta'), ...rejoins(115, 'beta')];
const cut = [...cutOff(0, 'beta'), ...rejoins(40, 'beta')];
const diskError = (second: number, disk: string) =>
	kernel(second, 'beta', `I/O error, dev ${disk}, sector 8 op 0x0:(READ)`);
const tunnelCloses = (second: number): Line => [
	second,
	'alpha',
	'tincd[4]: Closing connection with beta (10.0.0.2 port 655)',
];

test('what ended before a crash is not its cause', async t => {
	t.is(await causeOf(...reboots(-400, 'beta'), ...crash), 'machine-gone');
	const onBattery: Line = [-900, 'beta', 'upsmon[4]: UPS ups on battery'];
	t.is(await causeOf(onBattery, ...crash), 'power-out');
	t.is(
		await causeOf(onBattery, [-890, 'beta', 'upsmon[4]: UPS ups on line power'], ...crash),
		'machine-gone',
	);
});

test('a tunnel or a path MTU that fails after the node was lost is an effect', async t => {
	t.is(await causeOf(tunnelCloses(0), ...crash), 'machine-gone');
	t.is(await causeOf(tunnelCloses(2), ...cut), null);
	const shrinks = '[KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 1397 to 469';
	t.is(await causeOf(corosync(30, 'alpha', shrinks), ...cut), null);
});

test('without a loss, a fault has to fit the symptom and its nodes', async t => {
	const late = corosync(2, 'beta', '[TOTEM ] Token has not been received in 2737 ms');
	t.is(await causeOf(diskError(0, 'sdc'), late), null);
	t.is(await causeOf(kernel(0, 'beta', HANG), late), 'card-hangs');
	const linkDown = corosync(2, 'alpha', '[KNET  ] link: host: 2 link: 1 is down');
	const named = reboots(-2000, 'beta');
	t.is(await causeOf(...named, kernel(0, 'gamma', HANG), linkDown), null);
	t.is(await causeOf(...named, kernel(0, 'beta', HANG), linkDown), 'card-hangs');
});

test('connections that end with a planned reboot are no trouble', async t => {
	const lines: readonly Line[] = [
		tunnelCloses(5),
		[0, 'beta', 'corosync-qdevice[5]: Server closed connection'],
		[110, 'beta', "corosync-qdevice[5]: Can't connect to qnetd host"],
	];
	const tunnelOpens: Line = [
		95,
		'alpha',
		'tincd[4]: Connection with beta (10.0.0.2 port 655) activated',
	];
	t.is(await causeOf(...reboots(0, 'beta'), tunnelCloses(5)), 'tunnel-down');
	for (const line of lines) {
		t.like(
			await explainLines(reboots(0, 'beta'), [line, tunnelOpens]),
			{outage: null, unrest: null},
			line[2],
		);
	}
	const lasting = [100, 150, 200, 250].map((second): Line => [
		second,
		'beta',
		'corosync-qdevice[5]: Connect timeout',
	]);
	t.is(await causeOf(...reboots(0, 'beta'), ...lasting), 'device-vote-lost');
});

const monitor = (second: number, text: string): Line => [
	second,
	'alpha',
	`ceph-mon[9]: log_channel(cluster) log [WRN] : ${text}`,
];
const osdFails = monitor(
	25,
	'osd.1 failed (root=default,host=beta) (2 reporters from different host after 22 >= grace 20)',
);

test('a port explains a silent OSD only if it was in the way', async t => {
	const port = (second: number, state: 'Up' | 'Down') =>
		kernel(second, 'beta', link('eno2', state));
	const failover = kernel(0, 'beta', 'bond0: (slave eno3): making interface the new active one');
	t.is(await causeOf(port(0, 'Down'), osdFails), 'port-down');
	t.is(await causeOf(port(-60, 'Down'), port(-57, 'Up'), osdFails), null);
	t.is(await causeOf(port(0, 'Down'), failover, osdFails), null);
});

test('a disk or a task that waits for Ceph does not explain its failure', async t => {
	const hangs = (task: string) =>
		kernel(120, 'beta', `INFO: task ${task}:77 blocked for more than 120 seconds.`);
	t.is(await causeOf(diskError(10, 'rbd0'), osdFails), null);
	t.is(await causeOf(hangs('kvm'), osdFails), null);
	t.is(await causeOf(hangs('bstore_kv_sync'), osdFails), 'task-hangs');
	t.is(await causeOf(diskError(0, 'sdb'), osdFails), 'disk-error');
});

test('a crash of Ceph’s manager, or a later one, does not explain why clients waited', async t => {
	const dies = (second: number, unit: string): Line => [
		second,
		'beta',
		`systemd[1]: ceph-${unit}.service: Main process exited, code=killed, status=6/ABRT`,
	];
	const inactive = monitor(
		60,
		'Health check failed: Reduced data availability: 9 pgs inactive (PG_AVAILABILITY)',
	);
	t.is(await causeOf(dies(0, 'osd@1'), inactive), 'ceph-died');
	t.is(await causeOf(dies(0, 'mgr@beta'), inactive), null);
	t.is(await causeOf(dies(400, 'osd@1'), inactive), null);
});

test('a file system that stops is not blamed on another drive', async t => {
	const stops = kernel(5, 'beta', 'EXT4-fs (sda1): Remounting filesystem read-only');
	t.is(await causeOf(diskError(0, 'sda'), stops), 'disk-error');
	t.is(await causeOf(diskError(0, 'sdc'), stops), null);
});

test('a notice at Ceph’s level of errors is neither an alarm nor cleared', async t => {
	const osd = (text: string): Line[] => [[0, 'beta', `ceph-osd[7]: 7f6e5a2d1d40 -1 ${text}`]];
	t.like(await explainLines(osd('osd.1 9 using a new allocator')), {
		unrest: null,
		isAllClear: false,
	});
	t.not((await explainLines(osd('osd.1 9 failed to load a map'))).unrest, null);
});

test('Pacemaker has lost no quorum while it waits for its peers after a start', async t => {
	const lines = (seconds: number): Line[] => [
		[0, 'alpha', 'pacemakerd[5]:  notice: Starting Pacemaker 2.1.5'],
		[2, 'alpha', 'pacemaker-controld[6]:  warning: Quorum lost'],
		[seconds, 'alpha', 'pacemaker-controld[6]:  notice: Quorum acquired'],
	];
	t.is((await explainFiles(filesOf(lines(20)))).outage, null);
	t.not((await explainFiles(filesOf(lines(900)))).outage, null);
});

test('the SCSI result tells a lost connection from a bad disk', async t => {
	const result = (text: string) => kernel(0, 'beta', `sd 2:0:0:0: [sdc] tag#3 ${text}`);
	const disrupted = result('FAILED Result: hostbyte=DID_TRANSPORT_DISRUPTED driverbyte=DRIVER_OK');
	t.is(await causeOf(disrupted, diskError(0, 'sdc')), 'transport-failed');
	t.is(await causeOf(disrupted, diskError(0, 'sda')), 'disk-error');
	const badSector = result('Sense Key : Medium Error [current]');
	t.is(await causeOf(badSector, [0, 'beta', 'multipathd[3]: sdc: mark as failed']), 'disk-error');
	t.is(await causeOf(badSector, [0, 'beta', 'multipathd[3]: sdf: mark as failed']), 'path-down');
});

test('no path is reported as remaining if another failed after the last count', async t => {
	const lines = [
		'checker failed path 8:32 in map lun',
		'lun: remaining active paths: 1',
		'checker failed path 8:48 in map lun',
	].map((text): Line => [0, 'beta', `multipathd[3]: ${text}`]);
	t.regex(String((await explainLines(lines.slice(0, 2))).unrest?.lost), /had another path left/);
	t.regex(String((await explainLines(lines)).unrest?.lost), /do not show whether another path/);
});

test('neither an oops nor a second corosync shows that a node was lost', async t => {
	const oops = kernel(0, 'beta', 'BUG: kernel NULL pointer dereference, address: 0000000000000008');
	t.like(await explainFiles(filesOf([oops])), {outage: null, unrest: {first: {cause: 'panic'}}});
	const panic = kernel(1, 'beta', 'Kernel panic - not syncing: Fatal exception');
	t.not((await explainFiles(filesOf([oops, panic]))).outage, null);
	const second = [' starting up', 'exiting with status 18 at main.c:1590.'].map(text =>
		corosync(0, 'beta', `[MAIN  ] Corosync Cluster Engine ${text}`),
	);
	t.like(await explainLines(second), {outage: null, unrest: {first: {cause: 'start-failed'}}});
});

test('corosync’s orderly exit after a failed start is no planned stop', async t => {
	const explanation = await explainLines([
		corosync(0, 'beta', '[MAIN  ] Corosync Cluster Engine exiting normally'),
		[0, 'beta', 'systemd[1]: Dependency failed for Pacemaker High Availability Cluster Manager.'],
	]);
	t.like(explanation, {planned: {length: 0}, outage: {first: {cause: 'start-failed'}}});
});

test('of two nodes that lose each other, the one that also loses the QDevice is at fault', async t => {
	const timeout = (node: string): Line => [9, node, 'corosync-qdevice[5]: Connect timeout'];
	const lines = [...cutOff(0, 'beta', ['alpha', 'beta']), timeout('beta')];
	t.like((await explainFiles(filesOf(lines))).outage?.first, {
		pattern: 'node-network',
		nodes: ['beta'],
	});
	t.like((await explainFiles(filesOf([...lines, timeout('alpha')]))).outage?.first, {
		pattern: 'partition',
		nodes: [],
	});
});

test('a quorum that is lost after the wait for the QDevice is explained by the cut before it', async t => {
	const {outage} = await explainFiles(
		filesOf([
			...misses(0, 'alpha', [['beta'], ['alpha']]).filter(
				([, , text]) => !text.includes('primary'),
			),
			...misses(0, 'beta', [['alpha'], ['beta']]).map(([second, node, text]): Line => [
				/primary|Members\[|Completed/.test(text) ? 25 : second,
				node,
				text,
			]),
			[25, 'beta', 'corosync-qdevice[5]: Connect timeout'],
		]),
	);
	t.like(outage?.first, {pattern: 'node-network', nodes: ['beta']});
});

test('a log that begins with corosync’s start shows a death only if it is too soon for a reset', async t => {
	const firstAfter = async (seconds: number) =>
		(
			await explainFiles(
				filesOf([
					...peersLose(0, 'beta'),
					...boots(seconds, 'beta').filter(([, , text]) => text.startsWith('corosync')),
					...rejoins(seconds + 15, 'beta'),
				]),
			)
		).outage?.first;
	t.like(await firstAfter(10), {cause: 'machine-gone', certainty: 'likely', nodes: ['beta']});
	t.like(await firstAfter(200), {cause: null});
});

test('a line of the QDevice may repeat its time and level', async t => {
	t.is(
		await causeOf([0, 'beta', 'corosync-qdevice: Jun 09 14:00:00 error   Connect timeout']),
		'device-vote-lost',
	);
});

test('a log of some daemons does not show that the node ran on', async t => {
	const {outage} = await explainFiles(
		filesOf([
			[-60, 'beta', 'ceph-osd[7]: 7f6e5a2d1d40  0 load_pgs'],
			...crash.filter(([, , text]) => text.startsWith('corosync')),
		]),
	);
	t.like(outage?.first, {cause: 'machine-gone', nodes: ['beta']});
});

test('Ceph’s advice on a setting, and a monitor’s planned restart, are no incident', async t => {
	const advice = monitor(
		0,
		'Health check failed: 1 pool(s) do not have an application enabled (POOL_APP_NOT_ENABLED)',
	);
	t.like(await explainLines([advice]), {unrest: null, isAllClear: false});
	const restart: Line[] = [
		[0, 'beta', 'systemd[1]: Stopping ceph-mon@beta.service'],
		[
			9,
			'beta',
			'ceph-mon[9]: mon.beta@1(probing) e3 handle_auth_request failed to assign global_id',
		],
	];
	t.not((await explainLines(restart)).outage, null);
	t.is(
		(
			await explainLines(restart, [
				monitor(12, 'mon.alpha is new leader, mons alpha,beta,gamma in quorum'),
			])
		).outage,
		null,
	);
});

test('I/O errors before a reconnect, or on a full thin pool, are not those of a bad disk', async t => {
	const reconnects = kernel(4, 'beta', 'nvme nvme1: Successfully reconnected (1 attempt)');
	t.is(await causeOf(diskError(0, 'nvme1n1'), reconnects), 'transport-failed');
	t.is(await causeOf(diskError(0, 'nvme0n1'), reconnects), 'disk-error');
	const full = kernel(
		0,
		'beta',
		'device-mapper: thin: 252:4: switching pool to out-of-data-space (error IO) mode',
	);
	t.is(await causeOf(full, diskError(1, 'dm-7')), 'thin-pool-full');
	const stops = kernel(2, 'beta', 'EXT4-fs (dm-7): Remounting filesystem read-only');
	t.is(await causeOf(full, diskError(1, 'dm-7'), stops), 'thin-pool-full');
});

test('links that are back at once do not tell a short pause from a fault of the network', async t => {
	const ends = [
		['alpha', 2],
		['gamma', 2],
		['beta', 1],
		['beta', 3],
	] as const;
	const firstAfter = async (seconds: number) =>
		(
			await explainLines(
				reboots(-2000, 'beta'),
				ends.flatMap(([node, peer]) => [
					corosync(0, node, `[KNET  ] link: host: ${peer} link: 0 is down`),
					corosync(0, node, `[KNET  ] host: host: ${peer} has no active links`),
					corosync(seconds, node, `[KNET  ] rx: host: ${peer} link: 0 is up`),
				]),
			)
		).unrest?.first;
	t.like(await firstAfter(2), {pattern: null, nodes: ['beta']});
	t.like(await firstAfter(6), {pattern: 'node-network', nodes: ['beta']});
});

test('a token that is late during a failover does not hide that one link failed', async t => {
	const lines = [
		'[KNET  ] link: host: 2 link: 0 is down',
		'[KNET  ] host: host: 2 (passive) best link: 1 (pri: 1)',
		'[TOTEM ] Token has not been received in 2251 ms',
	];
	const {unrest} = await explainLines(lines.map(text => corosync(0, 'alpha', text)));
	t.is(unrest?.first?.pattern, 'one-link');
});

test('a complaint that the cluster lives with explains neither a crash nor a cut', async t => {
	const probe = corosync(
		1,
		'alpha',
		'[KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 1500 bytes for host 3 link 0',
	);
	const sequel = corosync(
		1,
		'alpha',
		'[KNET  ] pmtud: This can be caused by this node interface MTU too big',
	);
	t.is(await causeOf(probe, ...cut), null);
	t.like(await explainFiles(filesOf([probe, sequel])), {
		unrest: null,
		warnings: [{kind: 'mtu-differs'}],
	});
	t.is(
		await causeOf(probe, corosync(2, 'alpha', '[TOTEM ] Retransmit List: 1 2 3 4 5 6')),
		'mtu-differs',
	);
	const rejected = (second: number) =>
		corosync(second, 'alpha', '[KNET  ] rx: Packet rejected from 198.51.100.9:5405');
	t.is(await causeOf(rejected(1), ...crash), 'machine-gone');
	t.is(await causeOf(rejected(60), ...cut), null);
});

test('an interface that comes up just after corosync’s start is no fault', async t => {
	const lines = [
		...reboots(0, 'beta'),
		corosync(100, 'beta', '[TOTEM ] The network interface is down.'),
	];
	t.false((await explainLines(lines)).isAllClear);
	t.true(
		(
			await explainLines(lines, [
				corosync(102, 'beta', '[TOTEM ] The network interface [10.1.0.2] is now up.'),
			])
		).isAllClear,
	);
});

test('a QDevice that does not answer yet when the log ends after a reboot is a warning', async t => {
	const after = (text: string) =>
		explainFiles(filesOf([...reboots(0, 'beta'), [108, 'beta', `corosync-qdevice[5]: ${text}`]]));
	t.like(await after('Connect timeout'), {
		unrest: null,
		warnings: [{kind: 'device-vote-lost'}],
		isAllClear: false,
	});
	t.like(await after('Server certificate is expired'), {
		unrest: {first: {cause: 'device-vote-lost'}},
	});
});

test('a planned restart that was over does not explain the crash right after it', async t => {
	const start = (second: number) =>
		corosync(second, 'beta', '[MAIN  ] Corosync Cluster Engine  starting up');
	const {outage} = await explainFiles(
		filesOf([
			corosync(-4, 'beta', '[MAIN  ] Node was shut down by a signal'),
			start(-3),
			...rejoins(-1, 'beta'),
			...peersLose(0, 'beta'),
			start(20),
			...rejoins(22, 'beta'),
		]),
	);
	t.like(outage?.first, {cause: 'machine-gone', nodes: ['beta']});
});

test('a planned reboot that takes only seconds is no crash', async t => {
	t.like(
		await explainLines(
			[[0, 'beta', 'systemd-logind[600]: System is rebooting.']],
			shutsDown(0, 'beta').slice(1),
			boots(4, 'beta'),
			rejoins(18, 'beta'),
		),
		{outage: null, planned: {length: 1}},
	);
});
