/** Where guests start again by their replicas and their rules, and what they have lost. */
import test from 'ava';
import {buildImpactTable} from '../../../src/judge/impact/table.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {runScenarios} from '../../../src/engines/scenario/runner.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';
import {servicesText} from '../../engines/simulator/_support/services.ts';
import {worstIn} from '../../_support/topics.ts';
import {consequenceOf} from '../../../src/outcome/severity.ts';
import {describeDisruption} from '../../../src/outcome/words/disruption.ts';

const MINUTE = 60_000;

async function crashed(network: Network): Promise<readonly ScenarioRun[]> {
	const plans = planRuns([findShippedScenario('node-crash')], {network, seed: 1});
	const engine = createSimulator({network, seed: 1, onProgress: () => undefined});
	await engine.up();
	return runScenarios(plans, {engine, network});
}

/** The worst that happens to a guest. */
function guests(network: Network, id: string, runs: readonly ScenarioRun[] = []) {
	const [worst] = worstIn(
		buildImpactTable(network, runs)?.find(row => row.id === id),
		'guests',
	);
	return (
		worst && {...worst, consequence: consequenceOf(worst), text: describeDisruption(network, worst)}
	);
}

/** `s1` on `n1` and `s2` on `n2`, each with a replica on `n3`. */
const replicated = (keys: string): Network =>
	networkOf(servicesText({service: `replication: {to: [n3], every: 5min}${keys}`}));

test('what starts from a replica has lost what was written since, by forecast and in a run', async t => {
	const text = servicesText({
		service: 'replication: {to: [n3], every: 5min}, highlyAvailable: true, group: [n1, n3]',
	}).replace(/ {2}s2:.*\n/, '');
	const network = networkOf(text);
	t.is(outcome('services-can-move', network).status, 'pass');
	for (const runs of [[], await crashed(network)]) {
		t.like(guests(network, 'server:n1', runs), {
			consequence: 'interrupted',
			dataLostMs: 6 * MINUTE,
		});
	}
});

test('the HA manager does not ask where replicas are, and the guest stays down where there is none', async t => {
	// s2 keeps n2 busy, so that n3 is the emptiest: the only replica of s1 is on n2.
	const text = servicesText({
		service: 'replication: {to: [n2], every: 5min}, highlyAvailable: true',
	}).replace(/ {2}s2:.*\n/, '  s2: {server: n2}\n');
	const network = networkOf(text);
	const check = outcome('services-can-move', network);
	t.is(check.status, 'fail');
	t.true(check.gate);
	tells(t, check.reason, ['s1', 'n3']);
	const runs = await crashed(network);
	t.like(guests(network, 'server:n1', runs), {consequence: 'down', dataLostMs: undefined});
});

test('without HA somebody starts the guest where its replica is, and nowhere else', t => {
	t.like(guests(replicated(''), 'server:n1'), {consequence: 'down', dataLostMs: 6 * MINUTE});
	const five = servicesText({nodeCount: 5, service: 'replication: {to: [n5]}'});
	const both = networkOf(`${five}sharedRisks: {plug: {devices: [n1, n5]}}\n`);
	const lost = guests(both, 'shared-risk:plug');
	t.is(lost?.dataLostMs, undefined);
	t.regex(lost?.text ?? '', /no other node with a replica/);
});

test('a guest that is kept from others stays down when they have taken every other node', t => {
	const text = servicesText({service: 'storage: ceph, highlyAvailable: true, group: [n1, n2]'});
	const apart = networkOf(text.replace(/( {2}s2: .*)\}/, '$1, apartFrom: [s1]}'));
	t.is(guests(networkOf(text), 'server:n1')?.consequence, 'interrupted');
	const lost = guests(apart, 'server:n1');
	t.is(lost?.consequence, 'down');
	t.regex(lost?.text ?? '', /^s1 .* s2, which it is kept from/);
});

test('where none of its group is left, a guest is started outside it only if the rule is not strict', t => {
	const alone = servicesText().replace(/( {2}s1: .*)\}/, '$1, group: [n1]}');
	t.is(guests(networkOf(alone), 'server:n1')?.consequence, 'down');
	const open = networkOf(alone.replace('group: [n1]', 'group: {n1: 1}, strict: false'));
	t.is(guests(open, 'server:n1')?.consequence, 'interrupted');
});
