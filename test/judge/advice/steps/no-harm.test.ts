/** Advice hides no danger, fits the platform and the place, and says what it rests on. */
import test from 'ava';
import type {Variant} from '../../../../src/app/advise/search/search.ts';
import {describeRepairDrawback} from '../../../../src/app/advise/steps/drawbacks.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check, init} from '../../../../src/app/index.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {NO_PROBLEM} from '../../../../src/judge/advice/_problems.ts';
import {fencing} from '../../../../src/judge/advice/votes/fencing.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {shippedText} from '../../../_support/networks.ts';
import {tells} from '../../../_support/tells.ts';

const resultOf = (text: string): Result => check(text).result;

const changesOf = ({nextSteps}: Result) => nextSteps.flatMap(({change}) => change ?? []);

const textsOf = ({nextSteps}: Result): string => nextSteps.map(({text}) => text).join(' ');

const PROXMOX = 'preset: proxmox-ve-9';
const TWO_NODE = 'corosync: {quorum: {two_node: true}}';
const UNFENCED = `preset: rhel-ha, ${TWO_NODE}, fencing: {stonith-enabled: false, no-quorum-policy: ignore}`;
const HA_GUEST = 'services: {db: {server: n1, highlyAvailable: true}}';

const pair = (oneWay: string, stack: string, more = ''): string => `
schemaVersion: 2
name: pair
sites: {east: {}, west: {}}
servers:
  n1: {site: east, interfaces: {eth0: {address: 10.0.0.1/24}}}
  n2: {site: west, interfaces: {eth0: {address: 10.0.0.2/24}}}
switches: {s1: {site: east}, s2: {site: west}}
cables:
  n1..2-lan: {ends: [n$n.eth0, s$n]}
  line: {ends: [s1, s2], oneWayDelay: ${oneWay}}
stack: {${stack}}
${more}`;

const rentedPair = (stack: string): string => `
schemaVersion: 2
name: rented
providers: {public: {preset: routed}, private: {preset: ovh-vrack}}
servers:
  n1..2: {interfaces: {eth0: {address: 198.51.100.$n/24, gateway: 198.51.100.254}, eth1: {address: 10.0.0.$n/24}}}
uplinks: {out1..2: {from: n$n.eth0, to: public}, in1..2: {from: n$n.eth1, to: private}}
stack: {${stack.replace('corosync: {', '$&links: [{over: eth1}], ')}}
${HA_GUEST}
requirements: {purpose: company-ha}`;

const offerIn = (text: string): string =>
	resultOf(text).findings.find(({questions}) => questions.includes('latency'))?.acceptance ?? '';

test('no latency is offered for acceptance that is beyond what the platform tolerates', t => {
	t.is(offerIn(pair('20ms', PROXMOX)), '');
	t.is(offerIn(pair('200ms', UNFENCED)), '');
	tells(t, offerIn(pair('4ms', PROXMOX)), ['profile: pve-current']);
});

// A round trip takes the line twice, and up to 1.3 ms in the two hosts: 3.7 and 41.3 ms. An offer is the next figure of two digits above that.
for (const [oneWay, stack, offeredMs, nextLowerMs] of [
	['1.2ms', PROXMOX, 3.8, 3.7],
	['20ms', UNFENCED, 42, 41],
] as const) {
	test(`the limit offered for a line of ${oneWay} is met, and the next lower one is not`, t => {
		const statusUnder = (ms: number) =>
			resultOf(pair(oneWay, stack, `requirements: {lines: ["rtt: p99 < ${ms}ms"]}`)).checks.find(
				({id}) => id === 'ring-latency',
			)?.status;
		tells(t, offerIn(pair(oneWay, stack)), [`rtt: p99 < ${offeredMs}ms`]);
		t.deepEqual([offeredMs, nextLowerMs].map(statusUnder), ['pass', 'unknown']);
	});
}

test('round trips that may miss the owner’s limit are not marked as allowed, also beside a split brain', t => {
	const markUnder = (ms: number) =>
		resultOf(pair('20ms', UNFENCED, `requirements: {lines: ["rtt: p99 < ${ms}ms"]}`)).answers
			.latency?.mark;
	t.deepEqual([42, 41, 40].map(markUnder), ['accepted', 'unknown', 'fail']);
});

test('the answer names the platform’s limit after a laxer one has replaced it', t => {
	const answerWith = (oneWay: string, requirements: string): string =>
		resultOf(pair(oneWay, PROXMOX, `requirements: {${requirements}}`)).answers.latency?.text ?? '';
	const ownLimit = 'lines: ["rtt: p99 < 200ms"]';
	for (const requirements of [ownLimit, 'profile: rhel-ha', 'profile: none']) {
		tells(t, answerWith('20ms', requirements), ['less than 5 ms']);
	}
	t.notRegex(answerWith('1.2ms', ownLimit), /less than 5 ms/);
});

test('a miss of 2 ms within the platform’s limit keeps every repair', t => {
	for (const stack of [UNFENCED, `${PROXMOX}, ${TWO_NODE}`]) {
		const result = resultOf(pair('1.2ms', stack));
		t.truthy(result.findings.find(({id}) => id === 'split-brain-never')?.repair);
		t.true(result.findings.every(({waitsFor}) => waitsFor === undefined));
		t.notRegex(textsOf(result), /Do not stretch/);
	}
});

test('a cluster that has to be split keeps its step against split brain until then', t => {
	const more = 'requirements: {purpose: home, maxRtt: 2ms}';
	const [split, guard] = resultOf(pair('1.2ms', `${PROXMOX}, ${TWO_NODE}`, more)).nextSteps;
	tells(t, split?.text, ['Do not stretch']);
	tells(t, guard?.text, ['Until the cluster is split', 'two_node']);
	t.true(guard?.findings.includes('split-brain-never'));
});

test('an owner who states the profile that tolerates the latency is not told to split', t => {
	t.regex(textsOf(resultOf(pair('4ms', PROXMOX))), /Do not stretch/);
	const stated = resultOf(pair('4ms', PROXMOX, 'requirements: {profile: pve-current}'));
	t.notRegex(textsOf(stated), /Do not stretch/);
	t.true(changesOf(stated).includes('witness'));
});

test('nodes that a fast network joins are told to use it, and not to split', t => {
	const result = resultOf(`
schemaVersion: 2
name: slow-rings
servers: {n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}, eth2: {address: 10.2.0.$n/24}}}}
switches: {lan: {}, s1: {}, s2: {}}
cables:
  n1..3-lan: {ends: [n$n.eth0, lan]}
  n1..3-a: {ends: [n$n.eth1, s1], oneWayDelay: 0.55ms}
  n1..3-b: {ends: [n$n.eth2, s2], oneWayDelay: 0.55ms}
stack: {${PROXMOX}, corosync: {links: [{over: eth1}, {over: eth2}]}}`);
	t.is(changesOf(result)[0], 'faster-network:eth0');
	t.is(result.afterNeededSteps?.blocker, null);
});

test('rented servers are fenced without a switch, a cable or a PDU', t => {
	const repairsOf = (text: string) => {
		const design = {spec: specOf(text), network: openDesign(text).network};
		return fencing(design, {...NO_PROBLEM, cause: 'services-run-once'}).map(({id}) => id);
	};
	t.deepEqual(repairsOf(rentedPair(UNFENCED)), ['fencing:hoster']);
	t.deepEqual(repairsOf(pair('0.1ms', UNFENCED)), ['fencing:own-switch']);
	const {findings} = resultOf(rentedPair(UNFENCED));
	t.notRegex(String(findings.flatMap(({toBuy = []}) => toBuy)), /switch|cable|PDU/);
});

test('Pacemaker’s guests get DRBD in place of ZFS replication', t => {
	const owned = (stack: string): Result =>
		resultOf(`
schemaVersion: 2
name: owned
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24, gateway: 10.0.0.254}, eth1: {address: 10.1.0.$n/24}}}
switches: {lan: {}}
cables: {n1..2-lan: {ends: [n$n.eth0, lan]}, direct: {ends: [n1.eth1, n2.eth1], rate: 10Gbit}}
stack: {${stack}, corosync: {links: [{over: eth0}]}}
${HA_GUEST}
requirements: {purpose: home-ha}`);
	const pacemaker = owned('preset: rhel-ha, fencing: {agent: fence_ipmilan, at: lan}');
	t.true(changesOf(pacemaker).includes('guest-disks:drbd'), textsOf(pacemaker));
	for (const result of [pacemaker, resultOf(rentedPair(UNFENCED))]) {
		t.regex(textsOf(result), /DRBD/);
		t.notRegex(textsOf(result), /ZFS|second instance/);
	}
	t.regex(textsOf(owned(PROXMOX)), /ZFS/);
});

test('the step that brings sbd has the settings that it needs beside a QDevice', t => {
	const stack = UNFENCED.replace(TWO_NODE, 'corosync: {quorum: {device: {net: {host: pi}}}}');
	const {nextSteps} = resultOf(`
schemaVersion: 2
name: unfenced
servers:
  n1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  pi: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}}
cables: {n1..2-lan: {ends: [n$n.eth0, lan]}, pi-lan: {ends: [pi.eth0, lan]}}
stack: {${stack}}
${HA_GUEST}
requirements: {purpose: home-ha}`);
	const [step, ...others] = nextSteps.filter(({change = ''}) => change.startsWith('fencing:sbd'));
	tells(t, step?.text, ['SBD_WATCHDOG_TIMEOUT: 35s', 'no-quorum-policy: stop']);
	t.is(step?.reasonOf, 'services-run-once');
	t.deepEqual(others, []);
});

test('the guests of a node at another place do not get the office’s gateway', t => {
	const gatewayAt = (far: string, cable: string) =>
		openDesign(`
schemaVersion: 2
name: office
sites: {office: {}, away: {}}
providers: {internet: {preset: internet}}
servers:
  n1: {site: office, interfaces: {eth0: {address: 192.168.1.2/24, gateway: 192.168.1.1}}}
  n2: ${far}
  fw: {site: office, role: firewall, interfaces: {lan: {address: 192.168.1.1/24}, wan: {address: 198.51.100.2/24, gateway: 198.51.100.1}}}
switches: {other: {site: away}}
cables: {lan: {ends: [n1.eth0, fw.lan]}, ${cable}}
uplinks: {line: {from: fw.wan, to: internet}${cable === '' ? ', vps: {from: n2.eth0, to: internet}' : ''}}
stack: {${PROXMOX}}
services: {vm1..2: {server: n$n}}`).network.workload.services.map(({users}) =>
			Boolean(users?.gateway),
		);
	const away = (address: string, gateway: string): string =>
		`{site: away, interfaces: {eth0: {address: ${address}/24, gateway: ${gateway}}}}`;
	const ownSwitch = 'far: {ends: [n2.eth0, other]}';
	t.deepEqual(gatewayAt(away('203.0.113.2', '203.0.113.1'), ''), [true, false]);
	t.deepEqual(gatewayAt(away('192.168.2.2', '192.168.2.1'), ownSwitch), [true, false]);
	// This node names the office's gateway, so the missing line is a fault that has to show.
	t.deepEqual(gatewayAt(away('192.168.1.3', '192.168.1.1'), ownSwitch), [true, true]);
});

test('a step that rebuilds storage says that the data has to move', t => {
	for (const name of ['campus-san', 'nonprofit-two-plus-one']) {
		tells(t, resultOf(shippedText(name)).nextSteps[0]?.drawback ?? '', ['has to move']);
	}
});

test('a step says that it rests on an assumption, and the others do not', t => {
	const {needed, recommended} = shownSteps(resultOf(shippedText('nonprofit-two-plus-one')));
	tells(t, needed[0]?.why ?? '', ['rests on an assumption']);
	t.notRegex(String(recommended.map(({why}) => why)), /rests on an assumption/);
});

test('a wrong host name gets its free step', t => {
	const hosts = 'hosts: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2, except: {n1: 10.9.9.9}}}';
	const {nextSteps} = resultOf(pair('0.1ms', PROXMOX, hosts));
	const step = nextSteps.find(({findings}) => findings.includes('resolved-names'));
	tells(t, step?.text, ['/etc/hosts on n1']);
	t.true(step?.isFree);
});

test('nothing is bought against a split brain that an open question of the import may rule out', t => {
	const question =
		'unconfirmed: [{kind: guessed, text: Does Pacemaker fence nodes?, failures: ["*"], checks: [split-brain-never]}]';
	const {nextSteps} = resultOf(pair('0.1ms', `preset: corosync-3, ${TWO_NODE}`, question));
	t.is(nextSteps[0]?.kind, 'question');
	tells(t, nextSteps[0]?.why, ['Does Pacemaker fence nodes?']);
	t.true(nextSteps.every(({toBuy}) => toBuy.length === 0));
});

test('a cable leaves its duct by another route', t => {
	const rooms = init({
		where: 'rooms',
		nodes: 4,
		network: 'redundant',
		surviveSite: 'yes',
		purpose: 'company-ha',
		storage: 'ceph',
	});
	const text = `${rooms.text}\nsharedRisks: {duct: {cables: [line1, line2]}}`;
	const step = resultOf(text).nextSteps.find(({change}) => change === 'separate-risk:duct');
	t.deepEqual(step?.toBuy, ['1 separate cable route']);
});

test('the upgrade of a cluster with Gluster says that version 9 lacks it', t => {
	const remedyIn = (text: string): string =>
		resultOf(text).checks.find(({id}) => id === 'release-supported')?.remedy ?? '';
	t.regex(remedyIn(init({storage: 'gluster'}).text), /Install.*no GlusterFS/);
	t.regex(remedyIn(shippedText('openvpn-two-node')), /running one\.$/);
});

test('a repair that builds on a step names only the drawback of its other changes', t => {
	const text = pair('0.1ms', PROXMOX);
	const {network} = check(text);
	const [design, judgement] = [{spec: specOf(text), network}, judge({network, runs: []})];
	const variantWith = (...ids: readonly string[]): Variant => ({
		design,
		judgement,
		proposals: ids.map(id => ({id, weakens: `It weakens ${id}.`}) as Proposal),
	});
	const after = variantWith('step', 'other');
	t.is(describeRepairDrawback({before: variantWith('step'), after}, false), 'It weakens other.');
	t.is(
		describeRepairDrawback({before: variantWith(), after}, false),
		'It weakens step. It weakens other.',
	);
});
