/** An offer has no part that its purpose does not need, was tried on the design, and says where it ends. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {guest, office} from '../../../model/workload/_support/office.ts';
import {findRepairHarm, describeRepairHarm} from '../../../../src/app/advise/effects/harm.ts';
import {changesOfRepair} from '../../../../src/app/advise/remedies.ts';
import {searchFrom} from '../../../../src/app/advise/search/search.ts';
import {proposeFastLacp} from '../../../../src/app/advise/steps/silent-remedy.ts';
import {withProposals} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {advise, check, init} from '../../../../src/app/index.ts';
import {adviceDocument} from '../../../../src/cli/advise/advice-text.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {describeLatencyWayOut} from '../../../../src/report/summary/latency-way-out.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../../_support/without-advice.ts';
import {findById} from '../../../../src/core/named-items.ts';

const fixture = (name: string): string => readFileSync(`test/fixtures/advice/${name}.yaml`, 'utf8');

const neededIn = (text: string) =>
	check(text).result.nextSteps.filter(({need}) => need === 'needed');

const cluster = (services: string, rest = 'requirements: {purpose: home-ha}'): string => `
schemaVersion: 2
name: sample
servers:
  pve1..5: {resources: {memory: 32GiB, disk: 1000GiB}, interfaces: {eno1: {address: 10.0.0.$n/24}}}
switches: {sw: {}}
cables: {pve1..5-lan: {ends: [pve$n.eno1, sw], rate: 10Gbit}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eno1}]}}
services: {${services}}
${rest}`;

const BIG = 'big: {server: pve5, memory: 20GiB}';
const WEB = 'server: pve4, memory: 16GiB, highlyAvailable: true';

test('memory grows only where the guest can go', t => {
	const text = cluster(`${BIG}, web: {${WEB}, group: [pve4, pve5], replication: {to: [pve5]}}`);
	t.like(neededIn(text), [{toBuy: ['16 GiB of memory in total']}]);
});

const readDesign = (name: string): string =>
	readFileSync(`test/fixtures/statements/${name}.yaml`, 'utf8');

test('no memory is bought where the scheduler or a node rule sends the guests to nodes with room', t => {
	const text = readDesign('uneven-san');
	t.like(neededIn(text)[0], {change: 'place-guests:scheduler', isFree: true});
	const [first] = neededIn(text.replaceAll(/cpuCores: \d+, /g, ''));
	t.like(first, {isFree: true});
	t.regex(first?.text ?? '', /^Add node affinity rules/);
});

test('no node rule is offered under which a rolling reboot overfills a node', t => {
	const firstChange = (keys: object) =>
		neededIn(
			office({
				dns: guest(1, 2, keys),
				database: guest(1, 60, keys),
				erp: guest(2, 62, keys),
				wiki: guest(3, 8),
				wiki2: guest(3, 8),
			}),
		)[0];
	t.like(firstChange({}), {change: 'place-guests:node-rules:database'});
	t.regex(firstChange({failback: false})?.text ?? '', /^Raise the memory/);
});

test('one heavy guest gets room without a purchase, and a firewall’s second line is not free (long)', t => {
	t.deepEqual(
		neededIn(readDesign('heavy-guest')).flatMap(({toBuy}) => toBuy),
		['1 line to a provider'],
	);
});

test('a replica goes to a node that has the memory for its guest', t => {
	const steps = neededIn(cluster(`${BIG}, web: {${WEB}}`));
	t.is(steps[0]?.change, 'guest-disks:replicas');
	t.true(steps.every(({toBuy}) => toBuy.length === 0));
});

test('each full disk grows by what it lacks', t => {
	const text = cluster('a: {server: pve1, disk: 1100GiB}, b: {server: pve2, disk: 3900GiB}');
	const {toBuy} = check(text).result.findings.find(({id}) => id === 'disks-fit') ?? {};
	// Disks of 1.07 TB grow to 2 and 6 TB.
	t.deepEqual(toBuy, ['5.85 TB of disk space in total']);
});

test('a node rule stands in for memory in every node that one heavy guest could go to', t => {
	const text = readFileSync('test/fixtures/reality/flawed/a42-guest-too-large.yaml', 'utf8');
	t.like(neededIn(text), [{toBuy: ['96 GiB of memory in total']}]);
});

test('a pair of switches on one feed moves a plug, although another switch is on the other feed', t => {
	t.like(neededIn(fixture('pair-on-one-feed')), [{change: 'second-supply:move-tor2', toBuy: []}]);
});

test('second switches in two rooms use the present lines, and make a third corosync link needless (long)', t => {
	const {findings} = check(fixture('two-rooms')).result;
	t.like(
		findings.find(({id}) => id === 'redundant-ring-links'),
		{
			repair: ['second-switch:sw-hall+sw-office:without-mlag'],
			toBuy: ['2 switches', '6 cables'],
		},
	);
});

test('a second switch gets a cable from every node, and not only from the one that has a bond', t => {
	const text = fixture('one-bonded-node');
	const design = openDesign(text);
	t.like(neededIn(text), [{change: 'second-switch:sw:without-mlag'}]);
	const repaired = withProposals(
		design,
		changesOfRepair(design, ['second-switch:sw:without-mlag']) ?? [],
	);
	const cables = Object.values(specOf(repaired?.text ?? '').cables ?? {});
	const reached = cables.flatMap(({ends}) => (ends.includes('sw2') ? ends : []));
	for (const node of ['pve1', 'pve2', 'pve3', 'pve4']) {
		t.true(
			reached.some(end => end.startsWith(`${node}.`)),
			node,
		);
	}
});

test('no cable is bought for users whose way in is unknown', t => {
	const [step] = neededIn(fixture('ceph-switch'));
	t.like(step, {change: 'second-switch:storage', toBuy: ['1 switch', '5 NIC ports', '7 cables']});
});

test('a drawback names guests only with the failure that hits them', t => {
	const guests =
		'vm1..3: {server: pve$n, highlyAvailable: true, replication: {to: [pve4]}, group: [pve$n, pve4]}';
	const [before, after] = [cluster(guests), cluster('vm1..3: {server: pve$n}')].map(withoutAdvice);
	const text = before && after && describeRepairHarm(findRepairHarm(before, after, []), after);
	t.regex(
		text ?? '',
		/^After this change, a failure of (node )?pve1 has a worse impact: vm1 .* So does a failure of .*pve2.*pve3/,
	);
});

const far = (nodes: string): string => `schemaVersion: 2
name: far
servers: {${nodes}: {interfaces: {eth0: {address: 10.20.0.$n/24}}}}
switches: {sw1: {}}
cables: {${nodes}-lan: {ends: [pve$n.eth0, sw1], oneWayDelay: 0.7ms}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
`;

test('accepting the latency ends as the result says', t => {
	const {result} = check(far('pve1..3'));
	const offered = JSON.stringify(findById(result.findings, 'ring-latency')?.toAccept);
	const {findings} = check(`${far('pve1..3')}requirements: ${offered}`).result;
	const risks = findings.filter(({state}) => state === 'to-decide').length;
	t.deepEqual(result.afterAcceptingLatency, {blocker: null, risks, keepsSteps: []});
});

test('accepting the latency names the step that it does not replace', t => {
	const {result} = check(`${far('pve1..2')}requirements: {purpose: company}`);
	const witness = result.nextSteps.findIndex(({change}) => change === 'witness') + 1;
	t.like(result.afterAcceptingLatency, {blocker: null, keepsSteps: [witness]});
});

test('the buyer is not offered to accept a latency that leaves another blocker', t => {
	const {result} = check(fixture('openvpn-hub'));
	t.regex(result.afterAcceptingLatency?.blocker ?? '', /srv1/);
	t.is(describeLatencyWayOut(result, 'buyer'), null);
	t.regex(
		describeLatencyWayOut(result, 'engineer') ?? '',
		/^Another way .* That alone leaves another flaw: .*srv1/,
	);
});

test('a ping that may split the cluster comes before a purchase, in check and in advise (long)', async t => {
	const text = fixture('rack-and-cellar');
	const steps = neededIn(text);
	t.like(steps, [
		{kind: 'question', laterRisk: 'ring-latency'},
		{change: 'second-switch:rack-switch'},
	]);
	const {advice} = await advise(text);
	t.is(advice.nextStep, steps[0]?.text);
});

const TWO_SWITCHES = readFileSync('topology/gallery/drbd-pair.yaml', 'utf8');

test('LACP across two switches is offered with their pairing, and works in the simulator (long)', async t => {
	const design = openDesign(TWO_SWITCHES);
	const {result} = check(design);
	const silent = result.silentFailures.map(({id}) => id);
	t.like(result.silentRemedy, {toBuy: ['2 MLAG switches (if yours lack MLAG)'], failures: silent});
	const written = {spec: specOf(TWO_SWITCHES), network: design.network};
	const changes = proposeFastLacp(searchFrom({design: written, proposals: [], judgement: result}));
	const proof = await proveWithoutAdvice(withProposals(design, changes)?.text ?? '');
	t.is(proof.result.verdict, 'ready');
	t.deepEqual(proof.result.silentFailures, []);
});

test('switches that cannot be paired get no remedy for their silent failures', t => {
	const {result} = check(fixture('unmanaged-pair'));
	t.true(result.silentFailures.length > 0);
	t.false(result.findings.some(({id, state}) => state === 'blocks' && id !== 'untested'));
	t.is(result.silentRemedy, undefined);
});

test('advise begins with the step of prove, marks what goes further, and prints lines to accept only on request (long)', async t => {
	const text = init({where: 'rented', nodes: 3, vpn: 'tinc'}).text;
	const {advice} = await advise(text);
	const steps = check(text).result.nextSteps;
	t.is(advice.nextStep, steps[0]?.text);
	t.true(advice.improving.some(({goesFurther}) => goesFurther === true));
	for (const {changes, goesFurther = false} of advice.improving) {
		t.is(goesFurther, !changes.every(({id}) => steps.some(({change}) => change === id)));
	}
	const listed = {
		...advice,
		improving: advice.improving.map(set => ({...set, regressions: ['x']})),
	};
	t.notRegex(JSON.stringify(adviceDocument(listed)), /acceptRegressions/);
	t.regex(JSON.stringify(adviceDocument(listed, 1, true)), /acceptRegressions/);
});
