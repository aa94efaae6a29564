/** Designs that look sound on paper, and that the real programs or NICs would not bear out. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {check} from '../../../src/app/check/check.ts';
import {init} from '../../../src/app/init/init.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {tells} from '../../_support/tells.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../_support/without-advice.ts';
import {consequenceIn, longestMsIn} from '../../_support/topics.ts';

const design = (body: string): string => `schemaVersion: 1\nname: limits\ntitle: Limits\n${body}`;
const outcome = (text: string, id: string) =>
	withoutAdvice(text).checks.find(candidate => candidate.id === id);
const remedyOf = (text: string, id: string) =>
	check(text).result.findings.find(({checks}) => checks.includes(id))?.remedy;

const flat = (nodes: number, rest: string, server = ''): string =>
	design(`
servers:
  n1..${nodes}: {${server}interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..${nodes}-lan: {ends: [n$n.eth0, sw], rate: 25Gbit}
${rest}`);

/** Each host has 10 TB, and the guest fills that share of the cluster. */
const filled = (percent: number, osds: number, hosts = 3): string =>
	flat(
		hosts,
		`stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}, ceph: {monitors: [n1..3], over: eth0, osds: {n1..${hosts}: ${osds}}}}
services: {vm: {server: n1, storage: ceph, disk: ${(100 * percent * hosts) / 3}GB}}`,
		'resources: {disk: 10TB}, ',
	);

test('without a spare host, a lost OSD must fit on the other OSDs of its host', t => {
	const room = (text: string) => outcome(text, 'capacity-with-one-node-down');
	// One of two OSDs is left, and takes copies up to 90 %.
	t.is(room(filled(44, 2))?.status, 'pass');
	t.like(room(filled(46, 2)), {status: 'fail', gate: false});
	tells(t, room(filled(46, 2))?.reason, ['46 %', '45 %', 'n1']);
	t.deepEqual(
		[67, 68].map(percent => room(filled(percent, 4))?.status),
		['pass', 'fail'],
	);
	t.is(room(filled(60, 2, 4))?.status, 'pass');
	t.deepEqual(
		[84, 86].map(percent => room(filled(percent, 1))?.status),
		['pass', 'fail'],
	);
	t.regex(remedyOf(filled(46, 2), 'capacity-with-one-node-down') ?? '', /^Raise the disk space/);
});

test('init leaves Ceph the room to rebuild a disk', t => {
	for (const nodes of [3, 4]) {
		const {text} = init({storage: 'ceph', nodes, guests: 30});
		t.is(outcome(text, 'capacity-with-one-node-down')?.status, 'pass');
	}
});

const stretched = (east: string, west: string, westOsds = 4): string =>
	design(`
sites: {east: {}, west: {}, office: {}}
servers:
  e1..2: {site: east, resources: {${east}}, interfaces: {eth0: {address: 10.1.0.1$n/24}}}
  w1..2: {site: west, resources: {${west}}, interfaces: {eth0: {address: 10.1.0.2$n/24}}}
  tie: {site: office, interfaces: {eth0: {address: 10.1.0.31/24}}}
switches: {sw: {site: office}}
cables:
  e1..2-lan: {ends: [e$n.eth0, sw]}
  w1..2-lan: {ends: [w$n.eth0, sw]}
  tie-lan: {ends: [tie.eth0, sw]}
stack:
  preset: none
  ceph: {monitors: [e1, e2, w1, w2, tie], over: eth0, osds: {e1..2: 4, w1..2: ${westOsds}}, tiebreaker_mon: tie}`);

test('stretch mode needs sites of equal weight', t => {
	const sites = (text: string) => outcome(text, 'stretch-sites-equal');
	t.is(sites(stretched('disk: 8TB', 'disk: 8TB', 2))?.status, 'pass');
	t.like(sites(stretched('disk: 8TB', 'disk: 7.5TB')), {status: 'fail', gate: false});
	t.like(sites(stretched('disk: 8TB', 'disk: 6TB')), {status: 'fail', gate: true});
	t.like(sites(stretched('', '', 2)), {status: 'fail', gate: false});
	t.regex(
		remedyOf(stretched('disk: 8000GiB', 'disk: 6000GiB'), 'stretch-sites-equal') ?? '',
		/to 8\.59 TB on each of w1 and w2/,
	);
});

const withOutsider = (role: string, rest: string, server = ''): string =>
	flat(2, `  box-lan: {ends: [box.eth0, sw]}\n${rest}`, server).replace(
		'switches:',
		`  box: {role: ${role}, interfaces: {eth0: {address: 10.1.0.9/24}}}\n$&`,
	);

test('a backup onto a guest of the cluster is a risk', t => {
	const backedUp = (guest: string): string =>
		withOutsider(
			'bystander',
			`stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {app: {server: n1}${guest}}
traffic: {backup: {to: box, every: 1d}}`,
		);
	t.is(outcome(backedUp(''), 'backup-outside-cluster')?.status, 'pass');
	const onGuest = outcome(backedUp(', pbs: {server: n2, machine: box}'), 'backup-outside-cluster');
	t.like(onGuest, {status: 'fail', gate: false});
	tells(t, onGuest?.reason, ['box', 'n2']);
});

const simulated = async (text: string, scenario: string) =>
	(await proveWithoutAdvice(text, {scenario: [findShippedScenario(scenario)]})).result;

test('a QDevice beside nodes with two votes gives none, in the forecast and in the simulator', async t => {
	const text = withOutsider(
		'arbiter',
		'stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {device: {net: {host: box}}}}}',
		'votes: 2, ',
	);
	for (const result of [withoutAdvice(text), await simulated(text, 'node-crash')]) {
		t.is(result.verdict, 'not-ready');
		t.like(
			result.checks.find(({id}) => id === 'quorum-configuration'),
			{status: 'fail', gate: true},
		);
		t.is(consequenceIn(result.consequences.find(({id}) => id === 'server:n2')), 'frozen');
	}
	t.regex(remedyOf(text, 'quorum-configuration') ?? '', /one vote/);
});

test('a partition with quorum on both sides lasts until the guests run twice', async t => {
	const text = flat(
		2,
		`stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}], quorum: {two_node: true}}}
services: {a: {server: n1, highlyAvailable: true, replication: {to: [n2], every: 5min}}}`,
	);
	t.is(outcome(text, 'services-run-once')?.status, 'fail');
	const {checks} = await simulated(text, 'cable-cut');
	const once = checks.find(({id}) => id === 'services-run-once');
	t.like(once, {status: 'fail', evidence: 'simulated'});
	t.true(Number(once?.values['twice']) > 0);
});

const rented = (over: string): string =>
	design(`
providers: {public: {preset: routed}, vswitch: {preset: hetzner-vswitch}}
servers:
  n1..3: {interfaces: {eth0: {address: 198.51.$n.10/24, gateway: 198.51.$n.1}, v: {kind: vlan, of: eth0, tag: 4000, address: 10.9.0.$n/24, mtu: 1400}}}
uplinks:
  public1..3: {from: n$n.eth0, to: public, rate: 1Gbit, oneWayDelay: 0.25ms}
  vlan1..3: {from: n$n.v, to: vswitch, rate: 1Gbit, oneWayDelay: 0.25ms}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: v}]}}
services: {a: {server: n1, highlyAvailable: true, replication: {to: [n2, n3], every: 5min}}}
traffic: {migration: {over: ${over}}}`);

test('the remedy for a full NIC is another NIC, and not its other address', t => {
	const remedy = remedyOf(
		`${rented('v')}\nrequirements: {purpose: company-ha, maxRtt: 2ms}`,
		'ring-under-load',
	);
	// A bandwidth limit would not do, because its bursts still fill the queue.
	t.regex(remedy ?? '', /^Rent a private network with a NIC of its own/);
	t.notRegex(remedy ?? '', /network on eth0/);
});

test('traffic on the public address of a NIC delays corosync on its VLAN', async t => {
	const [same, other] = ['v', 'eth0'].map(over => outcome(rented(over), 'ring-under-load')?.values);
	// The round trip of 1 ms waits behind 250 kB at 1 Gbit/s.
	t.true(Number(other?.['rttMsMax']) >= 3);
	t.is(other?.['rttMsMax'], same?.['rttMsMax']);
	const {checks} = await simulated(rented('eth0'), 'under-load');
	t.true(Number(checks.find(({id}) => id === 'ring-under-load')?.values['p99Ms']) > 2.4);
});

const lagged = (rate: string): string =>
	design(`
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw1..2: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, sw1]}
  n3-lan: {ends: [n3.eth0, sw2]}
  trunk1..2: {ends: [sw1, sw2], lag: trunk${rate}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {a: {server: n3, highlyAvailable: true, replication: {to: [n1], every: 5min}}}
requirements: {purpose: home-ha}`);

test('a LAG between switches can be fast, which is the remedy for a slow one', t => {
	t.is(outcome(lagged(''), 'switching-vs-watchdog')?.status, 'fail');
	t.regex(remedyOf(lagged(''), 'switching-vs-watchdog') ?? '', /LAG “trunk” to fast/);
	t.is(outcome(lagged(', lacpRate: fast'), 'switching-vs-watchdog')?.status, 'pass');
	t.throws(() => check(lagged('').replace('lag: trunk', 'lacpRate: fast')), {message: /no `lag`/});
});

const MESH = design(`
servers:
  n1..3: {interfaces: {a: {}, b: {}, bond0: {kind: bond, ports: [a, b], mode: broadcast, address: 10.1.0.$n/24}}}
cables:
  c12: {ends: [n1.a, n2.b]}
  c23: {ends: [n2.a, n3.b]}
  c31: {ends: [n3.a, n1.b]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: bond0}]}, ceph: {monitors: [n1..3], over: bond0, osds: {n1..3: 1}}}
services: {a: {server: n1, storage: ceph}}`);

test('a mesh of broadcast bonds forms a cluster, and nobody forwards around a cut cable', async t => {
	const run = await simulated(MESH, 'cable-cut');
	t.is(run.checks.find(({id}) => id === 'cluster-forms')?.status, 'pass');
	for (const {consequences} of [withoutAdvice(MESH), run]) {
		t.is(consequenceIn(consequences.find(({id}) => id === 'cable:c12')), 'down');
	}
	const switched = MESH.replace('[n1.a, n2.b]', '[n1.a, sw]').replace(
		'cables:',
		'switches: {sw: {}}\n$&',
	);
	t.throws(() => check(switched), {message: /directly to a different server/});
});

const timed = (times: string): string =>
	flat(
		3,
		`stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {plain: {server: n2}, ha: {server: n1, highlyAvailable: true, replication: {to: [n3], every: 5min}}}
times: {${times}}`,
	);

test('a reboot takes the registry’s time, or the design’s, and a stated boot of the guests comes on top', async t => {
	const reboot = (limit: string) =>
		parseScenario(
			'{schemaVersion: 1, name: reboot, title: Reboot, purpose: Guests wait for their node., steps: ' +
				`[{fault: node-restart, target: 'node:n2'}, {wait: settled}], expect: {downtimeMax: ${limit}}}`,
			'reboot.yaml',
		);
	const passes = async (times: string, limit: string): Promise<boolean> => {
		const {result} = await proveWithoutAdvice(timed(times), {scenario: [reboot(limit)]});
		return result.tests?.every(testResult => testResult.outcome === 'passed') === true;
	};
	t.false(await passes('guestBoot: 10s', '45s'));
	t.true(await passes('serverBoot: 20s, guestBoot: 10s', '45s'));
	t.false(await passes('serverBoot: 20s, guestBoot: 40s', '45s'));
});

test('stated times replace their assumptions', t => {
	const restartMs = (times: string) =>
		longestMsIn(
			withoutAdvice(timed(times)).consequences.find(({id}) => id === 'server:n1'),
			'guests',
		);
	t.deepEqual(['', 'guestBoot: 1min'].map(restartMs), [120_000, 180_000]);
	const assumed = (times: string) => withoutAdvice(timed(times)).assumed.map(({id}) => id);
	t.true(assumed('').includes('reset-time'));
	t.false(assumed('serverBoot: 5min').includes('reset-time'));
	t.throws(() => check(timed('serverBoot: 5h')), {message: /at most 1h/});
});

test('a second vote for one of two nodes gives way to one vote each and a QDevice', t => {
	const text = design(`
servers:
  n1: {votes: 2, interfaces: {eth0: {address: 10.1.0.1/24}}}
  n2: {interfaces: {eth0: {address: 10.1.0.2/24}}}
switches: {sw: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, sw]}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services: {a: {server: n1, highlyAvailable: true, replication: {to: [n2], every: 5min}}}
requirements: {purpose: home-ha}`);
	t.regex(remedyOf(text, 'required-failures-survived') ?? '', /^Add a QDevice.* Give n1 one vote/);
});

test('the chassis of an array gets only untried advice', t => {
	const {result} = check(
		readFileSync('topology/gallery/company-san.yaml', 'utf8').replace(
			/^ +accept:.*\n(?: {4,}.*\n)*/m,
			'',
		),
	);
	const chassis = listOpenFindings(result).find(({cause}) => cause === 'storage-host');
	t.like(chassis, {state: 'to-decide', repair: undefined});
	t.regex(chassis?.remedy ?? '', /^Not tried: Mirror the array/);
});
