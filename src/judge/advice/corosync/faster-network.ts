import {linksOf} from '../../../model/edit/switches.ts';
import {fasterNetworks} from '../../checks/latency/_faster-networks.ts';
import {networkText} from '../../../model/workload/roles.ts';
import type {Change} from '../_change.ts';
import {repair} from '../_repair.ts';
import {carriesStorage} from '../traffic/_loaded-link.ts';
import {preferLink} from './_knet.ts';

/** Lets corosync prefer a network that joins all nodes already, and is much faster than the link in use. That link stays as a spare. */
export const fasterNetwork: Change = {
	id: 'faster-network',
	propose({network}) {
		const {transport, linkMode, rings = []} = network.cluster ?? {};
		if (transport !== 'knet' || linkMode !== 'passive') {
			return [];
		}
		return fasterNetworks(network)
			.filter(({port}) => rings.every(({addresses}) => addresses.some(end => end.port !== port)))
			.filter(({ends}) => !carriesStorage(network, ends))
			.map(({port}) =>
				repair({
					id: `faster-network:${port}`,
					title: `Add a corosync link over ${networkText(network, port)}, which is faster, and let corosync prefer it.`,
					change(draft) {
						const count = linksOf(draft, network).push({over: port});
						preferLink(draft, network, count - 1);
					},
				}),
			);
	},
};
