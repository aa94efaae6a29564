/** The picture, the four lines and the events say what the outcome of the run says. */
import {whatIf} from '../../src/app/what-if/what-if.ts';
import {listWhatIfLines} from '../../src/report/what-if.ts';
import {range} from 'es-toolkit/math';
import {readFileSync} from 'node:fs';
import test from 'ava';
import {clicksOfScenario} from '../../scripts/site/incident-clicks.ts';
import {check} from '../../src/app/check/check.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import {looksOf} from '../../src/report/drawing/replay.ts';
import {buildReplay} from '../../src/report/replay-moments.ts';
import {listSilentSteps} from '../../src/studio/play/failure-modes.ts';
import {nextReadingMs} from '../../src/studio/play/scene.ts';
import {describeCableState} from '../../src/studio/story/card.ts';
import {lineOf, playClicks} from './_play.ts';
import {shippedText} from '../_support/networks.ts';

const THREE = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

const play = (design: string, clicks: readonly Click[], endMs: number) =>
	playClicks(loadNetwork(design, 'design.yaml'), clicks, endMs);

function incident(name: string, scenario: string) {
	const read = (file: string) =>
		readFileSync(`test/fixtures/reality/incidents/${name}/${file}`, 'utf8');
	const {statements} = JSON.parse(read('case.json')) as {
		statements: {scenario: string; design: string}[];
	};
	const file = statements.find(statement => statement.scenario === scenario)?.design ?? '';
	return [read(file), clicksOfScenario(read(scenario))] as const;
}

const atOnce = (fault: string, target: string, more = {}): Click[] => [
	{atMs: 0, step: {fault, target, id: 'b1', ...more}},
];

test('a split brain shows in the picture, the lines and the events', async t => {
	const {end} = await play(...incident('44-two-node-both-active', 'network-down.yaml'), 60_000);
	t.true(lineOf(end, 'Split brain').isHarm);
	t.regex(lineOf(end, 'Split brain').text, /^from 0:2\d: two partitions have quorum at once$/);
	t.like(end.cards.get('node1'), {tone: 'bad', word: 'split brain, 1 of 2'});
	t.like(end.story.at(-1), {kind: 'begin', title: 'corosync has two quorums'});
});

test('without fencing, a guest and an address are on both sides, until the fault ends', async t => {
	const {at, end} = await play(
		readFileSync('src/studio/designs/split-brain.yaml', 'utf8'),
		[...atOnce('partition', 'node:db1', {by: 'firewall'}), {atMs: 60_000, step: {heal: 'b1'}}],
		600_000,
	);
	const {scene, story} = at(50_000);
	const places = ['db1', 'db2'];
	t.deepEqual(
		scene.guests,
		places.map(node => ({name: 'database', at: node, state: 'runs-twice'})) as unknown,
	);
	t.deepEqual(
		scene.addresses,
		places.map(node => ({name: 'vip', at: node, isTwice: true})) as unknown,
	);
	t.false(story.some(({title, text}) => /reset|has stopped/.test(title + text)));
	t.like(end.scene.addresses, [{at: 'db1', isTwice: false}]);
	t.is(end.scene.guests.length, 1);
	for (const ended of [/^vip was held twice for/, /^database ran twice for/]) {
		t.true(end.story.some(({title}) => ended.test(title)));
	}
});

test('a delay shows its round trip at once, against the limit, and no longer once it has ended', async t => {
	const {network, at, end} = await play(
		THREE,
		[
			...atOnce('impairment', 'cable:node3-switch1', {extraDelay: '5ms'}),
			{atMs: 9000, step: {heal: 'b1'}},
		],
		9000,
	);
	t.like(lineOf(at(0), 'Round trip'), {
		text: '10.4 ms from node3 to the others; the limit is 2 ms',
		isHarm: true,
	});
	t.deepEqual(
		network.cables.map(cable =>
			describeCableState(network, cable, at(0).scene).replace(/.*: /, ''),
		),
		['works', 'works', 'round trip +10 ms'],
	);
	t.like(lineOf(end, 'Round trip'), {text: '0.4 ms', isHarm: false});
});

test('blocked multicast slows no cable, and its event says who uses it', async t => {
	for (const [design, use] of [
		[THREE, /^Nothing in this design uses multicast/],
		[shippedText('gallery/two-firewalls'), /^Multicast is used by keepalived/],
	] as const) {
		const {network, end} = await play(design, atOnce('multicast-block', 'switch:switch1'), 1000);
		t.regex(end.story[0]?.text ?? '', use);
		t.false(lineOf(end, 'Round trip').isHarm);
		t.true(
			network.cables
				.slice(0, 3)
				.every(cable => describeCableState(network, cable, end.scene).endsWith(': no multicast')),
		);
	}
});

test('guests that run in one of two rooms are lost only to the other', async t => {
	const clicks = ['fibre1', 'fibre2', 'office1'].map(id => ({
		atMs: 0,
		step: {fault: 'cable-cut', target: `cable:${id}`, mode: 'no-carrier', id},
	}));
	const {end} = await play(shippedText('gallery/stretched-ceph'), clicks, 500_000);
	t.regex(lineOf(end, 'Guests').text, /^all 24 guests are unreachable from the other side/);
	t.true(end.lanes.some(({label}) => label.endsWith('lose the other side')));
	t.false(end.lanes.some(({label}) => label.includes('unreachable')));
});

test('copies that diverge are a split brain in the lines, and on their servers', async t => {
	const {at, end} = await play(
		shippedText('dedibox-gluster'),
		[...atOnce('switch-down', 'switch:rpn'), {atMs: 60_000, step: {heal: 'b1'}}],
		70_000,
	);
	for (const view of [at(30_000), ...[60_100, 61_000, 62_000, 64_000].map(at), end]) {
		t.regex(lineOf(view, 'Split brain').text, /diverge/);
		t.true(lineOf(view, 'Split brain').isHarm);
		t.like(view.cards.get('dedi1'), {tone: 'bad', word: 'split brain'});
	}
});

test('both holders of an address are marked', async t => {
	const {end} = await play(
		shippedText('gallery/two-firewalls'),
		atOnce('multicast-block', 'switch:switch1'),
		30_000,
	);
	t.deepEqual(
		['fw1', 'fw2'].map(name => end.cards.get(name)?.word),
		['same address', 'same address'],
	);
	t.like(end.story.at(-1), {kind: 'begin', title: 'gateway is held twice'});
});

test('a later failure does not rewrite the events of an earlier one', async t => {
	const clicks = [
		...atOnce('cable-cut', 'cable:node3-switch1'),
		{atMs: 300_000, step: {heal: 'b1'}},
		{atMs: 400_000, step: {fault: 'switch-down', target: 'switch:switch1', id: 'b2'}},
	];
	const early = async (endMs: number) =>
		(await play(THREE, clicks, endMs)).end.story.filter(({atMs}) => atMs < 390_000);
	t.deepEqual(await early(700_000), await early(390_000));
});

test('a click shows in the same moment, whichever way its time is rounded', async t => {
	for (const atMs of [0, 1000.0003, 1000.0007, 1000.9999]) {
		const step = {fault: 'node-kill', target: 'node:node1', id: 'b1'};
		const {end} = await play(THREE, [{atMs, step}], atMs);
		t.deepEqual(
			[[...end.scene.faults.keys()], end.cards.get('node1')?.tone, end.story[0]?.title],
			[['b1'], 'off', 'node1 is off'],
		);
	}
});

test('the lines say who is left after the guests have moved', async t => {
	const {end} = await play(THREE, atOnce('node-kill', 'node:node1'), 300_000);
	t.regex(lineOf(end, 'Quorum').text, /^holds on node2 and node3/);
	t.regex(lineOf(end, 'Guests').text, /^web restarts on node[23]$/);
	t.deepEqual(end.lanes[0], {
		label: 'node1 is off',
		kind: 'fault',
		spans: [{fromMs: 0, toMs: null}],
	});
});

test('guests that wait for their restart are down, and nothing is blamed', async t => {
	for (const design of [
		THREE,
		shippedText('gallery/company-san'),
		shippedText('gallery/full-mesh-ceph'),
	]) {
		const node = loadNetwork(design, 'design.yaml').workload.services[0]?.server ?? '';
		const {at} = await play(design, atOnce('node-kill', `node:${node}`), 200_000);
		t.regex(lineOf(at(60_000), 'Guests').text, /(is|are) down$/);
		for (const nowMs of [0, 500, 15_000, ...range(120_000, 160_000, 4000)]) {
			const view = at(nowMs);
			t.notRegex(lineOf(view, 'Guests').text, /down:|stays? down/);
			t.false(view.story.some(({title, text}) => title.endsWith(' down') && text !== ''));
		}
	}
});

test('a guest that does not fit on its new node stays down', async t => {
	const {end} = await play(...incident('30-two-switches-ceph', 'power-off.yaml'), 480_000);
	t.like(
		end.scene.guests.find(({name}) => name === 'bitwarden'),
		{at: 'node3', state: 'down'},
	);
	t.regex(lineOf(end, 'Guests').text, /bitwarden stays down: it needs 2 GiB of memory/);
	t.false(end.story.some(({text}) => text.includes('Restarted')));
});

for (const clicks of [
	atOnce('cable-cut', 'cable:node3-switch1'),
	atOnce('daemon-kill', 'node:node3', {daemon: 'corosync'}),
]) {
	test(`the countdown of a past moment ends at the reset: ${JSON.stringify(clicks[0]?.step)}`, async t => {
		const {at, end} = await play(THREE, clicks, 500_000);
		const resetMs = end.story.find(({title}) => title === 'node3 is reset')?.atMs ?? 0;
		t.is(Math.round(at(resetMs - 30_000).cards.get('node3')?.resetInMs ?? 0), 30_000);
		t.is(at(resetMs - 30_000).cards.get('node1')?.resetInMs, null);
		t.is(end.cards.get('node3')?.resetInMs, null);
	});
}

for (const [fault, why] of [
	['switch-down', 'eth0 has no link'],
	['switch-hang', 'packets get no answer'],
] as const) {
	test(`${fault}: the cause is true of every guest, and no node is called missing`, async t => {
		const {end} = await play(THREE, atOnce(fault, 'switch:switch1'), 10_000);
		t.is(end.story[0]?.kind, 'fault');
		t.like(
			end.story.find(({title}) => title === '4 guests are unreachable'),
			{text: `Cause: ${why}.`},
		);
		t.false(end.story.some(({text}) => text.includes('missing')));
	});
}

test('the lines say while no node has quorum, and a repair ends the resets and every lane', async t => {
	const [design, clicks] = incident('06-swapped-nics', 'pair.yaml');
	const heals = clicks.flatMap(({step}) =>
		'id' in step ? {atMs: 7_200_000, step: {heal: step.id}} : [],
	);
	const {at, end} = await play(design, [...clicks, ...heals], 7_800_000);
	t.like(lineOf(at(240_000), 'Quorum'), {isHarm: true});
	t.regex(lineOf(at(240_000), 'Quorum').text, /^lost/);
	t.deepEqual(end.scene.disruptions, []);
	t.false(end.lines.some(({isHarm}) => isHarm));
	t.false(end.lanes.some(({spans}) => spans.some(({toMs}) => toMs === null)));
});

test('the replay of a report calls a reset a reset', async t => {
	const {network, events} = await play(THREE, atOnce('cable-cut', 'cable:node3-switch1'), 200_000);
	const run = {
		id: 'cut',
		scenario: 'cut',
		title: 'cut',
		tags: [],
		evidence: 'simulated',
		status: 'completed',
		reason: null,
		durationMs: 0,
		events,
	} as const;
	const place = network.devices.findIndex(({id}) => id === 'node3');
	const words = buildReplay(network, run)?.moments.map(
		moment => looksOf(network, moment)[place]?.word,
	);
	t.true(words?.includes('reset'));
	t.false(words?.includes('no power'));
});

test('a row of a part that fails with its links up can be played, and the events name it', async t => {
	const design = shippedText('gallery/company-san');
	const {network, result} = check(design);
	t.not(result.silentFailures.length, 0);
	for (const row of result.silentFailures.slice(0, 2)) {
		const clicks = listSilentSteps(network, row).map((step, index) => ({
			atMs: 0,
			step: {...step, id: `b${index}`},
		}));
		const [first] = (await play(design, clicks, 1000)).end.story;
		t.regex(`${first?.title}. ${first?.text}`, /^Hang of|whose link stayed up/);
	}
});

test('a calm cluster is read ever more seldom', async t => {
	const {end} = await play(THREE, [], 3_600_000);
	t.is(nextReadingMs(end.scene, 0), 4_500_000);
});

test('a clean shutdown is not called a loss of power', async t => {
	const {end} = await play(THREE, atOnce('node-stop', 'node:node1'), 30_000);
	t.is(end.cards.get('node1')?.word, 'shut down');
});

test('users lose a guest for as long as its bond keeps a cable that has failed silently', async t => {
	const clicks = atOnce('cable-cut', 'cable:node2-switch2');
	const {at, end} = await play(shippedText('tap-overlay'), clicks, 20_000);
	t.regex(lineOf(at(1000), 'Guests').text, /^mail is unreachable/);
	t.true(end.story.some(({title}) => title.startsWith('mail was unreachable for')));
});

for (const [name, fault] of [
	['tap-overlay', {fault: 'impairment', target: 'cable:node1-management', extraDelay: '5ms'}],
	['tap-overlay', {fault: 'multicast-block', target: 'overlay:vpn'}],
	['tap-overlay', {fault: 'partition', target: 'node:node3'}],
	['gallery/two-nodes-and-a-pi', {fault: 'switch-down', target: 'switch:switch1'}],
	['gallery/two-firewalls', {fault: 'multicast-block', target: 'switch:switch1'}],
] as const) {
	test(`at rest, the lines and lanes are those of the what-if: ${fault.fault} on ${name}`, async t => {
		const {network, end} = await play(
			shippedText(name),
			[{atMs: 0, step: {...fault, id: 'b1'}}],
			900_000,
		);
		const answer = await whatIf(shippedText(name), [fault], {seeds: 1});
		t.false(end.isUnderWay);
		t.deepEqual(
			end.lines.map(({label, text}) => ({label, text})),
			listWhatIfLines(network, answer),
		);
		t.deepEqual(
			end.lanes.filter(({kind, label}) => kind !== 'fault' && label !== 'corosync stalls'),
			answer.lanes,
		);
	});
}

test('a kernel’s tunnel is down without a path, and then no longer slow', async t => {
	const clicks = [
		...atOnce('impairment', 'cable:public1', {extraDelay: '5ms'}),
		{atMs: 1000, step: {fault: 'cable-cut', target: 'cable:public1', id: 'b2'}},
	];
	const {at, end} = await play(shippedText('gallery/rented-wireguard'), clicks, 1000);
	t.deepEqual(at(0).scene.marks.tunnels.get('vpn')?.slowed, ['round trip +10 ms']);
	t.deepEqual(end.scene.moment.tunnels, ['down', 'down', 'up']);
	t.false(end.scene.marks.tunnels.has('vpn'));
});
