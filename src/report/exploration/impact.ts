/** What stops the cluster: single failures, what was tried beyond `prove`, and the smallest combinations. */
import {difference} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {capital, counted, joined, oneOrMany} from '../../core/text.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {idsCombinedIn} from '../../model/network/failure-ids.ts';
import {type Exploration, isSplitEvent} from '../../judge/scoring/exploration.schema.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Block, Blocks, ListItem} from '../document/document.types.ts';
import type {Tone} from '../summary/answer.types.ts';
import {type Finding, formatRemedyWithDrawback} from '../../judge/scoring/findings/read.ts';
import {findingTone} from '../summary/findings.ts';
import {toneRank} from '../summary/row-marks.ts';
import {EVENT_WORDS, eventWords, titlesIn, yearlyText} from './words.ts';
import {foldRows} from '../../judge/impact/fold.ts';
import {MINUTES_A_YEAR} from '../../judge/impact/yearly-downtime.ts';
import {comparedCost} from '../../outcome/rows.ts';
import {damagesData} from '../../outcome/severity.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

type WeakPoint = Exploration['weakPoints'][number];
type Cut = Exploration['cutSets'][number];

/** Lists the single points of failure: first those that the requirements forbid, then by yearly downtime. */
export function weakPointsBlock(exploration: Exploration, max: number): Block | null {
	const {weakPoints, baseline, guestDowntime} = exploration;
	if (weakPoints.length === 0 && baseline.outcome === 'whole') {
		return guestDowntime?.users === 'unknown'
			? {
					...text('No single point of failure found, but users’ paths were not checked.'),
					tone: 'unknown',
				}
			: {...text('No part that the design describes is a single point of failure.'), tone: 'pass'};
	}
	const ranked = weakPoints.toSorted(
		(a, b) => Number(isAllowed(a)) - Number(isAllowed(b)) || weightOf(b) - weightOf(a),
	);
	const titlesOf = titlesIn(exploration);
	const findingOf = ({element}: WeakPoint) =>
		exploration.findings.find(({failures}) => failures.includes(element));
	const toneOf = (point: WeakPoint): Tone => {
		const finding = findingOf(point);
		return finding === undefined ? (isAllowed(point) ? 'risk' : 'fail') : findingTone(finding);
	};
	// Each finding gets one item, in the words of its worst failure.
	const groups = groupBy(
		ranked,
		point => findingOf(point)?.id ?? toneOf(point) + costWords(point, false),
	);
	const namesOf = (points: readonly WeakPoint[]) =>
		nameRanges(titlesOf(points.map(({element}) => element)));
	const sorted = [...groups.values()].sort(([a], [b]) => toneRank(toneOf(a)) - toneRank(toneOf(b)));
	const findings = sorted.flatMap(([first]) => findingOf(first) ?? []);
	const items = sorted.map((points): ListItem => {
		const [first] = points;
		const sameCost = points.filter(point => costWords(point, false) === costWords(first, false));
		const others = difference(points, sameCost);
		const also = [...groupBy(others, point => relationOf(point, first, exploration))]
			.map(
				([relation, related]) =>
					` The result is ${relation} for ${formatNameList(namesOf(related))}.`,
			)
			.join('');
		return {
			tone: toneOf(first),
			label: formatNameList(namesOf(sameCost), 'or'),
			text: `${costWords(first, sameCost.length > 1)}.${also}`,
			details: [remedyLine(findingOf(first), findings)],
		};
	});
	return section('Single points of failure', ...listWorstItems(items, {max, noun: 'finding'}));
}

/** Compares two weak points by their rows of the impact table, or else by their events. */
function relationOf(point: WeakPoint, first: WeakPoint, {consequences}: Exploration): string {
	const [row, other] = [point, first].map(({element}) =>
		consequences.find(({id}) => id === element),
	);
	if (row !== undefined && other !== undefined) {
		return comparedCost(row, other);
	}
	return eventWords(point.events) === eventWords(first.events) ? 'similar' : 'different';
}

/** A remedy that an earlier finding of the same list has is not repeated. */
export function remedyLine(
	finding: Finding | undefined,
	listed: readonly Finding[] = [],
): Block | null {
	const remedy = finding?.remedy ?? null;
	const first = listed.find(other => other.remedy === remedy) ?? finding;
	return finding && remedy !== null && first === finding
		? text(`→ ${formatRemedyWithDrawback(finding)}`)
		: null;
}

/** Lists the worst `max` items, or all that block if those are more, and counts the rest in a sentence. */
export function listWorstItems(
	items: readonly ListItem[],
	{max, noun}: {readonly max: number; readonly noun: string},
): Blocks {
	const countOf = (wanted: Tone): number => items.filter(({tone}) => tone === wanted).length;
	// Where nothing fails, a missing answer may be what decides the verdict.
	const count = Math.max(max, countOf('fail') || countOf('unknown'));
	const rest = items.length - count;
	return [
		list(
			items
				.toSorted((a, b) => toneRank(a.tone ?? 'pass') - toneRank(b.tone ?? 'pass'))
				.slice(0, count),
		),
		rest > 0
			? aside(`${counted(rest, `more ${noun}`)} ${oneOrMany(rest, 'is', 'are')} not shown here.`)
			: null,
	];
}

/** Ranks a weak point by minutes a year. A split brain, or an outage without a failure rate, counts as a whole year. */
function weightOf({events, outageMinutesPerYear: minutes}: WeakPoint): number {
	return events.some(isSplitEvent) || (minutes === null && events.length > 0)
		? MINUTES_A_YEAR
		: (minutes ?? 0);
}

const isAllowed = ({status}: WeakPoint): boolean => status === 'accepted' || status === 'survived';

function costWords(point: WeakPoint, isOneOfSeveral: boolean): string {
	const {events, reason, holdsEverything, outageMinutesPerYear: minutes} = point;
	const yearly =
		minutes === null || minutes === 0
			? ''
			: `That costs ${yearlyText(minutes)} a year${isOneOfSeveral ? ' each' : ''}`;
	const harm = `${reason ?? eventWords(events)}${holdsEverything ? ' (every node depends on it)' : ''}`;
	return [harm, yearly].filter(Boolean).join('. ');
}

export function beyondSection(exploration: Exploration, max: number): Block | null {
	const {beyond} = exploration;
	const titlesOf = titlesIn(exploration);
	const items = foldRows(beyond).map(({rows: [row, ...others]}): ListItem => {
		const parts = idsCombinedIn(row);
		const moreNote = others.length === 0 ? '' : `; ${others.length} more like it`;
		return {
			tone: damagesData(row) ? 'fail' : 'risk',
			label: parts.length > 1 ? titlesOf(parts).join(' together with ') : row.title,
			text: `${row.reason ?? ''} (${EVIDENCE_TAGS[row.evidence]}${moreNote})`,
		};
	});
	// The conclusion counts these cases, so a heading with nothing but a count would add nothing.
	if (max === 0 && items.every(({tone}) => tone !== 'fail')) {
		return null;
	}
	return section(
		'Beyond what `prove` tries, judged by the same requirements',
		...listWorstItems(items, {max, noun: 'finding'}),
	);
}

const HARMS_WORST_FIRST: readonly Cut['event'][] = [
	'storage-split',
	'split-brain',
	'storage-lost',
	'no-quorum',
	'service-down',
];

/** For each kind of harm, the number of combinations that cause it, and one of them. */
export function combinationSummary(exploration: Exploration): Block {
	const titlesOf = titlesIn(exploration);
	const items = HARMS_WORST_FIRST.flatMap(harm => {
		const cuts = exploration.cutSets.filter(
			({event, elements}) => event === harm && elements.length > 1,
		);
		const [first] = cuts;
		const {size} = new Set(cuts.map(({elements}) => elements.join()));
		return first === undefined
			? []
			: {
					label: capital(EVENT_WORDS[harm]),
					text: `${size === 1 ? '' : `${size} combinations, such as `}${joined(titlesOf(first.elements))} (${EVIDENCE_TAGS[first.evidence]})`,
				};
	});
	return section('If several parts fail together', list(items));
}

/** Returns a section for each harm that combinations cause, with data at risk first. */
export function combinationSections(exploration: Exploration, max: number): Blocks {
	const titlesOf = titlesIn(exploration);
	const together = exploration.cutSets.filter(({elements}) => elements.length > 1);
	const bySubject = groupBy(together, ({event, subject}) => `${event} ${subject ?? ''}`);
	// Stores or guests that the same combinations bring down share a section.
	const bySets = groupBy(bySubject.values(), subjectCuts =>
		JSON.stringify(subjectCuts.map(({event, elements}) => [event, elements])),
	);
	return [...bySets.values()]
		.sort(([[a]], [[b]]) => Number(isSplitEvent(b)) - Number(isSplitEvent(a)))
		.map(groups => {
			const [cuts] = groups;
			const items = cuts.map(
				({elements, evidence}) => `${titlesOf(elements).join(' + ')} (${EVIDENCE_TAGS[evidence]})`,
			);
			return section(
				`Combinations that cause ${eventWords(groups.map(([first]) => first))}`,
				list(items, max),
			);
		});
}
