/** A test passes only on what its run showed. Each case has a harmless twin that passes. */
import test from 'ava';
import {range} from 'es-toolkit/math';
import {SLOWEST_FAILOVER_MS} from '../../../src/model/cluster/ha/times.ts';
import {chaosTest} from '../../_support/chaos.ts';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';
import {uniq} from 'es-toolkit/array';

/** The statuses of a test's rows, by their keys. */
async function judged(design: string, steps: readonly object[], more: object = {}) {
	const tested = await chaosTest(design, JSON.stringify({schemaVersion: 2, steps, ...more}));
	return {
		...tested,
		statuses: Object.fromEntries(tested.claims.map(({key, status}) => [key, status])),
	};
}

const outcomeOf = async (...asked: Parameters<typeof judged>) => (await judged(...asked)).outcome;

type Office = {
	readonly nodes?: number;
	readonly memory?: string;
	readonly guests?: string;
	readonly rest?: string;
};

const office = ({
	nodes = 3,
	memory = '256GiB',
	guests = 'vm1..3: {server: n1..3',
	rest = '',
}: Office = {}) => `
schemaVersion: 2
name: office
servers:
  n1..${nodes}:
    resources: {memory: ${memory}}
    interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 10.0.0.$n/24}}
  nas: {role: bystander, interfaces: {eth0: {address: 10.0.0.99/24}}}
switches: {lan: {}}
cables:
  n1..${nodes}-lan: {ends: [n$n.eth0, lan], rate: 10Gbit}
  nas-lan: {ends: [nas.eth0, lan], rate: 10Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  nfs: {files: {server: nas, clients: [n1..${nodes}], over: vmbr0}}
services:
  ${guests}, memory: 44GiB, network: vmbr0, users: lan, highlyAvailable: true, storage: 'nfs:files'}
${rest}`;

const KILL = {fault: 'node-kill', target: 'node:n1'};

const LEASES = `
schemaVersion: 2
name: leases
servers:
  kvm1..2: {interfaces: {eth0: {address: 10.0.5.$n/24}}}
  san: {role: bystander, interfaces: {eth0: {address: 10.0.5.100/24}}}
switches: {core: {}}
cables:
  kvm1..2-san: {ends: [kvm$n.eth0, core]}
  san-core: {ends: [san.eth0, core]}
stack:
  preset: none
  iscsi: {disks: {target: san, initiators: [kvm1, kvm2], over: eth0, protection: leases, keepsTrying: true}}
  sanlock: {hosts: {kvm1: 1, kvm2: 2}, storage: 'iscsi:disks', watchdog: true}
services: {mail: {server: kvm1, storage: 'iscsi:disks'}}
`;

test('a guest that sanlock has killed does not run, although the engine starts it again', async t => {
	const after = async (length: string) =>
		(
			await judged(LEASES, [
				{fault: 'cable-cut', target: 'cable:kvm1-san', for: length},
				{wait: '15min'},
				{expect: {services: 'running', downtimeMax: '10min'}},
			])
		).statuses;
	t.deepEqual(await after('20s'), {services: 'pass', downtimeMax: 'pass'});
	t.like(await after('100s'), {services: 'fail', downtimeMax: 'fail'});
});

test('a guest that does not fit into its new node exceeds every limit on downtime', async t => {
	const steps = [KILL, {wait: '5min'}, {expect: {downtimeMax: '1h'}}];
	t.is(await outcomeOf(office(), steps), 'passed');
	t.like((await judged(office({memory: '64GiB'}), steps)).statuses, {downtimeMax: 'fail'});
});

test('the owner’s limit on downtime fails for a guest that does not fit, and needs room for a boot', async t => {
	const statusOf = async (limit: string, design: Office, times = '') => {
		const rest = `requirements: {purpose: company-ha, lines: ['service-away: max < ${limit}']}\n${times}`;
		const {result} = await proveWithoutAdvice(office({...design, rest}), {scenario: 'node-crash'});
		return result.checks.find(({id}) => id === 'service-away-after-fault')?.status;
	};
	t.is(await statusOf('6min', {}), 'pass');
	t.is(await statusOf('6min', {memory: '64GiB'}), 'fail');
	t.is(await statusOf('4min', {}), 'unknown');
	t.is(await statusOf('4min', {}, 'times: {guestBoot: 20s}'), 'pass');
});

test('a limit on what users get needs room for a real boot, or a stated one', async t => {
	const withBoot = (boot: string) => office({rest: `times: {guestBoot: ${boot}}`});
	for (const expect of [{users: 'reached', within: '4min'}, {downtimeMax: '4min'}]) {
		const steps = [KILL, {expect}];
		t.is(await outcomeOf(office(), steps), 'could-not-tell');
		t.is(await outcomeOf(withBoot('20s'), steps), 'passed');
		t.is(await outcomeOf(withBoot('2min'), steps), 'failed');
	}
	t.is(await outcomeOf(office(), [KILL, {expect: {users: 'reached', within: '5min'}}]), 'passed');
	t.is(
		await outcomeOf(office(), [KILL, {expect: {services: 'running', within: '4min'}}]),
		'passed',
	);
});

test('a limit that only lucky timing of the HA manager keeps has no answer', async t => {
	const within = (limit: string) =>
		outcomeOf(office(), [
			{...KILL, target: 'node:n2'},
			{expect: {services: 'running', within: limit}},
		]);
	t.is(await within('3min'), 'could-not-tell');
	t.is(await within(`${SLOWEST_FAILOVER_MS}ms`), 'passed');
});

test('the purpose’s limit ends with the start of a guest, so a stated boot changes no verdict', async t => {
	const prove = async (times: string) => {
		const design = office({rest: `requirements: {purpose: home-ha}\n${times}`});
		const {result} = await proveWithoutAdvice(design);
		return {
			status: result.consequences.find(({id}) => id === 'server:n1')?.status,
			verdict: result.verdict,
		};
	};
	const unstated = await prove('');
	t.is(unstated.status, 'survived');
	t.deepEqual(await prove('times: {guestBoot: 2min}'), unstated);
});

const PAIR = `
schemaVersion: 2
name: pair
servers:
  n1..2: {interfaces: {eth0: {address: 10.7.0.$n/24}}}
  arb: {role: arbiter, interfaces: {eth0: {address: 10.7.0.5/24}}}
switches: {sw: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, sw]}
  arb-lan: {ends: [arb.eth0, sw]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: arb}}}}
`;

test('no seed passes a limit that is shorter than the QDevice may take to drop a silent node', async t => {
	const outcomesOf = async (fault: object, expect: object) => {
		const scenario = JSON.stringify({schemaVersion: 2, steps: [fault, {expect}]});
		const proofs = await Promise.all(
			range(1, 9).map(seed => proveWithoutAdvice(PAIR, {scenario, seed, seeds: 1})),
		);
		return uniq(proofs.map(({result}) => result.outcome));
	};
	const early = await outcomesOf(KILL, {quorate: 'others', within: '11s'});
	t.true(early.includes('could-not-tell') && !early.includes('passed'));
	t.false((await outcomesOf(KILL, {withoutQuorumMax: '2s'})).includes('passed'));
	t.deepEqual(await outcomesOf(KILL, {quorate: 'others', within: '15s'}), ['passed']);
	t.deepEqual(await outcomesOf({...KILL, fault: 'node-stop'}, {quorate: 'others', within: '11s'}), [
		'passed',
	]);
});

const addressPair = (more = '') => `
schemaVersion: 2
name: pair
servers: {web1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}}
switches: {lan: {}}
cables: {web1..2-lan: {ends: [web$n.eth0, lan]}}
stack: {preset: none}
addresses:
  vip: {kind: keepalived, address: 10.0.0.100/24, over: eth0, ${more} holders: {web1: {priority: 150}, web2: {priority: 100}}}
`;

const NO_MULTICAST = [{fault: 'multicast-block', target: 'switch:lan'}, {wait: '1min'}];

test('two holders of an address are a split brain, also in a design without corosync', async t => {
	const steps = [...NO_MULTICAST, {expect: {splitBrain: 'none'}}];
	t.is(await outcomeOf(addressPair('unicast: true,'), steps), 'passed');
	t.deepEqual((await judged(addressPair(), steps)).statuses, {splitBrain: 'fail'});
});

test('damage to data fails a test that does not mention it, unless the test allows harm', async t => {
	const recovery = {expectAfterRepair: {addresses: 'held'}};
	t.deepEqual((await judged(addressPair(), NO_MULTICAST, recovery)).statuses, {
		addresses: 'pass',
		splitBrain: 'fail',
	});
	t.is(await outcomeOf(addressPair(), NO_MULTICAST, {...recovery, failOnHarm: false}), 'passed');
});

test('a stop of every HA guest fails a test that does not mention it', async t => {
	const hang = [{fault: 'switch-hang', target: 'switch:lan', for: '3min'}, {wait: 'settled'}];
	const formed = {quorate: 'members', within: '5min'};
	t.deepEqual((await judged(office(), [...hang, {expect: formed}])).statuses, {
		quorate: 'pass',
		failOnHarm: 'fail',
	});
	t.is(await outcomeOf(office(), [...hang, {expect: {...formed, downtimeMax: '20min'}}]), 'passed');
	t.is(await outcomeOf(office(), [...hang, {expect: {...formed, reset: 'members'}}]), 'passed');
	t.is(await outcomeOf(office(), [...hang, {expect: formed}], {failOnHarm: false}), 'passed');
});

test('the failover of the only node with HA guests is no such stop', async t => {
	const design = office({guests: 'vm1: {server: n1'});
	for (const fault of ['node-kill', 'partition']) {
		t.is(await outcomeOf(design, [{...KILL, fault}, {expect: {quorate: 'others'}}]), 'passed');
	}
});

const RENTED = `
schemaVersion: 2
name: rented
providers: {public: {preset: routed}}
servers:
  h1..3: {interfaces: {eth0: {address: 198.51.10$n.10/24, gateway: 198.51.10$n.1}}}
uplinks: {pub1..3: {from: h$n.eth0, to: public}}
overlays:
  wg: {kind: wireguard, subnet: 10.41.0.0/24, addresses: {h1..3: 10.41.0.1..3}, underlay: eth0, members: [h1..3]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: wg}]}
`;

test('`mtu` covers the path beneath a tunnel', async t => {
	const narrowed = (mtu: number) =>
		judged(RENTED, [
			{fault: 'impairment', target: 'provider:public', mtu},
			{expect: {mtu: 'fits'}},
		]);
	t.like((await narrowed(1490)).statuses, {mtu: 'pass'});
	t.like((await narrowed(1400)).statuses, {mtu: 'fail'});
});

const twoSites = (fibre = '') => `
schemaVersion: 2
name: far
sites: {office: {}, plant: {}}
servers:
  n1..2: {site: office, interfaces: {eth0: {address: 10.0.0.$n/24}}}
  n3: {site: plant, interfaces: {eth0: {address: 10.0.0.3/24}}}
switches: {near: {site: office}, far: {site: plant}}
cables:
  n1..2-lan: {ends: [n$n.eth0, near], rate: 10Gbit}
  n3-lan: {ends: [n3.eth0, far], rate: 10Gbit}
  fibre: {ends: [near, far], rate: 10Gbit${fibre}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
`;

const FAST = {expect: {roundTripMax: '2ms'}};
const slowFibre = (more: object) => ({fault: 'impairment', target: 'cable:fibre', ...more});

test('a limit inside the range of an estimated round trip has no answer', async t => {
	t.is(await outcomeOf(twoSites(), [FAST]), 'could-not-tell');
	t.is(await outcomeOf(twoSites(', length: 2km'), [FAST]), 'passed');
	t.is(await outcomeOf(twoSites(), [slowFibre({extraDelay: '5ms'}), FAST]), 'failed');
	// The fault states the delay that the design leaves open.
	t.is(await outcomeOf(twoSites(), [slowFibre({delay: '0.5ms'}), FAST]), 'passed');
});

test('a delay that has ended fails the limit, which says when that was', async t => {
	const found = async (wait: string) =>
		(
			await judged(twoSites(', length: 2km'), [
				slowFibre({extraDelay: '10ms', for: '5min'}),
				{wait},
				FAST,
			])
		).claims[0];
	t.like(await found('1min'), {status: 'fail'});
	const late = await found('5min');
	t.is(late?.status, 'fail');
	t.regex(late?.found ?? '', /^from 0:00 to 5:00, /);
});

test('a guest that the first step moves is in its new place from then on', async t => {
	const design = office({rest: "  web: {server: n1, network: vmbr0, storage: 'nfs:files'}"});
	const on = (node: string) =>
		outcomeOf(design, [
			{fault: 'guests-migrate', target: 'node:n1', to: {n2: ['web']}},
			{wait: '50s'},
			{expect: {services: {web: node}}},
		]);
	t.deepEqual([await on('n2'), await on('n1')], ['passed', 'failed']);
});

test('a limit that lacks room has no answer, and its outage is no unmentioned harm', async t => {
	const {statuses} = await judged(office(), [KILL, {expect: {downtimeMax: '4min'}}], {
		failOnHarm: true,
	});
	t.deepEqual(statuses, {downtimeMax: 'unknown', failOnHarm: 'pass'});
});
