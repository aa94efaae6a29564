/** The screen of a run that consists only of tests. */
import {formatDurationMs} from '../../core/units.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {testsOf} from '../../judge/scoring/tests/outcome.ts';
import {list, section} from '../document/blocks.ts';
import {blockLines} from '../document/terminal.ts';
import {dimmed, hanging, type Lines, type Screen, tinted} from '../screen/lines.ts';
import {testItem, testSections} from './sections.ts';
import {extentText, summariseTests, rankedTests} from './words.ts';

export function testScreen(result: Result, screen: Screen, verbose: boolean): readonly Lines[] {
	return [
		[...testHeadline(result, screen), ...extentLines(result, screen)],
		...testBlocks(result, screen, verbose),
	];
}

function testHeadline(result: Result, screen: Screen): Lines {
	const {word, tone, summary} = summariseTests(result);
	const [first = '', ...rest] = hanging(`${word}  `, summary, screen);
	return [tinted(tone, screen).bold(word) + first.slice(word.length), ...rest];
}

function extentLines(result: Result, screen: Screen): Lines {
	const {design, seed, durationMs} = result;
	const lastSeed = Math.max(seed, ...testsOf(result).flatMap(test => test.seeds?.tried ?? []));
	const seeds = lastSeed === seed ? `seed ${seed}` : `seeds ${seed} to ${lastSeed}`;
	const took = result.engine.kind === 'simulator' ? '' : `, ${formatDurationMs(durationMs)}`;
	return dimmed(`${design.title}: ${extentText(result)}, ${seeds}${took}`, screen);
}

/** One line for each test, below the comparison with a baseline. */
export function testOverview(result: Result, screen: Screen): readonly Lines[] {
	const heading = `The whole run: ${summariseTests(result).summary}`;
	return [
		...blockLines([section(heading, list(rankedTests(result).map(testItem)))], screen),
		extentLines(result, screen),
	];
}

export const testBlocks = (result: Result, screen: Screen, verbose: boolean): readonly Lines[] =>
	blockLines(testSections(result, !verbose), screen);
