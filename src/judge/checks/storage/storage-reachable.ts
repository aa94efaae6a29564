import {storageGaps} from '../../../model/workload/storage-gaps.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {listMissingPathCosts, missingPathOutcome, missingPathsOf} from '../_missing-path.ts';
import type {MissingPath} from '../_missing-path.types.ts';
import {passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {figures} from '../_figures.ts';
import {NO_SHARED_STORAGE} from '../_nothing-to-check.ts';

export const storageReachable: Check = {
	id: 'storage-reachable',
	titles: {
		pass: 'Every server reaches its storage',
		fail: 'A server cannot reach its storage',
	},
	category: 'storage',
	source:
		'Ceph, Network Configuration Reference: clients talk to every monitor and OSD directly. Gluster, DRBD and shared disks need each of their paths too.',
	gate: false,
	figures: {strandedGuests: 'count'},
	costs: network => listMissingPathCosts(network, 'storage-reachable'),
	judge({network}) {
		const outcome = missingPathOutcome(network, 'storage-reachable');
		if (outcome === null) {
			return sharedStores(network).length === 0
				? NO_SHARED_STORAGE
				: passed('All servers of each storage network reach each other.');
		}
		const paths = missingPathsOf(network, 'storage-reachable');
		const values = {
			unjoinedPairs: storageGaps(network).flatMap(({pairs}) => pairs).length,
			strandedGuests: new Set(paths.flatMap(({guests}) => guests)).size,
			...figures({guestsWithoutDisk: new Set(paths.flatMap(listGuestsWithoutDisk)).size}),
		};
		return {
			...outcome,
			...(paths[0] && titleOf(paths[0])),
			values: {...values, ...outcome.values},
		};
	},
};

const listGuestsWithoutDisk = ({use, port, guests}: MissingPath) =>
	guests.filter(({server}) => use === 'storage' && (port === null || server === port.device));

/** The first screen may show nothing but the title, so it names both ends. */
function titleOf({use, port, peer}: MissingPath): {readonly title?: string} {
	const what = use === 'replication' ? 'Replicas cannot be sent' : 'Storage has no path';
	if (port !== null && peer !== undefined) {
		return {title: `${what} between ${port.device} and ${peer}`};
	}
	return use === 'replication' ? {title: what} : {};
}
