/**
 * How much of each list the two pages to decide on have room for; the appendix takes the rest. Heights are estimates in
 * CSS pixels of the printed page, for the widest font that the page may fall back to.
 */
import {sum} from '../../core/lists.ts';
import type {Answer, Fact} from '../summary/answer.types.ts';
import type {Change} from '../summary/changes.ts';
import type {FailureLine} from '../summary/failure-table.ts';
import type {Harm} from '../summary/harm.ts';
import type {Order} from '../summary/order.ts';

/** The lists that can be cut. */
type Lists = {
	readonly failures: readonly FailureLine[];
	readonly harms: readonly Harm[];
	readonly changes: readonly Change[];
	/** It counts as two entries: its summary, and the whole list in place of that. */
	readonly hardware: Order;
	readonly assumed: readonly string[];
};

export type Content = Lists & {
	/** The sentences beside the verdict. */
	readonly standing: readonly string[];
	readonly opening: readonly Fact[];
	readonly workload: string | null;
	readonly answers: readonly Answer[];
	readonly pictureHeight: number;
	readonly untested: readonly string[];
	readonly notes: readonly string[];
};

/** Two sheets of A4 within their margins, less the header, headings, keys, and what a page break leaves empty. */
const ROOM = 2 * 1020 - 520;
/** With this much left over, the pages are printed larger. */
const SPARE = 680;
const LINE = 15;
const ROW_PADDING = 6;
/** Of a line across the page. */
const CHARACTERS = 112;

const heightOf = (text: string, share = 1): number =>
	LINE * Math.ceil(text.length / (CHARACTERS * share));
/** How many of each list are shown. The first of each always is; then the lists grow in turns, in the order of `TURNS`. */
export function roomFor(
	content: Content,
): Readonly<Record<keyof Lists, number>> & {readonly isAmple: boolean} {
	const heights = heightsOf(content);
	const shown = {failures: 0, harms: 0, changes: 0, hardware: 0, assumed: 0};
	let left = ROOM - fixedHeight(content);
	for (const [name, upTo] of TURNS) {
		for (const height of heights[name].slice(shown[name], upTo)) {
			if (height > left && shown[name] > 0) {
				break;
			}
			left -= height;
			shown[name] += 1;
		}
	}
	return {...shown, isAmple: left > SPARE};
}

const TURNS: readonly (readonly [list: keyof Lists, upTo: number])[] = [
	['changes', 1],
	['assumed', 1],
	['harms', 2],
	['failures', 5],
	['hardware', 1],
	['changes', 3],
	['failures', 10],
	['hardware', 2],
	['harms', 4],
	['assumed', 4],
	['changes', 8],
	['failures', 16],
	['harms', 6],
	['assumed', Infinity],
];

function fixedHeight({
	standing,
	opening,
	workload,
	hardware,
	answers,
	pictureHeight,
	untested,
	notes,
	changes,
}: Content): number {
	// The answer about users has a row of its own, below the other two.
	const cards = answers
		.filter(({id}) => id !== 'users')
		.map(
			({headline, facts}) =>
				heightOf(headline, 0.3) + sum(facts.map(({text}) => heightOf(text, 0.36))),
		);
	const wide = answers
		.filter(({id}) => id === 'users')
		.map(({facts}) => 5 * LINE + sum(facts.map(({text}) => heightOf(text, 0.9))));
	return (
		sum(standing.map(text => heightOf(text, 0.68))) +
		sum(opening.map(({text}) => ROW_PADDING + heightOf(text, 0.76))) +
		heightOf(workload ?? '') +
		heightOf(hardware.total ?? '', 0.85) +
		Math.max(0, ...cards) +
		sum(wide) +
		pictureHeight +
		sum([...untested, ...notes].map(text => heightOf(text))) +
		(notes.length === 0 ? 0 : 3 * LINE) +
		heightOf(changes.map(({title, text}) => title ?? text).join('    '))
	);
}

function heightsOf(lists: Lists): Readonly<Record<keyof Lists, readonly number[]>> {
	return {
		failures: lists.failures.map(({title, cells, exceptions}) => {
			const wraps =
				exceptions !== '' || cells.length > 3 || cells.some(cell => 'dataLostMs' in cell);
			return ROW_PADDING + Math.max(heightOf(title, 0.36), wraps ? 2 * LINE : 0);
		}),
		harms: lists.harms.map(
			({title, text, background}) =>
				ROW_PADDING +
				Math.max(
					2 * LINE,
					heightOf(`${title}: ${text} simulated`, 0.74) + heightOf(background, 0.8),
				),
		),
		changes: lists.changes.map(
			({text, remedy}) => ROW_PADDING + LINE + heightOf(text) + heightOf(remedy ?? '', 0.95),
		),
		hardware: hardwareHeights(lists.hardware),
		assumed: lists.assumed.map(text => heightOf(text)),
	};
}

function hardwareHeights({summary, lines}: Order): readonly number[] {
	const short = heightOf(summary, 0.7);
	const rows = lines.map(
		({item, names, detail, prices}) =>
			ROW_PADDING +
			Math.max(heightOf(item + names, 0.36), heightOf(detail, 0.52 - 0.08 * prices.length)),
	);
	return [short, sum(rows) - short];
}
