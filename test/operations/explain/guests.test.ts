/** A guest that dies is lost, and the lines of a healthy night are routine. */
import test from 'ava';
import {isHarmlessLine} from '../../../src/engines/logs/words/index.ts';
import {
	boots,
	corosync,
	cutOff,
	explainFiles,
	explainLines,
	filesOf,
	kernel,
	type Line,
	reboots,
	rejoins,
} from './_support/cluster-log.ts';

const beta = (second: number, text: string): Line => [second, 'beta', text];

const OOM_KILL = [
	kernel(
		0,
		'beta',
		'oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/qemu.slice/102.scope,task=kvm,pid=41',
	),
	kernel(0, 'beta', 'Out of memory: Killed process 41 (kvm) total-vm:35651584kB'),
	beta(1, 'systemd[1]: 102.scope: A process of this unit has been killed by the OOM killer.'),
	beta(1, "systemd[1]: 102.scope: Failed with result 'oom-kill'."),
];
const CLEANUP = beta(3, 'qmeventd[99]: Starting cleanup for 102');
const STOP = [beta(2, 'systemd[1]: 102.scope: Deactivated successfully.'), CLEANUP];

/** The guests' numbers in each line about a loss. */
async function lossesIn(...lines: readonly (readonly Line[])[]) {
	const {outage} = await explainLines(...lines);
	return (
		outage && {
			cause: outage.first?.cause,
			guests: outage.lost.map(line => line.match(/\b1\d\d\b/g)?.join() ?? ''),
		}
	);
}

test('a VM that is killed for memory is lost once, whichever lines tell of it', async t => {
	for (const lines of [OOM_KILL, ...OOM_KILL.map(line => [line])]) {
		t.deepEqual(await lossesIn(lines, [CLEANUP]), {cause: 'out-of-memory', guests: ['102']});
	}
	const second = beta(5, "systemd[1]: 103.scope: Failed with result 'oom-kill'.");
	t.like(await lossesIn(OOM_KILL, [second]), {guests: ['102', '103']});
});

test('a lost guest does not hide what corosync noticed', async t => {
	const late = corosync(-5, 'beta', '[TOTEM ] Token has not been received in 2737 ms');
	t.like(await lossesIn(OOM_KILL, [late]), {guests: ['102', '']});
});

test('a crash of QEMU belongs to the VM that then ends', async t => {
	for (const text of [
		'kernel: kvm[41]: segfault at 0 ip 0000557d sp 00007ffc error 4 in libc.so.6[7f10+155000]',
		'kernel: CPU 0/KVM[44]: segfault at 8 ip 0000557d sp 00007ffc error 4',
		'kernel: traps: kvm[41] general protection fault ip:557d sp:7ffc error:0',
		"QEMU[41]: kvm: ../block/io.c:2847: bdrv_co_flush: Assertion `ret == 0' failed.",
		'QEMU[41]: KVM: entry failed, hardware error 0x80000021',
	]) {
		t.deepEqual(
			await lossesIn([beta(0, text)], STOP),
			{cause: 'guest-killed', guests: ['102']},
			text,
		);
		t.deepEqual(await lossesIn([beta(0, text)]), {cause: 'guest-killed', guests: ['']}, text);
		const other = beta(9, 'qmeventd[99]: Starting cleanup for 103');
		t.like(await lossesIn([beta(0, text), other], STOP), {guests: ['102,103']}, text);
	}
});

test('an orderly stop is no loss, and a container is lost only with its first process', async t => {
	t.is(await lossesIn(STOP), null);
	const killed = (where: string) => [
		kernel(0, 'beta', `oom-kill:task_memcg=/lxc/105/ns/${where},pid=7`),
	];
	t.is(await lossesIn(killed('system.slice/mysql.service,task=mysqld')), null);
	t.like(await lossesIn(killed('init.scope,task=systemd')), {guests: ['105']});
});

test('an outage of the cluster comes first, and a guest that died at another time is listed', async t => {
	const {outage, otherOutages} = await explainLines(
		OOM_KILL,
		cutOff(2000, 'gamma'),
		rejoins(2100, 'gamma'),
	);
	t.not(outage?.first?.cause, 'out-of-memory');
	t.like(otherOutages, [{fromMs: otherOutages[0]?.toMs}]);
	t.regex(otherOutages[0]?.text ?? '', /102/);
});

test('log rotation, a slow status update and a boot are routine', async t => {
	const routine = [
		beta(
			0,
			'ceph-mon[5]: 2026-06-09T14:00:00.1+0000 7a31c5e006c0 -1 mon.beta@1(peon) e3 *** Got Signal Hangup ***',
		),
		beta(9, 'pvestatd[6]: status update time (7.312 seconds)'),
	];
	t.true((await explainLines(routine)).isAllClear);
	t.false(
		(await explainLines([beta(9, 'pvestatd[6]: status update time (312.007 seconds)')])).isAllClear,
	);
	const {logs, unrest} = await explainLines(reboots(0, 'beta'), [
		beta(98, "pmxcfs[800]: [quorum] crit: can't initialize service"),
	]);
	t.is(unrest, null);
	t.like(
		logs.programs.find(({name}) => name === 'pmxcfs'),
		{unknownCount: 0},
	);
});

test('the HA manager’s line about a guest on a lost node is understood, and is never an all-clear', async t => {
	const {isAllClear, outage, logs} = await explainLines([
		beta(0, "pve-ha-crm[7]: service 'vm:100': state changed from 'started' to 'fence'"),
	]);
	t.deepEqual([isAllClear, outage], [false, null]);
	t.true(logs.programs.every(({unknownCount}) => unknownCount === 0));
});

test('an unfiltered journal is not asked for again', async t => {
	const nodes = ['alpha', 'beta', 'gamma'];
	const rest = (node: string): Line[] => [
		kernel(-900, node, 'audit: backlog limit'),
		[-900, node, 'systemd[1]: Starting logrotate.service - Rotate log files...'],
	];
	const outage = [...cutOff(0, 'gamma'), ...rejoins(100, 'gamma')];
	t.is((await explainLines(outage, nodes.flatMap(rest))).fetch, undefined);
	t.like((await explainLines(outage, ['alpha', 'beta'].flatMap(rest))).fetch, {on: 'gamma'});
	const short = await explainFiles(filesOf(boots(0, 'beta')));
	t.like(short.fetch, {isUnfiltered: true});
});

test('a failover names the node on which the guest restarted, and all its lines are understood', async t => {
	const master = (second: number, text: string): Line => [
		second,
		'alpha',
		`pve-ha-crm[7]: ${text}`,
	];
	const explanation = await explainLines(cutOff(0, 'gamma'), [
		master(70, "node 'gamma': state changed from 'unknown' => 'fence'"),
		master(130, "fencing: acknowledged - got agent lock for node 'gamma'"),
		master(130, "node 'gamma': state changed from 'fence' => 'unknown'"),
		master(130, "recover service 'vm:102' from fenced node 'gamma' to node 'beta'"),
	]);
	t.regex(JSON.stringify(explanation), /started vm:102 on beta/);
	t.true(isHarmlessLine('pve-ha-crm', "node 'gamma': state changed from 'fence' => 'unknown'"));
});
