import {counted, listed} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {isFenceOnlyDisk} from '../../../model/network/queries/fencing.ts';
import {failsFor} from '../_costs.ts';
import type {Network} from '../../../model/network/network.types.ts';

const TEXT = {
	open: (disks: readonly string[]) =>
		`Nothing stops two nodes from writing to the same blocks: ${listed(disks)}.`,
};

export const sharedDisksProtected: Check = {
	id: 'shared-disks-protected',
	titles: {
		pass: 'Shared disks are protected against two writers',
		fail: 'Nodes can overwrite each other on a shared disk',
	},
	category: 'storage',
	source:
		'lvmlockd(8): without locks, commands of two hosts on one volume group corrupt it. ' +
		'A file system that is no cluster file system, mounted twice, is destroyed.',
	gate: true,
	figures: {unprotected: 'count'},
	costs: network =>
		failsFor(
			listSharedDisks(network)
				.filter(({protection}) => protection === 'none')
				.map(({store}) => store),
		),
	judge({network}) {
		const shared = listSharedDisks(network);
		if (shared.length === 0) {
			return notApplicable('No disk is used by more than one node.');
		}
		const open = shared.filter(({protection}) => protection === 'none');
		const values = {sharedDisks: shared.length, unprotected: open.length};
		return open.length === 0
			? passed(
					`On ${counted(shared.length, 'shared disk')}, locks, a file server or a single user keep two nodes from writing to the same blocks.`,
					values,
				)
			: failed(
					{
						reason: TEXT.open(
							open.map(
								({name, initiators}) =>
									`disk ${name} on ${listed(initiators.map(({device}) => device))}`,
							),
						),
						remedy:
							'Add locking (lvmlockd with the cluster, or sanlock leases), or let the target admit one node only.',
					},
					values,
				);
	},
};

const listSharedDisks = (network: Network) =>
	network.workload.sharedDisks.filter(
		({store, initiators}) => initiators.length > 1 && !isFenceOnlyDisk(network, store),
	);
