import test from 'ava';
import type {Check} from '../../../src/judge/checks/check.types.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {summariseRun} from '../../../src/judge/scoring/summarise-run.ts';
import {ran} from '../../_support/history.ts';
import {shippedNetwork} from '../../_support/networks.ts';

const network = shippedNetwork('openvpn-two-node');
const [A, B] = ['serveur1', 'serveur2'] as const;

test('whatever a broken check throws is reported as it is', t => {
	const throwing = (thrown: unknown): Check => ({
		id: 'cluster-forms',
		titles: {pass: 'It does not throw', fail: 'It throws'},
		category: 'quorum',
		source: 'this test',
		gate: false,
		premises: [],
		costs: 'whole',
		judge: () => {
			throw thrown;
		},
	});
	const reasonOf = (thrown: unknown) =>
		judge({network, runs: []}, [throwing(thrown)]).checks[0]?.reason;
	t.regex(reasonOf(new Error('out of order')) ?? '', /out of order/);
	t.regex(reasonOf('no error at all') ?? '', /no error at all/);
});

test('a run is summarised by what the nodes believed before the repair and at its end', t => {
	const run = ran('uplink-down:uplink1', history => {
		history.at(0).whole([A, B]);
		history.at(1000).phase('faults', 'begin');
		history.at(1000).fault('f', 'start', []);
		history.at(2000).formed(A, [1], false);
		history.at(2000).corosync(B, 'stopped');
		history.at(5000).phase('faults', 'end');
		history.at(5000).phase('heal', 'begin');
		history.at(5000).fault('f', 'heal', []);
		history.at(5000).formed(A, [1, 2], true);
		history.at(9000).phase('heal', 'end');
	});
	const {settled, healed, faults} = summariseRun(network, run);
	t.deepEqual(faults, ['f']);
	t.deepEqual(settled, [
		{node: A, running: true, quorate: false, members: [1]},
		{node: B, running: false, quorate: false, members: settled[1]?.members},
	] as typeof settled);
	t.like(healed[0], {node: A, running: true, quorate: true, members: [1, 2]});
});

test('a run without events shows nothing of its nodes', t => {
	const {settled, healed} = summariseRun(
		network,
		ran('nothing', () => undefined),
	);
	t.deepEqual([settled, healed], [[], []]);
});
