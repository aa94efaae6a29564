import type {Network} from '../../../model/network/network.types.ts';
import {type RepairKind, corosyncOf} from '../_change.ts';
import {changeKey, ONE_COROSYNC_LINE} from '../_repair.ts';

/** Removes `two_node`. It gives a lone node quorum, so one cut cable can cause a split brain. */
export const withoutTwoNode: RepairKind = design =>
	corosyncOf(design).quorum?.two_node === undefined
		? []
		: [
				{
					id: 'without-two-node',
					title: 'Remove `two_node` from the quorum section of corosync.conf.',
					namedOptions: ['two_node'],
					costs: ONE_COROSYNC_LINE,
					weakens: drawbackOf(design.network),
					change: changeKey(['stack', 'corosync', 'quorum', 'two_node'], undefined),
				},
			];

/** Returns the drawback, which only a pair of nodes without a QDevice has. */
function drawbackOf({cluster}: Network): string | null {
	const [first, second, ...more] = cluster?.members ?? [];
	if (first === undefined || second === undefined || more.length > 0 || cluster?.qdevice !== null) {
		return null;
	}
	return first.votes === second.votes
		? 'With two votes, the loss of either node then stops the other one too.'
		: 'The loss of the node with more votes then stops the other one too.';
}
