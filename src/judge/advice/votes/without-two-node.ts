import {set} from '../../../model/edit/spec.ts';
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
						costs: 'One line in corosync.conf.',
						monthlyEur: 0,
						weakens:
							design.network.cluster?.qdevice === null
								? 'With two votes, the loss of either node then stops the other one too.'
								: null,
						change: draft =>
							set(draft, {path: ['stack', 'corosync', 'quorum', 'two_node'], value: undefined}),
					},
				],
};
