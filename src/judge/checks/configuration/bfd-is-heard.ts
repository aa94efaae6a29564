import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {treeAt} from '../../../model/network/queries/masters.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {failsFor} from '../_costs.ts';

export const bfdIsHeard: Check = {
	id: 'bfd-is-heard',
	titles: {
		pass: 'BFD failures trigger failover',
		fail: 'BFD failures are ignored',
	},
	category: 'configuration',
	source:
		'Open vSwitch 3.1, ofproto/ofproto-dpif.c, port_run: ' +
		'a port whose BFD session is down is taken from RSTP and from bonds; STP and the normal action do not ask.',
	gate: false,
	costs: network => failsFor(listIgnoredOverlays(network)),
	judge({network}) {
		const watched = network.overlays.filter(({bfd}) => bfd !== null);
		if (watched.length === 0) {
			return notApplicable('No tunnel of the design uses BFD.');
		}
		const ignored = listIgnoredOverlays(network);

		return ignored.length === 0
			? passed(`RSTP reacts to BFD on ${listed(watched.map(({id}) => id))}.`)
			: failed({
					reason: `BFD on ${listed(ignored)} has no effect: bridges without RSTP keep using a tunnel whose session is down.`,
					remedy: 'Set `spanningTree: rstp` on the bridges at both ends, or remove BFD.',
				});
	},
};

function reactsToBfd(network: Network, {members}: Overlay): boolean {
	return members.every(member => treeAt(network, member) === 'rstp');
}

const listIgnoredOverlays = (network: Network): readonly string[] =>
	network.overlays
		.filter(overlay => overlay.bfd !== null && !reactsToBfd(network, overlay))
		.map(({id}) => id);
