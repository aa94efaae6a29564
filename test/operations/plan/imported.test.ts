/** Plans for designs that `import` wrote: what such a design cannot know, and what follows from a change by itself. */
import test from 'ava';
import {importFiles} from '../../../src/app/library.ts';
import {plan, type PlanOptions} from '../../../src/app/plan/plan.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import type {InputFile} from '../../../src/operations/import/import.ts';
import {cluster, forecast, sectionText, titlesOf} from './_support/clusters.ts';
import {type Office, officeReports} from './_support/office-reports.ts';
import {reportsOf} from './_support/reports.ts';

const draftOf = (files: readonly InputFile[]): string =>
	importFiles(files, {switches: '1', purpose: 'home-ha'}).text ?? '';

const designOf = (office: Office): string =>
	draftOf(officeReports(office)).replaceAll(/^ {2}- kind:/gm, '  - confirmed: true\n    kind:');

const asked = (office: Office, options: PlanOptions) =>
	forecast(designOf(office), {...options, reports: officeReports(office)});

const ON_NFS = {
	nodes: 3,
	guests: [
		{on: 1, storage: 'nas'},
		{on: 2, storage: 'local-zfs'},
	],
} as const;

test('a storage server may be any guest that does not keep its disks there', async t => {
	const isDoubted = async (options: PlanOptions) =>
		((await asked(ON_NFS, options)).onlyIf ?? '').includes('server storage is not a guest');
	t.true(await isDoubted({stop: 'pve2'}));
	t.true(await isDoubted({rolling: 'nodes'}));
	t.true(await isDoubted({shutdown: true}));
	t.false(await isDoubted({stop: 'pve1'}));
	t.false(await isDoubted({stop: 'pve3'}));
});

test('with the state read, a recorded defect is a condition of the yes', async t => {
	const design = designOf(ON_NFS).replace(
		'unconfirmed:\n',
		'$&  - {kind: conflict, text: bond0 has no LACP partner., confirmed: true}\n',
	);
	const planned = await forecast(design, {stop: 'pve1', reports: officeReports(ON_NFS)});
	t.is(planned.answer, 'yes');
	t.regex(planned.onlyIf ?? '', /defects/);
});

test('once a guest is named as the storage server, its node may not stop', async t => {
	const design = designOf(ON_NFS).replace('vm2: {', 'vm2: {machine: storage, ');
	t.is((await forecast(design, {stop: 'pve2'})).answer, 'no');
});

test('two nodes with one link get a yes while the QDevice votes, if it is no guest', async t => {
	const pair = {nodes: 2, guests: [{on: 2, storage: 'local-zfs'}]} as const;
	const planned = await asked({...pair, qdevice: 'votes'}, {stop: 'pve2'});
	t.is(planned.answer, 'yes');
	t.regex(planned.onlyIf ?? '', /qdevice is not a guest of pve2/);
	t.is((await asked({...pair, qdevice: 'votes'}, {rolling: 'nodes'})).answer, 'yes');
	t.is((await asked({...pair, qdevice: 'silent'}, {stop: 'pve2'})).answer, 'no');
});

test('a member’s only cable works, also without that member’s report', async t => {
	const reports = officeReports(ON_NFS).slice(1, 2);
	t.is((await forecast(designOf(ON_NFS), {stop: 'pve2', reports})).answer, 'yes');
});

const withCephLines = (status: string, more = ''): readonly InputFile[] =>
	reportsOf({nodes: 3}).map(({name, text}) => ({
		name,
		text: text.replace(/ {4}mgr: .*\n/, `$&    ${status}\n`) + more,
	}));

const MDS_ON_NODE2 = '\n# cat /etc/ceph/ceph.conf\n[mds.node2]\n\thost = node2\n';

for (const [status, more, stop, expected] of [
	['mds: 1/1 daemons up', MDS_ON_NODE2, 'node2', /^cannot-tell: CephFS/],
	['mds: 1/1 daemons up', MDS_ON_NODE2, 'node1', /^yes: .*CephFS/],
	['mds: 1/1 daemons up', '', 'node1', /^cannot-tell: CephFS/],
	['mds: 1/1 daemons up, 2 standby', '', 'node2', /^yes: .*CephFS/],
	['mds: cephfs:1 {0=node2=up:active} 1 up:standby', '', 'node2', /^yes: .*CephFS/],
	['rgw: 2 daemons active (1 hosts, 1 zones)', '', 'node2', /^cannot-tell: .*object gateway/],
	['rgw: 3 daemons active (3 hosts, 1 zones)', '', 'node2', /^yes: .*object gateway/],
	['rbd-mirror: 1 daemon active (1 hosts)', '', 'node2', /^cannot-tell: .*rbd-mirror/],
] as const) {
	test(`Ceph’s \`${status}\`${more === '' ? '' : ' on node2'} gives no plain yes to a stop of ${stop}`, async t => {
		const planned = await forecast(cluster({nodes: 3}), {
			stop,
			reports: withCephLines(status, more),
		});
		t.regex(`${planned.answer}: ${planned.onlyIf ?? planned.reason}`, expected);
	});
}

test('the design remembers a CephFS without a standby, and a plan names it after it was confirmed', async t => {
	const files = officeReports({nodes: 3, guests: []}).map(({name, text}) => ({
		name,
		text: `${text}\n# ceph status\n  services:\n    mon: 3 daemons, quorum pve1,pve2,pve3\n    mds: 1/1 daemons up\n`,
	}));
	const design = draftOf(files);
	const entries = loadNetwork(design, 'design.yaml').unconfirmed;
	t.like(
		entries.find(({text}) => text.includes('CephFS')),
		{kind: 'dropped', worstCase: false},
	);
	const confirmed = design.replaceAll(/^ {2}- kind:/gm, '  - confirmed: true\n    kind:');
	t.regex(sectionText(await forecast(confirmed, {stop: 'pve2'}), 'left-out'), /CephFS/);
});

const shop = (on: number, replica?: number) =>
	[{on, storage: 'local-zfs', ...(replica !== undefined && {replica})}] as const;

const CHANGES: readonly (readonly [string, Office, Office])[] = [
	[
		'a client of a share leaves',
		{nodes: 4, guests: [{on: 4, storage: 'nas'}]},
		{nodes: 3, guests: [{on: 1, storage: 'nas'}]},
	],
	['an empty node joins', ON_NFS, {...ON_NFS, nodes: 4}],
	['a link takes a spare NIC', ON_NFS, {...ON_NFS, links: 2}],
	['a link leaves a spare NIC', {...ON_NFS, links: 2}, ON_NFS],
	['a guest moves to its replica', {nodes: 4, guests: shop(4, 1)}, {nodes: 3, guests: shop(1, 2)}],
	[
		'a guest moves beside its replica',
		{nodes: 4, guests: shop(4, 1)},
		{nodes: 3, guests: shop(2, 1)},
	],
	['a guest loses its replica', {nodes: 4, guests: shop(1, 4)}, {nodes: 3, guests: shop(1)}],
];

for (const [what, before, after] of CHANGES) {
	test(`all is planned when ${what}`, async t => {
		const planned = await plan(designOf(before), {to: designOf(after), simulate: false});
		t.deepEqual([planned.answer, sectionText(planned, 'not-planned')], ['yes', '']);
		t.regex(titlesOf(planned).join(), /link|pve4/);
		t.notRegex(titlesOf(planned).join(), /Move storage/);
	});
}

test('a replica that moves between two nodes that stay is not planned, and the guest’s move still is', async t => {
	const planned = await forecast(designOf({nodes: 4, guests: shop(4, 1)}), {
		to: designOf({nodes: 3, guests: shop(2, 3)}),
	});
	t.is(planned.answer, 'cannot-tell');
	t.deepEqual(sectionText(planned, 'not-planned').match(/`.*?`/g), [
		'`services.vm1.replication.to`',
	]);
});
