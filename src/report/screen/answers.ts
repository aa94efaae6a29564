/** The answers, the table of failures and the key to their marks at a terminal. */
import {maxOf} from '../../core/lists.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {table} from '../document/blocks.ts';
import {blockLines} from '../document/terminal.ts';
import type {QuestionAnswer} from '../summary/answer.types.ts';
import {leadingAnswersOf} from '../summary/answers.ts';
import {describeCardRemedies} from '../summary/card-lines.ts';
import {shortTone} from '../summary/findings.ts';
import {
	describeTableGap,
	describeOutsideLines,
	hasNode,
	listWorstOutsideLines,
	type ShortLine,
	shortTable,
} from '../summary/short-table.ts';
import {describeKey} from '../summary/key.ts';
import {TONE_MARKS} from '../words.ts';
import {hanging, type Lines, marked, type Screen, tinted} from './lines.ts';
import {stepsOnScreen} from './steps.ts';

/** A narrower column of causes goes beneath the words. */
const CAUSE_WIDTH_MIN = 30;

export function answerLines(
	answers: readonly Pick<QuestionAnswer, 'tone' | 'label' | 'word' | 'cause'>[],
	screen: Screen,
): Lines {
	const labelWidth = maxOf(answers.map(({label}) => label.length)) + 2;
	const wordWidth = maxOf(answers.map(({word}) => word.length)) + 2;
	const hasColumns = screen.width - 2 - labelWidth - wordWidth >= CAUSE_WIDTH_MIN;
	return answers.flatMap(({tone, label, word, cause}) => {
		const start = `  ${label.padEnd(labelWidth)}${word}`;
		const [first = start, ...rest] = hasColumns
			? hanging(start.padEnd(2 + labelWidth + wordWidth), cause, screen)
			: [start, ...hanging('    ', cause, screen)];
		return [tinted(tone, screen)(TONE_MARKS[tone]) + first.slice(1).trimEnd(), ...rest];
	});
}

/** The table, the risks that are no failures and have no step, and the key. Then comes what is not in the verdict. */
export function failureBlocks(result: Result, screen: Screen): readonly Lines[] {
	const short = shortTable(result);
	const hasBlocker = short.lines.some(({tone}) => tone === 'fail');
	const gap = describeTableGap(result);
	// Beside a flaw that blocks, the harmless failures are left to the details, also where only a guest network is missing. The loss of a node is always shown.
	const isHarmless = (line: ShortLine): boolean =>
		(line.tone === 'pass' || line.lacksOnlyAccess === true) && !hasNode(line);
	const isCut = (hasBlocker || gap !== null) && !short.lines.every(isHarmless);
	const lines = short.lines
		.filter(line => !isCut || !isHarmless(line))
		.map(line => ({...line, tone: shortTone(line.tone)}));
	// Both parts are laid out as one table, so that they have the same columns.
	const rows = [...lines, ...listWorstOutsideLines(short)];
	const printed = blockLines([table(short.columns, rows)], screen).flat();
	const rareAt = printed.findIndex(line => line.startsWith(TONE_MARKS.rare));
	const rare = rareAt === -1 ? [] : printed.slice(rareAt);
	const dim = (line: string): string => screen.paint.dim(line);
	const {otherRisks, needed, recommended} = stepsOnScreen(result);
	const marks = [...leadingAnswersOf(result), ...otherRisks, ...needed, ...recommended];
	const tones = marks.flatMap(({tone}) => tone ?? []);
	return [
		[
			...printed.slice(0, printed.length - rare.length),
			...hanging('  ', hasBlocker ? '' : (gap ?? ''), screen),
			...otherRisks.flatMap(({tone, text}) => marked(tone, text, screen)),
			...hanging('Key: ', describeKey(result, lines, tones), screen).map(dim),
		],
		rare.length === 0
			? []
			: [
					...hanging('  ', describeOutsideLines(short) ?? '', screen).map(dim),
					...rare,
					...hanging('  ', describeCardRemedies(result, short.outsideLines) ?? '', screen),
				],
	];
}
