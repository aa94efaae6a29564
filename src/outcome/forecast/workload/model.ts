/** Compiles a network's stores and guests for the forecast, which refers to servers and networks by index. */
import {isSubsetWith, uniqWith} from 'es-toolkit/array';

import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {
	allNetworksOf,
	type Availability,
	type StorageState,
} from '../../../model/workload/storage/kind.ts';
import {type WorkloadSubject, listWorkloadSubjects} from './subjects.ts';

export type WorkloadModel = {
	readonly network: Network;
	readonly servers: ReadonlyMap<DeviceId, number>;
	readonly subjects: readonly WorkloadSubject[];
	/** The storage networks, each as the interfaces that exchange packets. Stores that use the same interfaces share an entry. */
	readonly nets: readonly (readonly StackEnd[])[];
	readonly stores: readonly StoreModel[];
};

export type StoreModel = {
	readonly name: string;
	/** The store's networks, as indexes into `nets`. */
	readonly nets: readonly number[];
	readonly availability: (state: StorageState) => Availability;
};

export function compileWorkload(
	network: Network,
	servers: WorkloadModel['servers'],
): WorkloadModel {
	const nets: (readonly StackEnd[])[] = [];
	const netOf = (ends: readonly StackEnd[]): number => {
		const distinct = uniqWith(ends, isSameEnd);
		const known = nets.findIndex(net => hasSameEnds(net, distinct));
		return known === -1 ? nets.push(distinct) - 1 : known;
	};
	const stores = sharedStores(network).map(store => ({
		name: store.name,
		nets: allNetworksOf(store).map(netOf),
		availability: store.availability(network),
	}));
	return {network, servers, subjects: listWorkloadSubjects(network), nets, stores};
}

function hasSameEnds(ends: readonly StackEnd[], other: readonly StackEnd[]): boolean {
	return ends.length === other.length && isSubsetWith(other, ends, isSameEnd);
}

function isSameEnd(end: StackEnd, other: StackEnd): boolean {
	return end.device === other.device && end.address === other.address;
}
