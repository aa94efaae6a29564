/** Finds an interface that is set up differently from its counterparts on other nodes: it leads nowhere, or has another VLAN tag at a hoster. */
import {asName} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {deadEndAt} from '../../model/network/queries/dead-ends.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import {portOf} from '../../model/network/queries/lookup.ts';

/** `why` is a clause to follow "because". */
type Cause = {readonly why: string; readonly remedy: string};

/** Returns what is wrong with the interface `end`, or `undefined`. `peers` are the interfaces that should be on one network with it. */
export const findMisconfiguredInterface = (
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): Cause | undefined => findDeadEnd(network, end) ?? findWrongTag(network, end, peers);

/** Finds where the frames end inside the server although a counterpart's do not: at a VLAN interface without an uplink, or at a bridge without ports. */
function findDeadEnd(network: Network, end: PortRef): Cause | undefined {
	const {last: deadEnd, model: counterpart} = deadEndAt(network, end) ?? {};
	if (deadEnd === undefined || counterpart === undefined) {
		return undefined;
	}
	const where = `${deadEnd.port} of ${deadEnd.device}`;
	return portOf(network, deadEnd).over?.kind === 'vlan'
		? {
				why: `${where} is in none of the hoster’s networks`,
				remedy: `Add ${where} to the hoster’s network and to \`uplinks\`, as on ${counterpart.device}.`,
			}
		: {why: `${where} has no port`, remedy: `Give ${where} its port, as on ${counterpart.device}.`};
}

function findWrongTag(
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): Cause | undefined {
	const mistagged = taggedUplinks(network, end).find(({isApart}) => isApart);
	const correct =
		mistagged &&
		peers
			.flatMap(peer => taggedUplinks(network, peer))
			.find(({provider, isApart}) => provider === mistagged.provider && !isApart);
	if (mistagged === undefined || correct === undefined) {
		return undefined;
	}
	const where = `${mistagged.port} of ${mistagged.device}`;
	return {
		why: `${where} has the VLAN tag ${mistagged.tag}, while ${correct.device} has ${correct.tag} on ${asName(mistagged.provider)}`,
		remedy: `Give ${where} the VLAN tag ${correct.tag}.`,
	};
}

/**
 * Lists the uplinks beneath an interface that start at a VLAN interface. End `a` is the server's, and `b` the provider's port. `isApart` means
 * mistagged: that port has `vlans` only if `separateOddTags` has isolated it, because most of the provider's servers use other tags.
 */
const taggedUplinks = (network: Network, end: PortRef) =>
	plugsBelow(network, end).flatMap(({cable: {a, b}}) => {
		const {over} = portOf(network, a);
		const isApart = portOf(network, b).vlans !== null;
		return over?.kind === 'vlan' ? {...a, tag: over.tag, provider: b.device, isApart} : [];
	});
