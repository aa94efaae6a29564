/** What a failure means to the people who use the cluster, without the names of guests or stores. */
import {maxOf} from '../../../core/lists.ts';
import {capital, oneOrMany} from '../../../core/text.ts';
import {severityOf} from '../consequence.ts';
import type {Aspect, Cell, Row} from '../consequence.types.ts';
import {listRestartedGroups} from '../effect.ts';
import type {GuestGroup} from '../effect.types.ts';
import {gravestFirst, interruptionText, othersPause, roughTime} from '../interruption-text.ts';
import {dataLostOf, dataLostText} from '../loss-text.ts';
import {mayPause, mostOf} from './short.ts';

/** Describes the worst effect of these failures. `guests` is the number of guests in the design. */
export function effectText(rows: readonly Row[], guests: number): string {
	// It goes without saying that users cannot reach a stopped guest.
	const cells = rows.flatMap(row => row.cells).filter(({origin}) => origin !== 'guests');
	const lost = dataLostText(dataLostOf(cells));
	const outages = rows.every(row => row.class === 'cold-start')
		? []
		: outageSentences(cells, guests, {
				pause: othersPause(rows, guests),
				restarted: listRestartedGroups(rows),
			});
	const stopsAll = cells.some(
		cell => cell.aspect === 'guests' && cell.consequence === 'down' && cell.count === guests,
	);
	const stopsGuests = outages.length > 0 && (isDown(cells, 'guests') || isDown(cells, 'users'));
	const sentences = [
		...(cells.some(({consequence}) => consequence === 'corrupts') ? ['Data can be damaged.'] : []),
		...serviceSentences(rows, stopsGuests),
		...outages,
		...(lost === null ? [] : [`A restarted guest loses ${lost}.`]),
		...(isDown(cells, 'management') && !(stopsAll && outages.length > 0)
			? ['No guest can be started or moved.']
			: []),
	];
	if (sentences.length > 0) {
		return sentences.join(' ');
	}
	return (
		outageSentences(cells, guests, {pause: null, restarted: []}).join(' ') ||
		briefEffect(cells, guests)
	);
}

/** `pause` is what the other guests do while some stop or restart, if its length is known. */
function outageSentences(
	cells: readonly Cell[],
	guests: number,
	{pause, restarted}: {readonly pause: string | null; readonly restarted: readonly GuestGroup[]},
): readonly string[] {
	const down = (aspect: Aspect) =>
		cells.filter(cell => cell.aspect === aspect && cell.consequence === 'down');
	const [stopped, unreached] = [down('guests'), down('users')];
	const users = unreached.every(({origin}) => origin === 'users')
		? 'The users connected to it'
		: 'Users';
	const interrupted = cells
		.filter(
			({aspect, consequence}) =>
				(aspect === 'guests' || aspect === 'users') && consequence === 'interrupted',
		)
		.sort(gravestFirst);
	const [longest] = interrupted;
	return [
		stopped.length > 0 &&
			`${capital(guestShare(stopped, guests))} ${oneOrMany(mostOf(stopped), 'is', 'are')} down until someone acts.`,
		unreached.length > 0 && `${users} cannot reach ${guestShare(unreached, guests, 'any guest')}.`,
		stopped.length + unreached.length > 0 &&
			restarted[0] !== undefined &&
			`${capital(guestShare(restarted, guests))} will ${interruptionText({...restarted[0], restarts: true})}.`,
		stopped.length > 0 && pause !== null && `Other guests ${pause}.`,
		longest !== undefined &&
			stopped.length + unreached.length === 0 &&
			interruptionSentence(longest, interrupted, {guests, pause}),
	].filter(sentence => sentence !== false);
}

/** Describes the longest interruption. When a Ceph node fails, its own guests restart, and the others only wait for their disks. */
function interruptionSentence(
	longest: Cell,
	cells: readonly Cell[],
	{guests, pause}: {readonly guests: number; readonly pause: string | null},
): string {
	const restarts = longest.restarts === true;
	const alike = cells
		.filter(cell => (cell.restarts === true) === restarts)
		.map(cell => ({...cell, count: cell.restartCount ?? cell.count}));
	const others =
		pause !== null || mostOf(alike) < mostOf(cells) ? ` Other guests ${pause ?? 'pause'}.` : '';
	return `${capital(guestShare(alike, guests))} will ${interruptionText({...longest, restarts})}.${others}`;
}

/** Says how many guests are affected, such as `all 60 guests` or `up to 15 of 60 guests`. Older results have no counts. */
function guestShare(cells: readonly Pick<Cell, 'count'>[], guests: number, all?: string): string {
	const most = mostOf(cells);
	if (most === 0) {
		return 'some guests';
	}
	const isSame = cells.every(({count}) => count === most);
	if (most === guests && isSame) {
		return all ?? ['the only guest', 'both guests'][guests - 1] ?? `all ${guests} guests`;
	}
	return `${isSame ? '' : 'up to '}${most}${most === guests ? '' : ` of ${guests}`} guests`;
}

const downCell = (cells: readonly Cell[], wanted: Aspect): Cell | undefined =>
	cells.find(
		({aspect, consequence}) =>
			aspect === wanted && (consequence === 'down' || consequence === 'frozen'),
	);

const isDown = (cells: readonly Cell[], aspect: Aspect): boolean =>
	downCell(cells, aspect) !== undefined;

/** Describes lost storage and a failed address. They are graver than guests that come back by themselves, but not than those that stay down. */
function serviceSentences(rows: readonly Row[], stopsGuests: boolean): readonly string[] {
	const cells = stopsGuests ? [] : rows.flatMap(row => row.cells);
	const address = blamedAddress(rows) ?? downCell(cells, 'addresses');
	return [
		isDown(cells, 'storage') && 'The shared storage stops.',
		address !== undefined && `A shared address fails: ${address.gravest ?? address.text}.`,
	].filter(sentence => sentence !== false);
}

/** The harm to a shared address for which a failure misses the goal, whatever else happens to the guests. */
const blamedAddress = (rows: readonly Row[]): Cell | undefined =>
	rows
		.filter(({status, cause}) => status === 'violated' && cause === 'address')
		.flatMap(({cells}) => cells)
		.find(cell => cell.aspect === 'addresses' && severityOf(cell) > 0);

/** Describes a failure after which nothing stays down. */
function briefEffect(cells: readonly Cell[], guests: number): string {
	const subject = guests === 0 ? 'The cluster keeps' : 'Guests keep';
	const pauseMs = maxOf(
		cells.map(cell =>
			cell.aspect === 'management' && severityOf(cell) === 0 ? 0 : (cell.lastsMs ?? 0),
		),
		0,
	);
	if (cells.some(mayPause)) {
		return `${subject} running, but may pause.`;
	}
	return `${subject} running${pauseMs < 1000 ? '' : `, after a pause of up to ${roughTime(pauseMs)}`}.`;
}
