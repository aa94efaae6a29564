import {maxOf} from '../../../core/lists.ts';
import {linksOf} from '../../../model/edit/switches.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {networkText} from '../../../model/workload/roles.ts';
import {type Change, commonPorts} from '../_change.ts';
import {repair} from '../_repair.ts';
import {figuresOf} from '../../checks/_figures.ts';
import {nicKeysBeneath} from '../cabling/_cabling.ts';

/** A slow link moves only to a network with at most this share of its delay. Less than that is the same distance. */
const DELAY_SHARE_MAX = 0.5;

/** Moves a corosync link that is dead, too slow or on the NIC of another link to a network that every node has on other NICs. */
export const moveLink: Change = {
	id: 'move-link',
	propose(design, flaw) {
		const {link, sharedPort} = figuresOf(flaw);
		const {network} = design;
		const rings = network.cluster?.rings ?? [];
		const ring =
			sharedPort === undefined ? rings.find(({linkNumber}) => linkNumber === link) : rings.at(-1);
		if (ring === undefined) {
			return [];
		}
		const taken = nicKeysBeneath(
			network,
			rings.flatMap(other => (other === ring ? [] : other.addresses)),
		);
		const limitMs =
			sharedPort === undefined ? DELAY_SHARE_MAX * delayMsOf(network, ring.addresses) : Infinity;
		const port = commonPorts(design).find(name => {
			const ends = ring.addresses.map(({device}) => ({device, port: name}));
			return (
				!nicKeysBeneath(network, ends).some(nic => taken.includes(nic)) &&
				delayMsOf(network, ends) < limitMs
			);
		});
		return port === undefined
			? []
			: [
					repair({
						id: `move-link:${port}`,
						title: `Move corosync link ${ring.linkNumber} from ${ring.over} to ${networkText(network, port)}.`,
						change(draft) {
							Object.assign(linksOf(draft, network)[ring.linkNumber] ?? {}, {over: port});
						},
					}),
				];
	},
};

/** The longest one-way delay from the first of these interfaces to the others, which is `Infinity` if one is out of reach. */
function delayMsOf(network: Network, [first, ...others]: readonly PortRef[]): number {
	const delays = others.map(end => {
		const address = portOf(network, end).addresses[0]?.address ?? '';
		const path = first === undefined ? null : pathTo(network, {from: first.device, address});
		return path === null ? Infinity : pathFigures(network, path).oneWayDelayMs;
	});
	return maxOf(delays, 0);
}
