/** The downtime of a year in words: a range, what it counts, and how two designs are compared by it. */
import {uniq} from 'es-toolkit/array';
import {formatDurationMs} from '../../core/units.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import type {MinutesRange, YearlyDowntime} from '../../judge/impact/yearly-downtime.ts';
import type {Result} from '../../judge/scoring/result.types.ts';

type Side = YearlyDowntime | null;
type Pair = readonly [first: Side, second: Side];

const LEFT_OUT = 'Updates, software faults, mistakes and failed failovers are not counted.';

/** A design that is not ready has no figure, since its flaws can do harm that no failure rate covers. */
export const shownDowntime = ({
	verdict,
	yearlyDowntime,
}: Partial<Pick<Result, 'verdict' | 'yearlyDowntime'>>): Side =>
	verdict === 'not-ready' ? null : (yearlyDowntime ?? null);

/** Rounds a duration to seconds, minutes or hours. Failure rates are rough, so more digits would be false precision. */
function roughText(minutes: number): string {
	if (minutes === 0) {
		return '0 s';
	}
	const stepMs = minutes < 1.5 ? 1000 : minutes < 180 ? 60_000 : 3_600_000;
	return formatDurationMs(Math.max(1, Math.round((minutes * 60_000) / stepMs)) * stepMs);
}

const isOpenEnded = ({unrated, hasUnknownCosts}: YearlyDowntime): boolean =>
	unrated.length > 0 || hasUnknownCosts;

function rangeText({low, high}: MinutesRange): string {
	return uniq([roughText(low), roughText(high)]).join(' to ');
}

/** Formats the yearly downtime, such as `24 min to 8 h`. A migrated result may have only one figure. */
export function downtimeText(side: Side): string {
	if (side === null) {
		return 'unknown';
	}
	const figure =
		side.range === undefined
			? `about ${roughText(side.minutesPerYear)}`
			: rangeText(side.range.total);
	return isOpenEnded(side) ? `${figure} or more` : figure;
}

/** What the figure of one design counts, and what it leaves out. */
export function countedText({range, unrated, covers}: YearlyDowntime): string {
	const room = covers.includes('site')
		? 'and of its sites'
		: 'but not outages of the whole site or its power';
	const counts =
		range === undefined
			? `It counts single failures of parts, ${room}.`
			: range.withoutRoom === null
				? `Single failures of parts and sites typically cause ${roughText(range.total.typical)}; a power cut at several sites at once is left out.`
				: `Outages of the whole site or its power typically cause ${roughText(range.total.typical - range.withoutRoom.typical)}, ` +
					`and single failures of parts ${roughText(range.withoutRoom.typical)}.`;
	const unknown =
		unrated.length === 0
			? ''
			: ` Not counted, for lack of a failure rate: ${formatNameList(unrated)}.`;
	return `A forecast for the worst-hit guest, not a guarantee. ${counts} ${LEFT_OUT}${unknown}`;
}

type ComparedDowntime = {
	readonly label: string;
	readonly texts: readonly [string, string];
	/** The typical minutes a year of both designs, or `null` if the figures do not count the same failures. */
	readonly minutes: readonly [number, number] | null;
	/** Whether the loss of the room is left out, because each cluster stands in one room and it costs both the same. */
	readonly isWithoutRoom: boolean;
};

/** Compares the typical figures. Both rest on the same rates, so their difference says more than their ranges do. */
export function comparedDowntime([first, second]: Pair): ComparedDowntime {
	const roomMinutes = (side: Side): number | null =>
		side?.range?.withoutRoom ? side.range.total.typical - side.range.withoutRoom.typical : null;
	// The room is the whole site with its power. NaN makes this false if either design has no figure for it.
	const isWithoutRoom = Math.abs((roomMinutes(first) ?? NaN) - (roomMinutes(second) ?? NaN)) < 0.01;
	const minutesOf = ({range, minutesPerYear}: YearlyDowntime): number =>
		(isWithoutRoom ? range?.withoutRoom : range?.total)?.typical ?? minutesPerYear;
	const textOf = (side: Side): string =>
		side === null
			? 'unknown'
			: `${isOpenEnded(side) ? 'at least ' : ''}${roughText(minutesOf(side))}`;
	const isComparable =
		first !== null && second !== null && countedKinds(first).join() === countedKinds(second).join();
	return {
		label: `Expected downtime per year${isWithoutRoom ? ', excluding outages of the whole site' : ''}`,
		texts: [textOf(first), textOf(second)],
		minutes: isComparable ? [minutesOf(first), minutesOf(second)] : null,
		isWithoutRoom,
	};
}

const countedKinds = ({covers, range}: YearlyDowntime): readonly string[] =>
	range === undefined ? covers : uniq(['site', ...covers]);

type Names = readonly [string, string];

/** Explains what the two figures mean and leave out. There are no notes if neither design has a figure. */
export function downtimeNotes([first, second]: Pair, designs?: Names): readonly string[] {
	const names: Names =
		designs === undefined
			? ['the first figure', 'the second figure']
			: [`the figure of ${designs[0]}`, `the figure of ${designs[1]}`];
	if (first === null && second === null) {
		return [];
	}
	return [
		'Downtime is that of the worst-hit guest, forecast from single failures.',
		...unratedNotes([first, second], names),
		...(first === null || second === null
			? []
			: [...onlyCounted(names[0], first, second), ...onlyCounted(names[1], second, first)]),
	];
}

/** Names the parts that a figure leaves out, once if both leave out the same. */
function unratedNotes(pair: Pair, names: Names): readonly string[] {
	const [first, second] = pair.map(side =>
		side === null || side.unrated.length === 0 ? null : formatNameList(side.unrated),
	);
	const note = (where: string, parts: string | null = null): readonly string[] =>
		parts === null ? [] : [`Not counted${where}, for lack of a failure rate: ${parts}.`];
	return first === second
		? note('', first)
		: [...note(` in ${names[0]}`, first), ...note(` in ${names[1]}`, second)];
}

/** Names the kinds of failure that only one figure counts. A real uplink can fail even if the design does not name it. */
const onlyCounted = (
	which: string,
	downtime: YearlyDowntime,
	other: YearlyDowntime,
): readonly string[] =>
	countedKinds(downtime)
		.filter(kind => !countedKinds(other).includes(kind))
		.map(kind => `Only ${which} counts the failures of ${kind}s: the other design names none.`);
