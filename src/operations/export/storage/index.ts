/** The steps for each kind of storage. */
import {applyAdapters} from '../../../model/workload/storage/index.ts';
import type {StorageAdapters} from '../../../model/workload/storage/kind.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {arraySteps} from './arrays.ts';
import {cephStep} from './ceph.ts';
import {drbdStep} from './drbd.ts';
import {glusterStep} from './gluster.ts';
import {iscsiStep} from './iscsi.ts';
import {nasStep} from './nas.ts';
import {replicationStep, zfsPoolStep} from './replicated.ts';
import {hbaStep, nvmeStep} from './san.ts';
import {sanlockSteps} from './sanlock.ts';

type StorageSteps = {
	readonly beforeGuests: readonly SetupStep[];
	readonly afterGuests: readonly SetupStep[];
};

const first = (...beforeGuests: readonly SetupStep[]): StorageSteps => ({
	beforeGuests,
	afterGuests: [],
});

const STORAGE: StorageAdapters<ExportContext, StorageSteps> = {
	ceph: (clusters, context) => first(...clusters.map(ceph => cephStep(ceph, context))),
	gluster: (volumes, context) => first(...volumes.map(volume => glusterStep(volume, context))),
	iscsi: (disks, context) => first(iscsiStep(disks, context)),
	nvme: (disks, context) => first(nvmeStep(disks, context)),
	hba: (disks, context) => first(hbaStep(disks, context)),
	nas: (shares, context) => first(nasStep(shares, context)),
	drbd: (resources, context) => first(...resources.map(resource => drbdStep(resource, context))),
	replicated: (guests, context) => ({
		beforeGuests: [zfsPoolStep(guests, context)],
		afterGuests: [replicationStep(guests, context)],
	}),
};

export function storageSteps(context: ExportContext): StorageSteps {
	const kinds = applyAdapters(context.network.workload, STORAGE, context);
	return {
		beforeGuests: [
			...arraySteps(context),
			...kinds.flatMap(({beforeGuests}) => beforeGuests),
			...sanlockSteps(context),
		],
		afterGuests: kinds.flatMap(({afterGuests}) => afterGuests),
	};
}
