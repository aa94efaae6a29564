/** Runs `compare`: gets two results, from a simulation, a forecast or saved runs, and prints where they differ. */
import {extname} from 'node:path';
import {checkToCompare} from '../../app/check/check.ts';
import {compareOffers, type ComparedOffers} from '../../app/compare/compare-offers.ts';
import type {JudgeText} from '../../app/compare/improve.ts';
import {proveToCompare} from '../../app/prove/prove.ts';
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {visibleLine} from '../../core/visible.ts';
import {readPathKind, readInput} from '../../core/files/read.ts';
import {conclusionOf} from '../../report/comparison/conclusion.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {hardwareOf} from '../../report/summary/hardware.ts';
import {comparisonDocument} from '../../report/comparison/document.ts';
import {comparisonPage} from '../../report/comparison/page.ts';
import {documentPage} from '../../report/document/html.ts';
import {documentMarkdown} from '../../report/document/markdown.ts';
import {documentText} from '../../report/document/terminal.ts';
import {designChanges} from './design-changes.ts';
import {interruptible, type Guard} from '../interruption.ts';
import {createProgress, type ProgressLine} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import {readRun} from '../runs/read-run.ts';
import {writeOutput} from '../runs/write-output.ts';
import type {Terminal} from '../text/terminal.ts';
import {listWorseChanges} from '../../judge/compare/changes.ts';

type Format = 'terminal' | 'markdown' | 'html' | 'json';

export type CompareFlags = {
	readonly static?: boolean;
	readonly seed: number;
	readonly all?: boolean;
	readonly format?: Format;
	readonly json?: boolean;
	readonly output?: string;
	readonly force?: boolean;
	readonly quiet?: boolean;
};

const FORMATS_BY_ENDING: Readonly<Record<string, Format>> = {
	'.md': 'markdown',
	'.html': 'html',
	'.htm': 'html',
	'.json': 'json',
};

export async function compareDesigns(
	[first, second]: readonly [string, string],
	flags: CompareFlags,
	terminal: Terminal,
): Promise<number> {
	const {quiet = false} = flags;
	const progress = createProgress(terminal, {quiet});
	return interruptible(terminal, async guard => {
		const judgeText = judgeWith(flags, {progress, guard});
		const [firstRun, secondRun] = [await runOf(first, judgeText), await runOf(second, judgeText)];
		const compared = await compareOffers([firstRun, secondRun], judgeText, {signal: guard.signal});
		await show(compared, flags, terminal);
		const isLessReady = listWorseChanges('verdict', firstRun.result, secondRun.result).length > 0;
		if (isLessReady) {
			return EXIT.notReady;
		}
		const isOpen = [firstRun, secondRun].every(({result}) => result.verdict === 'inconclusive');
		return isOpen ? EXIT.inconclusive : EXIT.ready;
	});
}

/** Outputs the comparison. Beside a file, the terminal still gets its own form. */
async function show(
	{ranked, written}: ComparedOffers,
	flags: CompareFlags,
	terminal: Terminal,
): Promise<void> {
	const {output, force, json = false, all = false} = flags;
	const [first, second] = written.pair;
	const screen = (colour: boolean): string => {
		const changes = designChanges(first.designText, second.designText);
		return documentText(comparisonDocument(ranked, written, {all, changes}), {
			width: terminal.columns,
			colour,
		});
	};
	const format = json
		? 'json'
		: (flags.format ?? FORMATS_BY_ENDING[extname(output ?? '').toLowerCase()] ?? 'terminal');
	const text = await {
		terminal: () => `${screen(terminal.outColour && output === undefined)}\n`,
		markdown: () => documentMarkdown(comparisonPage(ranked, all)),
		html: () => documentPage(comparisonPage(ranked, all)),
		json: () => `${stableJson({...written.comparison, conclusion: conclusionOf(ranked)}, 2)}\n`,
	}[format]();
	if (output === undefined) {
		terminal.out(text.replace(/\n$/, ''));
		return;
	}
	await writeOutput(output, text, {
		command: 'compare',
		format: format === 'terminal' ? 'text' : format,
		force,
		terminal,
	});
	terminal.out(`${screen(terminal.outColour)}\n\nWrote ${visibleLine(output)}.`);
}

async function runOf(path: string, judgeText: JudgeText): Promise<ReportInput> {
	if ((await readPathKind(path)) === 'folder') {
		const run = await readRun(path);
		// A result need not list its hardware, but a run has its design.
		return {...run, result: {hardware: hardwareOf(run.network), ...run.result}};
	}
	return judgeText(await readInput(path, 'design'), path);
}

function judgeWith(
	{static: isStatic, seed}: CompareFlags,
	{progress, guard: {signal}}: {readonly progress: ProgressLine; readonly guard: Guard},
): JudgeText {
	const onProgress = showProgress(progress);
	return (text, file) =>
		isStatic === true
			? checkToCompare(text, {file})
			: proveToCompare(text, {file, seed, signal, onProgress});
}
