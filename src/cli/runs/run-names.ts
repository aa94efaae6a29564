/** Where runs are kept and what their files are called. */

/** The folder for runs, where no other is asked for. */
export const RUNS_FOLDER = 'reports/runs';
/** The link in the folder of runs that leads to the newest run. */
export const LATEST_LINK = 'latest';
/** Why a run ended before its time. */
export const ERROR_FILE = 'error.txt';
export const DESIGN_FILE = 'design.yaml';
export const RESULT_FILE = 'result.json';
export const EXPLORATION_FILE = 'exploration.json';
export const HEADS_FILE = 'runs.json';
export const HISTORY_FOLDER = 'history';
export const SAVED_CAPTURES_FOLDER = 'captures';

/** `01.ndjson` for the first run: a number cannot be a path, a scenario's name could. */
export const historyFile = (index: number): string =>
	`${String(index + 1).padStart(2, '0')}.ndjson`;

export const INPUTS_FOLDER = 'inputs';

/** Whether a path leads to a saved run's copy of a scenario. */
export const isSavedInput = (path: string): boolean =>
	/(^|[/\\])(\d{8}-\d{6}-[^/\\]+|latest)[/\\]inputs[/\\]/.test(path);
