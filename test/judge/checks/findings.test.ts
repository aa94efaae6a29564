/** Findings name what fails and what that costs, once for each cause, with a remedy that fits the design. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {check, prove} from '../../../src/app/index.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {CEPH, lanCluster, virtualFirewall} from '../../model/workload/_support/guest-designs.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {isGap} from '../../../src/judge/scoring/findings/read.ts';

const flawed = (name: string): string =>
	readFileSync(`test/fixtures/reality/flawed/${name}.yaml`, 'utf8');

function finding(text: string, id = 'required-failures-survived') {
	const found = check(text).result.checks.find(candidate => candidate.id === id);
	return {...found, reason: found?.reason ?? '', remedy: found?.remedy ?? ''};
}

const storageDesign = (storage: string, store: string): string =>
	lanCluster({
		nodes: 3,
		others: {},
		storage,
		services: [`web: {server: pve1, highlyAvailable: true, storage: '${store}'}`],
	});

const DRBD = 'drbd: {r: {nodes: [pve1, pve2, pve3], over: eth0, quorum: majority}}';

for (const [name, causes, remedy] of [
	['a01-one-switch', 'partition', /corosync link.*switch:core1/],
	['a18-wait-for-all-trap', 'wait-for-all', /^Remove `wait_for_all`.*cold-start: accept/],
	['a21-two-nodes-alone', 'votes', /^Run a QDevice .* on “nas”/],
	['a24-arbiter-at-a-site', 'votes', /^Move the witness .* QDevice.*site:east/],
	['a30-two-monitors', 'monitors', /monitors on pve1 to pve3/],
	['a31-monitors-in-one-rack', 'copies', /^Leave only pve1 in rack A/],
	['a36-one-storage-switch', 'storage-path', /second switch.*store1/],
	[
		'a42-guest-too-large',
		'memory',
		/^Raise the memory from \d+ GiB to 192 GiB on pve4\..* HA restarts vm1-pve1 on pve4/,
	],
	['a43-ha-on-local-disks', 'pinned', /from local storage to Ceph/],
	['c15-apart-within-loose-pair', 'affinity', /remove the node affinity rule/],
	[
		'c21-bmc-dies-with-the-strip',
		'unfenced',
		/a second power supply, with one on pdu-a and one on pdu-b/,
	],
] as const) {
	test(`${name} has one cause, and the remedy for it`, t => {
		const found = finding(flawed(name));
		t.is(found.values?.['causes'], causes);
		t.regex(found.remedy, remedy);
		t.notRegex(found.reason, /\d more/);
	});
}

test('remedies follow the storage’s own settings', t => {
	const byOsd = CEPH.replace('osds', 'failure_domain: osd, osds').replaceAll(': 1', ': 3');
	t.regex(finding(storageDesign(byOsd, 'ceph')).remedy, /`host` in the CRUSH rule/);
	t.regex(
		finding(storageDesign(DRBD.replace('majority', 'all'), 'drbd:r')).remedy,
		/`quorum majority`/,
	);
});

test('the check of Ceph’s writes fails where the table says that writes wait', t => {
	const fewReporters = CEPH.replace('osds', 'mon_osd_min_down_reporters: 3, osds');
	const found = finding(storageDesign(fewReporters, 'ceph'), 'ceph-writes-with-one-host-down');
	t.is(found.status, 'fail');
	t.regex(found.reason, /mon_osd_min_down_reporters/);
	t.is(finding(storageDesign(CEPH, 'ceph'), 'ceph-writes-with-one-host-down').status, 'pass');
});

test('a guest whose whole group is lost is not blamed on quorum', t => {
	const text = lanCluster({
		nodes: 5,
		others: {},
		storage: CEPH,
		services: ['db: {server: pve4, storage: ceph, highlyAvailable: true, group: [pve4, pve5]}'],
	}).replace('cold-start: run', 'shared: restart');
	const {consequences} = withoutAdvice(`${text}sharedRisks: {feed: {devices: [pve4, pve5]}}\n`);
	t.like(
		consequences.find(({id}) => id === 'shared-risk:feed'),
		{status: 'violated', cause: 'group-lost'},
	);
});

test('a room that reaches the QDevice only through the other is reported', t => {
	const text = readFileSync('topology/gallery/two-rooms.yaml', 'utf8').replace(
		/.*room2-office.*\n/,
		'',
	);
	t.is(finding(text).values?.['causes'], 'qdevice-path');
	t.regex(finding(text).remedy, /^Add a line between switch2 and switch3/);
});

test('no run is advised for a cluster that does not form', t => {
	t.regex(finding(flawed('a53-multicast-at-hoster'), 'outage-after-fault').remedy, /^First fix/);
});

test('following the advice to accept a failure makes it accepted', t => {
	for (const name of ['a21-two-nodes-alone', 'a42-guest-too-large', 'a01-one-switch']) {
		const text = flawed(name).replace(/^requirements:[^]*/m, '');
		const ids =
			finding(text)
				.remedy.split(/To accept \w+, give /)[1]
				?.match(/(?<=`)[\w-]+:[\w-]+/g) ?? [];
		const accept = ids.map(id => `'${id}': known`).join(', ');
		t.is(finding(`${text}\nrequirements: {accept: {${accept}}}\n`).status, 'pass', name);
	}
});

test('nobody is advised to accept damaged data', t => {
	const twoNodes = lanCluster({
		nodes: 2,
		others: {},
		quorum: '{two_node: 1}',
		services: ['web: {server: pve1, highlyAvailable: true}'],
	});
	t.regex(finding(twoNodes).reason, /two partitions have quorum/);
	t.notRegex(finding(twoNodes).remedy, /accept/);
});

test('checks that fail for one cause give one reason', t => {
	for (const name of [
		'a01-one-switch',
		'a30-two-monitors',
		'a43-ha-on-local-disks',
		'c35-long-sbd-default-patience',
	]) {
		const {reasons: all, checks, findings} = withoutAdvice(flawed(name));
		const reasons = all.filter(
			text => !findings.some(finding => isGap(finding) && finding.text === text),
		);
		t.true(checks.filter(({status}) => status === 'fail').length > 1, name);
		// Two have a second cause: corosync links in one broadcast domain, and a cold start with two_node.
		t.is(reasons.length, /^(a01|c35)/.test(name) ? 2 : 1, name);
	}
});

test('figures in remedies fit the design', t => {
	const {checks} = judge({network: openDesign(companyDesign(6, 6)).network, runs: []});
	t.regex(checks.find(({id}) => id === 'even-votes')?.remedy ?? '', /for 7 votes/);
	const far = flawed('a08-site-link-40ms')
		.replace(/^requirements:[^]*/m, '')
		.replace('schemaVersion: 1', 'schemaVersion: 2')
		.replaceAll('20ms', '1.1ms');
	const [, line = ''] = /"(rtt: .*)"/.exec(finding(far, 'ring-latency').remedy) ?? [];
	t.is(finding(`${far}\nrequirements: {lines: ['${line}']}\n`, 'ring-latency').status, 'pass');
});

test('a check without an answer does not stand under its passing title', t => {
	t.like(finding(companyDesign(3, 3), 'outage-after-fault'), {
		status: 'unknown',
		title: 'Unknown whether quorum returns within the limit',
	});
});

test('a run that only sent traffic has broken nothing, and is not ready', async t => {
	const scenarios = ['steady-state', 'under-load'].map(name => findShippedScenario(name));
	const {result} = await prove(companyDesign(3, 3), {scenario: scenarios});
	t.is(result.scenarios[1]?.status, 'completed');
	t.is(result.checks.find(({id}) => id === 'outage-after-fault')?.status, 'unknown');
	t.is(result.verdict, 'inconclusive');
});

test('a story counts guests by host, and a node that was reset did not keep quorum', async t => {
	const {result} = await prove(companyDesign(5, 20), {
		scenario: [findShippedScenario('cut-and-heal')],
	});
	t.regex(
		result.scenarios[0]?.happened ?? '',
		/^4 of 5 nodes kept quorum; .*node1 reset by watchdog; the 4 guests of node1 back [^;]+ after the fault; Ceph stalled for [^;]+; 16 of 20 guests paused/,
	);
});

test('the power cut before a cold start is no harm of its own', async t => {
	const scenarios = [findShippedScenario('cold-start-all')];
	const {result} = await prove(virtualFirewall('storage: local'), {scenario: scenarios});
	t.is(result.scenarios[0]?.status, 'completed');
	t.deepEqual(result.otherHarm, []);
});

test('guests that stall until slow LACP gives a link up are reported', async t => {
	const scenarios = [findShippedScenario('storage-cable-one-way')];
	const {otherHarm} = (await prove(companyDesign(5, 20), {scenario: scenarios})).result;
	t.regex(otherHarm[0]?.text ?? '', /guests.* are paused .*: waiting for Ceph/);
});

test('members that all join and fall apart again are not reported as too few (long)', async t => {
	const text = readFileSync('test/fixtures/reality/flawed/a11-token-too-short.yaml', 'utf8');
	const {checks} = (await prove(text)).result;
	t.regex(
		checks.find(({id}) => id === 'cluster-forms')?.reason ?? '',
		/^All 3 nodes joined, but never stayed together/,
	);
});

test('a finding about cold starts is named after the missing nodes', t => {
	const text = readFileSync('topology/openvpn-two-node.yaml', 'utf8');
	t.is(
		withoutAdvice(text).findings[0]?.title,
		'node serveur1 or serveur2, or serveur1 or serveur2 in a cold start',
	);
});
