/** The scenarios of the HTML report: each opens to its timeline. */
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import {resetterOf} from '../../model/network/queries/moved-guests.ts';
import {downtimeOf} from '../../engines/outcome/harm/downtime.ts';
import type {NodeSummary, ScenarioResult} from '../../judge/scoring/result.types.ts';
import {containerBands} from '../drawing/container-bands.ts';
import {commandMark, hatching, timelineDrawing} from '../drawing/timeline.ts';
import {type Markup, markup} from '../markup.ts';
import {drawing, facts, list} from '../document/blocks.ts';
import type {Blocks, Item} from '../document/document.types.ts';
import {guestHistories} from '../replay-guests.ts';
import type {ReportInput} from '../report.types.ts';
import {scenarioItem} from '../sections/scenarios.ts';
import {type MarkedScenario, markedScenarios, rankedIds} from '../summary/scenarios.ts';
import {resetNodes} from '../../engines/outcome/harm/incidents.ts';
import {anchor, replayLink} from './parts.ts';

/** What the timelines may take of the page; the least telling scenarios go without. */
const TIMELINE_CHARACTERS_MAX = 700_000;
/** The limits that keep the printed appendix to six sheets. */
const PRINTED = {scenarios: 40, timelines: 2, timelineHeight: 330};

/** From this number on, scenarios with the same story share one row, which opens to show them. */
const MERGED_MIN = 3;

type Timeline = {readonly drawing: Markup; readonly isPrinted: boolean};

/** `ranked`: the runs with a history, the most telling first. */
export function scenarioEntries(
	{result, network}: ReportInput,
	ranked: readonly ScenarioRun[],
): readonly Item[] {
	const printed = new Set(rankedIds(result).slice(0, PRINTED.scenarios));
	const timelines = timelinesOf(network, ranked);
	const runs = new Map(ranked.map(run => [run.id, run]));
	const entryOf = (scenario: MarkedScenario): Item => {
		const {id} = scenario;
		const timeline = timelines.get(id);
		const closed = printed.has(id) ? undefined : 'never';
		return {
			...scenarioItem(scenario, result),
			entry: {
				id: anchor('scenario', id),
				print: timeline?.isPrinted === true ? 'open' : closed,
				evidence: [drawing(timeline?.drawing), ...evidenceOf(scenario, network, runs.get(id))],
			},
		};
	};
	const isQuiet = ({id, tone, status, untrusted, happened}: MarkedScenario): boolean =>
		(tone === 'pass' || tone === null) &&
		status === 'completed' &&
		untrusted === null &&
		happened !== null &&
		timelines.get(id)?.isPrinted !== true;
	const groups = groupBy(markedScenarios(result), one =>
		isQuiet(one) ? JSON.stringify([one.tone, one.evidence, one.happened]) : one,
	);
	return [...groups.values()].flatMap((alike, index) =>
		alike.length < MERGED_MIN
			? alike.map(entryOf)
			: {
					...scenarioItem(alike[0], result),
					label: `${alike.length} scenarios, such as “${alike[0].title}”`,
					entry: {id: `alike-${index}`, evidence: [list(alike.map(entryOf))]},
				},
	);
}

export function timelinesOf(
	network: Network,
	ranked: readonly ScenarioRun[],
): ReadonlyMap<string, Timeline> {
	const timelines = new Map<string, Timeline>();
	const hosts = new Map(network.workload.services.map(({name, server}) => [name, server]));
	let left = TIMELINE_CHARACTERS_MAX;
	for (const [index, run] of ranked.entries()) {
		if (left <= 0) {
			break;
		}
		const timeline = runTimeline(network, run);
		const history = {
			...timeline,
			services: guestHistories(network, run, timeline),
			hosts,
			stores: downtimeOf(network, run).stores,
			containers: containerBands(run, timeline),
		};
		const chart = timelineDrawing(history, `Timeline of ${run.title}`, `s${index}`);
		left -= chart.markup.length;
		const isPrinted = index < PRINTED.timelines && chart.height <= PRINTED.timelineHeight;
		timelines.set(run.id, {
			drawing: markup`<figure tabindex="0" role="group" aria-label="${run.title}">${chart}</figure>${legend(`s${index}-key`, {hasCluster: timeline.nodes.length + history.services.length + history.stores.length > 0, hasContainers: history.containers.length > 0})}`,
			isPrinted,
		});
	}
	return timelines;
}

function legend(
	id: string,
	{hasCluster, hasContainers}: {readonly hasCluster: boolean; readonly hasContainers: boolean},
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
				text: nameRanges(resetNodes(run?.events ?? [])).join(', '),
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
		.map(([belief, own]) => `${nameRanges(own.map(({node}) => node)).join(', ')}: ${belief}`)
		.join('; ');
}
