/** What an admin does with some guests hides no outage. */
import test from 'ava';
import {deviceId} from '../../../../src/core/ids.ts';
import {downtimeOf} from '../../../../src/engines/outcome/harm/downtime.ts';
import {ran} from '../../../_support/history.ts';
import {networkOf} from '../../../_support/networks.ts';
import {smallCluster} from '../../../_support/small-clusters.ts';

const CRASH_MS = 5000;

test('a crash takes the guests that run on the node by then, and none that was moved away or shut down', t => {
	const rest =
		'services: {arrived: {server: n1}, stayed: {server: n2}, left: {server: n2}, stopped: {server: n2}}';
	const run = ran('crash', ({at}) => {
		at(0).whole(['n1', 'n2', 'n3']);
		at(1000).fault('in', 'start', [
			{kind: 'guests-moved', guests: ['arrived'], to: deviceId('n2')},
		]);
		at(2000).fault('out', 'start', [{kind: 'guests-moved', guests: ['left'], to: deviceId('n3')}]);
		at(3000).fault('off', 'start', [{kind: 'guests-off', guests: ['stopped']}]);
		at(CRASH_MS).device('n2', 'killed');
	});
	const {guests} = downtimeOf(networkOf(smallCluster({nodes: 3, rest})), run);
	const sinceCrash = [{fromMs: CRASH_MS, toMs: Infinity}];
	t.deepEqual(Object.fromEntries(guests.map(({name, away}) => [name, away])), {
		arrived: sinceCrash,
		stayed: sinceCrash,
		left: [],
		stopped: [],
	});
});
