/** Whether some nodes have quorum among themselves, where no line says so. */
import {afterLoss, healthyQuorumMoment} from '../../../model/cluster/votequorum/forecast.ts';
import type {Nodelist} from '../reading/nodelist.ts';

/**
 * Whether these nodes have quorum, by votequorum's rules if there is a design, and otherwise with one vote each. Returns `null`
 * if that depends on something unknown, such as a QDevice's vote or a tie-breaker.
 */
export function wouldHaveQuorum(
	nodeids: readonly number[],
	{members, quorum}: Nodelist,
): boolean | null {
	if (quorum === undefined) {
		return nodeids.length * 2 === members.length ? null : nodeids.length * 2 > members.length;
	}
	const isQuorate = (deviceCasts: boolean): boolean =>
		nodeids.length > 0 &&
		afterLoss(quorum, healthyQuorumMoment(quorum, true), {members: new Set(nodeids), deviceCasts})
			.quorate;
	if (isQuorate(false)) {
		return true;
	}
	// last_man_standing lowers the quorum as nodes leave one by one.
	return isQuorate(true) || quorum.lastManStanding ? null : false;
}

/** The time within which a node notices the loss of its QDevice: the default of `quorum.device.sync_timeout`. */
export const QDEVICE_MS = 30_000;
