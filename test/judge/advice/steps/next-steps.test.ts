/** The list of next steps, for designs after public plans. The expected steps are model-labelled, as an engineer would answer. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {advise, check, prove} from '../../../../src/app/index.ts';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {longUnless, sampler} from '../../../_support/long.ts';
import {shippedText} from '../../../_support/networks.ts';
import {tells} from '../../../_support/tells.ts';
import {brokenLaws} from '../_support/step-laws.ts';
import {init} from '../../../../src/app/init/init.ts';
import {resumesByHand} from '../../../../src/outcome/rows.ts';

const OWNERS = 'test/fixtures/reality/owners';
const FILES = readdirSync(OWNERS).sort();

const owner = (id: string): string =>
	readFileSync(`${OWNERS}/${FILES.find(name => name.startsWith(id)) ?? id}`, 'utf8');
const flawed = (name: string): string =>
	readFileSync(`test/fixtures/reality/flawed/${name}.yaml`, 'utf8');

const stepsOf = (text: string) => check(text).result.nextSteps;
const changesOf = (text: string) =>
	stepsOf(text).map(({need, change, kind}) => `${need} ${change ?? kind}`);

const screenOf = (text: string): string =>
	terminalSummary(check(text).result, {width: 80, colour: false, reportPath: null}).replaceAll(
		/\s+/g,
		' ',
	);

const sampled = sampler();
for (const name of FILES) {
	test(`the steps of ${name} keep the laws${sampled()}`, t => {
		t.deepEqual(brokenLaws(owner(name)), []);
	});
}

for (const [id, what, steps] of [
	[
		'h01',
		'Ceph on the only port gets a small switch for corosync',
		['needed second-ring-link:own-switch'],
	],
	[
		'h02',
		'a pair moves replication off corosync’s link, and uses its LAN as the second link',
		['recommended traffic-network:replication', 'recommended second-ring-link:vmbr0'],
	],
	['h04', 'a mesh with fixed routes is routed', ['recommended routing-protocol']],
	['h06', 'four nodes without HA need nothing', []],
	['h12', 'a doubled pair needs nothing', []],
	[
		'h14',
		'a stack gets a small switch for corosync, and no MLAG',
		['needed own-switch:corosync', 'recommended lacp-fast'],
	],
	[
		'n05',
		'nothing is bought against a cable that cuts off the guests of one node',
		['recommended second-ring-link:vmbr0'],
	],
	[
		'n16',
		'two buildings that take over by hand use their backup server for the third vote',
		['needed witness:pbs', 'recommended advice'],
	],
	['r04', 'the usual Hetzner cluster needs nothing', []],
	['r05', 'a pair over DSL is split, and buys nothing', ['needed advice']],
	[
		'r09',
		'an idle public NIC becomes corosync’s link',
		// Its guests are containers, which have no disk timeout to ask for.
		['needed second-ring-link:vmbr0'],
	],
] as const) {
	test(what, t => {
		t.deepEqual(changesOf(owner(id)), [...steps]);
	});
}

test('a bond goes to the second switch that exists', t => {
	const [first] = stepsOf(owner('h11'));
	tells(t, first?.text, ['Bond', 'switch2']);
	// The fourth cable is the router's.
	t.deepEqual(first?.toBuy, ['3 NIC ports', '4 cables']);
});

test('a second site without a majority gets a manual step with its danger, and no third site', t => {
	const {verdict, nextSteps} = check(owner('r16')).result;
	t.not(verdict, 'not-ready');
	tells(t, nextSteps[0]?.text, ['pvecm expected 1', 'pve3']);
	tells(t, nextSteps[0]?.drawback, ['diverges']);
	t.deepEqual(
		nextSteps.flatMap(({toBuy}) => toBuy),
		[],
	);
});

test('a site that has to take over by itself is not ready without a third vote', t => {
	t.is(
		check(owner('r16').replace('purpose: two-sites', 'purpose: two-sites-ha')).result.verdict,
		'not-ready',
	);
});

test('a site without replicas has no manual step', t => {
	const {verdict, consequences} = check(
		shippedText('gallery/site-to-site-vpn').replace(/, replication: \{.*?\}/, ''),
	).result;
	t.is(verdict, 'not-ready');
	t.false(consequences.some(resumesByHand));
});

test('guests that stop come before guests that are unreachable, and get the spare ports', t => {
	const [first, second] = stepsOf(owner('h09'));
	tells(t, first?.text, ['10 Gbit/s', '“storage”']);
	t.deepEqual(
		[first?.toBuy, second?.toBuy],
		[
			['1 switch', '5 cables'],
			['1 switch', '3 NIC ports', '6 cables'],
		],
	);
});

test('a firewall guest gets a second one on another node', t => {
	tells(t, stepsOf(owner('r02'))[0]?.text, ['second firewall guest', 'node1']);
});

test('a second link says which failover it gives up', t => {
	tells(t, stepsOf(owner('h01'))[0]?.drawback, ['keeps quorum', 'does not move']);
});

test('a free step takes the place of a needed purchase that it makes needless', t => {
	// The question asks for what the design leaves out about its guests.
	t.deepEqual(changesOf(flawed('c52-qdevice-with-odd-members')), [
		'needed witness:no-qdevice',
		'recommended question',
	]);
});

test('a purchase is not recommended before the free step that removes its risk', t => {
	t.deepEqual(
		stepsOf(shippedText('gallery/old-pcs')).flatMap(({toBuy}) => toBuy),
		[],
	);
});

test('a step that undoes a side effect has that as its reason, and its own purchase', t => {
	const withThirdWorker = shippedText('nonprofit-two-plus-one').replace(
		/^services:\n/m,
		'$&  monitoring: {server: comptoir, memory: 1GiB}\n',
	);
	const {result} = check(withThirdWorker);
	const [first, second] = result.nextSteps;
	const link = ['1 small switch', '3 NIC ports', '3 cables'];
	t.deepEqual([first?.toBuy, second?.toBuy], [['2 disks for OSDs'], link]);
	tells(t, second?.why, ['corosync’s link']);
	t.deepEqual(result.findings[0]?.toBuy, [
		'1 small switch',
		'2 disks for OSDs',
		'3 NIC ports',
		'3 cables',
	]);
});

test('without HA, nothing is bought for a second corosync link', t => {
	t.deepEqual(
		stepsOf(
			owner('h07')
				.replaceAll('highlyAvailable: true', 'highlyAvailable: false')
				.replace(/purpose: home-ha/, 'purpose: home'),
		),
		[],
	);
});

test('the screen says where to stop', t => {
	tells(t, screenOf(owner('h06')), ['You need to buy nothing more.']);
	tells(t, screenOf(owner('r09')), ['Then it has no fatal flaw by the forecast']);
	tells(t, screenOf(owner('n12')), ['by the forecast, but misses 2 ms.']);
	tells(t, screenOf(shippedText('gallery/company')), ['You need to buy nothing more.']);
	t.notRegex(screenOf(owner('h09')), /need to buy nothing more/);
	const risky = screenOf(shippedText('gallery/two-rooms'));
	t.notRegex(risky, /need to buy nothing more/);
	t.notRegex(screenOf(owner('r05')), /need to buy nothing more|no fatal flaw/);
});

test('a forecast whose only risk is what it has not tested says so', t => {
	const design = readFileSync('test/fixtures/reality/incidents/07-ten-nodes/design.yaml', 'utf8');
	const text = `${design}services: {app: {server: n1, network: eth0}}\nrequirements: {purpose: home}\n`;
	t.is(check(text).result.verdict, 'ready-with-risks');
	tells(t, screenOf(text), ['`ringproof prove design.yaml` tests the failures']);
});

test('a limit that the owner demands still counts the guests’ traffic', t => {
	const text = owner('h04');
	t.not(check(text).result.verdict, 'not-ready');
	t.is(check(text.replace(/purpose: [\w-]+/, '$&\n  maxRtt: 2ms')).result.verdict, 'not-ready');
});

test(`the first suggestion of advise is the list, and the second has only the needed steps${longUnless(false)}`, async t => {
	const text = owner('h14');
	const [{result}, {advice}] = [await prove(text), await advise(text)];
	t.deepEqual(
		advice.turning[0]?.changes.map(({id}) => id),
		result.nextSteps.map(({change}) => change),
	);
	t.is(advice.turning[1]?.changes.length, 1);
});

test('two ports on an unmanaged switch get a setting, and no third NIC', t => {
	for (const storage of ['ceph', 'zfs'] as const) {
		const {text} = init({nodes: 3, ports: '2x2.5G', storage, purpose: 'home-ha'});
		const {nextSteps} = check(text.replace(/^ +strictArp: true\n/gm, '')).result;
		t.like(nextSteps, [{change: 'strict-arp', isFree: true}]);
		t.is(nextSteps.length, 1);
		t.deepEqual(check(text).result.nextSteps, []);
	}
});

const SPARE_LINK_IN_WRONG_VLAN = `schemaVersion: 1
name: office
servers:
  a1..3: {interfaces: {lan0: {address: 10.1.0.$n/24}, spare0: {address: 10.2.0.$n/24}}}
switches: {left: {}, right: {}}
cables:
  a1..3-left: {ends: [a$n.lan0, left]}
  a1..2-right: {ends: [a$n.spare0, right], vlans: {untagged: 20}}
  a3-right: {ends: [a3.spare0, right], vlans: {untagged: 21}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: lan0}, {over: spare0}]}}
requirements: {purpose: home}
`;

test('the step for a dead spare link names that link', t => {
	tells(t, screenOf(SPARE_LINK_IN_WRONG_VLAN), ['link 1 (spare0) does not reach a3']);
});

const ONE_IN_THE_GARAGE = `schemaVersion: 1
name: garage
servers:
  box1..3: {interfaces: {eth0: {address: 192.168.2.1$n/24}}}
switches: {house: {}, garage: {}}
cables:
  box1..2-lan: {ends: [box$n.eth0, house]}
  box3-lan: {ends: [box3.eth0, garage]}
  trunk: {ends: [house, garage]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services:
  ct1..3: {server: box$n, highlyAvailable: true, replication: {to: [box1, box2, box3]}}
requirements: {purpose: home-ha}
`;

test('most nodes are not moved to another switch that would stop them all too', t => {
	const changes = check(ONE_IN_THE_GARAGE).result.nextSteps.map(({change}) => change);
	t.true(changes.length > 0);
	t.false(changes.some(change => /^move-cables:.*box1.*box2/.test(change ?? '')));
});
