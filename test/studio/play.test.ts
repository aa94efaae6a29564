/** The cluster beneath the page: what is clicked twice happens twice the same, and is described in sentences. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {sum} from 'es-toolkit/math';
import {init} from '../../src/app/init/init.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import {PAUSE_MS_MAX, withShortPauses} from '../../src/studio/play/pauses.ts';
import {
	listStepsOfFailure,
	listSharedFailureModes,
	listFailureModes,
} from '../../src/studio/play/failure-modes.ts';
import {clicksOfScenario} from '../../scripts/site/incident-clicks.ts';
import {plannedClick} from '../../src/studio/play/planned-click.ts';
import {openPlay, repeatPlay} from '../../src/studio/play/play.ts';
import {openRun} from '../../src/studio/play/run.ts';
import {lineOf, viewOf} from './_play.ts';
import {tokenRounds} from '../../src/studio/play/token-way.ts';
import {describeCableState, deviceCard} from '../../src/studio/story/card.ts';

const FILE = 'src/studio/designs/three-servers.yaml';
const network = loadNetwork(readFileSync(FILE, 'utf8'), FILE);

const CUT = {fault: 'cable-cut', target: 'cable:node3-switch1', id: 'b1'};

test('the same clicks give the same history, whatever the steps in which time passed', async t => {
	const play = await openPlay({network, seed: 1});
	const clicks: Click[] = [];
	await play.pass(1234.5);
	clicks.push(await play.act(CUT));
	for (let step = 0; step < 100; step += 1) {
		await play.pass(333.3);
	}
	clicks.push(await play.act({heal: 'b1'}));
	await play.pass(60_000);
	const again = await repeatPlay({network, seed: 1}, {clicks, untilMs: play.nowMs()});
	t.deepEqual(again.eventsFrom(0), play.eventsFrom(0));
	t.is(again.nowMs(), play.nowMs());
});

test('the guests of a node that is frozen, or cut off from Ceph, are stalled', async t => {
	for (const [step, words, afterMs] of [
		[{fault: 'node-freeze', target: 'node:node3', id: 'b1'}, /files and shop are frozen/, 5000],
		[CUT, /files and shop are hung: waiting for Ceph/, 45_000],
	] as const) {
		const play = await openPlay({network, seed: 1});
		await play.act(step);
		await play.pass(afterMs);
		const view = viewOf(network, play);
		const {scene} = view;
		const stalled = scene.guests.filter(({at, state}) => at === 'node3' && state === 'paused');
		t.deepEqual(
			stalled.map(({name}) => name),
			['shop', 'files'],
		);
		t.regex(lineOf(view, 'Guests').text, words);
	}
});

test('a page that was open for long still gives a link that opens', t => {
	const lateMs = 3 * PAUSE_MS_MAX;
	t.deepEqual(withShortPauses({clicks: [{atMs: lateMs, step: CUT}], atMs: lateMs + 5000}), {
		clicks: [{atMs: 0, step: CUT}],
		atMs: 5000,
	});
	t.deepEqual(withShortPauses({clicks: [], atMs: lateMs}), {clicks: [], atMs: 0});
	const heal = {heal: 'b1'};
	const clicks = [
		{atMs: 0, step: CUT},
		{atMs: lateMs, step: heal},
	];
	t.deepEqual(withShortPauses({clicks, atMs: lateMs + 5000}), {
		clicks: [
			{atMs: 0, step: CUT},
			{atMs: PAUSE_MS_MAX, step: heal},
		],
		atMs: PAUSE_MS_MAX + 5000,
	});
});

test('a server that is cut off is reset, and its guests run elsewhere; the story says so in this order', async t => {
	const play = await openPlay({network, seed: 1});
	await play.act(CUT);
	await play.pass(180_000);
	const {story, scene} = viewOf(network, play);
	const places = [
		/^node3-switch1 is cut/,
		/token/,
		/^node3 has no quorum/,
		/^node3 is reset. A watchdog/,
		/^files, shop were down for .*Restarted on node[12]/,
	].map(words => story.findIndex(({title, text}) => words.test(`${title}. ${text}`)));
	t.deepEqual(
		places,
		places.toSorted((a, b) => a - b),
	);
	t.false(places.includes(-1), story.map(({title}) => title).join('\n'));
	const {guests} = scene;
	t.false(guests.some(({at, state}) => state === 'down' || at === 'node3'));
});

test('the failover of many guests is one sentence for each round of the HA manager', async t => {
	const many = loadNetwork(
		init({network: 'redundant', storage: 'ceph', purpose: 'company-ha', guests: 30}).text,
		'many.yaml',
	);
	const play = await openPlay({network: many, seed: 1});
	await play.act({fault: 'node-kill', target: 'node:node3', id: 'b1'});
	await play.pass(240_000);
	const story = viewOf(many, play).story;
	const counts = story.flatMap(({source, title}) =>
		source === 'ha' ? Number.parseInt(title) : [],
	);
	t.is(sum(counts), 10);
	t.true(counts.length <= 2);
});

test('the token waits in front of a cut, and goes round among those who are left', async t => {
	const play = await openPlay({network, seed: 1});
	await play.act(CUT);
	await play.pass(100);
	const before = tokenRounds(network, viewOf(network, play).scene);
	t.deepEqual(
		before.map(hops => hops.map(({cables}) => cables !== null)),
		[[true, false, false]],
	);
	await play.pass(20_000);
	const after = tokenRounds(network, viewOf(network, play).scene);
	t.deepEqual(
		after.map(hops => hops.map(({from}) => from)),
		[['node1', 'node2']] as unknown,
	);
});

test('what an incident does comes at its time, also for who went back; calm hours leave nothing behind', async t => {
	const [cutMs, healMs] = [20_000, 50_000];
	const clicks = clicksOfScenario(
		'steps: [{wait: 5s}, {fault: cable-cut, target: "cable:node3-switch1", id: x}, {wait: 30s}, {heal: x}]',
	);
	t.deepEqual(
		clicks.map(({atMs}) => atMs),
		[cutMs, healMs],
	);
	const always = (): boolean => true;
	const run = await openRun({network, clicks, atMs: 0});
	t.is((await run.passUntil(cutMs - 1, always)).length, 0);
	t.deepEqual(await run.passUntil(healMs + 1, always), clicks);
	const earlier = await run.back(cutMs + 1);
	t.deepEqual(earlier.clicks(), clicks.slice(0, 1));
	t.deepEqual(await earlier.passUntil(10 * 60_000, always), clicks.slice(1));
	earlier.news();
	await earlier.passUntil(60 * 60_000, always);
	t.deepEqual(earlier.news().events, []);
});

test('everything that the page offers to break can be broken, in every shipped design (long)', t => {
	for (const name of readdirSync('topology', {recursive: true, encoding: 'utf8'}).filter(file =>
		file.endsWith('.yaml'),
	)) {
		const design = loadNetwork(readFileSync(`topology/${name}`, 'utf8'), name);
		const cables = design.cables.map(({id}) => ({kind: 'cable', id}) as const);
		const tunnels = design.overlays.map(({id}) => ({kind: 'tunnel', id}) as const);
		const ways = [...design.devices, ...cables, ...tunnels].flatMap(thing =>
			listFailureModes(design, thing),
		);
		const failures = judge({network: design, runs: []}).consequences;
		const harms = [
			...[...ways, ...listSharedFailureModes(design)].flatMap(way => way.harms),
			...failures.flatMap(({id}) => listStepsOfFailure(design, id)),
		];
		const unplayed = failures.filter(({id}) => listStepsOfFailure(design, id).length === 0);
		t.deepEqual(unplayed, [], `every line of the matrix of ${name} can be played`);
		for (const harm of new Set(harms)) {
			t.notThrows(
				() => plannedClick(design, {...harm, id: 'b1'}),
				`${name} ${JSON.stringify(harm)}`,
			);
		}
	}
});

test('a QDevice that one room has lost says so, and then that it votes for the other', async t => {
	const rooms = loadNetwork(
		init({nodes: 4, where: 'rooms', network: 'redundant'}).text,
		'rooms.yaml',
	);
	const play = await openPlay({network: rooms, seed: 1});
	for (const id of ['line1', 'line2']) {
		for (const harm of listFailureModes(rooms, {kind: 'cable', id})[0]?.harms ?? []) {
			await play.act({...harm, id});
		}
	}
	const cardsAfter = async (ms: number) => {
		await play.pass(ms);
		const scene = viewOf(rooms, play).scene;
		return rooms.devices
			.filter(({id}) => id === 'arbiter')
			.map(device => deviceCard(rooms, device, {scene, resetsDueMs: new Map(), nowMs: 0}));
	};
	t.like(await cardsAfter(500), [{tone: 'wait', word: 'can’t see room2'}]);
	t.like(await cardsAfter(60_000), [{tone: 'good', word: 'votes for room1'}]);
});

for (const [title, switchWord, cableWord] of [
	['No power', 'no power', 'no link'],
	['Reboots', 'no power', 'no link'],
	['Hangs', 'frozen', 'works'],
] as const) {
	test(`${title}: the picture shows the switch, its cables and the QDevice behind it as they are`, async t => {
		const file = 'topology/gallery/two-nodes-and-a-pi.yaml';
		const pair = loadNetwork(readFileSync(file, 'utf8'), file);
		const play = await openPlay({network: pair, seed: 1});
		const way = listFailureModes(pair, {kind: 'switch', id: 'switch1'}).find(
			failureMode => failureMode.title === title,
		);
		for (const harm of way?.harms ?? []) {
			await play.act({...harm, id: 'b1'});
		}
		await play.pass(1000);
		const now = {scene: viewOf(pair, play).scene, resetsDueMs: new Map(), nowMs: 0};
		t.deepEqual(
			pair.devices
				.filter(({id}) => id === 'pi' || id === 'switch1')
				.map(device => deviceCard(pair, device, now).word),
			['QDevice cut off', switchWord],
		);
		t.true(
			pair.cables.every(cable => describeCableState(pair, cable, now.scene).endsWith(cableWord)),
		);
	});
}
