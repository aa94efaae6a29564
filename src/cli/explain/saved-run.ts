/** Finds the logs in a saved run. Each scenario had an outage of its own, often in a lab of its own, so each is explained alone. */
import {basename, dirname, join} from 'node:path';
import {LOGS_FOLDER} from '../../app/prove/lab-files.ts';
import {invalid} from '../../core/errors.ts';
import {filesAt, readPathKind} from '../../core/files/read.ts';
import {HEADS_FILE} from '../runs/run-names.ts';

export type ScenarioLogs = {readonly name: string; readonly folder: string};

/**
 * Returns `null` unless the only path is a saved run, its folder of logs, or a folder of runs, which stands for the newest.
 *
 * @throws RingproofError (65) for a run without logs
 */
export async function scenarioLogsIn(
	paths: readonly string[],
): Promise<readonly ScenarioLogs[] | null> {
	const [path] = paths;
	if (path === undefined || paths.length > 1) {
		return null;
	}
	const runs = (await readPathKind(path)) === 'folder' ? await runsAt(path) : [];
	// The names of runs begin with their date.
	const run = runs.toSorted().at(-1);
	if (run === undefined) {
		return null;
	}
	const logs = join(run, LOGS_FOLDER);
	if ((await readPathKind(logs)) !== 'folder') {
		throw invalid(
			'run-without-logs',
			`The run in \`${run}\` has no logs. Only the live lab has daemons that write logs.`,
			'Prove the design again with `--engine docker`.',
		);
	}
	const folders = new Set((await filesAt(logs)).map(dirname));
	return [...folders].map(folder => ({name: basename(folder), folder}));
}

async function runsAt(folder: string): Promise<readonly string[]> {
	const run = basename(folder) === LOGS_FOLDER ? dirname(folder) : folder;
	if ((await readPathKind(join(run, HEADS_FILE))) === 'file') return [run];
	// Folders that cannot be read are reported when the logs are read.
	const files = await filesAt(folder, () => undefined);
	const runs = files.filter(file => basename(file) === HEADS_FILE).map(dirname);
	const hasOwnLogs = files.some(
		file => !basename(file).startsWith('.') && !runs.some(saved => file.startsWith(`${saved}/`)),
	);
	return hasOwnLogs ? [] : runs;
}
