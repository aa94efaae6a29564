/** Runs `explain`: streams the logs, prints the answer and writes the page. */
import {resolve} from 'node:path';
import {shellLine} from '../../app/shell-line.ts';
import {openDesign} from '../../app/design/design.ts';
import {explain, type ExplainOptions, type LogFile} from '../../app/explain/explain.ts';
import {EXIT, usage} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {readStreamText, textOfFile} from '../../core/files/lines.ts';
import {filesAt, readInput} from '../../core/files/read.ts';
import {workersFor} from '../engines.ts';
import {writeOutput} from '../runs/write-output.ts';
import {explanationPage} from '../../report/explanation/page.ts';
import {explanationText} from '../../report/explanation/document.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import type {Terminal} from '../text/terminal.ts';
import {scenarioLogsIn} from './saved-run.ts';

export type ExplainFlags = {
	readonly html?: string;
	readonly json?: boolean;
	readonly mask?: boolean;
	readonly design?: string;
	readonly scenario?: string;
	readonly force?: boolean;
};

const MIB = 2 ** 20;
/** The file name for standard input, which is piped in, or pasted and ended with Ctrl-D. */
const STDIN = '-';

export async function explainLogs(
	names: readonly string[],
	flags: ExplainFlags,
	terminal: Terminal,
): Promise<number> {
	const scenarios = await scenarioLogsIn(names);
	if (scenarios === null || scenarios.length === 1) {
		return explainOutage(scenarios?.map(({folder}) => folder) ?? names, flags, terminal);
	}
	if (flags.json === true || flags.html !== undefined || flags.scenario !== undefined) {
		throw usage(
			'several-scenarios',
			`This run has the logs of ${scenarios.length} scenarios, but --json, --html and --scenario describe one outage.`,
			`Name the folder of one scenario, such as ${scenarios.at(-1)?.folder ?? ''}.`,
		);
	}
	for (const {name, folder} of scenarios) {
		terminal.out(`Scenario ${name}`);
		await explainOutage([folder], flags, terminal);
	}
	return EXIT.ready;
}

async function explainOutage(
	names: readonly string[],
	{html, json = false, mask = false, design, scenario, force}: ExplainFlags,
	terminal: Terminal,
): Promise<number> {
	const files = (
		await Promise.all(names.map(async name => (name === STDIN ? [name] : filesAt(name))))
	).flat();
	requireTwoFiles(html, scenario);
	const progress = createProgress(terminal, {quiet: json || !terminal.interactive});
	progress.begin('reading the logs');
	let byteCount = 0;
	const onBytes = (count: number): void => {
		byteCount += count;
		progress.waiting(`${Math.floor(byteCount / MIB)} MiB`);
	};
	const logs: readonly LogFile[] = files.map(name => ({
		name: name === STDIN ? 'stdin' : name,
		text:
			name === STDIN
				? readStreamText(process.stdin, {file: 'stdin', onBytes})
				: textOfFile(name, onBytes),
	}));
	const explained = await explain(logs, {
		mask,
		onProgress: showProgress(progress),
		...(design !== undefined && (await designOptions(design))),
	});
	const {explanation} = explained;
	progress.end();
	const write = (file: string, text: string, format: 'html' | 'scenario') =>
		writeOutput(file, text, {command: 'explain', format, force, terminal});
	if (html !== undefined) {
		await write(html, await explanationPage(explained), 'html');
	}
	const scenarioText = explanation.cause?.scenario ?? null;
	if (scenario !== undefined && scenarioText !== null) {
		await write(scenario, scenarioText, 'scenario');
	}
	const {columns: width, outColour: colour} = terminal;
	terminal.out(
		json
			? stableJson(explanation, 2)
			: explanationText(explanation, {width, colour, next: nextCommands(design, scenario)}),
	);
	return EXIT.ready;
}

function requireTwoFiles(html: string | undefined, scenario: string | undefined): void {
	if (html !== undefined && scenario !== undefined && resolve(html) === resolve(scenario)) {
		throw usage(
			'output-is-input',
			`\`${html}\` is named for both the page and the scenario.`,
			'Name two files.',
		);
	}
}

/** Returns the commands that repeat the outage and that show how to prevent it. */
function nextCommands(design: string | undefined, scenario: string | undefined): readonly string[] {
	return design === undefined
		? []
		: [
				...(scenario === undefined
					? []
					: [shellLine(['ringproof', 'prove', design, '--scenario', scenario])]),
				shellLine(['ringproof', 'advise', design]),
			];
}

async function designOptions(file: string): Promise<ExplainOptions> {
	const design = openDesign(await readInput(file, 'design'), file);
	return {design, ...(await workersFor(design.network))};
}
