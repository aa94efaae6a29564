/** All pairs of failures as a matrix: one row and one column an element, one letter a pair. */
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import {type Markup, markup} from '../markup.ts';
import {aside, facts, section} from '../document/blocks.ts';
import type {Block} from '../document/document.types.ts';
import {EXPLORATION_OUTCOMES} from './words.ts';

/** A wider matrix fits neither a screen nor a sheet of paper. */
const ELEMENTS_MAX = 40;

/** `null` for a depth of 1. */
export function matrixSection(exploration: Exploration): Block | null {
	const {length} = exploration.matrix;
	if (length > ELEMENTS_MAX) {
		return aside(`The matrix of ${length} × ${length} pairs is in exploration.json.`);
	}
	return length === 0
		? null
		: section(
				'Pairs of failures',
				facts(
					Object.values(EXPLORATION_OUTCOMES).map(({letter, words}) => ({
						label: letter,
						text: words,
					})),
				),
				{kind: 'drawing', markup: matrixMarkup(exploration), lines: matrixLines(exploration)},
			);
}

/** Each row's name follows its letters, so that none has to be cut. The columns' numbers take two lines. */
function matrixLines({elements, matrix}: Exploration): readonly string[] {
	const numbered = (index: number): string => String(index + 1).padStart(2);
	return [
		...[0, 1].map(line => matrix.map((_, column) => numbered(column).charAt(line)).join('')),
		...elements.map(({title}, row) => `${matrix[row] ?? ''} ${numbered(row)} ${title}`),
	];
}

function matrixMarkup({elements, matrix}: Exploration): Markup {
	const cell = (letter: string): Markup => {
		const [name = ''] =
			Object.entries(EXPLORATION_OUTCOMES).find(([, known]) => known.letter === letter) ?? [];
		return markup`<td class="${name}">${letter}</td>`;
	};
	return markup`<div class="matrix" tabindex="0" role="group" aria-label="Double failures"><table><caption class="skip">Effect of every pair of failures; single failures on the diagonal</caption><thead><tr><th scope="col">fails</th>${elements.map((_, index) => markup`<th scope="col">${index + 1}</th>`)}</tr></thead><tbody>${elements.map(
		({title}, row) =>
			markup`<tr><th scope="row" dir="auto">${row + 1} ${title}</th>${Array.from(matrix[row] ?? '', cell)}</tr>`,
	)}</tbody></table></div>`;
}
