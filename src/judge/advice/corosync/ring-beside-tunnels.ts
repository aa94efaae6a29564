import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {type RepairKind, listWrittenNetworks, corosyncOf} from '../_change.ts';
import {hasLinkOn} from '../traffic/_loaded-link.ts';
import {changeKey} from '../_repair.ts';
import {pathToPort} from '../../checks/_network.ts';

/** Takes corosync out of the tunnels. knet connects every pair of nodes directly, so it needs no tunnel or central server. */
export const ringBesideTunnels: RepairKind = design => {
	const {spec, network} = design;
	const overlays = Object.keys(spec.overlays ?? {});
	const links = corosyncOf(design).links ?? [];
	const linkIndex = links.findIndex(
		({over}) => typeof over === 'string' && overlays.includes(over),
	);
	const direct = listWrittenNetworks(design).find(({ends}) => !hasLinkOn(network, ends));
	if (network.cluster?.transport !== 'knet' || linkIndex === -1 || direct === undefined) {
		return [];
	}
	return [
		{
			id: 'ring-beside-tunnels',
			title:
				`Let corosync run directly over ${networkText(network, direct.over)}, with its own encryption, instead of through the tunnels.` +
				describeHub(spec, links[linkIndex]?.over),
			costs: 'Open UDP 5405 to 5412 between the nodes.',
			weakens: crossesProvider(network, direct.ends)
				? 'Corosync’s packets then cross the provider’s network, and only its own keys protect them.'
				: null,
			change: changeKey(['stack', 'corosync', 'links', linkIndex, 'over'], direct.over),
		},
	];
};

function describeHub({overlays}: DesignSpec, over: unknown): string {
	const tunnel = typeof over === 'string' ? overlays?.[over] : undefined;
	return tunnel !== undefined && 'clients' in tunnel && tunnel.clients.length > 1
		? ` All traffic in the tunnels goes through the OpenVPN server ${tunnel.server}.`
		: '';
}

/** Whether the first node reaches any other's address on this interface through an uplink. */
function crossesProvider(network: Network, [first, ...others]: readonly PortRef[]): boolean {
	return others.some(end => {
		const path = first ? pathToPort(network, first.device, end) : null;
		return path !== null && cablesOf(path).some(id => cableOf(network, id).kind === 'uplink');
	});
}
