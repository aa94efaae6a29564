import {uniq} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../../model/network/queries/lookup.ts';
import {cablesOfLinks} from '../../../model/workload/traffic/round-trips.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import type {RepairKind} from '../_change.ts';
import {withSiblings} from '../cabling/_lines.ts';
import {crossesSlowMedium} from '../../checks/latency/_slow-medium.ts';
import {loadedTrip} from './_loaded-link.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {COST_TIERS} from '../_purchase.ts';
import {hasKey} from '../_sections.ts';

/** Gives corosync a priority queue on managed switches, so that it overtakes storage traffic, which has no bandwidth limit. */
export const priorityQueue: RepairKind = ({spec, network}) => {
	const isManaged = (id: DeviceId): boolean => {
		const device = deviceOf(network, id);
		return device.kind === 'switch' && device.managed && hasKey(spec.switches, id);
	};
	const full = (loadedTrip(network)?.queues ?? []).map(({cable}) =>
		cable === null ? [] : forwardersOf(network, cable),
	);
	if (
		full.length === 0 ||
		crossesSlowMedium(network) ||
		!full.every(ends => ends.length > 0 && ends.every(isManaged))
	) {
		return [];
	}
	// The other cables of each bond are included, so that the priority holds after a failover.
	const used = [...cablesOfLinks(network)].map(({cable}) => cableOf(network, cable));
	const switches = uniq(
		withSiblings(network, used).flatMap(({id}) => forwardersOf(network, id)),
	).filter(isManaged);
	return [
		{
			id: 'priority-queue',
			title: `Set up QoS on ${formatNamesBriefly(switches)}, with a strict priority queue for corosync.`,
			...(Object.values(spec.switches ?? {}).every(
				settings => settings.corosyncPriority !== true,
			) && {
				costTierMin: COST_TIERS.feature,
				weakens: 'This needs managed switches with priority queues. Measure the effect under load.',
			}),
			change: draft => {
				for (const id of switches) {
					applySetting(draft, {path: ['switches', id, 'corosyncPriority'], value: true});
				}
			},
		},
	];
};

function forwardersOf(network: Network, cable: CableId): readonly DeviceId[] {
	const {a, b} = cableOf(network, cable);
	return [a.device, b.device].filter(id => deviceOf(network, id).kind !== 'server');
}
