/** What `--verbose` adds: the figures behind the answers, every failure, finding and check, and every scenario. */
import {formatDurationMs} from '../../core/units.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, section, table, text} from '../document/blocks.ts';
import type {SectionBlock} from '../document/document.types.ts';
import {blockLines} from '../document/terminal.ts';
import {allChecksSection} from '../sections/checks.ts';
import {costsSection} from '../sections/failures.ts';
import {findingSections} from '../sections/findings.ts';
import {harmSections} from '../sections/harm.ts';
import {linkBlocks, slowestPathBlocks} from '../sections/latency.ts';
import {allScenariosSection} from '../sections/scenarios.ts';
import {stepBlocks} from '../sections/steps.ts';
import {answersOf} from '../summary/answers.ts';
import {transfersOf, transferText} from '../summary/transfers.ts';
import {purposeText, readyForText, triedText} from '../summary/verdict-scope.ts';
import {dimmed, type Lines, type Screen} from './lines.ts';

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
			allChecksSection(result),
			allScenariosSection(result),
			transfersSection(result),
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

const TRANSFERS_NOTE =
	'Forecast from cable rates, with full guest disks. Slow disks, CPUs or other jobs add time.';

function transfersSection(result: Result): SectionBlock {
	const rows = transfersOf(result).map(row => [row.title, transferText(row), row.limitedBy]);
	return section(
		'How long large transfers take',
		table(['Transfer', 'Takes at least', 'Limited by'], rows),
		aside(rows.length === 0 ? null : TRANSFERS_NOTE),
	);
}
