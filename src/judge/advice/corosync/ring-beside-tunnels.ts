import {set} from '../../../model/edit/spec.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {type Change, commonPorts, corosyncOf} from '../_change.ts';

/** Takes corosync out of the tunnels. knet connects every pair of nodes directly, so it needs no tunnel or central server. */
export const ringBesideTunnels: Change = {
	id: 'ring-beside-tunnels',
	propose(design) {
		const {spec, network} = design;
		const overlays = Object.keys(spec.overlays ?? {});
		const links = corosyncOf(design).links ?? [];
		const place = links.findIndex(({over}) => typeof over === 'string' && overlays.includes(over));
		const port = commonPorts(design).find(name => links.every(({over}) => over !== name));
		if (network.cluster?.transport !== 'knet' || place === -1 || port === undefined) {
			return [];
		}
		return [
			{
				id: 'ring-beside-tunnels',
				title: `Let corosync run directly over ${networkText(network, port)}, with its own encryption, instead of through the tunnels.`,
				costs: 'Open UDP 5405 to 5412 between the nodes.',
				monthlyEur: 0,
				weakens:
					'Corosync’s packets then cross the provider’s network, and only its own keys protect them.',
				change: draft =>
					set(draft, {path: ['stack', 'corosync', 'links', place, 'over'], value: port}),
			},
		];
	},
};
