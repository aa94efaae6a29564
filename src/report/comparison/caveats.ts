/** The guesses that a verdict rests on and what it does not cover, in the words of the design's own report. */
import {difference, intersection} from 'es-toolkit/array';
import type {ReportInput} from '../report.types.ts';
import {decidingGuessText, dependenceText, mayRestOnGuess} from '../summary/assumed.ts';
import {describeLimits} from '../summary/limits.ts';
import {describeTableGap} from '../summary/short-table.ts';
import type {Side} from './comparison.types.ts';

/** Returns an empty text if no guess is known to matter. */
export function describeDecidingGuesses(input: ReportInput): string {
	const {result} = input;
	return [decidingGuessText(input), mayRestOnGuess(result) && dependenceText(result, 'The verdict')]
		.filter(Boolean)
		.join(' ');
}

/** What the tables of failures do not cover. A sentence that holds for both designs stands once. */
export function describeGaps(pair: Side<ReportInput>, names: Side<string>): string {
	const [first = [], second = []] = pair.map(({result}) =>
		[describeTableGap(result), ...describeLimits(result)].filter(text => text !== null),
	);
	const shared = intersection(first, second);
	const own = [first, second].flatMap((texts, side) => {
		const words = difference(texts, shared).join(' ');
		return words === '' ? [] : `${names[side] ?? ''}: ${words}`;
	});
	return [...shared, ...own].join(' ');
}
