/** The steps for each kind of storage. */
import {applyAdapters} from '../../../model/workload/storage/index.ts';
import type {StorageAdapters} from '../../../model/workload/storage/kind.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {arraysStep} from './arrays.ts';
import {cephStep} from './ceph.ts';
import {drbdStep} from './drbd.ts';
import {glusterStep} from './gluster.ts';
import {iscsiStep} from './iscsi.ts';
import {nasStep} from './nas.ts';
import {zfsPoolStep} from './replicated.ts';
import {hbaStep, nvmeStep} from './san.ts';
import {sanlockSteps} from './sanlock.ts';

const STORAGE: StorageAdapters<ExportContext, SetupStep | readonly SetupStep[]> = {
	ceph: (clusters, context) => clusters.map(ceph => cephStep(ceph, context)),
	gluster: (volumes, context) => volumes.map(volume => glusterStep(volume, context)),
	iscsi: iscsiStep,
	nvme: nvmeStep,
	hba: hbaStep,
	nas: nasStep,
	drbd: (resources, context) => resources.map(resource => drbdStep(resource, context)),
	replicated: zfsPoolStep,
};

/** These steps come before the guests are created. */
export const storageSteps = (context: ExportContext): readonly SetupStep[] => [
	arraysStep(context.network),
	...applyAdapters(context.network.workload, STORAGE, context).flat(),
	...sanlockSteps(context.network),
];
