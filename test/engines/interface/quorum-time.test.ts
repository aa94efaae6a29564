import test from 'ava';

import {deviceId} from '../../../src/core/ids.ts';
import {quorateSpans, splitBrainSpans} from '../../../src/engines/interface/quorum-time.ts';
import {runTimeline, type RunTimeline} from '../../../src/engines/interface/timeline.ts';
import {draw} from '../../_support/drawn-network.ts';
import {tell} from '../../_support/history.ts';
import {lossesOfQuorum} from '../../../src/outcome/history/spans/quorum-loss.ts';

const network = draw({servers: ['a', 'b', 'c'], switches: ['s'], cables: ['a-s', 'b-s', 'c-s']});

function timeline(story: Parameters<typeof tell>[0]): RunTimeline {
	return runTimeline(network, {events: tell(story)});
}

test('the moment between a loss and the count is no split brain', t => {
	// Both sides form alone; each learns a little later that it has lost its quorum.
	const cut = timeline(teller => {
		teller.at(0).whole(['a', 'b']);
		teller.at(2200).membership('a', [1]);
		teller.at(2204).quorum('a', false);
		teller.at(2201).membership('b', [2]);
		teller.at(2209).quorum('b', false);
		teller.at(5000).phase('faults', 'end');
	});
	t.deepEqual(splitBrainSpans(cut), []);
});

test('two quorate halves are found, for as long as both last', t => {
	const both = timeline(teller => {
		teller.at(0).whole(['a', 'b']);
		teller.at(2000).formed('a', [1], true);
		teller.at(2100).formed('b', [2], true);
		teller.at(4700).quorum('b', false);
		teller.at(6000).phase('faults', 'end');
	});
	t.deepEqual(splitBrainSpans(both), [{fromMs: 2100, toMs: 4700, groups: [[1], [2]]}]);
});

test('a node that still believes in the old full membership is not on another side', t => {
	const late = timeline(teller => {
		teller.at(0).whole(['a', 'b', 'c']);
		teller.at(3500).formed('b', [2, 3], true);
		teller.at(3510).formed('c', [2, 3], true);
		teller.at(3600).formed('a', [1], false);
		teller.at(5000).phase('faults', 'end');
	});
	t.deepEqual(splitBrainSpans(late), []);
});

test('a frozen node is no witness until it goes on', t => {
	const thawed = timeline(teller => {
		teller.at(0).whole(['a', 'b', 'c']);
		teller.at(10).formed('a', [1], true);
		teller.at(20).device('a', 'frozen');
		teller.at(3000).formed('b', [2, 3], true);
		teller.at(8000).device('a', 'running');
		teller.at(8005).formed('a', [1], false);
		teller.at(9000).phase('faults', 'end');
	});
	t.deepEqual(splitBrainSpans(thawed), [{fromMs: 8000, toMs: 8005, groups: [[1], [2, 3]]}]);
});

test('time without quorum counts from the last quorate node to the first one again', t => {
	const outage = timeline(teller => {
		teller.at(0).whole(['a', 'b']);
		teller.at(1000).device('b', 'killed');
		teller.at(3200).formed('a', [1], false);
		teller.at(9000).formed('a', [1, 2], true);
		teller.at(9000).formed('b', [1, 2], true);
		teller.at(10_000).phase('settle', 'end');
	});
	t.deepEqual(quorateSpans(outage), [
		{fromMs: 0, toMs: 3200},
		{fromMs: 9000, toMs: 10_000},
	]);
	t.deepEqual(lossesOfQuorum(network, outage.nodes, {fromMs: 0, toMs: 10_000}), [
		{
			fromMs: 3200,
			toMs: 9000,
		},
	]);
	// Only as much of it as lies within what was asked for.
	t.deepEqual(lossesOfQuorum(network, outage.nodes, {fromMs: 0, toMs: 5000}), [
		{
			fromMs: 3200,
			toMs: 5000,
		},
	]);
	t.deepEqual(lossesOfQuorum(network, outage.nodes, {fromMs: 0, toMs: 3000}), []);
	t.deepEqual(quorateSpans(outage, [deviceId('b')])[0], {fromMs: 0, toMs: 1000});
});

test('a node that still believes in the old full membership hides no split between the others, whichever node it is', t => {
	const nodes = ['a', 'b', 'c'];
	for (const stale of nodes) {
		const split = timeline(teller => {
			teller.at(0).whole(nodes);
			for (const node of nodes.filter(candidate => candidate !== stale)) {
				teller.at(2000).formed(node, [nodes.indexOf(node) + 1], true);
			}
			teller.at(6000).phase('faults', 'end');
		});
		const groups = nodes.flatMap((node, index) => (node === stale ? [] : [[index + 1]]));
		t.deepEqual(splitBrainSpans(split), [{fromMs: 2000, toMs: 6000, groups}], stale);
	}
});
