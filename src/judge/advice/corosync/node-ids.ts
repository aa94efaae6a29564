import {groupBy} from '../../../core/group-by.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {siteOf} from '../cabling/_cabling.ts';
import type {RepairKind} from '../_change.ts';

/** Gives the nodes of each site neighbouring IDs, because the token travels in the order of the node IDs. */
export const nodeIds: RepairKind = ({spec, network}) => {
	const members = network.cluster?.members ?? [];
	const bySite = groupBy(members, ({device}) => siteOf(spec, device));
	const order = [...bySite.values()].flat().map(({device}) => device);
	return [
		{
			id: 'node-ids',
			title: `Number the nodes site by site (\`nodeid\`), in the order ${order.join(', ')}.`,
			weakens: 'In a running cluster, a node has to leave and join again to get another ID.',
			change(draft) {
				for (const [index, node] of order.entries()) {
					entryOf(draft.servers, node).nodeid = members[index]?.nodeid;
				}
			},
		},
	];
};
