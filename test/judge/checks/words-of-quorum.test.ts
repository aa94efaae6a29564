/** The complete sentences of the checks on quorum: a figure in them that is wrong misleads whoever reads it. */
import test from 'ava';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {ran} from '../../_support/history.ts';
import {outcome, withRequirement} from '../../_support/judged.ts';
import {networkOf, shippedNetwork} from '../../_support/networks.ts';
import {nodeCrash} from '../../_support/node-crash.ts';
import {tells} from '../../_support/tells.ts';

const QUORUM = 'quorum-through-every-single-failure';

/** Servers on one switch, each the hop to nowhere else. */
const onOneSwitch = (count: number, quorum = '', risks = ''): Network => {
	const names = Array.from({length: count}, (_, index) => `n${index + 1}`);
	return networkOf(
		[
			'schemaVersion: 1',
			'name: lan',
			'title: Servers on one switch',
			'servers:',
			...names.map(
				(name, index) =>
					`  ${name}: {nodeid: ${index + 1}, interfaces: {eth0: {address: 10.0.0.${index + 1}/24}}}`,
			),
			'switches: {sw: {}}',
			'cables:',
			...names.map(name => `  ${name}-sw: {ends: [${name}.eth0, sw]}`),
			'stack:',
			'  preset: corosync-3',
			`  corosync: {links: [{over: eth0}]${quorum}}`,
			risks,
			'',
		].join('\n'),
	);
};

test('one run of several that lost its quorum refutes the forecast', t => {
	const names = ['node1', 'node2', 'node3'];
	const reference = shippedNetwork('reference-three-node');
	const both = outcome(QUORUM, reference, [
		nodeCrash({names, quorate: true}),
		nodeCrash({names, quorate: false}),
	]);
	t.is(both.status, 'fail');
});

test('two failures at once are asked for from two on', t => {
	const wanted = (value: number) =>
		outcome(
			QUORUM,
			withRequirement(shippedNetwork('reference-three-node'), {
				metric: 'failures-survived',
				statistic: 'count',
				relation: '>=',
				value,
				text: `failures-survived: count >= ${value}`,
			}),
		);
	t.is(wanted(1).status, 'pass');
	tells(t, wanted(2).reason, ['node1', 'node2']);
});

const SPLIT = 'split-brain-never';

/** Two parts quorate at once for this long, from 2 s on. */
const overlap = (id: string, forMs: number): ScenarioRun =>
	ran(
		id,
		story => {
			story.at(0).whole(['n1', 'n2', 'n3', 'n4']);
			story.at(2000).formed('n1', [1, 2], true);
			story.at(2000).formed('n2', [1, 2], true);
			story.at(2000).formed('n3', [3, 4], true);
			story.at(2000).formed('n4', [3, 4], true);
			story.at(2000 + forMs).quorum('n3', false);
			story.at(2000 + forMs).quorum('n4', false);
			story.at(30_000).phase('faults', 'end');
		},
		'simulated',
	);

test('the longest of several overlaps is reported, with their sum and their runs', t => {
	const {reason, values} = outcome(SPLIT, onOneSwitch(4), [
		overlap('short', 11_000),
		overlap('long', 13_000),
	]);
	tells(t, reason, ['long', 'n1', 'n2', 'n3', 'n4', '13 s']);
	t.deepEqual(values, {
		overlaps: 2,
		longestMs: 13_000,
		totalMs: 24_000,
		scenarios: 'long, short',
	});
});

test('runs without an overlap confirm the rule, empty ones are no runs', t => {
	const network = onOneSwitch(3);
	const calm = ran('calm', story => {
		story.at(0).whole(['n1', 'n2', 'n3']);
	});
	const found = outcome(SPLIT, network, [calm, ran('empty', () => undefined)]);
	t.is(found.status, 'pass');
	t.deepEqual(found.values, {overlaps: 0, scenarios: 1});
	t.deepEqual(outcome(SPLIT, network).values, {overlaps: 0});
});

test('the arbiter’s own remedy is to place it better', t => {
	const qdevice = shippedNetwork('reference-two-node-qdevice');
	const run = ran(
		'apart',
		story => {
			story.at(0).whole(['node1', 'node2']);
			story.at(2000).formed('node1', [1], true);
			story.at(2000).formed('node2', [2], true);
			story.at(15_000).quorum('node2', false);
			story.at(30_000).phase('faults', 'end');
		},
		'simulated',
	);
	tells(t, outcome(SPLIT, qdevice, [run]).remedy, ['qnetd']);
});
