/** The scenarios of the HTML report: each opens to its timeline. */
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import {resetterOf} from '../../model/network/queries/moved-guests.ts';
import type {NodeSummary, ScenarioResult} from '../../judge/scoring/result.types.ts';
import {containerBands} from '../drawing/container-bands.ts';
import {commandMark, hatching, timelineDrawing} from '../drawing/timeline.ts';
import {type Markup, markup} from '../markup.ts';
import {drawing, facts, list, section} from '../document/blocks.ts';
import type {Blocks, ListItem, SectionBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {scenarioItem, type ScenarioItems} from '../sections/scenarios.ts';
import {findWorstTestedRun, type MarkedScenario, markedScenarios} from '../summary/scenarios.ts';
import {anchor, replayLink} from './parts.ts';
import {bandsOf} from '../drawing/bands.ts';
import {idsOf} from '../../outcome/disruptions.ts';
import {readResets} from '../../outcome/history/lasting-harm.ts';

/** The timelines' share of the page's size. The least important scenarios get none. */
const TIMELINE_CHARACTERS_MAX = 700_000;

/** From this number on, scenarios with the same story share one row, which opens to show them. */
const MERGED_MIN = 3;

/** The timeline of the table's worst failure. `ranked` has the runs with a history. */
export function timelineSection(
	{result, network}: ReportInput,
	ranked: readonly ScenarioRun[],
): SectionBlock | null {
	const worstId = findWorstTestedRun(result);
	const run = ranked.find(({id}) => id === worstId);
	const scenario = markedScenarios(result).find(({id}) => id === worstId);
	if (run === undefined || scenario === undefined) {
		return null;
	}
	const caption = list([scenarioItem(scenario, result)]);
	const chart = drawing(timelineFigure(network, run, 'gravest'));
	return {
		...section('Timeline of one failure', caption, chart),
		id: 'gravest',
		role: 'folded',
	};
}

/** `ranked` has the runs with a history, the most important first. */
export function scenarioEntries(
	{result, network}: ReportInput,
	ranked: readonly ScenarioRun[],
): ScenarioItems {
	const steady = new Set(result.scenarios.filter(isSteady).map(({id}) => id));
	const timelines = drawTimelines(
		network,
		ranked.filter(({id}) => !steady.has(id)),
	);
	const runs = new Map(ranked.map(run => [run.id, run]));
	const entryOf = (scenario: MarkedScenario): ListItem => {
		const {id} = scenario;
		const evidence = [drawing(timelines.get(id)), ...evidenceOf(scenario, network, runs.get(id))];
		return {...scenarioItem(scenario, result), entry: {id: anchor('scenario', id), evidence}};
	};
	const mergedEntry = (similar: readonly [MarkedScenario, ...MarkedScenario[]]): ListItem => ({
		...scenarioItem(similar[0], result),
		label: `${similar.length} scenarios, such as “${similar[0].title}”`,
		entry: {id: anchor('alike', similar[0].id), evidence: [list(similar.map(entryOf))]},
	});
	return scenarios =>
		[...groupBy(scenarios, likenessOf).values()].flatMap(similar =>
			similar.length < MERGED_MIN ? similar.map(entryOf) : mergedEntry(similar),
		);
}

/** Whether nothing was broken and every node was quorate, so that a timeline would show nothing. */
const isSteady = ({faults, settled}: ScenarioResult): boolean =>
	faults.length === 0 && settled.every(({quorate}) => quorate);

/** The key by which scenarios are merged into one row. Only harmless ones ever share a key. */
function likenessOf(scenario: MarkedScenario): string | MarkedScenario {
	const {tone, status, untrusted, evidence, happened} = scenario;
	const isQuiet =
		(tone === 'pass' || tone === null) &&
		status === 'completed' &&
		untrusted === null &&
		happened !== null;
	return isQuiet ? JSON.stringify([tone, evidence, happened]) : scenario;
}

export function drawTimelines(
	network: Network,
	ranked: readonly ScenarioRun[],
): ReadonlyMap<string, Markup> {
	const timelines = new Map<string, Markup>();
	let left = TIMELINE_CHARACTERS_MAX;
	for (const [index, run] of ranked.entries()) {
		if (left <= 0) {
			break;
		}
		const figure = timelineFigure(network, run, `s${index}`);
		left -= figure.markup.length;
		timelines.set(run.id, figure);
	}
	return timelines;
}

/** `id` keeps the ids within the drawing apart from those of the others. */
function timelineFigure(network: Network, run: ScenarioRun, id: string): Markup {
	const timeline = runTimeline(network, run);
	const [bands, containers] = [bandsOf(network, run), containerBands(run, timeline)];
	const key = legend(`${id}-key`, {
		hasCluster: bands.length > 0,
		hasContainers: containers.length > 0,
		hasSplit: bands.some(({stretches}) => stretches.some(({state}) => state === 'twice')),
	});
	const history = {...timeline, bands: [...bands, ...containers]};
	const chart = timelineDrawing(history, `Timeline of ${run.title}`, id);
	return markup`<figure tabindex="0" role="group" aria-label="${run.title}">${chart}</figure>${key}`;
}

function legend(
	id: string,
	{
		hasCluster,
		hasContainers,
		hasSplit,
	}: Readonly<Record<'hasCluster' | 'hasContainers' | 'hasSplit', boolean>>,
): Markup {
	const item = (shape: Markup, words: string): Markup =>
		markup`<li><svg width="22" height="12" class="timeline-key" aria-hidden="true">${shape}</svg>${words}</li>`;
	const box = (name: string): Markup => markup`<rect class="${name}" width="22" height="12"/>`;
	const hatched = markup`<rect fill="url(#${id})" width="22" height="12"/>`;
	const middle = {x: 11, y: 6};
	const ofCluster = [
		item(box('quorate'), 'quorate with these node IDs; guests run'),
		item(markup`${hatching(id)}${hatched}`, 'no quorum; stalled or unreachable'),
		item(box('counting'), 'forming a membership'),
		...(hasSplit ? [item(box('twice'), 'split brain')] : []),
	];
	const ofContainers = [
		item(box('quorate'), 'container runs'),
		item(hasCluster ? hatched : markup`${hatching(id)}${hatched}`, 'unhealthy'),
		item(box('twice'), 'crashed'),
		item(commandMark(true, middle), 'command answered as expected'),
		item(commandMark(false, middle), 'it did not'),
	];
	return markup`<ul class="legend">${item(box('fault'), 'fault')}${hasCluster ? ofCluster : null}${hasContainers ? ofContainers : null}${item(box('down'), 'down')}</ul>`;
}

function evidenceOf(
	scenario: ScenarioResult,
	network: Network,
	run: ScenarioRun | undefined,
): Blocks {
	const {faults, settled, healed, untrusted} = scenario;
	return [
		facts([
			{label: 'Faults', text: faults.join('; ') || 'none'},
			{label: 'During the fault', text: beliefsText(settled)},
			{
				label: `Reset by ${resetterOf(network)}`,
				text: nameRanges(run ? idsOf(readResets(network, run)) : []).join(', '),
			},
			{label: 'After the repair', text: beliefsText(healed)},
			{label: 'Unreliable timings', text: untrusted ?? ''},
		]),
		drawing(replayLink(scenario.id)),
	];
}

function beliefsText(nodes: readonly NodeSummary[]): string {
	const groups = groupBy(nodes, ({running, quorate, members}) =>
		running ? `${quorate ? 'quorate' : 'not quorate'} in a partition of ${members.length}` : 'down',
	);
	return [...groups]
		.map(
			([belief, believers]) =>
				`${nameRanges(believers.map(({node}) => node)).join(', ')}: ${belief}`,
		)
		.join('; ');
}
