/** The picture, the headline and the events say what the outcome of the run says. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {clicksOfScenario} from '../../scripts/site/incident-clicks.ts';
import {check} from '../../src/app/check/check.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import {looksOf} from '../../src/report/drawing/replay.ts';
import {buildReplay} from '../../src/report/replay-moments.ts';
import {listSilentSteps} from '../../src/studio/play/failure-modes.ts';
import {openRun} from '../../src/studio/play/run.ts';
import {nextReadingMs, sceneAt} from '../../src/studio/play/scene.ts';
import {deviceCard} from '../../src/studio/story/card.ts';
import {describeScene} from '../../src/studio/story/headline.ts';
import {createStory} from '../../src/studio/story/narrator.ts';
import {shippedText} from '../_support/networks.ts';

const THREE = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

/** Plays as the page does for a link, and looks at any moment up to the end. */
async function play(design: string, clicks: readonly Click[], endMs: number) {
	const network = loadNetwork(design, 'design.yaml');
	const {
		events,
		countdowns,
		nowMs: lastMs,
	} = (await openRun({network, clicks, atMs: endMs})).news();
	const at = (nowMs: number) => {
		const scene = sceneAt(network, events, nowMs);
		const resetsDueMs = new Map(countdowns.findLast(({atMs}) => atMs <= nowMs)?.resetsDueMs);
		const now = {scene, resetsDueMs, nowMs};
		const cards = new Map(
			network.devices.map(device => [String(device.id), deviceCard(network, device, now)]),
		);
		return {scene, cards, ...describeScene(network, now)};
	};
	const end = at(lastMs);
	return {network, events, at, end, lines: createStory(network)(events, end.scene)};
}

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

test('a split brain is bad news in the picture, the headline and the events', async t => {
	const {end, lines} = await play(
		...incident('44-two-node-both-active', 'network-down.yaml'),
		60_000,
	);
	t.like(end, {tone: 'bad', text: 'Split brain: two partitions have quorum at once.'});
	t.like(end.cards.get('node1'), {tone: 'bad', word: 'split brain, 1 of 2'});
	t.like(lines.at(-1), {tone: 'bad', text: end.text});
	t.deepEqual(
		lines.filter(({text}) => text.includes('keeps running')).map(({tone}) => tone),
		['plain', 'plain'],
	);
});

test('copies that diverge are a split brain in the headline, and on their servers', async t => {
	const {at, end, lines} = await play(
		shippedText('dedibox-gluster'),
		[...atOnce('switch-down', 'switch:rpn'), {atMs: 60_000, step: {heal: 'b1'}}],
		70_000,
	);
	for (const {text, cards} of [at(30_000), ...[60_100, 61_000, 62_000, 64_000].map(at), end]) {
		t.regex(text, /Split brain: the storage/);
		t.like(cards.get('dedi1'), {tone: 'bad', word: 'split brain'});
	}
	t.deepEqual(
		lines.filter(({tone}) => tone === 'good'),
		[],
	);
});

test('both holders of an address are marked, and taking it is no good news', async t => {
	const {end, lines} = await play(
		shippedText('gallery/two-firewalls'),
		atOnce('multicast-block', 'switch:switch1'),
		30_000,
	);
	t.deepEqual(
		['fw1', 'fw2'].map(name => end.cards.get(name)?.word),
		['same address', 'same address'],
	);
	t.is(lines.find(({text}) => text.includes('is now at'))?.tone, 'plain');
});

test('a later failure does not rewrite the events of an earlier one', async t => {
	const clicks = [
		...atOnce('cable-cut', 'cable:node3-switch1'),
		{atMs: 300_000, step: {heal: 'b1'}},
		{atMs: 400_000, step: {fault: 'switch-down', target: 'switch:switch1', id: 'b2'}},
	];
	const early = async (endMs: number) =>
		(await play(THREE, clicks, endMs)).lines.flatMap(({atMs, text}) =>
			atMs < 390_000 ? text : [],
		);
	t.deepEqual(await early(700_000), await early(390_000));
});

test('a click shows in the same moment, whichever way its time is rounded', async t => {
	for (const atMs of [1000.0003, 1000.0007, 1000.9999]) {
		const step = {fault: 'node-kill', target: 'node:node1', id: 'b1'};
		const {end} = await play(THREE, [{atMs, step}], atMs);
		t.deepEqual([[...end.scene.faults], end.cards.get('node1')?.tone], [['b1'], 'off']);
	}
});

test('the headline says that a node is off after its guests have moved', async t => {
	const {end} = await play(THREE, atOnce('node-kill', 'node:node1'), 300_000);
	t.is(end.text, 'node2 and node3 keep running. node1 is off.');
});

test('guests that wait for their restart are down, and nothing is blamed', async t => {
	const design = readFileSync('topology/gallery/company-san.yaml', 'utf8');
	const {at} = await play(design, atOnce('node-kill', 'node:node3'), 200_000);
	t.is(
		at(60_000).text,
		'node1 and node2 keep running. The 15 guests of node3 are down, for 1 min now.',
	);
	for (let nowMs = 120_000; nowMs < 160_000; nowMs += 1000) {
		t.notRegex(at(nowMs).text, /down:/);
	}
});

test('a guest is not given up while Ceph notices the loss of its node', async t => {
	const design = readFileSync('topology/gallery/full-mesh-ceph.yaml', 'utf8');
	const {at} = await play(design, atOnce('node-kill', 'node:pve1'), 20_000);
	t.regex(at(15_000).text, /Ceph is unusable.* web is down, for 15 s now\.$/);
});

test('a guest that does not fit on its new node stays down', async t => {
	const {end, lines} = await play(...incident('30-two-switches-ceph', 'power-off.yaml'), 240_000);
	t.like(
		end.scene.guests.find(({name}) => name === 'bitwarden'),
		{at: 'node3', state: 'down'},
	);
	t.regex(end.text, /bitwarden stays down: it needs 2 GiB of memory/);
	t.false(lines.some(({text}) => text.includes('running again')));
});

for (const clicks of [
	atOnce('cable-cut', 'cable:node3-switch1'),
	atOnce('daemon-kill', 'node:node3', {daemon: 'corosync'}),
]) {
	test(`the countdown of a past moment ends at the reset: ${JSON.stringify(clicks[0]?.step)}`, async t => {
		const {at, end} = await play(THREE, clicks, 500_000);
		const resetMs = end.scene.soFar.find(({state}) => state === 'reset')?.fromMs ?? 0;
		t.is(Math.round(at(resetMs - 30_000).cards.get('node3')?.resetInMs ?? 0), 30_000);
		t.regex(at(resetMs - 30_000).text, /node3 has lost quorum: in 30 s its watchdog resets it/);
		t.is(at(resetMs - 30_000).cards.get('node1')?.resetInMs, null);
		t.is(end.cards.get('node3')?.resetInMs, null);
	});
}

for (const [fault, why] of [
	['switch-down', 'eth0 has no link'],
	['switch-hang', 'packets get no answer'],
] as const) {
	test(`${fault}: the cause is true of every guest, and no node is called missing`, async t => {
		const {end, lines} = await play(THREE, atOnce(fault, 'switch:switch1'), 10_000);
		const text = `All 4 guests are unreachable: ${why}.`;
		t.true(end.text.includes(text), end.text);
		t.like(lines.slice(0, 2), [{tone: 'broken'}, {text}]);
		t.false(lines.some(line => line.text.includes('missing')));
	});
}

test('the newest event is no good news while no node has quorum, and a repair ends the resets', async t => {
	const [design, clicks] = incident('06-swapped-nics', 'pair.yaml');
	const heals = clicks.flatMap(({step}) =>
		'id' in step ? {atMs: 7_200_000, step: {heal: step.id}} : [],
	);
	const {at, end, lines} = await play(design, [...clicks, ...heals], 7_800_000);
	t.regex(at(240_000).text, /^No node has quorum/);
	t.is(lines.findLast(({atMs}) => atMs <= 240_000)?.tone, 'bad');
	t.like(end, {tone: 'good', scene: {disruptions: []}});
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
		const {lines} = await play(design, clicks, 1000);
		t.regex(lines[0]?.text ?? '', /^Hang of|whose link stayed up/);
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
