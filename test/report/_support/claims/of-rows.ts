/** The lines of the tables of failures, held against the raw events of their runs. The screen and page 1 share the short table. */
import {type Aftermath, type GuestFate, readAftermath} from './history.ts';
import {type Claim, type Law, readDurationMs, readSection, type Reported} from './law.ts';

type Table = keyof Reported['lineKeys'];

const HEADINGS: Readonly<Record<Table, string>> = {
	short: 'What each failure does',
	full: 'What each failure costs',
};

/** The tables leave out a shorter wait for a disk. */
const PAUSE_MS_MIN = 1000;

const TIME = String.raw`((?:[\d.]+\s(?:h|min|s)\b\s?)+)`;

type Line = {
	readonly title: string;
	/** The printed cells, by the titles of their columns. */
	readonly cells: Readonly<Record<string, string>>;
	readonly aftermaths: readonly Aftermath[];
	/** Whether each of its failures has a run that can show all its harm. */
	readonly isAllSimulated: boolean;
};

function readLines(report: Reported, table: Table): readonly Line[] {
	const {text, lineKeys, result, runs, network} = report;
	const [columns = [], , ...printed] = readSection(text, HEADINGS[table])
		.split('\n')
		.filter(line => line.startsWith('|'))
		.map(line => line.slice(2, -2).split(' | '));
	const named = new Set(lineKeys[table].flatMap(({failures}) => failures));
	return lineKeys[table].map(({title, failures}, index) => {
		const rows = result.consequences.filter(
			({id, class: kind}) =>
				kind !== 'cold-start' &&
				(failures.includes(id) || (title === 'any other part' && !named.has(id))),
		);
		const ids = new Set(rows.flatMap(row => row.runs));
		return {
			title,
			cells: Object.fromEntries(columns.map((name, at) => [name, printed[index]?.[at] ?? ''])),
			aftermaths: runs
				.filter(({id}) => ids.has(id))
				.map(({events}) => readAftermath(network, events)),
			// No engine models a lack of memory.
			isAllSimulated: rows.every(row => row.runs.length > 0 && row.cause !== 'memory'),
		};
	});
}

/** A law about one column. `holds` returns `null` for a cell that makes no claim of its kind. */
const cellLaw =
	(table: Table, column: string, holds: (cell: string, line: Line) => boolean | null): Law =>
	report =>
		readLines(report, table).flatMap((line): readonly Claim[] => {
			const cell = line.cells[column];
			const isTrue = cell === undefined || line.aftermaths.length === 0 ? null : holds(cell, line);
			return isTrue === null ? [] : [{words: `${line.title}: ${cell}`, isTrue}];
		});

const listFates = ({aftermaths}: Line): readonly GuestFate[] =>
	aftermaths.flatMap(({guests}) => guests);

/** The number of guests in these states, for each run. */
const countGuests = ({aftermaths}: Line, ...states: GuestFate['state'][]): readonly number[] =>
	aftermaths.map(({guests}) => guests.filter(({state}) => states.includes(state)).length);

/** Reads the number before a verb, such as the 8 of `up to 8 restart`. It is 0 if the cell lacks the verb. */
function readCount(cell: string, verb: string): number {
	const [, words] = new RegExp(String.raw`(\d+|both|the only one) ${verb}`).exec(cell) ?? [];
	return words === undefined ? 0 : ({both: 2, 'the only one': 1}[words] ?? Number(words));
}

const STOP = '(?:stop|stays? down)';

const saysNothingOfGuests = (cell: string): boolean => /^(?:data at risk|unknown)/.test(cell);

function accountsForGuests(cell: string, line: Line): boolean | null {
	const down = readCount(cell, STOP) + readCount(cell, '(?:is|are) unreachable');
	const cutOff = cell.includes('its own users are cut off') ? Infinity : down;
	return saysNothingOfGuests(cell)
		? null
		: countGuests(line, 'stopped').every(count => count <= down) &&
				countGuests(line, 'stopped', 'cut-off').every(count => count <= cutOff) &&
				countGuests(line, 'stopped', 'restarted').every(
					count => count <= down + readCount(cell, 'restart'),
				);
}

/** The count is that of the worst run. Without `up to`, it is that of each. */
const countLaw = (verb: string, isCounted: (fate: GuestFate, cell: string) => boolean): Law =>
	cellLaw('short', 'Guests', (cell, line) => {
		const claimed = readCount(cell, verb);
		const counts = line.aftermaths.map(
			({guests}) => guests.filter(fate => isCounted(fate, cell)).length,
		);
		const isBound = new RegExp(String.raw`up to \d+ ${verb}`).test(cell) || claimed === 1;
		return claimed === 0 || !line.isAllSimulated
			? null
			: Math.max(...counts) === claimed && (isBound || Math.min(...counts) === claimed);
	});

/** The guests in this state are back within the time that the pattern finds. */
const timeLaw = (table: Table, pattern: RegExp, state: GuestFate['state']): Law =>
	cellLaw(table, 'Guests', (cell, line) => {
		const [, time] = pattern.exec(cell) ?? [];
		return time === undefined
			? null
			: listFates(line).every(
					fate => fate.state !== state || fate.outageMs <= readDurationMs(time),
				);
	});

const RESTART = new RegExp(`restarts? within ${TIME}`);
const PAUSE = new RegExp(`pauses? for (?:up to )?${TIME}(?=$|[;(])`);

const keepsRunning = (line: Line): boolean =>
	listFates(line).every(
		({state, outageMs}) => state === 'cut-off' || (state === 'running' && outageMs < PAUSE_MS_MIN),
	);

const keepsQuorum = ({aftermaths}: Line): boolean => aftermaths.every(({hasQuorum}) => hasQuorum);

export const LAWS_OF_ROWS: Readonly<Record<string, Law>> = {
	'where quorum holds, some node has it until the repair': cellLaw(
		'short',
		'Quorum',
		(cell, line) => (cell.startsWith('holds') ? keepsQuorum(line) : null),
	),

	'where quorum is lost, no node has it, and resets are named': cellLaw(
		'short',
		'Quorum',
		(cell, {aftermaths, isAllSimulated}) =>
			cell.startsWith('lost') && isAllSimulated
				? aftermaths.every(({hasQuorum}) => !hasQuorum) &&
					aftermaths.some(({resetNodes}) => resetNodes.length > 0) === cell.includes('reset')
				: null,
	),

	'a line accounts for every guest that is down': cellLaw('short', 'Guests', accountsForGuests),

	'as many guests stop as a line says': countLaw(STOP, ({state}) => state === 'stopped'),

	'as many guests restart as a line says': countLaw('restart', ({state, hasRestarted}, cell) =>
		cell.includes('its own users') ? hasRestarted : state === 'restarted',
	),

	'a restart is timed from the fault': timeLaw('short', RESTART, 'restarted'),

	'no guest waits longer for its disk than a line says': timeLaw('short', PAUSE, 'running'),

	'a line without a pause hides none': cellLaw('short', 'Guests', (cell, line) =>
		saysNothingOfGuests(cell) || /pause|storage stops|all \d+ are unreachable/.test(cell)
			? null
			: listFates(line).every(
					({state, outageMs}) => state !== 'running' || outageMs < PAUSE_MS_MIN,
				),
	),

	'guests that keep running neither stop nor wait': cellLaw('short', 'Guests', (cell, line) =>
		/^keep running(?:$|;)/.test(cell) ? keepsRunning(line) : null,
	),

	'a cluster that stays up in the full table has quorum': cellLaw('full', 'Cluster', (cell, line) =>
		cell.startsWith('stays up') ? keepsQuorum(line) : null,
	),

	'guests that stay up in the full table neither stop nor wait': cellLaw(
		'full',
		'Guests',
		(cell, line) => (cell.startsWith('stays up') ? keepsRunning(line) : null),
	),

	'the full table says down where users lose a guest': cellLaw('full', 'Users', (cell, line) =>
		countGuests(line, 'stopped', 'cut-off').some(count => count > 0)
			? /down|data at risk/.test(cell)
			: null,
	),

	'the full table times a restart from the fault': timeLaw('full', RESTART, 'restarted'),

	'the full table covers the longest wait for a disk': timeLaw('full', PAUSE, 'running'),

	'a start from a replica loses a whole interval of data': cellLaw(
		'full',
		'Guests',
		(cell, line) => {
			const intervalsMs = listFates(line).flatMap(({guest, hasMoved}) =>
				hasMoved ? (guest.replication?.everyMs ?? []) : [],
			);
			const [, time = ''] = new RegExp(`up to ${TIME}of data`).exec(cell) ?? [];
			return intervalsMs.length === 0 || cell === 'down'
				? null
				: cell.includes('any amount') || Math.max(...intervalsMs) <= readDurationMs(time);
		},
	),
};
