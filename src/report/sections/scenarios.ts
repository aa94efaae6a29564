/** What was done to the network and what came of it. */
import {partition} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {quorateText, SCENARIO_STATUS_WORDS} from '../words.ts';
import {counter, list, section} from '../document/blocks.ts';
import type {ListItem, SectionBlock} from '../document/document.types.ts';
import {type MarkedScenario, markedScenarios} from '../summary/scenarios.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

/** Makes the items of one list. Those of the HTML report open to their timelines. */
export type ScenarioItems = (scenarios: readonly MarkedScenario[]) => readonly ListItem[];

type Place = 'listed' | 'reported' | 'uneventful';

/**
 * Lists the unusual scenarios that no other section reports, and those of a live lab. A page also has the timelines of the others. The section is
 * folded, unless one cannot be trusted. Scenarios that were asked for by name are all listed.
 */
export function scenariosSection(result: Result, pageItems?: ScenarioItems): SectionBlock {
	if (result.named === true) {
		return allScenariosSection(result, pageItems);
	}
	const [listed, others] = partition(
		markedScenarios(result),
		one => placeOf(one, result) === 'listed',
	);
	const timelines = pageItems?.(others).map(item => ({...item, text: ''})) ?? [];
	return {
		...section(
			'Scenarios',
			list((pageItems ?? plainItems(result))(listed)),
			counter('Timelines of the other runs', others.length, list(timelines)),
		),
		id: 'scenarios',
		role: listed.some(isDoubtful) ? undefined : 'folded',
	};
}

/** Every scenario, also those that repeat the table or do not apply. */
export function allScenariosSection(result: Result, itemsOf = plainItems(result)): SectionBlock {
	const places = groupBy(markedScenarios(result), scenario => placeOf(scenario, result));
	const folded = (place: Place, title: string): SectionBlock => {
		const placed = places.get(place) ?? [];
		return counter(title, placed.length, list(itemsOf(placed)));
	};
	const skipped = result.scenarios
		.filter(({status}) => status === 'not-applicable')
		.map(({title, reason}) => ({label: title, text: reason ?? ''}));
	return {
		...section(
			'Scenarios',
			list(itemsOf(places.get('listed') ?? [])),
			folded('reported', 'Covered by the failures above'),
			folded('uneventful', 'Uneventful'),
			counter('Not applicable', skipped.length, list(skipped)),
		),
		id: 'scenarios',
	};
}

const plainItems =
	(result: Result): ScenarioItems =>
	scenarios =>
		scenarios.map(scenario => scenarioItem(scenario, result));

const isDoubtful = ({status, untrusted}: MarkedScenario): boolean =>
	status !== 'completed' || untrusted !== null;

/** A scenario is uneventful if it went like one without a fault, and left every node quorate. None is, in a cluster that did not come up. */
function placeOf(scenario: MarkedScenario, {scenarios}: Result): Place {
	const {tone, evidence, happened, settled} = scenario;
	if (evidence === 'measured' || isDoubtful(scenario)) {
		return 'listed';
	}
	if (tone !== null) {
		return 'reported';
	}
	const isLikeSteady = scenarios.some(
		other => other.faults.length === 0 && other.happened === happened,
	);
	const cameUp = !scenarios.some(({status, faults}) => status === 'failed' && faults.length === 0);
	return cameUp && isLikeSteady && settled.every(({quorate}) => quorate) ? 'uneventful' : 'listed';
}

export function scenarioItem(scenario: MarkedScenario, {engine}: Result): ListItem {
	const {title, tone, status, reason, happened, evidence, untrusted, settled} = scenario;
	return {
		tone,
		label: title,
		tags: [
			...(evidence === engine.evidence ? [] : [EVIDENCE_TAGS[evidence]]),
			...(untrusted === null ? [] : ['unreliable timings']),
		],
		text:
			status === 'completed'
				? (happened ?? `quorate during the fault: ${quorateText(settled)}`)
				: [SCENARIO_STATUS_WORDS[status], ...(reason === null ? [] : [reason])].join(': '),
	};
}
