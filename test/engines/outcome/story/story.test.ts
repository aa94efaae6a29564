import test from 'ava';
import {storyOf} from '../../../../src/engines/outcome/story/story.ts';
import {draw} from '../../../_support/drawn-network.ts';
import {ran} from '../../../_support/history.ts';

const network = draw({
	servers: ['a', 'b', 'c'],
	switches: ['s'],
	cables: ['a-s', 'b-s', 'c-s'],
});

const NAMES = ['a', 'b', 'c'];

test('a crash: who was left, how long without quorum, and when all were back', t => {
	const run = ran('crash', ({at}) => {
		at(0).whole(NAMES);
		at(1000).phase('faults', 'begin');
		at(1000).device('c', 'killed');
		for (const node of ['a', 'b']) {
			at(4000).membership(node, [1, 2]);
			at(6000).quorum(node, true);
		}
		at(10_000).phase('faults', 'end');
		at(10_000).device('c', 'running');
		at(11_000).corosync('c', 'started');
		for (const node of NAMES) {
			at(13_000).formed(node, [1, 2, 3], true);
		}
		at(20_000).phase('settle', 'end');
	});
	t.is(
		storyOf(network, run),
		'a and b quorate again after 2 s without quorum; all joined again 3 s after the repair',
	);
});

test('partitions that are quorate at once come first, and one that never re-forms is told', t => {
	const run = ran('cut', ({at}) => {
		at(0).whole(NAMES);
		at(1000).phase('faults', 'begin');
		at(3000).formed('a', [1], true);
		at(3000).formed('b', [2, 3], true);
		at(3000).formed('c', [2, 3], true);
		at(9000).phase('faults', 'end');
		at(20_000).phase('settle', 'end');
	});
	t.regex(
		storyOf(network, run) ?? '',
		/^two partitions had quorum at once for 17 s; .*; not all joined again after the repair$/,
	);
});

test('quorum that is lost in a run’s first instant was there before', t => {
	const story = (isFormed: boolean): string => {
		const run = ran('dark', ({at}) => {
			if (isFormed) at(0).whole(NAMES);
			at(0).phase('faults', 'begin');
			for (const node of NAMES) at(0).device(node, 'killed');
			at(9000).phase('faults', 'end');
		});
		return storyOf(network, run) ?? '';
	};
	t.regex(story(true), /until the repair/);
	t.regex(story(false), /from the start/);
});

test('what never came to its steps has no story', t => {
	t.is(
		storyOf(
			network,
			ran('none', () => undefined),
		),
		null,
	);
});
