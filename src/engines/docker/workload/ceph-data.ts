/**
 * The lab's OSDs live in memory, so each comes back empty, and recovers from the others. If no copy of an object is left, the pool would block for
 * good, where real disks would have kept it. So it is then made again, as soon as enough OSDs run to serve it.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {findCopyShortage, hasEveryObject} from '../../../model/network/queries/ceph-copies.ts';
import type {CephPool} from '../../../model/network/queries/ceph-pool.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {labNodeOf, type Lab, type LabNode} from '../lab.ts';

export type PoolData = {
	readonly onOsdStart: () => void;
	readonly onOsdEnd: (host: DeviceId) => void;
	/** Notes that a client's writes complete while the OSDs of these hosts are up. Until then an OSD that runs may still be empty. */
	readonly onWrites: (hosts: readonly DeviceId[]) => void;
};

/** Makes the pool anew from this node, once so many OSDs are up. It returns whether the monitors did so. */
type MakePool = (node: LabNode, osdCount: number) => Promise<boolean>;

const RETRY_MS = 1000;

export function followPoolData(lab: Lab, {layout, osds}: CephPool, makePool: MakePool): PoolData {
	const filled = new Set<DeviceId>();
	const runs = (host: DeviceId): boolean => labNodeOf(lab, host).running.has('ceph-osd');
	let [losses, repairedLosses, isRepairing] = [0, 0, false];
	const needsRepair = (): boolean =>
		repairedLosses < losses && findCopyShortage(layout, runs) === null;
	// A fault may keep the monitors from a quorum, or cut off the node that asks them. So each attempt comes from another.
	const repair = async (): Promise<void> => {
		isRepairing = true;
		for (let attempt = 0; needsRepair(); attempt += 1) {
			const [hosts, known] = [devicesOfEnds(osds).filter(runs), losses];
			const host = hosts[attempt % hosts.length];
			if (host !== undefined && (await makePool(labNodeOf(lab, host), hosts.length))) {
				repairedLosses = known;
			} else {
				await lab.journal.pass(RETRY_MS);
			}
		}
		isRepairing = false;
	};
	return {
		onOsdStart: () => {
			if (!isRepairing) {
				repair().catch(lab.journal.fail);
			}
		},
		onOsdEnd: host => {
			filled.delete(host);
			if (!hasEveryObject(layout, other => filled.has(other))) {
				losses += 1;
			}
		},
		onWrites: hosts => hosts.filter(runs).forEach(host => filled.add(host)),
	};
}
