import test from 'ava';
import {partitionsAfter} from '../../../src/engines/interface/partitions.ts';
import {splitBrainSpans} from '../../../src/engines/interface/quorum-time.ts';
import {runTimeline} from '../../../src/engines/interface/timeline.ts';
import {summariseRun} from '../../../src/judge/scoring/summarise-run.ts';
import {draw} from '../../_support/drawn-network.ts';
import {ran, type tell} from '../../_support/history.ts';

const network = draw({servers: ['a', 'b', 'c'], switches: ['s'], cables: ['a-s', 'b-s', 'c-s']});

const CASES: readonly (readonly [string, Parameters<typeof tell>[0], string])[] = [
	[
		'nodes that wait for a QDevice’s vote are not quorate',
		teller => {
			teller.at(10).membership('a', [1]);
			teller.at(10).membership('b', [2, 3]);
			teller.at(10).membership('c', [2, 3]);
		},
		'a | b c',
	],
	[
		'a node that has not noticed its isolation yet makes no split brain',
		teller => {
			teller.at(10).formed('b', [2, 3], true);
			teller.at(10).formed('c', [2, 3], true);
		},
		'a b c quorate',
	],
	[
		'quorate memberships without a common node are a split brain',
		teller => {
			teller.at(10).formed('a', [1], true);
			teller.at(10).formed('b', [2, 3], true);
			teller.at(10).formed('c', [2, 3], true);
		},
		'a quorate | b c quorate',
	],
	[
		'a frozen node and a dead one are in no partition, also if a log line arrives late',
		teller => {
			teller.at(10).device('a', 'frozen');
			teller.at(10).device('b', 'killed');
			teller.at(9).quorum('b', true);
			teller.at(20).formed('c', [3], false);
		},
		'c',
	],
];

for (const [title, story, expected] of CASES) {
	test(`${title}, in the library, on the timeline and in the result`, t => {
		const run = ran('test', teller => {
			teller.at(0).whole(['a', 'b', 'c']);
			story(teller);
			teller.at(5000).phase('faults', 'end');
		});
		const partitions = partitionsAfter(network, run.events);
		const words = partitions.map(
			({nodes, quorate}) => nodes.join(' ') + (quorate ? ' quorate' : ''),
		);
		t.is(words.join(' | '), expected);
		const quorate = partitions.filter(partition => partition.quorate);
		t.is(splitBrainSpans(runTimeline(network, run)).length > 0, quorate.length > 1);
		t.deepEqual(
			summariseRun(network, run)
				.settled.filter(partition => partition.quorate)
				.map(({node}) => node),
			quorate.flatMap(({nodes}) => nodes),
		);
	});
}
