import {intersects} from '../../../core/lists.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {type RepairKind, listWrittenNetworks} from '../_change.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import {DELAY_SHARE_MAX, delayMsOf} from '../../checks/latency/_faster-networks.ts';
import {nicKeysBeneath} from '../cabling/_cabling.ts';
import {corosyncLinks} from '../../checks/_network.ts';
import {moveLinkTo} from './_knet.ts';

/** Moves a corosync link that is dead, too slow or on the NIC of another link to a network that every node has on other NICs. */
export const moveLink: RepairKind = (design, problem) => {
	// The check reports either a bad `link`, which needs a much faster network, or a `sharedPort` beneath all links. The last link then moves, at any speed.
	const {link, sharedPort} = readCheckFigures(problem);
	const {network} = design;
	const rings = corosyncLinks(network);
	const ring =
		sharedPort === undefined ? rings.find(({linkNumber}) => linkNumber === link) : rings.at(-1);
	if (ring === undefined) {
		return [];
	}
	const taken = nicKeysBeneath(
		network,
		rings.flatMap(rest => (rest === ring ? [] : rest.addresses)),
	);
	const limitMs =
		sharedPort === undefined ? DELAY_SHARE_MAX * delayMsOf(network, ring.addresses) : Infinity;
	const other = listWrittenNetworks(design).find(
		({ends}) =>
			!intersects(nicKeysBeneath(network, ends), taken) && delayMsOf(network, ends) < limitMs,
	);
	return other === undefined
		? []
		: [
				{
					id: `move-link:${other.name}`,
					title: `Move corosync link ${ring.linkNumber} from ${ring.over} to ${networkText(network, other.over)}.`,
					change: moveLinkTo(network, ring.linkNumber, other.over),
				},
			];
};
