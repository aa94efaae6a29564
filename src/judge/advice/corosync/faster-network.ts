import {isPrivateAcrossInternet} from '../_private-subnets.ts';
import {fasterNetworks} from '../../checks/latency/_faster-networks.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {RepairKind} from '../_change.ts';
import {carriesStorage, hasLinkOn} from '../traffic/_loaded-link.ts';
import {addLink} from './_knet.ts';
import {isPassiveKnet} from '../../checks/_network.ts';

/** Lets corosync prefer a network that joins all nodes already, and is much faster than the link in use. That link stays as a spare. */
export const fasterNetwork: RepairKind = ({network}) => {
	if (!isPassiveKnet(network)) {
		return [];
	}
	return fasterNetworks(network)
		.filter(({ends}) => !hasLinkOn(network, ends) && !carriesStorage(network, ends))
		.filter(({ends}) => !isPrivateAcrossInternet(network, ends))
		.map(({name, over}) => ({
			id: `faster-network:${name}`,
			title: `Add a corosync link over ${networkText(network, over)}, which is faster, and let corosync prefer it.`,
			change: draft => addLink(draft, network, {over, isPreferred: true}),
		}));
};
