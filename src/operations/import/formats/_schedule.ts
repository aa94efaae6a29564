/**
 * Proxmox VE's calendar events (pve-docs, Schedule Format; proxmox-time, calendar_event.rs):
 *
 *   [weekdays] [[years-]months-days] [[hours:]minutes[:seconds]] [UTC]
 */
import {range} from 'es-toolkit/math';
import {maxOf, minOf} from '../../../core/lists.ts';

/** The times between two runs. A job must finish in the shortest, and a failure loses the data of the longest. */
export type Gaps = {readonly shortestMinutes: number; readonly longestMinutes: number};

const KEYWORDS = new Map([
	['minutely', '*:*'],
	['hourly', '*:0'],
	['daily', '0:0'],
	['weekly', 'mon'],
	['monthly', '*-1'],
	['quarterly', '1/3-1'],
	['semiannually', '1,7-1'],
	['semi-annually', '1,7-1'],
	['yearly', '1-1'],
	['annually', '1-1'],
]);

const WEEKDAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const WEEKDAY = /(mon|tue|wed|thu|fri|sat|sun)(?:(?:s|nes|rs|ur)?day)?/g;
const LIST = String.raw`[\d*,./]+`;
/** A schedule with certain years ends, so it has no longest gap. */
const EVENT = new RegExp(
	String.raw`^(?<weekdays>[a-z][a-z,.]+)? *(?:(?:\*-)?(?<months>${LIST})-(?<days>${LIST})(?: +|$))?(?:(?:(?<hours>${LIST}):)?(?<minutes>${LIST})(?::${LIST})?)?$`,
);

const DAY_MINUTES = 24 * 60;
const TEXT_MAX = 200;

/** Hundreds of jobs share a few schedules. */
const known = new Map<string, Gaps | null>();

/** Returns the gaps between a schedule's runs, or `null` if the text is no schedule or does not repeat. */
export function parseScheduleGaps(schedule: string): Gaps | null {
	const text = schedule
		.toLowerCase()
		.replace(/ ?utc$/, '')
		.trim();
	if (!known.has(text)) {
		const event = text.length > TEXT_MAX ? null : EVENT.exec(KEYWORDS.get(text) ?? text);
		known.set(text, text === '' || event === null ? null : gapsBetweenRuns(event.groups ?? {}));
	}
	return known.get(text) ?? null;
}

type Event = Readonly<Partial<Record<string, string>>>;

function gapsBetweenRuns(event: Event): Gaps | null {
	const {hours = '*', minutes} = event;
	const times = expand(minutes === undefined ? '0' : hours, 0, 23).flatMap(hour =>
		expand(minutes ?? '0', 0, 59).map(minute => hour * 60 + minute),
	);
	const days = daysOf(event);
	if (times.length === 0 || days.length < 2) {
		return null;
	}
	const firstToLast = maxOf(times) - minOf(times);
	const gaps = [...steps(times), ...steps(days).map(step => step * DAY_MINUTES - firstToLast)];
	return {shortestMinutes: minOf(gaps), longestMinutes: maxOf(gaps)};
}

const steps = (sorted: readonly number[]): readonly number[] =>
	sorted.slice(1).map((value, index) => value - (sorted[index] ?? 0));

/** Dates fall on the same weekdays every 28 years. */
const CALENDAR_DAYS = 29 * 365;

/** Returns the days on which the event runs, counted from 1 January 1970, a Thursday. Without days of the month, only two weeks are listed. */
function daysOf({weekdays = '*', months = '*', days}: Event): readonly number[] {
	const numbered = weekdays.replaceAll(WEEKDAY, (_, day: string) => String(WEEKDAYS.indexOf(day)));
	// `sat..mon` goes over the end of the week.
	const ranges = numbered.replaceAll(/(\d)\.\.(\d)/g, (span, from: string, to: string) =>
		from > to ? `${from}..6,0..${to}` : span,
	);
	const [ofWeek, ofYear, ofMonth] = [
		expand(ranges, 0, 6),
		expand(months, 1, 12),
		expand(days ?? '*', 1, 31),
	];
	return range(days === undefined ? 14 : CALENDAR_DAYS).filter(day => {
		const date = new Date(day * DAY_MINUTES * 60_000);
		return (
			ofWeek.includes((day + 3) % 7) &&
			ofYear.includes(date.getUTCMonth() + 1) &&
			ofMonth.includes(date.getUTCDate())
		);
	});
}

/** The numbers in a list such as `1,8..17,20/2`; none if a part of it is wrong. */
function expand(list: string, least: number, most: number): readonly number[] {
	const ranges = list.split(',').map(part => {
		const [, start, end, step] = /^(\*|\d+)(?:\.\.(\d+))?(?:\/(\d+))?$/.exec(part) ?? [];
		const isOpen = start === '*' || step !== undefined;
		return {
			first: start === '*' ? least : Number(start),
			last: Number(end ?? (isOpen ? most : start)),
			step: Number(step ?? 1),
		};
	});
	if (!ranges.every(({first, last}) => first <= last && last <= most)) {
		return [];
	}
	return range(least, most + 1).filter(value =>
		ranges.some(
			({first, last, step}) => value >= first && value <= last && (value - first) % step === 0,
		),
	);
}
