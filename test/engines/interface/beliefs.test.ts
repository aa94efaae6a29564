import test from 'ava';

import {deviceId} from '../../../src/core/ids.ts';
import {followBeliefs} from '../../../src/engines/interface/beliefs.ts';
import {runTimeline} from '../../../src/engines/interface/timeline.ts';
import {draw} from '../../_support/drawn-network.ts';
import {tell} from '../../_support/history.ts';

const network = draw({servers: ['a', 'b'], cables: ['a-b']});

test('a frozen node keeps its belief, a killed one loses it', t => {
	const history = tell(teller => {
		teller.at(0).whole(['a', 'b']);
		teller.at(10).device('a', 'frozen');
		teller.at(10).device('b', 'killed');
	});
	const beliefs = followBeliefs([deviceId('a'), deviceId('b')]).read(history);
	t.deepEqual(beliefs.get(deviceId('a')), {state: 'frozen', quorum: 'yes', members: [1, 2]});
	t.deepEqual(beliefs.get(deviceId('b')), {state: 'down', quorum: 'no', members: []});
});

test('a log line that was read late counts at its own time', t => {
	const {nodes} = runTimeline(network, {
		events: tell(teller => {
			teller.at(0).whole(['a', 'b']);
			teller.at(100).membership('a', [1]);
			teller.at(90).quorum('b', false);
			teller.at(200).phase('faults', 'end');
		}),
	});
	t.deepEqual(
		nodes[1]?.spans.map(({fromMs, toMs}) => [fromMs, toMs]),
		[
			[0, 90],
			[90, 200],
		],
	);
});

test('a probe during a membership change repeats the old quorum, and is not believed', t => {
	const node = deviceId('a');
	const after = (quorate: boolean) =>
		followBeliefs([node]).read(
			tell(teller => {
				teller.at(0).whole(['a', 'b']);
				teller.at(10).membership('a', [1]);
				const state = {
					node,
					running: true,
					quorate,
					members: [1],
					expectedVotes: 2,
					totalVotes: 2,
					quorumVotes: 2,
				};
				teller.at(20).probe({kind: 'quorum', nodes: [state]});
			}),
		);
	t.is(after(true).get(node)?.quorum, 'counting');
	t.is(after(false).get(node)?.quorum, 'no');
});
