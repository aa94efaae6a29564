/** The law of replay: whatever somebody clicks in the studio, with pauses, undone faults and going back, a link and an exported test replay what was seen. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {openDesign} from '../../src/app/design/design.ts';
import {runDesign} from '../../src/app/prove/prove.ts';
import {bug} from '../../src/core/errors.ts';
import {createPrng, type Prng} from '../../src/core/prng.ts';
import type {ScenarioRun} from '../../src/engines/interface/run.types.ts';
import {aroundPhase, runTimeline} from '../../src/engines/interface/timeline.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {roundedToUs} from '../../src/core/units.ts';
import {readSoFar, type Until} from '../../src/outcome/history/so-far.ts';
import {stepsInForce} from '../../src/studio/play/clicks.ts';
import {
	type HarmfulStep,
	listFailureModes,
	listSharedFailureModes,
} from '../../src/studio/play/failure-modes.ts';
import {withShortPauses} from '../../src/studio/play/pauses.ts';
import {openRun, type Run} from '../../src/studio/play/run.ts';
import {savedTest} from '../../src/studio/play/saved-test.ts';
import {type MomentView, viewAt} from '../../src/studio/play/view.ts';

/** `FIRST_DRAW=5001 DRAWS=100` draws other clicks. */
const FIRST = Number(process.env['FIRST_DRAW'] ?? 1);
const COUNT = Number(process.env['DRAWS'] ?? 12);

const DESIGNS = [
	'src/studio/designs/three-servers.yaml',
	'src/studio/designs/split-brain.yaml',
	'topology/tap-overlay.yaml',
	'topology/gallery/two-nodes-and-a-pi.yaml',
	'topology/gallery/two-firewalls.yaml',
	'topology/gallery/rented-wireguard.yaml',
].map(file => openDesign(readFileSync(file, 'utf8'), file));

const pick = <Item>(prng: Prng, items: readonly Item[]): Item =>
	items[prng.below(items.length)] ?? bug('There is nothing to pick.');

function listOffers(network: Network): readonly (readonly HarmfulStep[])[] {
	const parts = [
		...network.devices,
		...network.cables.map(({id}) => ({kind: 'cable', id}) as const),
		...network.overlays.map(({id}) => ({kind: 'tunnel', id}) as const),
	];
	const ways = [
		...parts.flatMap(part => listFailureModes(network, part)),
		...listSharedFailureModes(network),
	];
	const slowed = network.cables.flatMap(({id}) =>
		['5ms', '200ms'].map(extraDelay => [{fault: 'impairment', target: `cable:${id}`, extraDelay}]),
	);
	return [...ways.map(({harms}) => harms), ...slowed];
}

/** Returns the run as the visitor left it, and the history that the page has been sent. */
async function visit(network: Network, prng: Prng) {
	const offers = listOffers(network);
	let run = await openRun({network, clicks: [], atMs: 0});
	let history = [...run.news().events];
	const goOnWith = (next: Run): void => {
		history = [...(next === run ? history : []), ...next.news().events];
		run = next;
	};
	const pass = async (durationMs: number): Promise<void> => {
		await run.passUntil(run.nowMs() + durationMs, () => true);
		goOnWith(run);
	};
	for (const turn of range(8)) {
		const inForce = stepsInForce(run.clicks().map(({step}) => step));
		const deed = pick(prng, ['break', 'break', 'repair', 'repair', 'back']);
		if (deed === 'back' && turn < 7) {
			goOnWith(await run.back(Math.round(run.nowMs() * prng.next())));
		} else if (deed === 'repair' && inForce.length > 0 && turn < 7) {
			goOnWith(await run.act({heal: inForce.at(-1)?.id ?? ''}));
		} else {
			for (const [index, harm] of pick(prng, offers).entries()) {
				goOnWith(await run.act({...harm, id: `b${turn}-${index}`}));
			}
		}
		// No time passes during a pause.
		await pass(pick(prng, [0, 0, 0, 33.3, 2500.7, 40_000, 200_000]));
	}
	await pass(pick(prng, [0, 20_000, 300_000]));
	return {run, history};
}

/** A test's history as the page would have it: on the clock of its steps, and without their end. */
function asPlayed(network: Network, run: ScenarioRun) {
	const {fromMs, toMs} = runTimeline(network, run).steps ?? bug('The test has no steps.');
	const history = aroundPhase(run.events, 'faults')
		.upToEnd.filter(({kind}) => kind !== 'phase' && kind !== 'waited')
		.map(event => ({...event, atMs: roundedToUs(event.atMs - fromMs)}));
	return {history, lengthMs: toMs - fromMs};
}

/** The faults and the states, each with its times in whole milliseconds. */
function courseOf(network: Network, until: Until) {
	const {run, outcome} = readSoFar(network, until);
	return {
		faults: runTimeline(network, run).faults.map(({effects, fromMs, toMs}) => ({
			effects,
			timesMs: [fromMs, toMs].map(Math.round),
		})),
		states: outcome.disruptions
			.flatMap(({ids, state, fromMs, toMs}) => ids.map(id => `${id} ${state} ${fromMs} ${toMs}`))
			.sort(),
	};
}

/** Subjects that change within this time share an event. */
const AT_ONCE_MS = 5000;

/** Lists the edges of lanes that have no event, and the events that lie on no lane. */
function listUnmatched({lanes, story}: MomentView): readonly string[] {
	const hasEvent = (atMs: number | null, kinds: readonly string[]): boolean =>
		atMs === null ||
		story.some(event => kinds.includes(event.kind) && Math.abs(event.atMs - atMs) < AT_ONCE_MS);
	const spans = lanes.flatMap(({label, spans: own}) => own.map(span => ({label, ...span})));
	return [
		...spans
			.filter(
				({fromMs, toMs}) =>
					!hasEvent(fromMs, ['fault', 'begin']) || !hasEvent(toMs, ['repair', 'end']),
			)
			.map(span => JSON.stringify(span)),
		...story
			.filter(
				({atMs}) => !spans.some(({fromMs, toMs}) => fromMs <= atMs && atMs <= (toMs ?? Infinity)),
			)
			.map(({title}) => title),
	];
}

for (const draw of range(FIRST, FIRST + COUNT)) {
	test.serial(`a link and an exported test replay draw ${draw}`, async t => {
		const design = DESIGNS[draw % DESIGNS.length] ?? bug('There is no design.');
		const {network} = design;
		const {run, history} = await visit(network, createPrng(draw, 'clicks'));
		const past = {clicks: run.clicks(), atMs: run.nowMs()};
		const until = {history, atMs: past.atMs, evidence: 'simulated'} as const;

		const link = JSON.parse(JSON.stringify(withShortPauses(past))) as typeof past;
		const opened = (await openRun({network, ...link})).news();
		t.deepEqual(viewAt(network, {...until, history: opened.events}), viewAt(network, until));

		t.deepEqual(listUnmatched(viewAt(network, until)), []);

		const scenario = savedTest(network, past);
		const {found} = await runDesign(design, {scenario, seeds: 1});
		const replayed = found.runs[0] ?? bug('The test did not run.');
		t.like(replayed, {status: 'completed', reason: null}, scenario);
		// A blocked write is recorded with its first moment, but only once it has waited for a while.
		await run.passUntil(past.atMs + 30_000, () => true);
		const seen = {...until, history: [...history, ...run.news().events]};
		const played = asPlayed(network, replayed);
		t.true(Math.round(played.lengthMs) >= Math.round(past.atMs), 'the test lasts as long');
		t.deepEqual(
			courseOf(network, {...until, history: played.history}),
			courseOf(network, seen),
			scenario,
		);
	});
}
