/** Lists what a failure can cost besides quorum. A subject is one such event for one store or guest, such as `storage-lost` for Ceph. */
import type {Network} from '../../../model/network/network.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';

/**
 * `storage-lost`: no server can use the store. `storage-split`: two of its copies take writes without each other.
 * `service-down`: no server can run the guest.
 */
export type WorkloadEvent = 'storage-lost' | 'storage-split' | 'service-down';

export type WorkloadSubject = {
	readonly event: WorkloadEvent;
	/** A store, such as `ceph`, `gluster:images` or `iscsi:disk`, or a guest's name. */
	readonly name: string;
};

/** Lists the stores and guests that a failure can harm, in a fixed order. */
export function listWorkloadSubjects(
	network: Pick<Network, 'workload'>,
): readonly WorkloadSubject[] {
	const stores = sharedStores(network);
	return [
		...stores.map(({name}) => ({event: 'storage-lost' as const, name})),
		...stores
			.filter(({mayDiverge}) => mayDiverge)
			.map(({name}) => ({event: 'storage-split' as const, name})),
		...network.workload.services.map(({name}) => ({event: 'service-down' as const, name})),
	];
}
