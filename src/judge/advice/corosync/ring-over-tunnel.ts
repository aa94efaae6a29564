import {editableLinks} from '../../../model/edit/switches.ts';
import {mayBeTooSlow, describeMoveToTunnel, findUnusedTunnel} from '../../checks/_unused-tunnel.ts';
import type {RepairKind} from '../_change.ts';
import {defineRepair} from '../_repair.ts';

/** Moves corosync from LANs that do not reach each other to the tunnel that joins their nodes. */
export const ringOverTunnel: RepairKind = {
	id: 'ring-over-tunnel',
	propose({network}) {
		const tunnel = findUnusedTunnel(network);
		return tunnel === null
			? []
			: [
					defineRepair({
						id: `ring-over-tunnel:${tunnel.overlay}`,
						title: describeMoveToTunnel(tunnel),
						weakens: mayBeTooSlow(network, tunnel)
							? 'The internet may be too slow for corosync, so ping through the tunnel before you buy anything.'
							: null,
						change(draft) {
							Object.assign(editableLinks(draft, network)[0] ?? {}, {over: tunnel.over});
						},
					}),
				];
	},
};
