/** Lists the parts of the workload that neither engine runs. Results about them are forecasts. */
import {whyNoOsds} from '../../model/network/queries/ceph-pool.ts';
import {leasedDisk} from '../../model/network/queries/leases.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Lack} from './engine.types.ts';

const REMEDY = 'Checks about it rest on the design, not on observation.';

export function listUnsupportedWorkload(network: Network): readonly Lack[] {
	const {workload} = network;
	const {sanlock} = workload;
	const part = (what: string, why: string): Lack => ({what, why, remedy: REMEDY, isPartial: true});
	const why = whyNoOsds(network);
	return [
		...(why === null ? [] : [part('Ceph’s OSDs', why)]),
		...(sanlock === null || leasedDisk(workload) !== null
			? []
			: [
					part(
						'sanlock’s leases',
						'the simulator and the lab run sanlock only on a shared disk, or on a Gluster volume that all its hosts mount.',
					),
				]),
	];
}
