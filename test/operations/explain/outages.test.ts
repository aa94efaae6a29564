/** What counts as an outage, and which one is explained. */
import test from 'ava';
import {explanationText} from '../../../src/report/explanation/document.ts';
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
	NODES,
	peersLose,
	reboots,
	rejoins,
	ring,
	shutsDown,
	ZERO_MS,
} from './_support/cluster-log.ts';

const DAY = 86_400;
const week = NODES.flatMap((node, index) => reboots(index * 2 * DAY, node));

test('a healthy night says so', async t => {
	t.like(await explainLines(), {outage: null, unrest: null, planned: [], open: []});
});

for (const [filter, pattern] of Object.entries({
	'the whole journal': /./,
	'corosync’s lines alone': /^corosync/,
})) {
	test(`orderly reboots are planned, by ${filter}`, async t => {
		const {outage, unrest, planned} = await explainFiles(
			filesOf(week.filter(([, , text]) => pattern.test(text))),
		);
		t.deepEqual([outage, unrest], [null, null]);
		t.deepEqual(
			planned.map(({fromMs, toMs}) => toMs - fromMs),
			[105_000, 105_000, 105_000],
		);
	});
}

test('a peer that says goodbye is planned in one node’s log, also without the line of corosync 3.1', async t => {
	const lines = reboots(0, 'beta').filter(
		([, node, text]) => node === 'alpha' && !text.includes('sysadmin'),
	);
	const {outage, planned} = await explainFiles(filesOf(lines));
	t.is(outage, null);
	t.is(planned.length, 1);
});

test('a reset ranks before a longer drop-out, and both before planned reboots', async t => {
	const {outage, otherOutages} = await explainLines(
		week,
		[...cutOff(-2000, 'alpha'), ...rejoins(-1400, 'alpha')],
		[...peersLose(1000, 'gamma'), ...boots(1100, 'gamma'), ...rejoins(1115, 'gamma')],
	);
	t.like(outage?.first, {cause: 'machine-gone', nodes: ['gamma']});
	t.deepEqual(
		otherOutages.map(({text}) => text),
		['alpha out of the cluster for 9 min 52 s'],
	);
});

for (const [how, absence] of Object.entries({
	off: shutsDown(-3000, 'gamma'),
	'cut off': cutOff(-3000, 'gamma'),
})) {
	test(`a node that has long been ${how} does not hide what cost quorum`, async t => {
		const {outage} = await explainLines(
			absence,
			[kernel(0, 'beta', HANG)],
			cutOff(0, 'beta', ['alpha', 'beta']),
		);
		t.like(outage?.first, {cause: 'card-hangs', nodes: ['beta']});
		t.regex(outage?.lost.join() ?? '', /whole cluster was without quorum.*gamma had been/);
	});
}

test('a node that fails to return from a planned reboot has a cause of its own', async t => {
	const {outage, planned} = await explainLines(reboots(0, 'gamma'), [
		corosync(
			105,
			'gamma',
			'[CMAP  ] Received config version (5) is different than my config version (4)! Exiting',
		),
		corosync(105, 'gamma', '[SERV  ] Unloading all Corosync service engines.'),
		...['alpha', 'beta'].flatMap(node =>
			ring(106, node, {members: ['alpha', 'beta'], left: ['gamma'], isOrderly: true}),
		),
	]);
	t.like(outage?.first, {cause: 'settings-refused', nodes: ['gamma']});
	t.is(planned.length, 1);
});

test('so has one that fails to return from a crash', async t => {
	const {outage} = await explainLines(peersLose(0, 'gamma'), [
		kernel(120, 'gamma', 'Linux version 6.8.12-4-pve'),
		corosync(130, 'gamma', '[MAIN  ] parse error in config: Missing closing brace'),
	]);
	t.is(outage?.first?.cause, 'machine-gone');
	t.regex(outage?.chain.at(-1)?.text ?? '', /gamma refused its settings: Missing closing brace/);
});

test('one that starts and stays alone is an outage, even where no line says why', async t => {
	const {outage} = await explainLines(shutsDown(0, 'gamma'), boots(90, 'gamma'));
	t.regex(outage?.lost.join() ?? '', /gamma did not get back/);
	t.is(outage?.first?.cause, null);
});

test('the stop before a start that failed does not deny that start', async t => {
	const {planned} = await explainLines(shutsDown(0, 'gamma'), boots(90, 'gamma'));
	t.like(planned, [{certainty: 'sure'}]);
	t.regex(planned[0]?.text ?? '', /until a start that failed$/);
	const stopped = await explainLines(shutsDown(0, 'gamma'));
	t.like(stopped.planned, [{certainty: 'likely'}]);
	t.regex(stopped.planned[0]?.text ?? '', /do not show it return$/);
});

test('a boot that nobody saw coming has no invented duration', async t => {
	const {outage} = await explainFiles(
		filesOf([corosync(-4 * DAY, 'beta', '[TOTEM ] Retransmit List: 1'), ...boots(0, 'beta')]),
	);
	t.regex(outage?.lost.join() ?? '', /gone without a shutdown, at some time between/);
	t.true((outage?.fromMs ?? 0) >= ZERO_MS - 1000);
});

test('the answer stays one screen with 2,000 drop-outs (long)', async t => {
	const drops = Array.from({length: 2000}, (_, index) => [
		...cutOff(index * 600, 'beta'),
		...rejoins(index * 600 + 15, 'beta'),
	]);
	const explanation = await explainLines(drops.flat());
	t.is(explanation.otherOutages.length, 1999);
	t.true(
		explanationText(explanation, {width: 100, colour: false, next: []}).split('\n').length <= 45,
	);
});

test('more link events than a call takes arguments are counted (long)', async t => {
	const flaps = Array.from({length: 140_000}, (_, index): Line =>
		corosync(
			index * 5,
			'alpha',
			`[KNET  ] ${index % 2 === 0 ? 'link: host: 2 link: 1 is down' : 'rx: host: 2 link: 1 is up'}`,
		),
	);
	const {outage, unrest} = await explainFiles(filesOf(flaps));
	t.is(outage, null);
	t.deepEqual(unrest?.lost, ['Links of corosync went down 70000 times.']);
});

test('an orderly reboot is planned in the log of pve-cluster alone', async t => {
	const lines = [
		[0, 'pmxcfs[800]: [quorum] crit: quorum_dispatch failed: 2'],
		[0, 'pmxcfs[800]: [status] notice: node lost quorum'],
		[
			1,
			'systemd[1]: Stopping pve-cluster.service - The Proxmox VE cluster filesystem...\n-- Boot 1f --',
		],
		[90, 'pmxcfs[801]: [quorum] crit: quorum_initialize failed: 2'],
		[96, 'pmxcfs[801]: [status] notice: node has quorum'],
	] as const;
	const {outage, unrest, planned} = await explainFiles(
		filesOf(lines.map(([second, text]) => [second, 'beta', text])),
	);
	t.deepEqual([outage, unrest, planned.length], [null, null, 1]);
});

test('the kernel’s lines alone do not make a crash of a restart', async t => {
	const {outage, open} = await explainFiles(
		filesOf(
			week.concat(reboots(9 * DAY, 'beta')).filter(([, , text]) => text.startsWith('kernel')),
		),
	);
	t.is(outage, null);
	t.regex(open.join(), /beta restarted; without systemd’s lines/);
});

test('a port that stays down after a reboot is why the node stays out', async t => {
	const start = boots(90, 'gamma').filter(([, , text]) => !text.includes('forwarding'));
	const {outage} = await explainLines(shutsDown(0, 'gamma'), start);
	t.like(outage?.first, {cause: 'port-down', nodes: ['gamma']});
});
