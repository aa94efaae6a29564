/** What a tunnel's software refuses, or does otherwise than the switch that it stands for. */
import type {Network, OverlayMember} from '../../../model/network/network.types.ts';
import {memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import {accessOf} from '../../../model/network/queries/users.ts';
import {bridgeOf} from '../../../model/overlays/_common.ts';
import type {TunnelFlaw} from '../../../model/overlays/_overlay.types.ts';
import {kindOf, refusalOf} from '../../../model/overlays/index.ts';

export const refusedTunnels = ({overlays}: Network): readonly TunnelFlaw[] =>
	overlays.flatMap(overlay => refusalOf(overlays, overlay) ?? []);

/** Returns the stars that cut a guest off when it migrates from a client to their server. */
export const staleAddresses = (network: Network): readonly TunnelFlaw[] =>
	network.overlays.flatMap(overlay => {
		const server = overlay.members.find(({role}) => role === 'server');
		const flaw = server && kindOf(overlay).staleAddresses?.(overlay, server.device);
		if (!server || !flaw) {
			return [];
		}
		const withGuests = overlay.members.filter(member => bridgesGuests(network, member));
		return withGuests.includes(server) && withGuests.length > 1 ? flaw : [];
	});

/** Whether a member is a node whose guests are on the bridge of its tunnel, or in a VLAN of that bridge. */
function bridgesGuests(network: Network, member: OverlayMember): boolean {
	const bridge = bridgeOf(network, member);
	if (bridge === null || !memberIds(network).includes(member.device)) {
		return false;
	}
	return network.workload.services
		.flatMap(guest => accessOf(network, guest, member.device).attachments)
		.map(({port, routedBridge = port}) => portOf(network, routedBridge))
		.some(({name, over}) => (over?.kind === 'vlan' ? over.port : name) === bridge.name);
}
