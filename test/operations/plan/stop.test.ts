/** `plan --stop`, from the design and `--down` alone. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {plan} from '../../../src/app/plan/plan.ts';
import {arrayDesign} from '../../_support/realistic/arrays.ts';
import {cluster, commandsOf, forecast, proved, sectionText, titlesOf} from './_support/clusters.ts';
import {trialOf} from './_support/drawn-questions.ts';

const three = cluster({nodes: 3});
const five = cluster({nodes: 5});
const gallery = (name: string): string => readFileSync(`topology/gallery/${name}.yaml`, 'utf8');

test('a node of a healthy cluster may stop, and the answer says what it assumes', async t => {
	const planned = await plan(three, {stop: 'node2'});
	t.like(planned, {answer: 'yes', evidence: 'static'});
	t.regex(planned.reason, /assumes that everything else is healthy/);
	t.regex(sectionText(planned, 'cost'), /vm2 is to migrate/);
	t.regex(sectionText(planned, 'one-more-failure'), /only 1 of the 2 votes/);
	t.deepEqual(commandsOf(planned), [
		'ha-manager crm-command node-maintenance enable node2',
		'ceph osd set-group noout node2',
		'ceph osd ok-to-stop $(ceph osd ls-tree node2) && ceph mon ok-to-stop node2 && systemctl poweroff',
		'ceph osd unset-group noout node2',
		'ha-manager crm-command node-maintenance disable node2',
	]);
});

test('with another host of Ceph down, all guests would stop although quorum stays', async t => {
	const planned = await plan(five, {stop: 'node2', down: 'node4'});
	t.is(planned.answer, 'no');
	t.regex(planned.reason, /all 5 guests are hung\. Bring node4 back first/);
	t.regex(planned.assumptions.join(), /has not rebuilt the copies of node4/);
	t.like(await proved(five, planned), {outcome: 'failed'});
});

test('a switch may stop while a node is down, and the node’s death is not counted', async t => {
	const planned = await plan(five, {stop: 'switch1', down: 'node4', simulate: true});
	t.like(planned, {answer: 'yes', evidence: 'simulated'});
	t.is(sectionText(planned, 'cost'), 'Nothing stops and nothing moves.');
	t.notRegex(planned.reason, /stall/);
	t.true(titlesOf(planned).indexOf('Disarm HA') < titlesOf(planned).indexOf('Switch off switch1'));
});

test('of several parts that are down, the remedy names the one that helps', async t => {
	const {answer, reason} = await plan(five, {stop: 'switch1', down: ['peer1', 'node3.eth3']});
	t.is(answer, 'no');
	t.regex(reason, /vm3.*Bring node3-ceph2 back first/);
});

test('two of three nodes may not stop together, and each may alone', async t => {
	const planned = await plan(three, {stop: ['node1', 'node2']});
	t.is(planned.answer, 'no');
	t.regex(planned.reason, /only 1 of the 2 votes.*resets node3.*Stop them one at a time/);
});

test('two hosts of Ceph may not restart together at size 3 and min_size 2', async t => {
	const planned = await plan(five, {stop: ['node4', 'node5']});
	t.is(planned.answer, 'no');
	t.regex(planned.reason, /cop(y|ies)/);
	t.regex((await proved(five, planned)).why, /1 of the 2 copies required by min_size/);
});

test('a node’s only cable needs the node emptied first, and then the answer is yes', async t => {
	const design = gallery('two-nodes-and-a-pi');
	const planned = await plan(design, {stop: 'pve2-switch1'});
	t.is(planned.answer, 'no');
	t.regex(planned.reason, /Evacuate and shut down pve2 first/);
	t.like(await proved(design, planned), {outcome: 'failed'});
	t.like(await plan(design, {stop: ['pve2', 'pve2-switch1'], simulate: true}), {answer: 'yes'});
});

test('no switch may stop while nobody knows which network the guests are on', async t => {
	const unknown = three.replace(', network: bond0', '');
	t.like(await forecast(three, {stop: 'switch1'}), {answer: 'yes'});
	t.like(await forecast(unknown, {stop: 'switch1'}), {answer: 'cannot-tell'});
	t.like(await forecast(unknown, {rolling: 'switches'}), {answer: 'cannot-tell'});
	t.like(await forecast(unknown, {stop: 'node1'}), {answer: 'yes'});
});

test('a power feed may stop while every device has another', async t => {
	const design = five
		.replace(', network: bond0', '')
		.replace('    resources:', '    power: [ups1, ups2]\n    resources:')
		.replaceAll('{mlag: core}', '{mlag: core, power: [ups1, ups2]}')
		.concat('power: {ups1: {}, ups2: {}}\n');
	const planned = await plan(design, {stop: 'ups1'});
	t.is(planned.answer, 'yes');
	t.regex(sectionText(planned, 'one-more-failure').split('\n')[0] ?? '', /ups2/);
	t.regex((await plan(design, {stop: 'ups1', down: 'ups2'})).reason, /Bring ups2 back first/);
});

test('an array is found by its name, and one of its controllers may stop', async t => {
	const design = arrayDesign({protocol: 'iscsi'});
	const [, array = '', controller = ''] =
		/^arrays:\n {2}([\w-]+):.*?controllers:\s+\{?([\w-]+):/ms.exec(design) ?? [];
	t.like(await forecast(design, {stop: array}), {answer: 'no'});
	t.like(await plan(design, {stop: controller}), {answer: 'yes', evidence: 'simulated'});
});

test('guests that find no memory elsewhere make it a no', async t => {
	const services =
		'{vm1..3: {server: node1..3, storage: ceph, highlyAvailable: true, memory: 40GB}}';
	const {answer, reason} = await plan(cluster({nodes: 3, services}), {stop: 'node1'});
	t.is(answer, 'no');
	t.regex(reason, /vm1 .*: it needs 37.3 GiB of memory/);
});

test('guests outside HA are migrated by hand, and local ones are shut down and named', async t => {
	const services = `
  web: {server: node1, storage: ceph, highlyAvailable: true}
  my_db: {server: node1, storage: ceph}
  dns: {server: node1, storage: ceph, kind: container}
  files: {server: node1, storage: local}`;
	const planned = await plan(cluster({nodes: 3, services}), {stop: 'node1', simulate: true});
	t.is(planned.answer, 'yes');
	t.regex(planned.reason, /files is shut down .* dns restarts/);
	t.regex(commandsOf(planned).join('\n'), /qm migrate .*name=my-db .* node\d --online/);
	t.regex(commandsOf(planned).join('\n'), /pct migrate .* --restart/);
});

test('what an import has not confirmed never gives a yes', async t => {
	const more = 'unconfirmed: [{kind: guessed, text: "Are there two switches?"}]';
	t.like(await plan(cluster({nodes: 3, more}), {stop: 'switch1'}), {answer: 'cannot-tell'});
});

test('a design that records a defect gives no yes without the state, even if that is confirmed', async t => {
	const recording = (kind: string) =>
		cluster({
			nodes: 3,
			more: `unconfirmed: [{kind: ${kind}, text: osd.4 is down., confirmed: true}]`,
		});
	const answersOf = async (kind: string) => {
		const design = recording(kind);
		const questions = [
			{stop: 'node1'},
			{rolling: 'nodes'},
			{shutdown: true},
			{to: design.replace('corosync: {', '$&totem: {token: 5000}, ')},
		] as const;
		const plans = await Promise.all(questions.map(async asked => forecast(design, asked)));
		return plans.map(({answer}) => answer);
	};
	t.deepEqual(new Set(await answersOf('guessed')), new Set(['yes']));
	t.deepEqual(new Set(await answersOf('conflict')), new Set(['cannot-tell']));
});

test('without the places of the OSDs, a second server gets no yes', async t => {
	const design = five.replace(', osds: {node1..5: 1}', '');
	t.like(await plan(design, {stop: 'node1', down: 'node2'}), {answer: 'cannot-tell'});
});

test('where a bond is slow to fail over, the simulator takes the forecast’s yes away', async t => {
	const design = three.replace('mode: 802.3ad, lacpRate: fast', 'mode: active-backup, miimon: 0');
	const planned = await plan(design, {stop: 'node1-ceph1'});
	t.is(planned.answer, 'no');
});

test('a migration that delays corosync on every link that is left is in the first line', async t => {
	const design = three.replaceAll('1Gbit', '100Mbit');
	t.notRegex((await plan(design, {stop: 'node1'})).reason, /bandwidth/);
	const planned = await plan(design, {stop: 'node1', down: 'switch2'});
	t.regex(planned.reason, /Limit the migration’s bandwidth/);
	t.regex(sectionText(planned, 'cost'), /fills cable node\d-ring1/);
});

test('a wrong name gets the nearest right one', async t => {
	await t.throwsAsync(plan(three, {stop: 'swich1'}), {message: /unknown-name.*switch1/});
	await t.throwsAsync(plan(three, {stop: 'node1', down: 'node1'}), {message: /both name node1/});
	await t.throwsAsync(plan(three, {stop: 'node1', shutdown: true}), {message: /one question/});
});

test('two servers are switched off only after a check of their own', async t => {
	const design = five.replace('osds: {node1..5: 1}', 'osds: {node1..5: 1}, size: 5, min_size: 2');
	const {steps} = await forecast(design, {stop: ['node4', 'node5']});
	const before = steps[steps.findIndex(({title}) => title === 'Shut down node4 and node5') - 1];
	t.regex(JSON.stringify(before?.check.commands), /qm list.*ceph osd ok-to-stop/);
});

test('under a no, the step expects the loss of quorum, and names no reset that it prevents', async t => {
	const {steps} = await forecast(three.replace(', {over: eth1}', ''), {stop: 'switch1'});
	const step = steps.find(({title}) => title === 'Switch off switch1');
	t.regex(step?.check.text ?? '', /^No node has quorum/);
	t.notRegex(step?.cost?.text ?? '', /reset/);
});

// 78: another node's guests hang already. 192: its own do. 212: it has a brick of Gluster. 107: it has two paths to a store.
// 20001: its brick would stall the others for the ping-timeout.
for (const seed of [78, 107, 192, 212, 20_001]) {
	test(`the simulator does not contradict the answer to drawn stop ${seed}`, async t => {
		t.not((await trialOf(seed)).outcome, 'contradicted');
	});
}

test('a node with guests may not stop while their migration has no path', async t => {
	const {outcome, reason} = await trialOf(30_009);
	t.is(outcome, 'not-yes');
	t.regex(reason, /has no path to migrate.*back first/);
});

test('a change gets no yes while the QDevice cannot vote', async t => {
	const {outcome, reason} = await trialOf(20_038, 'change');
	t.is(outcome, 'not-yes');
	t.regex(reason, /QDevice.*Bring witness-sw0 back first/);
});
