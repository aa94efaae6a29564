/** Explains why a node's interface is off a network that the same interface of the other nodes is on. */
import {asName} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {deadEndAt} from '../../model/network/queries/dead-ends.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import {portOf} from '../../model/network/queries/lookup.ts';

type Cause = {readonly why: string; readonly remedy: string};

export const oddInterface = (
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): Cause | undefined => deadEnd(network, end) ?? oddTag(network, end, peers);

function deadEnd(network: Network, end: PortRef): Cause | undefined {
	const {last, model} = deadEndAt(network, end) ?? {};
	if (last === undefined || model === undefined) {
		return undefined;
	}
	const where = `${last.port} of ${last.device}`;
	return portOf(network, last).over?.kind === 'vlan'
		? {
				why: `${where} is in none of the hoster’s networks`,
				remedy: `Add ${where} to the hoster’s network and to \`uplinks\`, as on ${model.device}.`,
			}
		: {why: `${where} has no port`, remedy: `Give ${where} its port, as on ${model.device}.`};
}

function oddTag(network: Network, end: PortRef, peers: readonly PortRef[]): Cause | undefined {
	const own = taggedUplinks(network, end).find(({isApart}) => isApart);
	const usual =
		own &&
		peers
			.flatMap(peer => taggedUplinks(network, peer))
			.find(({provider, isApart}) => provider === own.provider && !isApart);
	if (own === undefined || usual === undefined) {
		return undefined;
	}
	const where = `${own.port} of ${own.device}`;
	return {
		why: `${where} has the VLAN tag ${own.tag}, while ${usual.device} has ${usual.tag} on ${asName(own.provider)}`,
		remedy: `Give ${where} the VLAN tag ${usual.tag}.`,
	};
}

const taggedUplinks = (network: Network, end: PortRef) =>
	plugsBelow(network, end).flatMap(({cable: {a, b}}) => {
		const {over} = portOf(network, a);
		const isApart = portOf(network, b).vlans !== null;
		return over?.kind === 'vlan' ? {...a, tag: over.tag, provider: b.device, isApart} : [];
	});
