/** What an admin does with some guests hides no outage. */
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {downtimeOf} from '../../../src/outcome/history/spans/away.ts';
import {
	staysByHand,
	withoutPlannedStops,
} from '../../../src/outcome/history/spans/planned-outages.ts';
import {ran} from '../../_support/history.ts';
import {networkOf} from '../../_support/networks.ts';
import {smallCluster} from '../../_support/small-clusters.ts';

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

test('a guest’s stays follow the admin’s orders, and only a container restarts to move', t => {
	const rest = 'services: {vm: {server: n1}, box: {server: n1, kind: container}}';
	const network = networkOf(smallCluster({nodes: 3, rest}));
	const move = {kind: 'guests-moved', guests: ['vm', 'box'], to: deviceId('n2')} as const;
	const off = {kind: 'guests-off', guests: ['box']} as const;
	const crash = {kind: 'device', device: deviceId('n3'), action: 'kill'} as const;
	const run = ran('by-hand', ({at}) => {
		at(1000).fault('move', 'start', [crash, move]);
		at(20_000).fault('off', 'start', [crash, off]);
		at(30_000).fault('off', 'heal', [crash, off]);
	});
	const before = {fromMs: -Infinity, toMs: 1000, host: 'n1'};
	t.deepEqual(Object.fromEntries(staysByHand(network, run)), {
		vm: [before, {fromMs: 1000, toMs: Infinity, host: 'n2'}],
		box: [
			before,
			{fromMs: 1000, toMs: 20_000, host: 'n2', restart: {fromMs: 1000, toMs: 11_000}},
			{fromMs: 20_000, toMs: 30_000, host: null},
			{fromMs: 30_000, toMs: Infinity, host: 'n2'},
		],
	});
	t.deepEqual(
		downtimeOf(network, run).guests.map(({away}) => away),
		[[], [{fromMs: 1000, toMs: 11_000}]],
	);
	t.is(
		staysByHand(
			network,
			ran('crash', ({at}) => at(0).fault('crash', 'start', [crash])),
		).size,
		0,
	);
});

test('an outage that begins in a planned stop counts only if the start takes over a minute', t => {
	const stays = [
		{fromMs: 0, toMs: 1000, host: deviceId('n1')},
		{fromMs: 1000, toMs: 2000, host: null},
	];
	const left = (fromMs: number, toMs: number) => withoutPlannedStops([{fromMs, toMs}], stays);
	t.deepEqual([left(1000, 62_000), left(2000, 62_000)], [[], []]);
	t.deepEqual(left(1500, 62_001), [{fromMs: 2000, toMs: 62_001}]);
	t.deepEqual(left(999, 1500), [{fromMs: 999, toMs: 1500}]);
	t.deepEqual(left(2001, 3000), [{fromMs: 2001, toMs: 3000}]);
});
