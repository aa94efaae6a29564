/** The words of the full table, which has a column for each aspect. */
import {findCell, restartsBeside, staysDown} from '../consequence.ts';
import type {ImpactAspect, Cell, Consequence, Row} from '../consequence.types.ts';
import {readEffect} from '../effect.ts';
import {dataLostText} from './amounts.ts';
import {interruptionText, roughTime} from './interruption.ts';

export const ASPECT_WORDS: Readonly<Record<ImpactAspect, string>> = {
	users: 'Users',
	guests: 'Guests',
	storage: 'Storage',
	addresses: 'Addresses',
	management: 'Cluster',
};

export const CONSEQUENCE_WORDS: Readonly<Record<Consequence, string>> = {
	unnoticed: 'stays up',
	frozen: 'frozen',
	interrupted: 'interrupted',
	down: 'down',
	corrupts: 'data at risk',
};

const UNKNOWN = 'unknown';

const MEANINGS: Readonly<Partial<Record<Consequence, string>>> = {
	frozen: 'Frozen: no quorum, so guests cannot be started, moved or changed.',
	interrupted: 'Restart, pause: the longest outage, which ends by itself.',
	down: 'Down: until someone acts.',
};

export function cellText(cell: Cell): string {
	const lost = dataLostText(cell);
	const word =
		cell.consequence === 'unnoticed' ? harmlessText(cell) : CONSEQUENCE_WORDS[cell.consequence];
	const effect =
		cell.consequence === 'interrupted' ? interruptionText(cell) : withRestarts(word, cell);
	return [
		...(cell.consequence === 'unnoticed' && cell.caveat !== undefined ? [] : [effect]),
		...(cell.caveat === undefined ? [] : [cell.caveat]),
		...(lost === null ? [] : [`${lost} lost`, ...withoutReplica(cell)]),
	].join('; ');
}

/** Mentions the guests that restart in a failure that leaves others down. */
function withRestarts(word: string, cell: Cell): string {
	const restarted = restartsBeside(cell);
	return restarted === undefined
		? word
		: `some ${word}, others ${interruptionText({...cell, ...restarted})}`;
}

/** A replica's limit on lost data does not hold for a guest that has none. */
const withoutReplica = ({disks}: Cell): readonly string[] =>
	(disks?.withoutCopy ?? 0) > 0 ? ['some have no replica'] : [];

/** Words a cell without lasting harm. It may mention a short pause, which only a run can show. */
function harmlessText({aspect, lastsMs, unknown, evidence}: Cell): string {
	if (unknown === true) {
		return UNKNOWN;
	}
	if (aspect !== 'management' && lastsMs !== null && lastsMs >= 1000) {
		return `pause for ${roughTime(lastsMs)}`;
	}
	return aspect === 'storage' && evidence === 'static' ? 'may pause' : CONSEQUENCE_WORDS.unnoticed;
}

/** A forecast cannot rule out that storage pauses. But corosync's daemons reset at most their node, which cannot pause a SAN or a NAS. */
export function withoutImpossiblePause(
	cells: readonly Cell[],
	rows: readonly Row[],
	stores: readonly string[] | undefined,
): readonly Cell[] {
	const isSpared =
		rows.every(({id}) => /^daemon:.*\/corosync/.test(id)) &&
		stores?.some(store => /^(?:ceph$|gluster:|drbd:)/.test(store)) === false;
	return cells.map(cell =>
		isSpared && cell.aspect === 'storage' && cell.evidence === 'static'
			? {...cell, evidence: undefined}
			: cell,
	);
}

/** Explains the words that these cells use. */
export function explainCellWords(cells: readonly Cell[]): string {
	const used = new Set<string>(cells.map(cell => cell.consequence));
	const isUnknown = cells.some(({unknown}) => unknown === true);
	return [
		...Object.entries(MEANINGS).flatMap(([consequence, meaning]) =>
			used.has(consequence) ? meaning : [],
		),
		...(isUnknown ? ['Unknown: neither the forecast nor a model covers it.'] : []),
	].join(' ');
}

/** Describes why users cannot reach guests that are still running, or returns `null` if they can. */
export const describeUnreachable = (row: Row): string | null =>
	readEffect(row).usersOutage?.kind === 'unreachable'
		? (findCell(row, 'users')?.text ?? null)
		: null;

export const describeLastingLoss = ({cells}: Row): string | null =>
	cells.find(staysDown)?.text ?? null;

/** Describes what decided a row's status, or else all that the failure costs. */
export function describeRow({reason, cells}: Row): string {
	const losses = new Set(cells.flatMap(({text}) => (text === '' ? [] : text)));
	return reason ?? (losses.size === 0 ? 'nothing stops' : [...losses].join('; '));
}
