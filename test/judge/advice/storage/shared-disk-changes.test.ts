/** What is proposed for a shared disk follows from what the disk lacks. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import type {ProblemToRepair} from '../../../../src/judge/advice/_problems.ts';
import {sharedDisk} from '../../../../src/judge/advice/storage/shared-disk.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {networkOf} from '../../../_support/networks.ts';

type Disk = Network['workload']['sharedDisks'][number];

test('locks are proposed for a disk without protection, unless it is the fencing disk', t => {
	const text = readFileSync('topology/gallery/company-san.yaml', 'utf8');
	const [spec, network] = [specOf(text), networkOf(text)];
	const proposed = (protection: Disk['protection'], isForFencing = false) => {
		const sharedDisks = network.workload.sharedDisks
			.slice(0, 1)
			.map(disk => ({...disk, protection}));
		const fencing = {
			...network.cluster?.fencing,
			disk: isForFencing ? sharedDisks[0]?.store : null,
		};
		const changed = {
			...network,
			cluster: {...network.cluster, fencing},
			workload: {...network.workload, sharedDisks},
		} as Network;
		const flaw = {cause: 'shared-disks-protected'} as ProblemToRepair;
		return sharedDisk({spec, network: changed}, flaw).map(({id}) => id);
	};
	t.deepEqual(proposed('none'), ['shared-disk:locks']);
	t.deepEqual(proposed('cluster-lvm'), []);
	t.deepEqual(proposed('none', true), []);
});
