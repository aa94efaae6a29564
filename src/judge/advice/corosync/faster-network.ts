import {editableLinks} from '../../../model/edit/switches.ts';
import {fasterNetworks} from '../../checks/latency/_faster-networks.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {RepairKind} from '../_change.ts';
import {defineRepair} from '../_repair.ts';
import {carriesStorage, hasLinkOn} from '../traffic/_loaded-link.ts';
import {preferLink} from './_knet.ts';

/** Lets corosync prefer a network that joins all nodes already, and is much faster than the link in use. That link stays as a spare. */
export const fasterNetwork: RepairKind = {
	id: 'faster-network',
	propose({network}) {
		const {transport, linkMode} = network.cluster ?? {};
		if (transport !== 'knet' || linkMode !== 'passive') {
			return [];
		}
		return fasterNetworks(network)
			.filter(({ends}) => !hasLinkOn(network, ends) && !carriesStorage(network, ends))
			.map(({name, over}) =>
				defineRepair({
					id: `faster-network:${name}`,
					title: `Add a corosync link over ${networkText(network, over)}, which is faster, and let corosync prefer it.`,
					change(draft) {
						const count = editableLinks(draft, network).push({over});
						preferLink(draft, network, count - 1);
					},
				}),
			);
	},
};
