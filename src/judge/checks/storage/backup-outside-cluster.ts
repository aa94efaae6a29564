import {memberIds} from '../../../model/network/queries/lookup.ts';
import {guestMachines} from '../../../model/workload/guest-machines.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {backupServerOf} from '../_network.ts';

export const backupOutsideCluster: Check = {
	id: 'backup-outside-cluster',
	titles: {
		pass: 'Backups do not go to a guest of the cluster',
		fail: 'Backups go to one of the cluster’s own guests',
	},
	category: 'storage',
	source:
		'A restore needs the backup server, and a guest starts only on a working node with quorum. A backup also freezes or stops the guest that it reads.',
	gate: false,
	costs: 'whole',
	judge({network}) {
		const target = backupServerOf(network);
		if (target === undefined) {
			return notApplicable('The design has no backup.');
		}
		const guest = guestMachines(network).find(
			({machine, server}) => machine === target && memberIds(network).includes(server),
		);
		return guest === undefined
			? passed(`Backups go to ${target}, which is no guest of the cluster.`)
			: failed({
					reason:
						`Backups go to ${target}, which is itself a guest on ${guest.server}. ` +
						`They are unavailable when the cluster is down, and a job that backs up ${target} can hang on its own target.`,
					remedy: `Back up to a server outside the cluster. Until then, leave ${target} out of the job and copy its backups elsewhere.`,
				});
	},
};
