/** The time slider: one scenario at a time on the drawing of the network. */
import {isFillIn} from '../../engines/interface/fill-in.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {looksOf, replayStage} from '../drawing/replay.ts';
import {type Markup, markup} from '../markup.ts';
import {replayData} from '../replay-data.ts';
import {aside, drawing, section} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import {anchor} from './parts.ts';
import {type Replay, buildReplay} from '../replay-moments.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

/** The replays' share of the page's size limit. Scenarios that do not fit still have their timeline bands. */
const REPLAY_CHARACTERS_MAX = 350_000;
/** After this many replays that did not fit, no further ones are built. */
const MISSES_MAX = 3;
/** The most moments in a replay, which is the number of steps on the slider. */
const MOMENTS_MAX = 400;

/** Builds the replay section from `count` replays, given with the most important first. Returns `null` if no scenario ran. */
export function replaySection(
	network: Network,
	replays: Iterable<Replay>,
	count = 1,
): SectionBlock | null {
	const kept = fitting(network, replays);
	const first = kept[0]?.moments[0];
	if (first === undefined) {
		return null;
	}
	const looks = looksOf(network, first);
	const omitted =
		kept.length < count
			? ` ${kept.length} of the ${count} scenarios can be replayed: ${kept[0]?.isLive === true ? 'those of the lab and ' : ''}the most harmful first.`
			: '';
	const partitions = network.cluster === null ? '' : 'who formed a partition with whom, ';
	const key =
		`Step through a scenario: what failed, ${partitions}` +
		`and what each node reported.${omitted} Each scenario’s timeline shows the same without scripts.`;
	const player = markup`<div data-replay="${jsonOf(network, kept)}"><div class="player" id="player" hidden="">
<div class="controls"><label for="replay-scenario">Scenario</label> <select id="replay-scenario">${kept.map(({title}, index) => markup`<option value="${index}">${title}</option>`)}</select>
<span class="buttons"><button type="button" data-do="back">Previous change</button> <button type="button" data-do="play">Play</button> <button type="button" data-do="next">Next change</button></span></div>
<p class="now" aria-live="polite"></p>
<figure tabindex="0" role="group" aria-label="The network at this time">${replayStage(network, first)}</figure>
<div class="strip" tabindex="0" role="group" aria-label="Time"><input type="range" min="0" max="1" value="0" aria-label="Time in the scenario"><div class="bands" aria-hidden="true"></div></div>
${legend(network)}
<table class="beliefs"><caption>What each device reports at this time</caption><thead><tr><th scope="col">Device</th><th scope="col">State</th></tr></thead><tbody>${network.devices.map((device, index) => markup`<tr class="${looks[index]?.classes ?? ''}" data-row="${index}"><th scope="row">${device.id}</th><td>${looks[index]?.sentence ?? ''}</td></tr>`)}</tbody></table>
</div></div>`;
	return {...section('Replay', aside(key), drawing(player)), id: 'replay'};
}

function legend({cluster}: Network): Markup {
	const item = (classes: string, shape: Markup, words: string): Markup =>
		markup`<li><svg width="28" height="14" class="topology replay" aria-hidden="true"><g class="${classes}">${shape}</g></svg>${words}</li>`;
	const size = markup`x="1" y="1" width="26" height="12" rx="2"`;
	const device = (classes: string, words: string): Markup =>
		item(
			`device ${classes}`,
			markup`<rect class="box" ${size}/><rect class="shade" fill="url(#replay-hatch)" ${size}/>`,
			words,
		);
	const wire = markup`<path class="wire" d="M0 7 h28"/>`;
	const ofQuorum = [
		device('p0 quorate', 'the whole cluster, quorate'),
		device('p1 quorate', 'a partition with quorum'),
		device('p1 inquorate', 'a partition without quorum'),
		device('quorate split', 'one of several with quorum'),
	];
	return markup`<ul class="legend">${[
		...(cluster === null ? [] : ofQuorum),
		device('down', 'down'),
		item(
			'link down',
			markup`${wire}<path class="cross" d="M9 2 l10 10 m0 -10 l-10 10"/>`,
			'link down',
		),
		item('link worse', wire, 'link impaired'),
	]}</ul>`;
}

/** Builds each run's replay only when it is needed. Beside simulated runs, those of the lab come first, and each says what it is. */
export function* replaysOf(network: Network, runs: readonly ScenarioRun[]): Generator<Replay> {
	const live = runs.filter(({evidence}) => evidence === 'measured');
	const isMixed = live.length > 0 && live.length < runs.length;
	for (const run of new Set([...live, ...runs])) {
		const replay = buildReplay(network, run, MOMENTS_MAX);
		if (replay !== null) {
			const tag = isMixed && !isFillIn(run) ? ` (${EVIDENCE_TAGS[run.evidence]})` : '';
			yield {...replay, title: replay.title + tag};
		}
	}
}

/** Takes as many replays as the page has room for. */
function fitting(network: Network, replays: Iterable<Replay>): readonly Replay[] {
	const kept: Replay[] = [];
	let left = REPLAY_CHARACTERS_MAX;
	let misses = 0;
	for (const replay of replays) {
		const size = jsonOf(network, [replay]).length;
		if (size <= left) {
			kept.push(replay);
			left -= size;
		} else if ((misses += 1) === MISSES_MAX) {
			break;
		}
	}
	return kept;
}

const jsonOf = (network: Network, replays: readonly Replay[]): string =>
	JSON.stringify(replayData(network, replays, id => anchor('scenario', id)));
