/** Starts the storage daemons, the virtual IPs and the users' probes, once the tunnels that they need are up. */
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import type {Lab} from '../lab.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import {applyAdapters} from '../../../model/workload/storage/index.ts';
import type {StorageAdapters} from '../../../model/workload/storage/kind.ts';
import {startAddress} from './address.ts';
import {startCeph} from './ceph.ts';
import {startGluster} from './gluster.ts';
import {makeDisks, startSharedDisks} from './shared-disks.ts';
import {startSanlock, writeLeases} from './sanlock.ts';
import {startUsers} from './users.ts';

const STORAGE: StorageAdapters<Lab, Promise<unknown>> = {
	ceph: (clusters, lab) => Promise.all(clusters.map(ceph => startCeph(lab, ceph))),
	async gluster(volumes, lab) {
		await startGluster(lab, volumes);
		const leased = leasedDisk(lab.network.workload);
		if (leased !== null && leased.volume !== null) {
			await writeLeases(lab, leased);
			await startSanlock(lab, leased);
		}
	},
	iscsi: startDisksAndLeases,
	async nas(shares, lab) {
		await makeDisks(lab, shares);
		await startSharedDisks(lab, shares);
	},
	// These need kernel modules or hardware, so the lab reports that it cannot run them.
	nvme: () => Promise.resolve(),
	hba: () => Promise.resolve(),
	drbd: () => Promise.resolve(),
	// No daemon takes part between two replications.
	replicated: () => Promise.resolve(),
};

export async function startWorkload(lab: Lab): Promise<void> {
	const {workload} = lab.network;
	await Promise.all([
		...applyAdapters(workload, STORAGE, lab),
		...workload.addresses.map(address => startAddress(lab, address)),
		startUsers(lab),
	]);
}

async function startDisksAndLeases(disks: readonly SharedDisk[], lab: Lab): Promise<void> {
	const found = leasedDisk(lab.network.workload);
	// Leases without a volume are on a shared disk. Those on a Gluster volume are started with Gluster.
	const leased = found?.volume === null ? found : null;
	await makeDisks(lab, disks);
	if (leased !== null) {
		await writeLeases(lab, leased);
	}
	await startSharedDisks(lab, disks);
	if (leased !== null) {
		await startSanlock(lab, leased);
	}
}
