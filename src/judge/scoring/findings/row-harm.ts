/** What rows of the impact table add to their finding: the answers that they bear on, and their harm. */
import type {Finding} from './schema.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {countGuestsWith, listFates} from '../../../outcome/fates.ts';
import {countLostGuests, losesService, takesGuests, usersOutageOf} from '../../../outcome/rows.ts';
import {damagesData, needsRepair} from '../../../outcome/severity.ts';
import {dataLostOf} from '../../../outcome/disruptions.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';

/** Whether a node's loss blocks, but takes only guests without HA, which the stated purpose allows to stay down with it. */
function blocksForQuorumAlone({requirements}: Network, row: Row): boolean {
	const lost = listFates(row).filter(needsRepair);
	return (
		row.status === 'violated' &&
		row.part === 'node' &&
		row.demand !== 'restart' &&
		requirements.survival.candidates === undefined &&
		losesQuorum(row) &&
		lost.length > 0 &&
		lost.every(({cause}) => cause.kind === 'local-disk')
	);
}

export function questionsOfRows(network: Network, rows: readonly Row[]): Finding['questions'] {
	const hitsUsers = (row: Row): boolean => {
		const losesGuests = usersOutageOf(row) !== null && !blocksForQuorumAlone(network, row);
		return losesGuests || (losesService(row, 'addresses') && row.status === 'violated');
	};
	return [
		...(rows.some(losesQuorum) ? (['quorum'] as const) : []),
		...(rows.some(hitsUsers) ? (['users'] as const) : []),
	];
}

export function harmOfRow({workload}: Network, row: Row): Finding['harm'] {
	if (damagesData(row) || dataLostOf(row.outcome.disruptions).dataLostUnbounded === true) {
		return 'data';
	}
	// A quick restart of all guests meets the requirements, and still counts here.
	const counts = [takesGuests(row) ? countLostGuests(row) : 0, countGuestsWith(row, 'restarted')];
	const takesAll = counts.some(count => count > 0 && count === workload.services.length);
	return takesAll && row.class !== 'cold-start' ? 'every-guest' : undefined;
}
