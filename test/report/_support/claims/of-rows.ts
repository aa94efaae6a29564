/** The lines of the table of failures, held against the raw events of their runs. The screen and page 1 have its `short` form. */
import type {Row} from '../../../../src/outcome/row.schema.ts';
import {BUYER_STATUS_WORDS} from '../../../../src/report/words.ts';
import {type Aftermath, type GuestFate, readAftermath} from './history.ts';
import {type Claim, type Law, readDurationMs, readSection, type Reported} from './law.ts';
import {testSomeCases} from './some-cases.ts';

const STOPPED_WORK =
	'(?:(?:some )?(?:replication stops|backups stop)|no failover (?:until the repair|for some guests))';

/** The stopped work at the end of a cell, which page 1 leaves off a line without a tick. */
const FURTHER_STOPS = new RegExp(
	`(?:; (?:if [^;]+ fails: )?${STOPPED_WORK}(?:, ${STOPPED_WORK})*)+$`,
);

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
	readonly rows: readonly Row[];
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
	return lineKeys[table].map(({title, failures}, index) => {
		const rows = result.consequences.filter(
			({id, class: kind}) => kind !== 'cold-start' && failures.includes(id),
		);
		const ids = new Set(rows.flatMap(row => row.runs));
		return {
			title,
			cells: Object.fromEntries(columns.map((name, at) => [name, printed[index]?.[at] ?? ''])),
			rows,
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
	(column: string, holds: (cell: string, line: Line) => boolean | null): Law =>
	report =>
		readLines(report, 'full').flatMap((line): readonly Claim[] => {
			const cell = line.cells[column];
			const isTrue = cell === undefined || line.aftermaths.length === 0 ? null : holds(cell, line);
			return isTrue === null ? [] : [{words: `${line.title}: ${cell}`, isTrue}];
		});

const listFates = ({aftermaths}: Line): readonly GuestFate[] =>
	aftermaths.flatMap(({guests}) => guests);

/** The number of guests in these states, for each run. */
const countGuests = ({aftermaths}: Line, ...states: GuestFate['state'][]): readonly number[] =>
	aftermaths.map(({guests}) => guests.filter(({state}) => states.includes(state)).length);

/** Reads how many guests come before a verb, such as the 8 of `up to 8 restart` or the 2 of `ad and web restart`. It is 0 if the cell lacks the verb. */
function readCount(cell: string, verb: string): number {
	const matches = cell.matchAll(
		new RegExp(
			String.raw`(?:^|; )(?:in some cases, |if (?:it runs|they run) there, )?([^;(]+?) ${verb}`,
			'g',
		),
	);
	const subjects = [...matches].map(([, subject = '']) => subject);
	return subjects
		.filter(subject => !/^(some )?(replication|backups|storage)$/.test(subject))
		.reduce((count, subject) => count + countSubject(subject), 0);
}

export function countSubject(words: string): number {
	const [, number] = /^(?:up to |all )?(\d+)(?: of |$)/.exec(words) ?? [];
	const [, first, last] = /(\d+)\D* to \D*(\d+)/.exec(words) ?? [];
	if (number !== undefined || first !== undefined) {
		return number === undefined ? Number(last) - Number(first) + 1 : Number(number);
	}
	return words === 'both' ? 2 : words.includes(' or ') ? 1 : words.split(/, | and /).length;
}

const STOP = '(?:stop|stays? down)';

const saysNothingOfGuests = (cell: string): boolean => /^(?:data at risk|unknown)/.test(cell);

function accountsForGuests(cell: string, line: Line): boolean | null {
	const down = readCount(cell, STOP) + readCount(cell, '(?:is|are) unreachable');
	return saysNothingOfGuests(cell)
		? null
		: countGuests(line, 'stopped').every(count => count <= down) &&
				countGuests(line, 'stopped', 'cut-off').every(count => count <= down) &&
				countGuests(line, 'stopped', 'restarted').every(
					count => count <= down + readCount(cell, 'restart'),
				);
}

/** The count is that of the worst run. Without `up to`, it is that of each. */
const countLaw = (verb: string, isCounted: (fate: GuestFate, cell: string) => boolean): Law =>
	cellLaw('Guests', (cell, line) => {
		const claimed = readCount(cell, verb);
		const counts = line.aftermaths.map(
			({guests}) => guests.filter(fate => isCounted(fate, cell)).length,
		);
		const isBound =
			new RegExp(String.raw`up to \d+ (of [^;]+ )?${verb}`).test(cell) || claimed === 1;
		return claimed === 0 || !line.isAllSimulated
			? null
			: Math.max(...counts) === claimed && (isBound || Math.min(...counts) === claimed);
	});

/** The guests in this state are back within the time that the pattern finds. */
const timeLaw = (pattern: RegExp, state: GuestFate['state']): Law =>
	cellLaw('Guests', (cell, line) => {
		const [, time] = pattern.exec(cell) ?? [];
		return time === undefined
			? null
			: listFates(line).every(
					fate => fate.state !== state || fate.outageMs <= readDurationMs(time),
				);
	});

const RESTART = new RegExp(`restarts? within ${TIME}`);
const PAUSE = new RegExp(`pauses? (?:or (?:is|are) unreachable )?for (?:up to )?${TIME}(?=$|[;(])`);

const keepsRunning = (line: Line): boolean =>
	listFates(line).every(
		({state, outageMs}) => state === 'cut-off' || (state === 'running' && outageMs < PAUSE_MS_MIN),
	);

const keepsQuorum = ({aftermaths}: Line): boolean => aftermaths.every(({hasQuorum}) => hasQuorum);

export const LAWS_OF_ROWS: Readonly<Record<string, Law>> = {
	'where quorum holds, some node has it until the repair': cellLaw('Quorum', (cell, line) =>
		cell.startsWith('holds') ? keepsQuorum(line) : null,
	),

	'where quorum is lost, no node has it, and resets are named': cellLaw(
		'Quorum',
		(cell, {aftermaths, isAllSimulated}) =>
			cell.startsWith('lost') && isAllSimulated
				? aftermaths.every(({hasQuorum}) => !hasQuorum) &&
					aftermaths.some(({resetNodes}) => resetNodes.length > 0) === cell.includes('reset')
				: null,
	),

	'a line accounts for every guest that is down': cellLaw('Guests', accountsForGuests),

	'as many guests stop as a line says': countLaw(STOP, ({state}) => state === 'stopped'),

	'as many guests restart as a line says': countLaw('restart', ({state, hasRestarted}, cell) =>
		cell.includes('their users are on it') ? hasRestarted : state === 'restarted',
	),

	'a line says “in some cases” exactly if some of its failures spare the guests': report =>
		readLines(report, 'full').flatMap(({cells, rows}) =>
			rows.length === 0 ? [] : testSomeCases(cells['Guests'] ?? '', rows),
		),

	'a restart is timed from the fault': timeLaw(RESTART, 'restarted'),

	'no guest waits longer for its disk than a line says': timeLaw(PAUSE, 'running'),

	'a line without a pause hides none': cellLaw('Guests', (cell, line) =>
		saysNothingOfGuests(cell) || /pause|storage stops|all \d+ are unreachable/.test(cell)
			? null
			: listFates(line).every(
					({state, outageMs}) => state !== 'running' || outageMs < PAUSE_MS_MIN,
				),
	),

	'guests that keep running neither stop nor wait': cellLaw('Guests', (cell, line) =>
		/^keep running(?:$|;)/.test(cell) ? keepsRunning(line) : null,
	),

	'page 1 has lines of the whole table, word for word': report => {
		const whole = readLines(report, 'full');
		return readLines(report, 'short').map(({title, cells: {Status: status, ...cells}}) => ({
			words: title,
			isTrue: whole.some(line =>
				Object.entries(cells).every(
					([column, text]) =>
						line.cells[column] === text ||
						(status !== BUYER_STATUS_WORDS.pass &&
							line.cells[column]?.replace(FURTHER_STOPS, '') === text),
				),
			),
		}));
	},

	'a start from a replica loses a whole interval of data': cellLaw('Guests', (cell, line) => {
		const intervalsMs = listFates(line).flatMap(({guest, hasMoved}) =>
			hasMoved ? (guest.replication?.everyMs ?? []) : [],
		);
		const amounts = cell.match(/\blos(?:es?|ing) [^;]*/g)?.join(' ') ?? '';
		const lostMs = [...amounts.matchAll(new RegExp(TIME, 'g'))].map(([time]) =>
			readDurationMs(time),
		);
		// A guest that finds no memory starts from no replica.
		return intervalsMs.length === 0 || !/restart|stays? down/.test(cell)
			? null
			: cell.includes('any amount') || Math.max(...intervalsMs) <= Math.max(...lostMs);
	}),
};
