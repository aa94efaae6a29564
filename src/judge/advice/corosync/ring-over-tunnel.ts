import {mayBeTooSlow, describeMoveToTunnel, findUnusedTunnel} from '../../checks/_unused-tunnel.ts';
import type {RepairKind} from '../_change.ts';
import {moveLinkTo} from './_knet.ts';

/** Moves corosync from LANs that do not reach each other to the tunnel that joins their nodes. */
export const ringOverTunnel: RepairKind = ({network}) => {
	const tunnel = findUnusedTunnel(network);
	return tunnel === null
		? []
		: [
				{
					id: `ring-over-tunnel:${tunnel.overlay}`,
					title: describeMoveToTunnel(tunnel),
					weakens: mayBeTooSlow(network, tunnel)
						? 'The internet may be too slow for corosync, so ping through the tunnel before you buy anything.'
						: null,
					change: moveLinkTo(network, 0, tunnel.over),
				},
			];
};
