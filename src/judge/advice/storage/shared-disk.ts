import {writtenDisks} from '../../../model/design/storage.ts';
import type {RepairKind} from '../_change.ts';
import {DATA_MOVES} from './_data-move.ts';
import {formatNamesBriefly} from '../_repair.ts';

/** Puts cluster locks on a disk that several servers write to, or lets a disk's requests wait for a path instead of failing. */
export const sharedDisk: RepairKind = ({network}, {cause}) => {
	const needsLocks = cause === 'shared-disks-protected';
	// NVMe has no multipath.conf, and its requests wait for ten minutes.
	const disks = network.workload.sharedDisks.filter(({store, protection, multipath, initiator}) =>
		needsLocks
			? protection === 'none' && network.cluster?.fencing?.disk !== store
			: multipath !== null && multipath.noPathWaitMs !== null && initiator !== 'nvme-tcp',
	);
	const names = disks.map(({name}) => name);
	if (names.length === 0 || (needsLocks && network.cluster === null)) {
		return [];
	}
	return [
		{
			id: needsLocks ? 'shared-disk:locks' : 'shared-disk:queue',
			title: needsLocks
				? `Put LVM with cluster locks on ${formatNamesBriefly(names)}.`
				: `Set \`no_path_retry queue\` for ${formatNamesBriefly(names)} in multipath.conf.`,
			weakens: needsLocks ? `A new volume group erases the disk. ${DATA_MOVES}` : null,
			change(draft) {
				for (const {kind, name, disk} of writtenDisks(draft)) {
					const multipath = {...('multipath' in disk && disk.multipath), no_path_retry: 'queue'};
					if (disks.some(({store}) => store === `${kind}:${name}`)) {
						Object.assign(disk, needsLocks ? {protection: 'cluster-lvm'} : {multipath});
					}
				}
			},
		},
	];
};
