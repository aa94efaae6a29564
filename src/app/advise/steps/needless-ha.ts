/** Advice for a cluster in which a few HA guests cost all the others a reset. */
import {difference} from 'es-toolkit/array';
import {oneOrMany} from '../../../core/text.ts';
import {formatNamesBriefly} from '../../../judge/advice/_repair.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {stopsService} from '../../../outcome/rows.ts';
import {hasHaFencing} from '../../../judge/checks/_network.ts';

/**
 * Returns the advice to take the HA guests out of HA, if they are at most half of the guests and a failure of the network resets other guests with them.
 * It is not offered as a repair, because they then stay down with their node, and only their owner can weigh that.
 */
export function needlessHaAdvice(network: Network, rows: readonly Row[]): string | null {
	const managed = movedGuests(network);
	const others = difference(network.workload.services, managed);
	const sharesNode = others.some(guest => managed.some(({server}) => server === guest.server));
	const hasWatchdog = hasHaFencing(network) && haManagerOf(network) !== 'pacemaker';
	const resetsOnly = (row: Row): boolean =>
		row.cause === 'partition' && losesQuorum(row) && !stopsService(row, 'storage');
	if (!hasWatchdog || !sharesNode || managed.length > others.length || !rows.some(resetsOnly)) {
		return null;
	}
	const names = formatNamesBriefly(managed.map(({name}) => name));
	const [needs, them] = [oneOrMany(managed, 'needs', 'need'), oneOrMany(managed, 'it', 'them')];
	return `If ${names} ${needs} no automatic restart, take ${them} out of HA (free). Nodes without HA guests are not reset when they lose quorum.`;
}
