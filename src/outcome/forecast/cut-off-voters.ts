/** Which voters a failure leaves behind a dead switch or a cut cable. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {groupBy} from '../../core/group-by.ts';
import {createUnion} from '../../model/network/compile/union.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {plugsBeneath} from '../../model/network/queries/ports-beneath.ts';
import type {Removal} from '../../model/network/queries/removal.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

type Vote = {
	readonly voters: readonly DeviceId[];
	/** The networks that the voters talk over, each with the interfaces of all its servers. */
	readonly networks: readonly (readonly PortRef[])[];
};

/**
 * Returns the running voters that are cut off from the largest part of each of their networks. It returns none unless they are
 * half of the voters or more, because only then do they explain a lost majority.
 */
export function cutOffVoters(
	network: Network,
	{voters, networks}: Vote,
	removal: Removal,
): readonly DeviceId[] {
	const isSwitch = (id: DeviceId): boolean => deviceOf(network, id).kind === 'switch';
	const isUp = ({id, a, b}: Network['cables'][number]): boolean =>
		!removal.cables.has(id) && !removal.devices.has(a.device) && !removal.devices.has(b.device);
	const islands = createUnion();
	for (const {a, b} of network.cables.filter(isUp)) {
		if (isSwitch(a.device) && isSwitch(b.device)) {
			islands.join(a.device, b.device);
		}
	}
	// Direct cables and routed networks have no switch to be behind.
	if (
		!networks.flat().every(end => plugsBeneath(network, end).every(({to}) => isSwitch(to.device)))
	) {
		return [];
	}
	const inLargestPart = networks.flatMap(ends => {
		const places = ends.flatMap(end =>
			uniq(
				plugsBeneath(network, end).flatMap(({cable, to}) =>
					isUp(cable) ? islands.find(to.device) : [],
				),
			).map(island => ({island, device: end.device})),
		);
		const [largest = [], second = []] = [...groupBy(places, ({island}) => island).values()].sort(
			(a, b) => b.length - a.length,
		);
		return largest.length > second.length ? devicesOfEnds(largest) : [];
	});
	const apart = voters.filter(
		voter => !removal.devices.has(voter) && !inLargestPart.includes(voter),
	);
	return inLargestPart.length > 0 && 2 * apart.length >= voters.length ? apart : [];
}
