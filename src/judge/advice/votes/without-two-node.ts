import {set} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type Change, corosyncOf} from '../_change.ts';

/** two_node makes a lone node quorate: that is a split brain waiting for a cable. */
export const withoutTwoNode: Change = {
	id: 'without-two-node',
	propose: design =>
		corosyncOf(design).quorum?.two_node === undefined
			? []
			: [
					{
						id: 'without-two-node',
						title: 'Remove `two_node` from the quorum section of corosync.conf.',
						namedOptions: ['two_node'],
						costs: 'One line in corosync.conf.',
						weakens: drawbackOf(design.network),
						change: draft =>
							set(draft, {path: ['stack', 'corosync', 'quorum', 'two_node'], value: undefined}),
					},
				],
};

/** Only a pair without a QDevice loses anything. */
function drawbackOf({cluster}: Network): string | null {
	const [one, other, ...more] = cluster?.members ?? [];
	if (one === undefined || other === undefined || more.length > 0 || cluster?.qdevice !== null) {
		return null;
	}
	return one.votes === other.votes
		? 'With two votes, the loss of either node then stops the other one too.'
		: 'The loss of the node with more votes then stops the other one too.';
}
