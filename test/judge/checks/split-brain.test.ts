import test from 'ava';

import type {Evidence} from '../../../src/engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {ran} from '../../_support/history.ts';
import {outcome, withCluster} from '../../_support/judged.ts';
import {shippedNetwork} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';

const network = shippedNetwork('openvpn-two-node');

/** Both halves quorate at once for this long. */
function overlapping(durationMs: number, evidence: Evidence): ScenarioRun {
	return ran(
		'servers-apart',
		story => {
			story.at(0).whole(['serveur1', 'serveur2']);
			story.at(2000).formed('serveur1', [1], true);
			story.at(2000).formed('serveur2', [2], true);
			story.at(2000 + durationMs).quorum('serveur2', false);
			story.at(90_000).phase('faults', 'end');
		},
		evidence,
	);
}

test('two quorate halves fail with their names and how long it lasted', t => {
	const {status, reason, values} = outcome('split-brain-never', network, [
		overlapping(26_000, 'measured'),
	]);
	t.is(status, 'fail');
	tells(t, reason, ['serveur1', 'serveur2', '26 s']);
	t.is(values['longestMs'], 26_000);
});

test('an overlap that no HA manager can have noticed does no harm, on either engine', t => {
	// One round of pve-ha-manager is 10 s.
	for (const evidence of ['measured', 'simulated'] as const) {
		t.is(outcome('split-brain-never', network, [overlapping(10_000, evidence)]).status, 'pass');
		t.is(outcome('split-brain-never', network, [overlapping(10_100, evidence)]).status, 'fail');
	}
});

test('two_node makes both halves quorate by the rules alone', t => {
	const {quorum} = network.cluster ?? {};
	if (quorum === undefined) {
		throw new Error('no quorum section');
	}
	const twoNode = withCluster(network, {quorum: {...quorum, twoNode: true}});
	const {status, evidence, reason, remedy} = outcome('split-brain-never', twoNode);
	t.is(status, 'fail');
	t.is(evidence, 'static');
	tells(t, reason, ['serveur2', 'serveur1']);
	tells(t, remedy, ['two_node']);
});

test('without two_node no way to part the members leaves two quorate parts', t => {
	for (const name of ['openvpn-two-node', 'reference-three-node']) {
		t.is(outcome('split-brain-never', shippedNetwork(name)).status, 'pass', name);
	}
});

test('a QDevice’s moments hang on its timers, so the design alone proves nothing', t => {
	const qdevice = shippedNetwork('reference-two-node-qdevice');
	t.is(outcome('split-brain-never', qdevice).status, 'unknown');
});
