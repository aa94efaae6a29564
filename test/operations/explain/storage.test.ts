/** Lost storage is an outage, a lost path is trouble, and neither is blamed on a disk. */
import test from 'ava';
import {explanationText} from '../../../src/report/explanation/document.ts';
import {
	boots,
	explainFiles,
	explainLines,
	kernel,
	type Line,
	link,
	peersLose,
	reboots,
	rejoins,
	ZERO_MS,
} from './_support/cluster-log.ts';

const at = (second: number) => ZERO_MS + second * 1000;
const probe = (second: number, node = 'beta'): Line => [
	second,
	node,
	"pvestatd[40]: storage 'tank' is not online",
];
const nfs = (second: number, words: string, node = 'beta') =>
	kernel(second, node, `nfs: server 192.0.2.5 ${words}`);
const nfsOutage = (node = 'beta') => [
	nfs(180, 'not responding, still trying', node),
	nfs(900, 'OK', node),
];
const sessionLost = [
	kernel(0, 'beta', ' connection2:0: detected conn error (1022)'),
	kernel(120, 'beta', ' session2: session recovery timed out after 120 secs'),
	kernel(120, 'beta', 'I/O error, dev sdc, sector 8 op 0x1:(WRITE)'),
];

test('an NFS server that is away is an outage until it answers, with its time before its cause', async t => {
	const explanation = await explainLines([probe(0), probe(130), probe(260)], nfsOutage());
	t.like(explanation.outage, {
		fromMs: at(0),
		toMs: at(900),
		first: {cause: 'storage-away', nodes: ['beta']},
	});
	t.regex(
		explanationText(explanation, {width: 200, colour: false, next: []}),
		/Lost\n +From 14:00:00 to 14:15:00:[^]*192\.0\.2\.5 for 12 min[^]*The first thing/,
	);
});

test('nodes that lose a storage together are pointed to what they share', async t => {
	const {outage} = await explainLines(nfsOutage('alpha'), nfsOutage('beta'));
	t.deepEqual(outage?.first?.nodes, ['alpha', 'beta']);
	t.regex(outage?.first?.where ?? '', /what they share/);
});

test('one failed probe and a backup server that is off are trouble, and no outage', async t => {
	const backup = (second: number): Line => [
		second,
		'beta',
		"pvestatd[40]: pbs: error fetching datastores - 500 Can't connect to 192.0.2.9:8007 (No route to host)",
	];
	for (const lines of [[probe(0)], [backup(0), backup(10), backup(20)]]) {
		t.like(await explainLines(lines), {outage: null, isAllClear: false, unrest: {fromMs: at(0)}});
	}
});

test('a port is blamed for lost storage only if it was down at that time', async t => {
	const causeWith = async (downSecond: number, upSecond: number) => {
		const port = [
			kernel(downSecond, 'beta', link('eno2', 'Down')),
			kernel(upSecond, 'beta', link('eno2', 'Up')),
		];
		return (await explainLines(port, nfsOutage())).outage?.first;
	};
	t.like(await causeWith(0, 890), {cause: 'port-down', certainty: 'sure', atMs: at(0)});
	t.like(await causeWith(100, 104), {cause: 'storage-away'});
	t.like(await causeWith(100, 2000), {cause: 'storage-away'});
});

test('errors after a lost session are not blamed on a disk, also where the node is then reset', async t => {
	const {outage} = await explainLines(sessionLost);
	t.like(outage, {fromMs: at(0), first: {cause: 'path-down'}, besides: []});
	t.notRegex(String(outage?.nextTime), /smartctl/);
	const reset = await explainLines(
		sessionLost,
		[[180, 'beta', 'watchdog-mux[5]: client watchdog expired - disable watchdog updates']],
		peersLose(190, 'beta'),
		boots(300, 'beta'),
		rejoins(315, 'beta'),
	);
	t.is(reset.outage?.first?.cause, 'path-down');
	t.regex(String(reset.outage?.lost), /reset by the HA watchdog.*iSCSI session 2/);
});

test('a storage that returns and is lost again within a second stays lost', async t => {
	const paths = (second: number, count: number): Line => [
		second,
		'beta',
		`multipathd[7]: vms: remaining active paths: ${count}`,
	];
	const {outage} = await explainLines([
		paths(0, 1),
		paths(0, 0),
		paths(20, 1),
		paths(20, 0),
		paths(50, 1),
	]);
	t.like(outage, {fromMs: at(0), toMs: at(50)});
});

test('a file system that stops is an outage, and its disk is the cause', async t => {
	const {outage} = await explainLines([
		kernel(0, 'beta', 'critical medium error, dev sda, sector 8'),
		kernel(2, 'beta', 'EXT4-fs (dm-1): Remounting filesystem read-only'),
	]);
	t.like(outage?.first, {cause: 'disk-error', atMs: at(0)});
});

test('sessions that end with a logout or a reboot are no trouble', async t => {
	const ended = (second: number) =>
		kernel(second, 'beta', ' connection2:0: detected conn error (1020)');
	const logout: Line = [
		0,
		'beta',
		'iscsid[6]: Connection2:0 to [target: iqn.a, portal: 192.0.2.5,3260] through [iface: default] is shutdown.',
	];
	t.like(await explainLines([ended(0), logout]), {outage: null, unrest: null});
	t.like(await explainLines(reboots(0, 'beta'), [ended(1), probe(102), probe(112)]), {
		outage: null,
		unrest: null,
	});
});

test('a storage outage at another time than a lost node is listed', async t => {
	const {otherOutages} = await explainLines(
		peersLose(-2000, 'gamma'),
		rejoins(-1900, 'gamma'),
		nfsOutage(),
	);
	t.like(otherOutages, [{fromMs: at(180), toMs: at(900)}]);
});

test('the log of a task names its error', async t => {
	const lines = [
		"2026-06-09 14:00:00 starting migration of VM 100 to node 'beta'",
		"TASK ERROR: storage 'tank' does not exist",
	];
	const {unrest} = await explainFiles({'task.txt': lines});
	t.regex(unrest?.first?.text ?? '', /storage 'tank' does not exist/);
	t.like(await explainFiles({'task.txt': ['TASK OK']}), {
		outage: null,
		unrest: null,
		isAllClear: false,
	});
});

test('a medium error is not blamed on a local disk, because a LUN reports it in the same words', async t => {
	const {unrest} = await explainLines([
		kernel(0, 'beta', 'critical medium error, dev sdg, sector 8'),
	]);
	t.regex(unrest?.first?.text ?? '', /disk or LUN sdg/);
	t.regex(unrest?.nextTime.join() ?? '', /lsblk -S.*storage server/);
});

test('DRBD’s lost quorum is an outage, unless the resource was taken down', async t => {
	const disconnected = (state: string) =>
		explainLines([
			kernel(
				0,
				'beta',
				`drbd r0 alpha: conn( Connected -> ${state} ) peer( Secondary -> Unknown )`,
			),
			kernel(0, 'beta', 'drbd r0/0 drbd1: quorum( yes -> no )'),
			kernel(300, 'beta', 'drbd r0/0 drbd1: quorum( no -> yes )'),
		]);
	const {outage} = await disconnected('NetworkFailure');
	t.like(outage, {fromMs: at(0), toMs: at(300)});
	t.regex(outage?.first?.text ?? '', /no quorum for the DRBD resource r0/);
	t.like(await disconnected('Disconnecting'), {outage: null, unrest: null});
});

test('only a DRBD node that shows no second peer is advised to add a third node', async t => {
	const losing = (...peers: readonly string[]) =>
		explainLines([
			...peers.map(peer => kernel(0, 'beta', `drbd r0 ${peer}: PingAck did not arrive in time.`)),
			kernel(1, 'beta', 'drbd r0/0 drbd1: quorum( yes -> no )'),
		]);
	const [onePeer, twoPeers] = [await losing('alpha'), await losing('gamma', 'alpha')];
	t.regex(onePeer.outage?.nextTime.join() ?? '', /diskless third node/);
	t.notRegex(twoPeers.outage?.nextTime.join() ?? '', /diskless third node/);
	t.regex(twoPeers.outage?.first?.text ?? '', /lost its connection to alpha and gamma; then/);
	t.is(twoPeers.logs.members.length, 3);
});

test('a reservation conflict is not blamed on the disk', async t => {
	const {outage} = await explainLines([
		kernel(0, 'beta', 'sd 3:0:0:1: reservation conflict'),
		kernel(0, 'beta', 'I/O error, dev sdb, sector 8'),
		kernel(1, 'beta', 'EXT4-fs (sdb): Remounting filesystem read-only'),
	]);
	t.is(outage?.first?.cause, 'reservation-conflict');
});

test('a lost path is blamed on the lost link, and not on the reset that follows it', async t => {
	const {unrest} = await explainLines([
		kernel(0, 'beta', 'e1000: eno2 NIC Link is Down'),
		kernel(0, 'beta', 'e1000 0000:00:09.0 eno2: Reset adapter'),
		kernel(5, 'beta', ' connection2:0: detected conn error (1022)'),
	]);
	t.is(unrest?.first?.cause, 'port-down');
});

test('a lost DRBD peer is trouble', async t => {
	const {unrest} = await explainLines([
		kernel(0, 'beta', 'drbd r0 alpha: conn( Connected -> Timeout )'),
	]);
	t.regex(unrest?.lost.join(' ') ?? '', /lost its connection to a peer of r0/);
});
