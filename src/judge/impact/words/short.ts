/** What failures do to quorum and to the workload, in the few words of a table's cell. */
import {maxOf} from '../../../core/lists.ts';
import {oneOrMany} from '../../../core/text.ts';
import {losesQuorum, severityOf} from '../consequence.ts';
import type {Aspect, Cause, Cell, Row} from '../consequence.types.ts';
import {listRestartedGroups, splitsQuorum, waitsForFence} from '../effect.ts';
import {gravestFirst, interruptionText, othersPause, roughTime} from '../interruption-text.ts';

/** What the table's last column is about: the guests, or in a design without any, its storage or its shared addresses. */
export type Subject = {readonly aspect: Aspect; readonly title: string; readonly guests: number};

const TITLES = [
	['guests', 'Guests'],
	['storage', 'Storage'],
	['addresses', 'Shared address'],
] as const;

export function subjectOf([first]: readonly Row[], guests: number): Subject | null {
	const found = TITLES.find(
		([aspect]) => first?.cells.some(cell => cell.aspect === aspect) === true,
	);
	return found === undefined ? null : {aspect: found[0], title: found[1], guests};
}

export function quorumEffect(rows: readonly Row[]): string {
	const lost = rows.filter(losesQuorum);
	if (lost.length === 0) {
		return caveatsOf(cellsOf(rows, 'management')).join('; ') || 'holds';
	}
	if (lost.some(splitsQuorum)) {
		return 'split brain';
	}
	if (lost.every(waitsForFence)) {
		return 'split, no takeover';
	}
	return lost.some(({resetsNodes}) => resetsNodes) ? 'lost, nodes reset' : 'lost';
}

/** The causes that the other cells do not tell. */
const CAUSE_WORDS: Readonly<Partial<Record<Cause, string>>> = {
	monitors: 'too few Ceph monitors',
	copies: 'too few copies',
	'storage-host': 'no storage',
	'storage-side': 'Ceph may choose the site without quorum',
	'storage-path': 'no path to storage',
	mtu: 'MTU too small',
	diverged: 'copies diverge',
	'runs-twice': 'guests run twice',
	unfenced: 'no fencing',
	pinned: 'no other node allowed',
	'group-lost': 'no other node allowed',
	affinity: 'no other node allowed',
	'disk-access': 'HA may pick a node without the disk',
	'not-restarted': 'no HA',
	memory: 'too little memory',
	subnet: 'wrong subnet',
	address: 'the shared address fails',
	circular: 'circular dependency',
	slow: 'too slow',
};

const cellsOf = (rows: readonly Row[], aspect: Aspect): readonly Cell[] =>
	rows.flatMap(({cells}) => cells.filter(cell => cell.aspect === aspect));

const caveatsOf = (cells: readonly Cell[]): readonly string[] => [
	...new Set(cells.flatMap(({caveat}) => caveat ?? [])),
];

/** A caveat takes the place of `keep running`, and follows any other effect. */
export function workloadEffect(rows: readonly Row[], subject: Subject): string {
	const cells = rows.flatMap(row => row.cells).filter(({aspect}) => aspect !== 'management');
	const caveats = caveatsOf(cells);
	const isReplaced = caveats.length > 0 && cells.every(cell => severityOf(cell) === 0);
	return [...(isReplaced ? [] : [lastingEffect(rows, subject)]), ...caveats].join('; ');
}

function lastingEffect(rows: readonly Row[], subject: Subject): string {
	const [worst] = rows.toSorted((a, b) => severityOf(b) - severityOf(a));
	const {consequence, status, cause, resumesByHand} = worst ?? {};
	if (consequence === 'corrupts') {
		return `data at risk${because(worst)}`;
	}
	if (status === 'unclear') {
		return 'unknown: forecast and run differ';
	}
	const stopped = stoppedText(rows, subject);
	if (stopped !== null) {
		const pause = othersPause(rows, subject.guests);
		const why = resumesByHand === true ? ' until started by hand' : because(worst);
		const restarts = describeRestarts(rows, subject.guests);
		return `${stopped}${why}${restarts === null ? '' : `; ${restarts}`}${pause === null ? '' : `; others ${pause}`}`;
	}
	if (subject.aspect === 'guests' && cellsOf(rows, 'storage').some(isDown)) {
		return 'keep running, but storage stops';
	}
	return passingEffect(
		rows,
		subject,
		cause === 'address' || cause === 'slow' ? because(worst) : '',
	);
}

/** Guests that stay down do not speak for those that restart in the same failure. */
function describeRestarts(rows: readonly Row[], guests: number): string | null {
	const groups = listRestartedGroups(rows);
	const [longest] = groups;
	return longest === undefined
		? null
		: `${shareText(groups, guests, groups.length === rows.length)} ${interruptionText({...longest, restarts: true}, mostOf(groups))}`;
}

function because(row: Row | undefined): string {
	const words = row && causeWords(row);
	return words === undefined ? '' : `: ${words}`;
}

function causeWords(row: Row): string | undefined {
	const {cause, lacksReporters} = row;
	if (row.losesLeases === true) {
		return 'sanlock’s leases expire';
	}
	if (cause === 'copies' && lacksReporters === true) {
		return 'OSDs not marked down';
	}
	const [guests] = cellsOf([row], 'guests');
	const {count = 0, disks} = guests ?? {};
	if (cause === 'pinned' && disks !== undefined && disks.withoutCopy > 0) {
		return disks.withoutCopy < count ? 'local disk, or no other node allowed' : 'local disk';
	}
	return cause && CAUSE_WORDS[cause];
}

function stoppedText(rows: readonly Row[], {aspect, guests}: Subject): string | null {
	if (aspect === 'guests') {
		return stoppedGuests(rows, guests);
	}
	return cellsOf(rows, aspect).some(isDown) ? 'stops' : null;
}

const isDown = ({consequence}: Cell): boolean => consequence === 'down';

/** The most guests that one of these cells counts. */
export const mostOf = (cells: readonly Pick<Cell, 'count'>[]): number =>
	maxOf(
		cells.map(({count = 0}) => count),
		0,
	);

/** Returns `all 40`, `8` or `up to 8`. Results of the first releases have no counts. */
function shareText(cells: readonly Pick<Cell, 'count'>[], guests: number, isEach = true): string {
	const most = mostOf(cells);
	if (most === 0) {
		return 'some';
	}
	const isSame = isEach && cells.every(({count}) => count === most);
	if (most === guests && isSame) {
		return ['the only one', 'both'][guests - 1] ?? `all ${guests}`;
	}
	return isSame || most === 1 ? String(most) : `up to ${most}`;
}

function stoppedGuests(rows: readonly Row[], guests: number): string | null {
	if (rows.every(row => row.class === 'cold-start')) {
		return 'none can start';
	}
	const stopped = cellsOf(rows, 'guests').filter(isDown);
	const unreached = cellsOf(rows, 'users').filter(cell => isDown(cell) && cell.origin !== 'guests');
	const stop = `${shareText(stopped, guests)} ${oneOrMany(mostOf(stopped), 'stops', 'stop')}`;
	if (unreached.length === 0 || (stopped.length > 0 && mostOf(unreached) <= mostOf(stopped))) {
		return stopped.length === 0 ? null : stop;
	}
	if (unreached.every(({origin}) => origin === 'users')) {
		const running = listRestartedGroups(rows).length === 0 ? 'keep running, but ' : '';
		return stopped.length === 0 ? `${running}its own users are cut off` : stop;
	}
	const cutOff = `${shareText(unreached, guests)} ${oneOrMany(mostOf(unreached), 'is', 'are')} unreachable`;
	return stopped.length === 0 ? cutOff : `${cutOff}, of which ${stop}`;
}

/** Describes failures after which everything comes back by itself. */
function passingEffect(rows: readonly Row[], {aspect, guests}: Subject, why: string): string {
	const cells =
		aspect === 'guests'
			? [...cellsOf(rows, 'guests'), ...cellsOf(rows, 'users')]
			: cellsOf(rows, aspect);
	const interrupted = cells
		.filter(({consequence}) => consequence === 'interrupted')
		.sort(gravestFirst);
	const [longest] = interrupted;
	if (longest !== undefined && aspect === 'guests') {
		const alike = interrupted
			.filter(({restarts}) => restarts === longest.restarts)
			.map(cell => ({...cell, count: cell.restartCount ?? cell.count}));
		const text = interruptionText(longest, mostOf(alike));
		const pause = othersPause(rows, guests);
		const isEach = rows.every(row =>
			row.cells.some(cell => interrupted.includes(cell) && cell.restarts === longest.restarts),
		);
		return `${shareText(alike, guests, isEach)} ${text}${why}${pause === null ? '' : `; others ${pause}`}`;
	}
	const pauses = aspect === 'guests' ? [...cells, ...cellsOf(rows, 'storage')] : cells;
	const pauseMs = maxOf(
		pauses.map(({lastsMs}) => lastsMs ?? 0),
		0,
	);
	const [keep, pausing] = aspect === 'guests' ? ['keep running', 'pause'] : ['stays up', 'pauses'];
	if (pauseMs >= 1000) {
		const isUntimed = pauses.some(cell => cell.aspect === 'storage' && cell.unknown === true);
		return `${pausing} for ${isUntimed ? 'an unknown time' : `up to ${roughTime(pauseMs)}`}${why}`;
	}
	return (pauses.some(mayPause) ? `${keep}, but may pause` : keep) + why;
}

/** Only a run shows that the storage does not pause. */
export const mayPause = (cell: Cell): boolean =>
	severityOf(cell) > 0 ||
	(cell.aspect === 'storage' && (cell.unknown === true || cell.evidence === 'static'));
