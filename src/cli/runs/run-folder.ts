/**
 * A run is kept as a folder that is never written to again:
 *
 *   reports/runs/20260301-140509-openvpn-two-node/
 *     design.yaml        the design as it was
 *     result.json  report.html  report.md  junit.xml  …, one file a format
 *     runs.json          each scenario's head: id, tags, status
 *     history/01.ndjson  what happened in the first scenario, one event a line
 *     logs/, config/     the daemons' logs and configuration files of a live lab
 *     inputs/            the files of the named scenarios, and their compose files
 *     captures/c1.pcap   the packets of the cable c1, where they were asked for
 *   reports/runs/latest → the newest of them
 *
 * A run that was interrupted or whose engine failed leaves its design, what happened up to there, and why it ended in `error.txt`.
 * If a named scenario broke, it also leaves the reports that CI shows.
 */
import {basename, dirname, join} from 'node:path';
import {type LabFile, separateLabFiles} from '../../app/prove/lab-files.ts';
import {EXIT, RingproofError, unavailable} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {oneOrMany} from '../../core/text.ts';
import type {Capture} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {uninterrupted, writeNewFolder} from '../../core/files/folder.ts';
import {freePath} from '../../core/files/letter-case.ts';
import {pointLink} from '../../core/files/link.ts';
import {makeFolder, spareFolder, writeAtomically} from '../../core/files/write.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import {testOutcomeOf, testsOf} from '../../judge/scoring/tests/outcome.ts';
import {REPORT_FORMATS} from '../../report/index.ts';
import type {ReportFormat, ReportInput} from '../../report/report.types.ts';
import {
	SAVED_CAPTURES_FOLDER,
	DESIGN_FILE,
	ERROR_FILE,
	HEADS_FILE,
	HISTORY_FOLDER,
	historyFile,
	LATEST_LINK,
} from './run-names.ts';

type FromLab = {
	readonly captures?: readonly Capture[];
	readonly labFiles?: readonly LabFile[];
	/** Whether `latest` leads to this run. By default it does. */
	readonly isLatest?: boolean;
};

/** Writes the run into a new folder under `parent` and gives that folder's path. */
export async function keepRun(
	input: ReportInput,
	wanted: string,
	{captures = [], labFiles = [], isLatest = true}: FromLab = {},
): Promise<string> {
	return keptSomewhere(wanted, outcomeText(input.result), async parent => {
		const name = folderStamp(input.result.startedAt, input.result.design.name);
		const kept = await writeNewFolder(parent, name, async folder => {
			await writeAtomically(join(folder, DESIGN_FILE), input.designText);
			await writeHistories(folder, input.runs);
			await writeCaptures(folder, captures);
			await writeLabFiles(folder, labFiles);
			await writeReports(folder, input, REPORT_FORMATS);
		});
		if (isLatest) {
			await pointLink(parent, LATEST_LINK, basename(kept));
		}
		return kept;
	});
}

/** A run of tests has no verdict on the design. */
function outcomeText(result: ReportInput['result']): string {
	const outcome = testOutcomeOf(result);
	if (outcome === null) {
		return `Its verdict is ${result.verdict}.`;
	}
	const subject =
		outcome === 'passed' || testsOf(result).length === 1
			? `Its ${oneOrMany(testsOf(result), 'test', 'tests')}`
			: 'At least one of its tests';
	return `${subject} ${outcome.replaceAll('-', ' ')}.`;
}

export type Unfinished = {
	readonly designName: string;
	readonly designText: string;
	readonly startedAt: Date;
	readonly runs: readonly ScenarioRun[];
	readonly why: string;
	/** Judges the runs of named scenarios, so that CI can show the one that broke. */
	readonly judge?: ((runs: readonly ScenarioRun[]) => ReportInput) | undefined;
	readonly inputs?: readonly LabFile[];
};

/** Writes what happened until the engine failed, and gives the folder's path. It has no result to compare with. */
export function keepUnfinished(unfinished: Unfinished, wanted: string): Promise<string> {
	const {designName, designText, startedAt, why, judge, inputs = []} = unfinished;
	const {runs, labFiles} = separateLabFiles(unfinished.runs);
	return keptSomewhere(wanted, 'It was not finished.', async parent => {
		const name = `${folderStamp(startedAt.toISOString(), designName)}-unfinished`;
		return writeNewFolder(parent, name, async folder => {
			await writeAtomically(join(folder, DESIGN_FILE), designText);
			await writeHistories(folder, runs);
			await writeLabFiles(folder, [...labFiles, ...inputs]);
			await writeAtomically(join(folder, ERROR_FILE), `${why}\n`);
			if (judge !== undefined && runs.at(-1)?.status === 'failed') {
				await writeBrokenReports(folder, judge(runs));
			}
		});
	});
}

/** Writes the reports for CI, unless they would look like a pass. A run without tests gets only JUnit, since the others would show a verdict. */
async function writeBrokenReports(folder: string, input: ReportInput): Promise<void> {
	const wanted = testOutcomeOf(input.result) === null ? ['junit'] : ['junit', 'markdown', 'html'];
	if (pipelineOf(input.result).exitCode !== EXIT.ready) {
		await writeReports(
			folder,
			input,
			REPORT_FORMATS.filter(({id}) => wanted.includes(id)),
		);
	}
}

async function writeReports(
	folder: string,
	input: ReportInput,
	formats: readonly ReportFormat[],
): Promise<void> {
	for (const format of formats) {
		await writeAtomically(join(folder, format.fileName), await format.render(input));
	}
}

/** Saves a run. If the disk is full, it saves the run elsewhere and says so, so that the measurements are not lost. */
async function keptSomewhere(
	parent: string,
	verdict: string,
	keepIn: (parent: string) => Promise<string>,
): Promise<string> {
	try {
		return await uninterrupted(() => keepIn(parent));
	} catch (error) {
		if (!(error instanceof RingproofError)) {
			throw error;
		}
		const spare = await spareFolder()
			.then(keepIn)
			.catch(() => null);
		const why = error.problems.map(({message}) => message).join(' ');
		throw unavailable(
			'run-not-kept',
			`The run could not be saved under ${parent}: ${why} ${verdict}${spare === null ? '' : ` It is in ${spare} instead.`}`,
			{
				remedy: `${error.problems[0]?.remedy ?? ''} \`--out\` sets the folder.`.trim(),
				cause: error,
			},
		);
	}
}

/** Builds a folder name that sorts by time, such as `20260301-140509-openvpn-two-node`. Windows allows no dot at its end. */
export function folderStamp(startedAt: string, designName: string): string {
	const time = startedAt.slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
	return `${time}-${designName.replace(/[^A-Za-z0-9._-]|\.$/g, '_')}`;
}

async function writeHistories(folder: string, runs: readonly ScenarioRun[]): Promise<void> {
	await makeFolder(join(folder, HISTORY_FOLDER));
	const heads = runs.map(({events: _, ...head}) => head);
	await writeAtomically(join(folder, HEADS_FILE), `${stableJson(heads, 2)}\n`);
	for (const [index, {events}] of runs.entries()) {
		const lines = events.map(event => `${stableJson(event)}\n`);
		await writeAtomically(join(folder, HISTORY_FOLDER, historyFile(index)), lines.join(''));
	}
}

async function writeLabFiles(folder: string, files: readonly LabFile[]): Promise<void> {
	for (const {path, text} of files) {
		await makeFolder(dirname(join(folder, path)));
		await writeAtomically(await freePath(join(folder, path)), text);
	}
}

/** Writes the captures so that only this user can read them, because they hold the nodes' traffic. */
async function writeCaptures(folder: string, captures: readonly Capture[]): Promise<void> {
	if (captures.length === 0) {
		return;
	}
	const captured = join(folder, SAVED_CAPTURES_FOLDER);
	await makeFolder(captured, {mode: 0o700});
	for (const {cable, pcap} of captures) {
		await writeAtomically(await freePath(join(captured, `${cable}.pcap`)), pcap, {mode: 0o600});
	}
}
