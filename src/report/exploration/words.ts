/** An exploration's outcomes and figures, in the words that the terminal and the page use. */
import {joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {maxOf} from '../../core/lists.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {MINUTES_A_YEAR} from '../../judge/impact/yearly-downtime.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';

type ExplorationEvent = Exploration['cutSets'][number]['event'];

export const EVENT_WORDS: Readonly<Record<ExplorationEvent, string>> = {
	'no-quorum': 'loss of quorum',
	'split-brain': 'split brain',
	'storage-lost': 'storage outage',
	'storage-split': 'storage split brain',
	'service-down': 'guest outage',
};

/** The worst first, each with its letter in the matrix of pairs. */
export const EXPLORATION_OUTCOMES = {
	split: {letter: 'S', words: 'two partitions have quorum'},
	lost: {letter: 'L', words: 'no partition has quorum'},
	unsettled: {letter: 'u', words: 'the membership keeps changing'},
	reduced: {letter: 'r', words: 'some nodes are cut off, the rest keep quorum'},
	whole: {letter: '.', words: 'all running nodes keep quorum'},
} as const;

export type OutcomeTally = {
	/** The heading, such as `861 pairs of failures`. */
	readonly title: string;
	readonly counts: readonly {readonly count: number; readonly words: string}[];
};

export function talliesOf(exploration: Exploration): readonly OutcomeTally[] {
	const harmless = exploration.simulated.filter(
		({isOverlapLasting, outcome}) => isOverlapLasting === false && outcome !== 'split',
	);
	const longest = formatDurationMs(
		maxOf(
			harmless.map(({overlapMs}) => overlapMs),
			0,
		),
	);
	const overlapWords = `of all these: ${EXPLORATION_OUTCOMES.split.words} for up to ${longest}, too briefly for HA to act`;
	return exploration.tally.slice(1).map(({failures, outcomes, briefOverlaps}) => {
		const counts = Object.entries(EXPLORATION_OUTCOMES)
			.map(([outcome, {words}]) => ({
				count: outcomes[outcome] ?? 0,
				words,
			}))
			.filter(({count}) => count > 0);
		const total = counts.reduce((sum, {count}) => sum + count, 0);
		const what =
			['single failures', 'pairs of failures'][failures - 1] ?? `sets of ${failures} failures`;
		const overlaps =
			briefOverlaps === undefined ? [] : [{count: briefOverlaps, words: overlapWords}];
		return {title: `${total} ${what}`, counts: [...counts, ...overlaps]};
	});
}

/** Says which cases were only forecast although they depend on timing, or returns `null` if none were. */
export function samplingText({sampling}: Exploration): string | null {
	if (sampling === undefined) {
		return null;
	}
	const {samples, singlesForecast, pairsForecast, possiblyBetter} = sampling;
	const cases = [
		...(singlesForecast > 0 ? [`${singlesForecast} single failures`] : []),
		...(pairsForecast > 0 ? [`${pairsForecast} pairs`] : []),
	].join(' and ');
	const better =
		possiblyBetter > 0
			? ` The forecast may be too pessimistic for ${possiblyBetter} of the cases that were not simulated.`
			: '';
	return (
		`${cases} that depend on timing are forecast only: ${samples} similar cases were simulated, ` +
		`pairs in at least one order, and none was worse than its forecast.${better} \`--simulate all\` runs every case.`
	);
}

/** Expected minutes a year as a duration: `less than 1 s`, `5 s`, `2 min 7 s`, `4 h 10 min`. */
export function yearlyText(minutes: number): string {
	if (minutes === 0) {
		return 'none';
	}
	return minutes * 60 < 1 ? 'less than 1 s' : formatDurationMs(1000 * Math.round(minutes * 60));
}

export function yearlyRange({lower, upper}: Readonly<Record<'lower' | 'upper', number>>): string {
	const [from, to] = [yearlyText(lower), yearlyText(upper)];
	return from === to || upper * 60 < 1 ? to : lower * 60 < 1 ? `up to ${to}` : `${from} to ${to}`;
}

/** Formats the availability, rounded down, with one digit more than is needed to distinguish it from 100 %. */
export function percentAvailable(minutesPerYear: number): string {
	const percentAway = (100 * minutesPerYear) / MINUTES_A_YEAR;
	const digits = Math.min(5, Math.max(1, 1 - Math.floor(Math.log10(percentAway))));
	const percent = Math.min(100 - percentAway, 100 - 10 ** -digits);
	return `${(Math.floor(percent * 10 ** digits + 1e-6) / 10 ** digits).toFixed(digits)} %`;
}

/** The titles of failures, by their ids. */
export function titlesIn({
	elements,
	consequences,
}: Exploration): (ids: readonly string[]) => readonly string[] {
	const titles = new Map(
		[...elements, ...consequences].map(failure => [failure.id, withoutRepeatedKind(failure)]),
	);
	return ids => ids.map(id => titles.get(id) ?? id);
}

/** Names a weak point's events, such as `loss of quorum and guest outage (web and mail)`. */
export function eventWords(events: Exploration['weakPoints'][number]['events']): string {
	return joined(
		[...groupBy(events, ({event}) => event)].map(([event, sameEvent]) => {
			const subjects = sameEvent.flatMap(({subject}) => subject ?? []);
			return (
				EVENT_WORDS[event] +
				(subjects.length === 0 ? '' : ` (${formatNameList(nameRanges(subjects))})`)
			);
		}),
	);
}
