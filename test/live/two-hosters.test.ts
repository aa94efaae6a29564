/** A partition between two hosters, on real corosync and WireGuard. */
import test from 'ava';
import {liveLab} from '../../src/app/node.ts';
import {aroundPhase} from '../../src/engines/interface/timeline.ts';
import {chaos} from '../_support/chaos.ts';
import {noteIfInconclusive} from '../_support/inconclusive.ts';
import {TWO_HOSTERS} from '../_support/rented-design.ts';

test('the node at the other hoster loses quorum, and a test that all keep it fails', async t => {
	const body =
		'steps: [{fault: partition, target: node3}, {wait: 20s}, {expect: {quorate: members}}]';
	const {result, runs} = await chaos(body, {design: TWO_HOSTERS, engine: liveLab});
	noteIfInconclusive(t, result);
	t.like(result.tests, [{outcome: 'failed', claims: [{key: 'quorate', status: 'fail'}]}]);
	const {events = []} = runs.find(({evidence}) => evidence === 'measured') ?? {};
	const counts = aroundPhase(events, 'faults').upToEnd.filter(event => event.kind === 'quorum');
	t.deepEqual(Object.fromEntries(counts.map(({node, quorate}) => [node, quorate])), {
		node1: true,
		node2: true,
		node3: false,
	});
});
