import {linksOf} from '../../../model/edit/switches.ts';
import {mayBeTooSlow, movingText, unusedTunnel} from '../../checks/_unused-tunnel.ts';
import type {Change} from '../_change.ts';
import {repair} from '../_repair.ts';

/** Moves corosync from LANs that do not reach each other to the tunnel that joins their nodes. */
export const ringOverTunnel: Change = {
	id: 'ring-over-tunnel',
	propose({network}) {
		const tunnel = unusedTunnel(network);
		return tunnel === null
			? []
			: [
					repair({
						id: `ring-over-tunnel:${tunnel.overlay}`,
						title: movingText(tunnel),
						weakens: mayBeTooSlow(network, tunnel)
							? 'The internet may be too slow for corosync, so ping through the tunnel before you buy anything.'
							: null,
						change(draft) {
							Object.assign(linksOf(draft, network)[0] ?? {}, {over: tunnel.over});
						},
					}),
				];
	},
};
