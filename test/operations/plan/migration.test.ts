/** Each migration is a condition, and the obstacles that were read are named. The refusals are those of qemu-server and pve-container. */
import {execFileSync} from 'node:child_process';
import test from 'ava';
import {plan, type PlanOptions} from '../../../src/app/plan/plan.ts';
import {READ_SCRIPT} from '../../../src/operations/collect/read-script.ts';
import type {Plan} from '../../../src/operations/plan/plan.types.ts';
import {cluster, commandsOf, forecast, sectionText, titlesOf} from './_support/clusters.ts';
import {reportsOf, withGuest} from './_support/reports.ts';

const three = cluster({nodes: 3});

const stop = (lines: string, more = {}, options: PlanOptions = {stop: 'node1'}) =>
	forecast(three, {...options, reports: withGuest(lines, more)});

/** What becomes of vm1. */
function outcomeOf(planned: Plan): string {
	if (planned.answer !== 'yes') return `${planned.answer}: ${planned.reason}`;
	const shutdown = planned.steps.find(({title}) => title === 'Shut down vm1');
	if (shutdown !== undefined) return `shut down: ${shutdown.text ?? ''}`;
	if (planned.onlyIf?.includes('vm1') !== true) return 'promised';
	const obstacles = sectionText(planned, 'migrations').match(/^vm1 .*/gm);
	return obstacles === null ? 'asked' : `only if: ${obstacles.join(' ')}`;
}

const ORDINARY = `agent: 1\nbios: ovmf\nboot: order=scsi0\ncpu: x86-64-v2-AES\nefidisk0: pool:vm-101-disk-1,size=1M
ide0: local-zfs:vm-101-cloudinit,media=cdrom\nide2: none,media=cdrom\nserial0: socket\nusb0: spice,usb3=1\nvga: qxl
scsi0: pool:base-900-disk-0/vm-101-disk-0,size=32G\nscsi1: /dev/mapper/lun,shared=1\n[special:cloudinit]\nname: old`;

const SNAPSHOT = 'parent: a\nscsi1: local-zfs:vm-101-disk-1,size=1G';
const ROOTFS = 'rootfs: pool:vm-101-disk-0,size=8G';
const AMD = 'AuthenticAMD EPYC';

for (const [what, lines, expected, more] of [
	['ordinary settings', ORDINARY, /^asked$/],
	['an unknown key', 'quantum0: on', /^asked$/],
	['raw options', 'args: -device x', /^only if: .*`args`/],
	['a wrapped line', 'ide2: pool:iso/a.iso,\nmedia=cdrom', /^asked$/],
	['an unseen storage', 'ide2: nas:iso/a.iso,media=cdrom', /^asked$/],
	['a shared snapshot', 'parent: a\n[a]\nscsi0: pool:vm-101-disk-0', /^asked$/],
	['a local snapshot', `${SNAPSHOT}\n[a]\n${SNAPSHOT}`, /^shut down: .*scsi1 has a snapshot/],
	['a snapshot in `qm config`', SNAPSHOT, /^shut down: .*scsi1 has a snapshot/],
	['an ISO in a snapshot', '[a]\nide2: local:iso/a.iso,media=cdrom', /^shut down: .*of a snapshot/],
	['a pending ISO', '[PENDING]\nide2: local:iso/a.iso,media=cdrom', /^shut down: .*ISO/],
	['an ISO as a disk', 'ide0: local:iso/a.img,cache=unsafe', /^shut down: .*not own/],
	['another guest’s disk', 'scsi1: local-zfs:vm-102-disk-0', /^shut down: .*not own/],
	['a linked clone', 'scsi1: local-zfs:base-900-disk-0/vm-101-disk-0', /^shut down: .*clone/],
	['a mapped PCI device', 'hostpci0: mapping=gpu,pcie=1', /^only if: .*`hostpci0`/],
	['a VNC clipboard', 'vga: std,clipboard=vnc', /^only if: .*`vga`/],
	[
		'the default CPU type and another vendor',
		'cpu: x86-64-v2-AES',
		/^only if: .*AuthenticAMD and GenuineIntel/,
		{processors: [AMD, AMD]},
	],
	[
		'no CPU type and another vendor',
		'cores: 2',
		/^only if: .*AuthenticAMD/,
		{processors: ['GenuineIntel Xeon', AMD]},
	],
	['a container and another vendor', ROOTFS, /^asked$/, {processors: [AMD, AMD]}],
	['encrypted memory', 'amd-sev: type=std', /^shut down: .*`amd-sev`/],
	['an unused disk on one node', 'unused0: tank:vm-101-disk-0', /^no: .*unused0 .*tank/],
	['a small local disk', 'scsi1: local-zfs:vm-101-disk-1,size=10G', /^asked$/],
	['a large one', 'scsi1: local-zfs:vm-101-disk-1,size=500G', /^cannot-tell: .*are free there/],
	['the same processor', 'cpu: host', /^asked$/],
	['another vendor', 'cpu: host', /^shut down: .*AuthenticAMD/, {processors: [AMD, AMD]}],
	[
		'another vendor on one node',
		'cpu: cputype=host,flags=+aes',
		/^(no|cannot-tell): .*node3, but .*AuthenticAMD/,
		{processors: ['GenuineIntel Xeon', AMD]},
	],
	[
		'another generation',
		'cpu: x86-64-v3',
		/^only if: .*Xeon and Atom/,
		{processors: ['GenuineIntel Atom', 'GenuineIntel Xeon']},
	],
	['unread processors', 'cpu: host', /^asked$/, {processors: []}],
	['a plain container', `${ROOTFS}\nfeatures: nesting=1`, /^asked$/],
	['a raw LXC key', `${ROOTFS}\nlxc.idmap = u 0 1000 1`, /^only if: .*`lxc.idmap`/],
	['a bind mount', `${ROOTFS}\nmp0: mp=/data,volume=/mnt/data`, /^shut down: .*mp0/],
	['a container’s ZFS snapshot', `${ROOTFS}\n[a]\nmp0: local-zfs:subvol-101-disk-1`, /^asked$/],
	['one in a folder', `${ROOTFS}\n[a]\nmp0: local:101/vm-101-disk-1.raw`, /^shut down: .*snapshot/],
] as const) {
	test(`the plan for a guest with ${what}`, async t => {
		t.regex(outcomeOf(await stop(lines, more)), expected);
	});
}

test('every migration is a condition, which is put to Proxmox VE before anything moves', async t => {
	const without = (nodes: number, server: string) =>
		cluster({nodes, hasCeph: false, services: `{vm1: {server: ${server}}}`});
	for (const planned of [
		await stop(ORDINARY),
		await forecast(three, {stop: 'node1'}),
		await forecast(three, {rolling: 'nodes'}),
		await forecast(without(4, 'node4'), {to: without(3, 'node1')}),
	]) {
		t.regex(`${planned.answer} ${planned.onlyIf ?? ''}`, /^yes vm1/);
		const [health, query] = planned.steps;
		t.deepEqual([health?.commands, query?.commands], [[], []]);
		t.regex(
			query?.check.commands[0]?.lines[0] ?? '',
			/pvesh get "\/nodes\/node\d\/qemu\/\$id\/migrate"/,
		);
	}
	t.is((await forecast(three, {stop: 'node1-ring1'})).onlyIf, undefined);
});

test('containers are asked about from Proxmox VE 9 on', async t => {
	const services = '{dns: {server: node1, kind: container, storage: ceph}}';
	const queryOf = async (release: 8 | 9) =>
		(
			await forecast(cluster({nodes: 3, release, services}), {stop: 'node1'})
		).steps[1]?.check.commands[0]?.lines.join() ?? '';
	t.regex(await queryOf(9), /lxc\/\$id\/migrate.*pct config/);
	t.notRegex(await queryOf(8), /pvesh/);
});

test('different versions are named, also when the guest has to come back to the older one', async t => {
	const outcomeWith = async (sourceText: string, others: string) => {
		const reports = withGuest('cores: 2').map(({name, text}, index) => ({
			name,
			text: `${text}\n# pveversion --verbose\npve-qemu-kvm: ${index === 0 ? sourceText : others}\n`,
		}));
		return outcomeOf(await forecast(three, {stop: 'node1', reports}));
	};
	t.is(await outcomeWith('10.0.2-4', '10.0.2-4'), 'asked');
	t.regex(await outcomeWith('10.0.2-4', '9.2.0-7'), /^only if: .*older.* 9\.2\.0-7 .* 10\.0\.2-4/);
	t.regex(await outcomeWith('9.2.0-7', '10.0.2-4'), /^only if: .*newer.* 10\.0\.2-4 .* 9\.2\.0-7/);
});

test('a guest on a local disk is offered a migration, unless a rule or a device is against it', async t => {
	const isOffered = async (guest: string, options: PlanOptions = {}) => {
		const design = cluster({nodes: 3, services: `{vm1: {server: node1, ${guest}}}`});
		const {steps} = await forecast(design, {stop: 'node1', ...options});
		return steps.some(({text = ''}) => text.includes('--with-local-disks'));
	};
	t.true(await isOffered('memory: 4GB'));
	t.true(await isOffered('highlyAvailable: true'));
	t.false(await isOffered('highlyAvailable: true, group: [node1]'));
	t.false(await isOffered('memory: 4GB', {reports: withGuest('hostpci0: 01:00')}));
});

test('no step migrates a guest against a rule that keeps it apart', async t => {
	const ha = 'storage: ceph, highlyAvailable: true';
	const apart = `{web1: {server: node1, ${ha}, apartFrom: [web2, web3]}, web2: {server: node2, ${ha}, apartFrom: [web3]}, web3: {server: node3, ${ha}}}`;
	const planned = await forecast(cluster({nodes: 3, services: apart}), {stop: 'node3'});
	t.is(planned.answer, 'no');
	t.regex(sectionText(planned, 'remedy'), /^Shut web3 down/);
	t.regex(commandsOf(planned)[0] ?? '', /^qm shutdown /);
	t.notRegex(commandsOf(planned).join(), /qm migrate/);
});

test('a migration by hand goes to the replica that the rules allow, however much room the other has', async t => {
	const services = `{db: {server: node1, highlyAvailable: true, replication: {to: [node2, node3]}, apartFrom: [spare]},
  spare: {server: node2, highlyAvailable: true, memory: 1GB, storage: ceph}, big: {server: node3, memory: 40GB}}`;
	const planned = await forecast(cluster({nodes: 4, services}), {stop: 'node1'});
	t.regex(commandsOf(planned)[0] ?? '', /^qm migrate .* node3 /);
});

test('a change lifts a rule before it puts two guests on one node', async t => {
	const design = (nodes: number, rest: string) =>
		cluster({
			nodes,
			services: `{a: {server: node1, storage: ceph, highlyAvailable: true}, b: {storage: ceph, highlyAvailable: true, ${rest}}}`,
		});
	const planned = await forecast(design(4, 'server: node4, apartFrom: [a]'), {
		to: design(3, 'server: node1'),
	});
	t.regex(titlesOf(planned).join(), /Lift the HA rules that keep b apart,Evacuate node4/);
});

test('an answer that is no yes has no condition', async t => {
	const reports = withGuest('args: x').map(({name, text}) => ({
		name,
		text: `${text}\n# date -R\nTue, 04 Mar 2025 09:12:41 +0100\n`,
	}));
	const planned = await forecast(three, {stop: 'node1', reports});
	t.deepEqual([planned.answer, planned.onlyIf], ['cannot-tell', undefined]);
});

test('what `--ssh` sends of a guest gives the same answer as its whole file', async t => {
	const [filter = ''] = /^guest\(\) .*$/m.exec(READ_SCRIPT.text) ?? [];
	for (const lines of [ORDINARY, 'args: x', 'virtiofs0: a', 'cpu: host', `[a]\n${SNAPSHOT}`]) {
		const sent = execFileSync('sh', ['-c', `${filter}; guest`], {
			input: `${lines}\n`,
			encoding: 'utf8',
		});
		const more = {processors: [AMD, AMD]};
		t.is(outcomeOf(await stop(sent, more)), outcomeOf(await stop(lines, more)), lines);
	}
});

test('a node is not emptied for good of a guest that cannot migrate', async t => {
	const design = (last: number, server: string) =>
		cluster({nodes: last, hasCeph: false, services: `{vm4: {server: ${server}}}`});
	const removed = (line: string) =>
		forecast(design(4, 'node4'), {
			to: design(3, 'node1'),
			reports: reportsOf({nodes: 4, without: /ceph|ha-manager|10[123].conf/}).map(
				({name, text}) => ({name, text: text.replace('name: vm4', `$&\n${line}`)}),
			),
		});
	t.regex((await removed('hostpci0: 01:00')).reason, /^vm4 .*`hostpci0`/);
	const {steps} = await removed('cores: 2');
	t.regex(steps.map(({title}) => title).join(), /Check that vm4 can migrate,Evacuate node4/);
});

test('a replicated container that the HA manager moves loses no writes', async t => {
	const services =
		'{web: {server: node1, kind: container, highlyAvailable: true, group: [node1, node2], replication: {to: [node2]}}}';
	const design = cluster({nodes: 3, hasCeph: false, services});
	t.like(await plan(design, {stop: 'node1', simulate: true}), {
		answer: 'yes',
		evidence: 'simulated',
	});
});

test('a release without `disarm-ha` gets the commands that it has', async t => {
	const shutdown = async (versions: string) =>
		commandsOf(
			await forecast(three, {
				shutdown: true,
				reports: reportsOf({nodes: 3}).map(({name, text}) => ({
					name,
					text: `${text}\n# pveversion --verbose\n${versions}\n`,
				})),
			}),
		).join();
	t.regex(await shutdown('pve-manager: 9.0.10'), /systemctl stop pve-ha-lrm/);
	t.notRegex(await shutdown('pve-manager: 9.1.1\npve-ha-manager: 5.0.8'), /disarm-ha/);
	t.regex(await shutdown('pve-manager: 9.1.9\npve-ha-manager: 5.1.3'), /disarm-ha/);
});

test('an inconsistent placement group needs a repair, not patience', async t => {
	const placementGroups = ['127 active+clean', '1 active+clean+inconsistent'];
	const planned = await forecast(three, {
		stop: 'node1',
		reports: reportsOf({nodes: 3, placementGroups}),
	});
	t.is(planned.answer, 'no');
	t.regex(sectionText(planned, 'remedy'), /ceph pg repair/);
});
