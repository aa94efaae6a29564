/** Finds the bonds and floating addresses that watch only a cable's link state, and so keep using a cable that silently drops frames. */
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {BondPort} from '../../../model/network/layer2.types.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {membersInUse} from '../../../model/network/queries/bond-members.ts';
import {cableOf, lookupOf, portKey} from '../../../model/network/queries/lookup.ts';
import {plugsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {viewOf} from '../../../model/network/queries/view.ts';

export type FailoverBond = PortRef & {readonly settings: BondPort};

/** Lists the bonds that fail over from this cable to another. A broadcast bond never does, since it sends through all. */
export function listBondsOn(network: Network, cable: CableId): readonly FailoverBond[] {
	const {lookup} = viewOf(network, NOTHING_REMOVED);
	const {a, b} = cableOf(network, cable);
	return [a, b].flatMap(nic => {
		const {name = '', over} = lookup.masters.get(portKey(nic)) ?? {};
		const bond = {device: nic.device, port: name};
		const failsOver = over?.kind === 'bond' && over.mode !== 'broadcast' && over.ports.length > 1;
		return failsOver && isInUse(network, bond, nic) ? {...bond, settings: over} : [];
	});
}

function isInUse(network: Network, bond: PortRef, nic: PortRef): boolean {
	const end = lookupOf(network).ends.get(portKey(bond));
	return (
		end !== undefined &&
		membersInUse(viewOf(network, NOTHING_REMOVED), end).some(({key}) => key === portKey(nic))
	);
}

/** The cables whose lost link makes a server give up a floating address. */
export const trackedCables = memoize(
	(network: Network): ReadonlySet<CableId> =>
		new Set(
			network.workload.addresses
				.flatMap(({holders}) => holders)
				.flatMap(({device, tracked}) =>
					tracked.flatMap(port => plugsBeneath(network, {device, port})),
				)
				.map(({cable}) => cable.id),
		),
);

/** Whether the network stays as it is while this cable is silent, although it would react to a lost link. */
export const goesUnnoticed = (network: Network, cable: CableId): boolean =>
	trackedCables(network).has(cable) ||
	listBondsOn(network, cable).some(({settings}) => settings.lacpRate === null);

/** Whether a bond without LACP sends only a part of its traffic into this cable. */
export const dependsOnHash = (network: Network, cable: CableId): boolean =>
	listBondsOn(network, cable).some(
		({settings}) => settings.lacpRate === null && settings.mode !== 'active-backup',
	);
