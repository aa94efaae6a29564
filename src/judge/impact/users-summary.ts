/** Summarises the failures that cut users off from their guests, the largest first. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf, gatewayName, statesUsers} from '../../model/network/queries/users.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {failuresText, withoutRedundantDaemons} from '../../outcome/words/failure-names.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import {lacksGuestNetwork} from '../../outcome/blind-spots.ts';
import {countLostGuests, usersOutageOf, takesGuests} from '../../outcome/rows.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {judgeRiskState} from './risk-state.ts';

/**
 * How much is known about the users. `stated`: the design names the users of every guest. `assumed`: some are guessed.
 * `unknown`: some guests have no known network.
 */
export const USERS_BASES = ['stated', 'assumed', 'unknown'] as const;

/** Failures of one kind share an entry if they are judged alike. Those of the users' own switch come last. */
export function summariseUserOutages(network: Network, rows: readonly Row[]) {
	const guests = network.workload.services.length;
	const stopping = withoutRedundantDaemons(rows.filter(row => usersOutageOf(row) !== null));
	const guestsRun = (row: Row): boolean => usersOutageOf(row)?.guestsRun === true;
	const groups = groupBy(stopping, row =>
		JSON.stringify([
			failureKind(row),
			row.status === 'unclear',
			judgeRiskState(network, row),
			guestsRun(row),
			takesGuests(row),
			countLostGuests(row) === guests,
		]),
	);
	const countOf = (alike: readonly Row[]): number => maxOf(alike.map(countLostGuests));
	const urgencyOf = ([row]: readonly [Row, ...Row[]]): number =>
		['to-decide', 'blocks'].indexOf(judgeRiskState(network, row)?.state ?? '');
	const outages = [...groups.values()]
		.sort(
			(a, b) =>
				Number(takesGuests(b[0])) - Number(takesGuests(a[0])) ||
				countOf(b) - countOf(a) ||
				urgencyOf(b) - urgencyOf(a),
		)
		.map(alike => ({
			failures: alike.map(({id}) => id),
			title: failuresText(alike, rows),
			guests: countOf(alike),
			guestsRun: guestsRun(alike[0]),
		}));
	return {...usersBasisOf(network), guests, outages};
}

type Basis = {
	readonly basis: (typeof USERS_BASES)[number];
	/** A sentence on what was guessed or is missing, or `null` if nothing is. */
	readonly assumption: string | null;
};

export const NO_GUEST_NETWORK = 'The design has no guest network, so user access was not checked.';

export const usersBasisOf = memoize(findBasis);

function findBasis(network: Network): Basis {
	const {services} = network.workload;
	if (services.length === 0) {
		return {
			basis: 'unknown',
			assumption: 'The design has no guests, so it has no guest network to check.',
		};
	}
	const unnamed = services.filter(guest => guest.machine === null && !statesUsers(guest));
	if (lacksGuestNetwork(network)) {
		return {basis: 'unknown', assumption: NO_GUEST_NETWORK};
	}
	if (unnamed.length === 0) {
		return {basis: 'stated', assumption: null};
	}
	const attachments = unnamed.flatMap(guest => accessOf(network, guest, guest.server).attachments);
	const distinct = (names: readonly string[]): readonly string[] => uniq(names).sort();
	const ports = distinct(attachments.map(({port}) => port.port));
	const gateways = distinct(
		attachments.flatMap(({gateway}) => (gateway === null ? [] : gatewayName(gateway))),
	);
	const places = distinct(attachments.flatMap(({at}) => at));
	const way = joined([
		formatNameList(ports),
		...(gateways.length === 0 ? [] : [`the gateway ${formatNameList(gateways, 'or')}`]),
	]);
	const from = places.length === 0 ? '' : ` from ${formatNameList(places, 'or')}`;
	const which = unnamed.length === services.length ? 'Guests' : 'Guests without `users`';
	return {
		basis: 'assumed',
		assumption: `${which} are assumed to be reached${from} through ${way}.`,
	};
}
