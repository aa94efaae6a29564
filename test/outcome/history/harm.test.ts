/** The story of a run, its tests and the impact table call the same things harm. */
import test from 'ava';
import {findUnmentionedHarm} from '../../../src/judge/scoring/tests/harm.ts';
import {deviceId} from '../../../src/core/ids.ts';
import {ran} from '../../_support/history.ts';
import {networkOf} from '../../_support/networks.ts';
import {leasesDesign, shareDesign, workloadDesign} from '../../_support/workload-designs.ts';
import {summariseRunOutcome} from '../../../src/judge/impact/row.ts';
import {damagesData} from '../../../src/outcome/severity.ts';
import {describeRunOutages} from '../../../src/outcome/words/story-outages.ts';
import {describeRunStory} from '../../../src/outcome/words/story.ts';
import {readSplitBrains} from '../../../src/outcome/history/lasting-harm.ts';

const ADDRESS = workloadDesign({
	servers: ['a', 'b', 'c'],
	rest: [
		'addresses:',
		'  vip: {kind: keepalived, address: 10.0.0.100/24, over: eth0, holders: {a: {priority: 150}, b: {priority: 100}}}',
	],
});

/** While c is off, b holds for a time what a holds. */
function whoCallsItHarm(design: string, of: string, twiceMs: number) {
	const network = networkOf(design);
	const effects = [{kind: 'device', device: deviceId('c'), action: 'kill'}] as const;
	const run = ran('crash', ({at}) => {
		at(0).holds('a', of, true);
		at(1000).phase('faults', 'begin');
		at(1000).fault('crash', 'start', effects);
		at(1000).device('c', 'killed');
		at(2000).holds('b', of, true);
		at(2000 + twiceMs).holds('b', of, false);
		at(20_000).phase('faults', 'end');
		at(20_000).fault('crash', 'heal', effects);
	});
	return {
		story: describeRunStory(network, run)?.includes(' twice for '),
		test:
			readSplitBrains(network, run).length > 0 ||
			findUnmentionedHarm(network, run, []).some(({kind}) => kind === 'data'),
		table: damagesData({outcome: summariseRunOutcome(network, run)}),
	};
}

const ALL = {story: true, test: true, table: true};

test('an address with two holders is harm after a second', t => {
	t.deepEqual(whoCallsItHarm(ADDRESS, 'address:vip', 3000), ALL);
	t.deepEqual(whoCallsItHarm(ADDRESS, 'address:vip', 900), {
		story: false,
		test: false,
		table: false,
	});
});

test('a guest that runs twice is harm at once, also under a lease', t => {
	t.deepEqual(whoCallsItHarm(leasesDesign(10), 'lease:vm', 50), ALL);
});

test('a stall that is over is told with its length, and one that lasts is told as an outage', t => {
	const network = networkOf(
		`${shareDesign('nfs')}services: {vm: {server: a, storage: 'nfs:guests'}}`,
	);
	const run = ran('cut', ({at}) => {
		['a', 'b'].forEach(node => at(0).storage(node, 'nfs:guests', 'available'));
		at(1000).storage('a', 'nfs:guests', 'blocked');
		at(9000).storage('a', 'nfs:guests', 'available');
		at(20_000).phase('faults', 'end');
	});
	const toldUntil = (toMs: number) => describeRunOutages(network, run, {fromMs: 0, toMs});
	t.deepEqual(toldUntil(20_000), ['vm paused for 8 s']);
	t.deepEqual(toldUntil(5000), ['vm hung until the repair']);
});
