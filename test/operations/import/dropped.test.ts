/** Whatever the files say that could change a verdict is in the design, or is named. */
import test from 'ava';
import {audit} from '../../../src/app/audit/audit.ts';
import {isPrivate} from '../../../src/operations/import/addresses.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {scoreWords} from '../../../src/report/words.ts';
import {changed, judged} from '../_support/cases.ts';
import {imported, reportsOf} from '../_support/reports.ts';

const GROVE = reportsOf('grove');

const withOutput = (command: string, ...lines: string[]) =>
	changed(GROVE, [/$/g, `\n# ${command}\n${lines.join('\n')}\n`], /alder/);

function read(files: Parameters<typeof imported>[0]) {
	const {spec} = imported(files);
	const entries = (spec.unconfirmed ?? []).filter(({kind}) => kind === 'dropped');
	return {ceph: spec.stack.ceph, dropped: entries.map(({text}) => text).join('\n')};
}

const dump = (...rows: string[]) =>
	read(withOutput('ceph config dump', 'WHO  MASK  LEVEL  OPTION  VALUE  RO', ...rows));

test('the memory of OSDs is the largest that any of them may take', t => {
	const memory = (...rows: string[]) => dump(...rows).ceph?.osd_memory_target;
	t.is(memory('osd  basic  osd_memory_target  8589934592'), '8GiB');
	t.is(
		memory('osd  basic  osd_memory_target  2G', 'osd  host:alder  basic  osd_memory_target  6Gi'),
		'6GiB',
	);
	t.is(memory('osd.3  basic  osd_memory_target  1G'), '4GiB', 'the others keep the default');
});

test('a Ceph setting is named unless it is known to be harmless', t => {
	t.like(
		dump(
			'mon  advanced  auth_allow_insecure_global_id_reclaim  false',
			'mgr  advanced  mgr/dashboard/ssl  false  *',
			'osd.0  basic  osd_mclock_max_capacity_iops_ssd  21500.000000',
			'mon  advanced  mon_osd_min_down_reporters  1',
		),
		{dropped: '', ceph: {mon_osd_min_down_reporters: 1}},
	);
	for (const key of [
		'osd_memory_target_autotune',
		'mds_cache_memory_limit',
		'ms_tcp_read_timeout',
		'mon_osd_full_ratio',
		'osd_crush_chooseleaf_type',
	]) {
		t.true(dump(`global  advanced  ${key}  3`).dropped.includes(key), key);
	}
});

const pools = (...rows: string[]) =>
	read(
		withOutput('ceph osd pool ls detail', ...rows.map((row, index) => `pool ${index + 2} ${row}`)),
	);

test('the guests’ pool gives the copies, and a weaker pool without guests does not', t => {
	const [vms, other] = ["'vms' replicated size 3 min_size", "'scratch' replicated size"];
	t.like(pools(`${vms} 1`, `${other} 3 min_size 2`).ceph, {size: 3, min_size: 1});
	t.like(pools(`${vms} 2`, `${other} 2 min_size 1`), {ceph: {size: 3, min_size: 2}, dropped: ''});
});

test('erasure coding and a CRUSH rule of its own are named', t => {
	t.regex(
		pools("'vms' replicated size 3 min_size 2 crush_rule 1").dropped,
		/vms has its own CRUSH rule/,
	);
	t.regex(pools("'vms' erasure profile p size 3 min_size 2").dropped, /vms is erasure-coded/);
	t.regex(
		read(changed(GROVE, ['\tpool vms', '$&\n\tdata-pool ec'])).dropped,
		/ec, which is probably erasure-coded/,
	);
});

test('a dispersed Gluster volume and an unknown Gluster option are named', t => {
	const volume = (type: string, layout: string, option: string) =>
		read(
			withOutput(
				'gluster volume info',
				`Volume Name: gv\nType: ${type}\nNumber of Bricks: ${layout}`,
				...['alder', 'birch', 'cedar'].map((node, index) => `Brick${index + 1}: ${node}:/b`),
				option,
			),
		).dropped;
	t.is(volume('Replicate', '1 x 3 = 3', 'performance.io-cache: off'), '');
	t.regex(
		volume('Replicate', '1 x 3 = 3', 'cluster.server-quorum-ratio: 30'),
		/server-quorum-ratio/,
	);
	t.regex(volume('Disperse', '1 x (2 + 1) = 3', ''), /erasure-coded/);
});

const NAMES = ['amber', 'basil', 'cedar'];

function status(count: number, flags: string, expected = count): string {
	const rows = NAMES.slice(0, count).map((_, index) => `0x0000000${index + 1} 1 192.0.2.1${index}`);
	return `root@amber:~# pvecm status
Name: demo
Expected votes: ${expected}
Total votes: ${count}
Quorum: 2
Flags: ${flags}
${rows.join('\n')}
`;
}

test('a pasted session keeps the names of its nodes, and names its guests', t => {
	const text = `${status(3, 'Quorate')}root@amber:~# pvecm nodes
${NAMES.map((name, index) => `${index + 1} 1 ${name}`).join('\n')}
root@amber:~# qm list
 VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID
 201 shop running 8192 32.00 1876
 202 old stopped 8192 32.00 0
root@amber:~# pct list
VMID Status Lock Name
305 running backup wiki
`;
	const files = [{name: 'session.txt', text}];
	t.deepEqual(importFiles(files).nodes, NAMES);
	t.regex(read(files).dropped, /left out.*: 201 shop and 305 wiki\./);
});

test('a flaw that no answer can cure does not wait for one', t => {
	const verdict = (text: string) => judged([{name: 'status.txt', text}]).result.verdict;
	t.is(verdict(status(3, '2Node Quorate')), 'not-ready');
	t.is(verdict(status(2, 'Quorate')), 'not-ready');
	t.is(verdict(status(2, 'Quorate', 3)), 'inconclusive', 'the third node may only be down');
});

test('a corosync.conf in several blocks is one file', t => {
	const nodes = NAMES.map(
		(name, index) => `node {\n name: ${name}\n ring0_addr: 192.0.2.1${index}\n}`,
	);
	const blocks = [
		'totem {\n token: 7000\n}',
		`nodelist {\n${nodes.join('\n')}\n}`,
		'quorum {\n provider: corosync_votequorum\n}',
	];
	const text = blocks.map(block => `## Next\n\n\`\`\`\n${block}\n\`\`\`\n`).join('\n');
	const made = imported([{name: 'wiki.md', text}]);
	t.like(made, {nodes: NAMES, spec: {stack: {corosync: {totem: {token: 7000}}}}});
	t.false(made.findings.some(({severity}) => severity === 'serious'));
});

test('a file in /etc/network that nothing sources is no configuration', t => {
	const {text} = importFiles([
		{
			name: 'etc/netplan/a.yaml',
			text: 'network:\n  ethernets:\n    eth0:\n      addresses: [192.0.2.1/24]\n',
		},
		{
			name: 'etc/network/interfaces.j2',
			text: 'auto eth7\niface eth7 inet static\n  address 10.0.0.1/24\n',
		},
	]);
	t.regex(text ?? '', /eth0/);
	t.notRegex(text ?? '', /eth7/);
});

test('of 100.0.0.0/8 only the carriers’ range is private', t => {
	t.deepEqual(['100.20.3.4', '100.64.0.1/10', 'fd00::1', '172.32.0.1'].map(isPrivate), [
		false,
		true,
		true,
		false,
	]);
});

test('the audit compares the memory of OSDs, and more of it is serious', t => {
	const taking = (size: string) =>
		withOutput(
			'ceph config dump',
			'WHO  MASK  LEVEL  OPTION  VALUE  RO',
			`osd  basic  osd_memory_target  ${size}`,
		);
	const differences = (proven: typeof GROVE, found: typeof GROVE) =>
		audit(imported(proven).text ?? '', found)?.differences;
	const what = 'osd_memory_target';
	t.deepEqual(differences(GROVE, taking('8G')), [
		{weight: 'serious', what, proven: '4 GiB', found: '8 GiB'},
	]);
	t.like(differences(taking('8G'), taking('6G')), [{weight: 'minor', what}]);
	t.deepEqual(differences(GROVE, taking('4G')), []);
});

test('a design whose open questions leave nothing to judge has no score after a run either', t => {
	const {result} = judged(GROVE);
	const run = {
		...result,
		verdict: 'inconclusive',
		engine: {...result.engine, kind: 'simulator'},
	} as const;
	t.is(scoreWords({...run, score: 0}), 'not scored');
	t.is(scoreWords({...run, score: 55}), '55 of 100');
});
