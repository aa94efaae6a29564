/** Finds an interface that is set up differently from its counterparts on other nodes: it leads nowhere, or has another VLAN tag at a hoster. */
import {asName} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {deadEndAt} from '../../model/network/queries/dead-ends.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import {portOf} from '../../model/network/queries/lookup.ts';

type Cause = {readonly why: string; readonly remedy: string};

export const findMisconfiguredInterface = (
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): Cause | undefined => findDeadEnd(network, end) ?? findWrongTag(network, end, peers);

function findDeadEnd(network: Network, end: PortRef): Cause | undefined {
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

function findWrongTag(
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): Cause | undefined {
	const mistagged = taggedUplinks(network, end).find(({isApart}) => isApart);
	const usual =
		mistagged &&
		peers
			.flatMap(peer => taggedUplinks(network, peer))
			.find(({provider, isApart}) => provider === mistagged.provider && !isApart);
	if (mistagged === undefined || usual === undefined) {
		return undefined;
	}
	const where = `${mistagged.port} of ${mistagged.device}`;
	return {
		why: `${where} has the VLAN tag ${mistagged.tag}, while ${usual.device} has ${usual.tag} on ${asName(mistagged.provider)}`,
		remedy: `Give ${where} the VLAN tag ${usual.tag}.`,
	};
}

const taggedUplinks = (network: Network, end: PortRef) =>
	plugsBelow(network, end).flatMap(({cable: {a, b}}) => {
		const {over} = portOf(network, a);
		const isApart = portOf(network, b).vlans !== null;
		return over?.kind === 'vlan' ? {...a, tag: over.tag, provider: b.device, isApart} : [];
	});
