/** Who still exchanges packets with whom under some effects, once bonds, routes and tunnels have found every other way. */
import {difference, isSubset} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {memoizeByKey} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds, portOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {NOTHING_REMOVED, removal, tunnelName} from '../../../model/network/queries/removal.ts';
import {listCutCables, listPoweredOffDevices} from '../../interface/effect-lists.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {deviceAddressesOf, droppedAddresses, partedPeers} from '../../interface/effective.ts';
import {pluggedNetwork} from '../../interface/plugged.ts';
import type {Networks, ServerPair} from '../../interface/postcondition.types.ts';

/** Returns a function that lists the addresses of the second server to which the first one's packets get. */
export function contactUnder(designed: Network, effects: readonly Effect[]) {
	const network = pluggedNetwork(designed, effects);
	const dropped = memoizeByKey((device: DeviceId) => droppedAddresses(network, device, effects));
	const isParted = ([from, to]: ServerPair): boolean => partedPeers(from, effects).includes(to);
	const deadTunnels = network.overlays.flatMap(overlay =>
		overlay.tunnels
			.filter(
				({a, b}) =>
					isParted([a, b]) ||
					overlay.members.some(
						({device, underlayAddress}) => device === b && dropped(a).includes(underlayAddress),
					),
			)
			.map(tunnel => tunnelName(overlay.id, tunnel)),
	);
	const gone =
		effects.length === 0
			? NOTHING_REMOVED
			: removal({
					devices: listPoweredOffDevices(effects),
					cables: listCutCables(effects),
					tunnels: deadTunnels,
				});
	return (pair: ServerPair, networks: Networks): readonly string[] => {
		const [from] = pair;
		return difference(addressesOf(network, pair, networks), dropped(from)).filter(address => {
			const path = pathTo(network, {from, address}, gone);
			if (path === null) {
				return false;
			}
			const isTunnelled = portOf(network, path.fromPort).overlay !== null;
			return isTunnelled ? networks !== 'outside-tunnels' : !isParted(pair);
		});
	};
}

function addressesOf(network: Network, pair: ServerPair, networks: Networks): readonly string[] {
	const [from, to] = pair;
	if (networks === 'corosync' && isSubset(memberIds(network), pair)) {
		const ends = network.cluster?.rings.flatMap(({addresses}) => addresses) ?? [];
		return ends.filter(({device}) => device === to).map(({address}) => address);
	}
	// Two servers may have the same address, each on a bridge of its own.
	return difference(deviceAddressesOf(network, to), deviceAddressesOf(network, from));
}
