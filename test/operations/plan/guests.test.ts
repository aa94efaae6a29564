/** What reports say of guests, their targets and their own age, and the commands that follow from it. */
import test from 'ava';
import {planText} from '../../../src/cli/plan/plan-text.ts';
import {renderPlan} from '../../../src/operations/plan/render/index.ts';
import type {PlanOptions} from '../../../src/app/plan/plan.ts';
import {cluster, commandsOf, forecast, sectionText, titlesOf} from './_support/clusters.ts';
import {reportsOf} from './_support/reports.ts';

const three = cluster({nodes: 3});

/** Stops node1, whose guest is vm1, after an edit of every report. */
function stopAfter(
	[from, to]: readonly [string | RegExp, string],
	options: PlanOptions = {stop: 'node1'},
) {
	const reports = reportsOf({nodes: 3}).map(({name, text}) => ({
		name,
		text: text.replace(from, to),
	}));
	return forecast(three, {...options, reports});
}

const withSetting = (line: string) => ['name: vm1\n', `name: vm1\n${line}\n`] as const;
const withOutput = (command: string, output: string) =>
	[/$/, `\n# ${command}\n${output}\n`] as const;

for (const line of [
	'hostpci0: 0000:01:00.0',
	'usb0: mapping=dongle',
	'serial0: /dev/ttyS0',
	'virtiofs0: share',
	'ide2: cdrom,media=cdrom',
	'usb0: host=1234:5678',
	'ide2: local:iso/debian.iso,media=cdrom',
	'scsi1: /dev/disk/by-id/ata-one',
]) {
	test(`a guest with \`${line}\` is shut down by its VMID`, async t => {
		const planned = await stopAfter(withSetting(line));
		t.true(sectionText(planned, 'cost').includes(line.replace(/:.*/, '')));
		t.is(commandsOf(planned)[0], 'qm shutdown 101 --timeout 1800');
	});
}

test('a guest that HA ignores is migrated by hand, with its local disks', async t => {
	const planned = await stopAfter(['(node1, started)', '(node1, ignored)']);
	const [first = '', second = ''] = commandsOf(planned);
	t.regex(first, /node-maintenance enable node1$/);
	t.regex(second, /^qm migrate 101 node\d --online --with-local-disks$/);
});

const NODES = [1, 2, 3].map(
	n => `- node: node${n}\n  maxcpu: 8\n  maxmem: 64000000000\n  mem: 63000000000`,
);

for (const [what, edit, expected] of [
	['a backup’s lock', withSetting('lock: backup'), /^no: vm1 is locked \(backup\)/],
	[
		'a full pool',
		['  services:', '    health: HEALTH_ERR\n    1 pool(s) full\n  services:'],
		/^no: Ceph takes no writes/,
	],
	['a frozen guest', ['(node1, started)', '(node1, freeze)'], /^no: .*vm:101 \(freeze\)/],
	[
		'a guest that only `qm list` shows',
		withOutput('qm list', 'VMID NAME STATUS MEM(MB)\n777 new running 1024'),
		/^cannot-tell: node1 also runs 777/,
	],
	['a paused Ceph', ['  data:', '    flags pauserd,pausewr\n  data:'], /^no: .*the flag `pause`/],
	[
		'a dead HA master',
		['master node1 (active', 'master node1 (old timestamp - dead?'],
		/^no: the HA master/,
	],
	[
		'dead managers on the targets',
		[/(lrm node[23]) \(active/g, '$1 (old timestamp - dead?'],
		/^no: HA guests would go to node\d/,
	],
	[
		'full targets',
		withOutput('pvesh get /cluster/resources --type node', NODES.join('\n')),
		/^cannot-tell: .*free there now/,
	],
	[
		'a storage that the targets lack',
		[
			/name: vm1\n([^]*)$/,
			'name: vm1\nscsi0: fast:vm-101-disk-0\n$1\n# cat /etc/pve/storage.cfg\nrbd: fast\n\tcontent images\n\tnodes node1\n',
		],
		/^no: vm1 would go to node\d, but storage.cfg limits fast/,
	],
] as const) {
	test(`${what} gives no yes`, async t => {
		const {answer, reason} = await stopAfter(edit);
		t.regex(`${answer}: ${reason}`, expected);
	});
}

test('a nearly full OSD and the flag noout take no yes away, and Ceph’s only manager is named', async t => {
	const planned = await stopAfter(['  data:', '    flags noout\n    1 nearfull osd(s)\n  data:']);
	t.is(planned.answer, 'yes');
	t.regex(sectionText(planned, 'cost'), /no manager other than that on node1/);
});

test('a report says yes for an hour', async t => {
	const dated = withOutput('date -R', 'Tue, 04 Mar 2025 09:12:41 +0100');
	const at = (time: string) => stopAfter(dated, {stop: 'node1', now: new Date(time)});
	t.like(await at('2025-03-04T09:10Z'), {answer: 'yes', readAt: '2025-03-04 09:12 +0100'});
	t.like(await at('2025-03-04T09:15Z'), {answer: 'cannot-tell'});
});

test('a state of unknown age gives no plain yes', async t => {
	const now = new Date('2025-03-04T09:00Z');
	const dated = (time: string) => withOutput('date -R', `Tue, 04 Mar 2025 ${time} +0000`);
	const zoneless = ['Nodes: ', 'Date:             Mon Mar  3 23:00:00 2025\nNodes: '] as const;
	t.is((await stopAfter(dated('08:59:00'), {stop: 'node1-ring1', now})).onlyIf, undefined);
	for (const edit of [['', ''], zoneless, dated('11:00:00')] as const) {
		const planned = await stopAfter(edit, {stop: 'node1-ring1', now});
		t.like(planned, {answer: 'yes', onlyIf: 'the reports are current'});
		t.regex(planText(planned, 100), /^Yes, but only if the reports are current: /);
		t.regex(await renderPlan(planned, 'html'), /class="verdict unknown"><p[^>]*>Yes, but only if/);
	}
});

test('a shutdown arms a frozen HA first', async t => {
	const planned = await stopAfter(['fencing armed', 'fencing disarmed'], {shutdown: true});
	t.deepEqual(
		titlesOf(planned).filter(title => /arm HA|all guests/i.test(title)),
		['Arm HA', 'Shut down all guests', 'Disarm HA', 'Arm HA'],
	);
});

test('a shutdown waits while HA guests lack memory', async t => {
	const services =
		'{vm1..3: {server: node1..3, storage: ceph, highlyAvailable: true, memory: 40GB}}';
	const planned = await forecast(cluster({nodes: 3, services}), {shutdown: true, down: 'node3'});
	t.regex(`${planned.answer}: ${planned.reason}`, /^no: memory is too short for vm3/);
});

test('a guest that the manager would send to a node without its replica gets a way out', async t => {
	const services = '{web: {server: node1, highlyAvailable: true, replication: {to: [node2]}}}';
	const planned = await forecast(cluster({nodes: 3, hasCeph: false, services}), {stop: 'node1'});
	t.is(planned.answer, 'no');
	t.regex(planned.reason, /Migrate web to node2 by hand first/);
	t.regex(commandsOf(planned).join(), /qm migrate .* node2 --online.*node-maintenance enable/);
});

test('before Proxmox VE 7, HA guests are migrated one by one', async t => {
	const commands = commandsOf(
		await forecast(three.replace('ve-9', 've-6'), {stop: 'node1'}),
	).join();
	t.regex(commands, /qm migrate/);
	t.notRegex(commands, /node-maintenance/);
});

test('two guests cannot share a VMID', async t => {
	const design = cluster({nodes: 3, services: '{vm1..2: {server: node1, vmid: 100}}'});
	await t.throwsAsync(forecast(design, {stop: 'node1'}), {message: /both have the VMID 100/});
});

test('a yes without the configuration of a guest that has to move names it', async t => {
	const reports = reportsOf({nodes: 3, without: /101\.conf/});
	const asked = (options: PlanOptions) => forecast(three, {...options, reports});
	const planned = await asked({stop: 'node1'});
	t.regex(sectionText(planned, 'migrations'), /vm1 was not read/);
	t.regex(sectionText(await asked({rolling: 'nodes'}), 'migrations'), /of vm1 was not read/);
	t.notRegex(sectionText(await asked({stop: 'node2'}), 'migrations'), /not read/);
});
