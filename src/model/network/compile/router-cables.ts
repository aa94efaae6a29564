/** Makes the stand-in cables of a router VM fail with the cables of its node. */
import type {FailureDomain, Network} from '../network.types.ts';
import {plugsBelow} from '../queries/guest-network.ts';
import {masterOf} from '../queries/lookup.ts';
import {restartsWithout, routerStandIns, type StandIn} from '../queries/stand-in-cables.ts';

export function withRouterCables(network: Network): Network {
	const standIns = routerStandIns(network);
	if (standIns.length === 0) {
		return network;
	}
	const failureDomains = network.failureDomains.map(domain => {
		const lost = standIns.filter(
			standIn => domain.kind === 'cable' && isLostWith(network, standIn, domain),
		);
		return {...domain, cables: [...domain.cables, ...lost.map(({cable}) => cable.id)]};
	});
	return {...network, failureDomains};
}

/** The router keeps its link if its node's bond has another cable, and gets a new one if it restarts elsewhere. */
function isLostWith(network: Network, {guest, real}: StandIn, {cables}: FailureDomain): boolean {
	const bonded = real
		.flatMap(({a, b}) => (a.device === guest.server ? a : b))
		.flatMap(nic => {
			const master = masterOf(network, nic);
			return master?.over?.kind === 'bond' ? plugsBelow(network, {...nic, port: master.name}) : [];
		})
		.map(({cable}) => cable);
	return (
		[...real, ...bonded].every(({id}) => cables.includes(id)) &&
		!restartsWithout(network, guest, cables)
	);
}
