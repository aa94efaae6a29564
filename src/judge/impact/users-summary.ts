/** Summarises the failures that cut users off from their guests, the largest first, and says who accepted each. */
import {joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {onceEach} from '../../core/once-each.ts';
import {PURPOSES} from '../../model/design/presets/purposes.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf, gatewayName, statesUsers} from '../../model/network/queries/users.ts';
import {named} from '../../engines/outcome/words.ts';
import type {Cell, Row} from './consequence.types.ts';
import {failuresText, withoutEchoingDaemons} from './failure-names.ts';
import {wholeOf, failureKind} from '../../model/network/failure-ids.ts';

/**
 * How much is known about the users. `stated`: the design names the users of every guest. `assumed`: some are guessed.
 * `unknown`: some guests have no known network.
 */
export const USERS_BASES = ['stated', 'assumed', 'unknown'] as const;

/**
 * How an outage is judged. `not-allowed`: the requirements forbid it. `unclear`: forecast and runs disagree. `assumed`: it
 * rests on a guess, and nobody has accepted it. `purpose`: the purpose allows it by default. `design`: the design accepts it
 * explicitly. `users-side`: the users' own switch fails, which is not the cluster's fault.
 */
export const OUTAGE_STANDINGS = [
	'not-allowed',
	'unclear',
	'assumed',
	'purpose',
	'design',
	'users-side',
] as const;

type OutageAcceptance = {
	readonly standing: (typeof OUTAGE_STANDINGS)[number];
	/** The design's own reason for accepting it. */
	readonly acceptedBecause: string | null;
};

export function usersSummaryOf(network: Network, rows: readonly Row[]) {
	const guests = network.workload.services.length;
	const stopping = rows.flatMap(row => {
		const cell = row.cells.find(({aspect}) => aspect === 'users');
		return cell !== undefined && stopsUsers(row, cell)
			? {row, cell, ...standingOf(network, row, cell)}
			: [];
	});
	const told = new Set(withoutEchoingDaemons(stopping.map(({row}) => row)));
	const alike = groupBy(
		stopping.filter(({row}) => told.has(row)),
		({row, cell, standing, acceptedBecause}) =>
			[
				failureKind(row),
				standing,
				acceptedBecause,
				cell.origin,
				guestsHit(network, row, cell) === guests,
			].join(' '),
	);
	const outages = [...alike.values()].map(([first, ...others]) => ({
		failures: [first, ...others].map(({row}) => row.id),
		title: failuresText([first.row, ...others.map(({row}) => row)], rows),
		guests: maxOf([first, ...others].map(({row, cell}) => guestsHit(network, row, cell))),
		guestsRun: first.cell.origin !== 'guests',
		standing: first.standing,
		acceptedBecause: first.acceptedBecause,
	}));
	const rankOf = ({standing}: OutageAcceptance): number => OUTAGE_STANDINGS.indexOf(standing);
	const isTheirs = ({standing}: OutageAcceptance): number => Number(standing === 'users-side');
	return {
		...basisOf(network),
		guests,
		outages: outages.sort(
			(a, b) => isTheirs(a) - isTheirs(b) || b.guests - a.guests || rankOf(a) - rankOf(b),
		),
	};
}

/** Whether users lose their guests until somebody acts, or for longer than is allowed. */
export function stopsUsers(
	{status, cause, isQuorumIgnored}: Pick<Row, 'status' | 'cause' | 'isQuorumIgnored'>,
	{consequence}: Cell,
): boolean {
	// Such a row blocks for its lost quorum, however soon the guests are back.
	const isOfQuorum = isQuorumIgnored === true && cause === 'votes';
	return (
		consequence === 'down' ||
		consequence === 'corrupts' ||
		(consequence === 'interrupted' && status === 'violated' && !isOfQuorum)
	);
}

/** Counts the affected guests. A cold start without quorum keeps all guests down. */
export function guestsHit({workload}: Network, row: Row, cell: Cell): number {
	return row.class === 'cold-start' ? workload.services.length : stoppedCount(row, cell);
}

/** Counts the guests of a users' cell. Where some are back too late, those that are back in time do not count. */
export function stoppedCount({cells}: Row, {consequence, count = 0}: Cell): number {
	if (consequence !== 'interrupted') {
		return count;
	}
	const late = cells
		.flatMap(({aspect, shares = []}) => (aspect === 'users' || aspect === 'guests' ? shares : []))
		.flatMap(({violates, names}) => (violates === true ? names : []));
	return new Set(late).size || count;
}

function standingOf({requirements: {survival}}: Network, row: Row, cell: Cell): OutageAcceptance {
	const of = (standing: OutageAcceptance['standing']): OutageAcceptance => ({
		standing,
		acceptedBecause: null,
	});
	if (row.status === 'violated' || row.status === 'unclear') {
		return of(row.status === 'violated' ? 'not-allowed' : 'unclear');
	}
	if (cell.origin === 'users') {
		return of('users-side');
	}
	const entry = wholeOf(row.id);
	if (Object.hasOwn(survival.accepted, entry)) {
		return {standing: 'design', acceptedBecause: survival.accepted[entry] ?? null};
	}
	// A single provider is accepted without the design's saying so.
	const isRelaxed =
		row.demand === 'accept' &&
		row.class !== 'provider' &&
		survival.survive[row.class] === 'accept' &&
		PURPOSES[survival.purpose].survive[row.class] !== 'accept';
	return of(isRelaxed ? 'design' : cell.assumed === true ? 'assumed' : 'purpose');
}

type Basis = {
	readonly basis: (typeof USERS_BASES)[number];
	/** A sentence on what was guessed or is missing, or `null` if nothing is. */
	readonly assumption: string | null;
};

export const NO_GUEST_NETWORK = 'The design has no guest network, so user access was not checked.';

export const basisOf = onceEach(findBasis);

function findBasis(network: Network): Basis {
	const {services} = network.workload;
	if (services.length === 0) {
		return {
			basis: 'unknown',
			assumption: 'The design has no guests, so it has no guest network to check.',
		};
	}
	const unnamed = services.filter(guest => guest.machine === null && !statesUsers(guest));
	const accesses = unnamed.map(guest => accessOf(network, guest, guest.server));
	if (accesses.some(({basis}) => basis === 'unknown')) {
		return {
			basis: 'unknown',
			assumption: NO_GUEST_NETWORK,
		};
	}
	if (unnamed.length === 0) {
		return {basis: 'stated', assumption: null};
	}
	const attachments = accesses.flatMap(access => access.attachments);
	const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();
	const ports = distinct(attachments.map(({port}) => port.port));
	const gateways = distinct(
		attachments.flatMap(({gateway}) => (gateway === null ? [] : gatewayName(gateway))),
	);
	const places = distinct(attachments.flatMap(({at}) => at));
	const way = joined([
		named(ports),
		...(gateways.length === 0 ? [] : [`the gateway ${named(gateways, 'or')}`]),
	]);
	const from = places.length === 0 ? '' : ` from ${named(places, 'or')}`;
	const which = unnamed.length === services.length ? 'Guests' : 'Guests without `users`';
	return {
		basis: 'assumed',
		assumption: `${which} are assumed to be reached${from} through ${way}.`,
	};
}
