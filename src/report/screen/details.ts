/** What `--verbose` adds: the figures behind the answers, every failure, finding and check, and every scenario. */
import {formatDurationMs} from '../../core/units.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {section, text} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import {blockLines} from '../document/terminal.ts';
import {checksSection} from '../sections/checks.ts';
import {costsSection} from '../sections/failures.ts';
import {findingSections} from '../sections/findings.ts';
import {harmSections} from '../sections/harm.ts';
import {linkBlocks, slowestPathBlocks} from '../sections/latency.ts';
import {scenariosSection} from '../sections/scenarios.ts';
import {answersOf} from '../summary/answers.ts';
import {purposeText, readyForText, triedText} from '../summary/verdict-scope.ts';
import {dimmed, type Lines, type Screen} from './lines.ts';
import {stepBlocks} from '../sheet/steps.ts';

/** The lines below the verdict: for which purposes it holds, and how much was tried. */
export function verdictScopeLines(result: Result, screen: Screen): Lines {
	const {engine, seed, durationMs} = result;
	const took = engine.kind === 'static' ? '' : `, seed ${seed}, ${formatDurationMs(durationMs)}`;
	return [readyForText(result), purposeText(result), `${triedText(result)}${took}`]
		.filter(line => line !== null)
		.flatMap(line => dimmed(line, screen));
}

export function detailBlocks(result: Result, screen: Screen): readonly Lines[] {
	return blockLines(
		[
			...answerSections(result),
			...stepBlocks(result),
			costsSection(result),
			...findingSections(result),
			...harmSections(result),
			checksSection(result),
			scenariosSection(result),
		],
		screen,
	);
}

const answerSections = (result: Result): readonly SectionBlock[] =>
	answersOf(result).map(answer =>
		section(
			answer.question,
			{...text(answer.text), tone: answer.tone},
			...(answer.id === 'latency'
				? [...linkBlocks(result), ...slowestPathBlocks(result, false)]
				: []),
		),
	);
