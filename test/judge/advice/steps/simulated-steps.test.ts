/** `prove` simulates its needed steps, and a step neither hides its harm nor escapes a proof. */
import test from 'ava';
import {openDesign} from '../../../../src/app/design/design.ts';
import {advise, check, prove, recheck} from '../../../../src/app/index.ts';
import {budgetFor} from '../../../../src/app/advise/search/budget.ts';
import {withProvenRemedies} from '../../../../src/app/advise/remedies.ts';
import {mainText, listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {companyDesign} from '../../../_support/company-design.ts';
import {shippedText} from '../../../_support/networks.ts';
import {tells} from '../../../_support/tells.ts';
import {proveWithoutAdvice} from '../../../_support/without-advice.ts';

const PAIR = shippedText('openvpn-two-node');

const changesOf = ({nextSteps}: Result) => nextSteps.flatMap(({change}) => change ?? []);

test('a step that the simulator shows to be spare is not needed (long)', async t => {
	const proof = await prove(PAIR);
	const {result} = proof;
	const needed = result.nextSteps.filter(({need}) => need === 'needed');
	t.like(needed, [{change: 'witness'}]);
	t.is(needed.length, 1);
	t.like(result.afterNeededSteps, {blocker: null, evidence: 'simulated'});
	tells(t, shownSteps(result).outcome[0], ['Then it is ready']);
	t.deepEqual(recheck(proof).result.nextSteps, result.nextSteps);
});

test('the advised pair rejoins after a brief restart of its tunnel (long)', async t => {
	const {changedText} = await advise(PAIR);
	const scenario = `
schemaVersion: 2
name: restart
steps:
  - {fault: daemon-restart, daemon: overlay, target: "all:overlay", graceful: false}
  - wait: 40s
  - expect: {quorate: members, within: 5min}`;
	const {result} = await proveWithoutAdvice(changedText ?? '', {scenario, seed: 1});
	t.is(result.outcome, 'passed');
});

test('steps that were only forecast say so, and promise no readiness', async t => {
	const named = await prove(PAIR, {scenario: 'node-crash'});
	for (const {result} of [check(PAIR), named]) {
		t.like(result.afterNeededSteps, {blocker: null, evidence: 'static'});
		tells(t, shownSteps(result).outcome[0], ['by the forecast']);
	}
	tells(t, shownSteps(named.result).outcome[0], ['only forecast']);
});

test('the outcome of the steps is that of their proof, even where the forecast finds no flaw', async t => {
	const design = openDesign(PAIR);
	const before = judge({network: design.network, runs: []});
	t.is(check(PAIR).result.afterNeededSteps?.blocker, null);
	// This proof finds that the steps have changed nothing.
	const {afterNeededSteps} = await withProvenRemedies(design, before, () =>
		Promise.resolve(before),
	);
	const [blocker] = listOpenFindings(before);
	t.like(afterNeededSteps, {blocker: blocker && mainText(blocker, before), evidence: 'simulated'});
});

test('the steps are simulated for up to 24 nodes', t => {
	const proofsAt = (nodes: number) =>
		budgetFor(openDesign(companyDesign(nodes, 1)).network).proofsOfSteps;
	t.true(proofsAt(24) > 0);
	t.is(proofsAt(25), 0);
});

test('a step names the failure that it makes costlier', t => {
	const [arbiter] = check(shippedText('dedibox-gluster')).result.nextSteps;
	tells(t, arbiter?.drawback ?? '', ['has a worse impact', 'rpn']);
});

const oneSwitch = (preset: string): string => `
schemaVersion: 2
name: trio
servers: {n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}}
switches: {left: {}, right: {}}
cables:
  a1..3: {ends: [n$n.eth0, left]}
  b1..3: {ends: [n$n.eth1, right]}
stack: {preset: ${preset}, corosync: {links: [{over: eth0}]}}
requirements: {purpose: company-ha}`;

test('corosync 2 gets no second ring, since no engine could prove it', t => {
	const hasSecondRing = (preset: string) =>
		changesOf(check(oneSwitch(preset)).result).some(id => id.startsWith('second-ring-link'));
	t.true(hasSecondRing('corosync-3'));
	t.false(hasSecondRing('corosync-2'));
});

const SPIKES =
	'sent: 1000, received: 1000, min: 0.5ms, mean: 1.9ms, median: 0.8ms, p99: 21ms, p99AtLeast: 20ms, p99AtMost: 22ms, max: 23ms, slow: 60';
const STEADY = 'sent: 1000, received: 1000, min: 8ms, mean: 9ms, max: 10ms';
const FAST = 'sent: 1000, received: 1000, min: 0.3ms, mean: 0.4ms, max: 0.7ms';

const rented = (links: string, ...pings: readonly string[]): string => `
schemaVersion: 2
name: rented
providers: {hoster: {preset: routed}}
sites: {dc: {}}
servers: {n1..3: {site: dc, interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}}}
uplinks: {u1..3: {from: n$n.eth0, to: hoster}}
overlays:
  mesh: {kind: wireguard, members: [n1..3], underlay: eth0, subnet: 10.9.0.0/24, addresses: {n1..3: 10.9.0.$n}}
pings: [${pings.map(ping => `{between: [n2, n3], ${ping}}`).join(', ')}]
stack: {preset: proxmox-ve-9, corosync: {links: [${links}]}}
requirements: {purpose: company}`;

for (const [name, ping] of Object.entries({spikes: SPIKES, 'slow replies only': STEADY})) {
	test(`no step moves corosync beneath a tunnel whose ping has ${name}`, t => {
		for (const links of ['{over: mesh}', '{over: mesh}, {over: eth0}']) {
			const {result} = check(rented(links, `over: mesh, ${ping}`));
			t.is(result.verdict, 'not-ready');
			t.false(changesOf(result).some(id => /link-priority|ring-beside-tunnels/.test(id)));
		}
		t.is(
			check(rented('{over: eth0}', `over: mesh, ${ping}`)).result.answers.latency?.state,
			'unknown',
		);
	});
}

test('a fast ping beneath the tunnel clears that path, and the step asks for it', t => {
	const links = '{over: mesh}, {over: eth0}';
	const [asked] = check(rented(links, `over: mesh, ${SPIKES}`)).result.nextSteps;
	tells(t, asked?.text, ['ringproof ping design.yaml --between dc dc --over eth0']);
	const {result} = check(rented(links, `over: mesh, ${SPIKES}`, `over: eth0, ${FAST}`));
	t.is(changesOf(result)[0], 'link-priority');
});
