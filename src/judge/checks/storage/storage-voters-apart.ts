import {intersection} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {CANNOT_START, failed, notApplicable, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {removal} from '../../../model/network/queries/removal.ts';
import {storageOutages, joinRowTitles} from './_storage-outages.ts';
import {cutOffVoters} from '../../../outcome/forecast/cut-off-voters.ts';

export const storageVotersApart: Check = {
	id: 'storage-voters-apart',
	titles: {
		pass: 'No required failure takes half of the storage’s votes',
		fail: 'One failure takes half or more of the storage’s votes',
	},
	category: 'storage',
	source:
		'Ceph: a quorum is more than half of the monitors. Gluster documentation, Arbiter volumes: the arbiter must not be lost together with a brick.',
	gate: false,
	costs: 'rows',
	judge(input) {
		const {network} = input;
		const groups = sharedStores(network)
			.map(({voters = [], networks}) => ({voters, networks}))
			.filter(({voters}) => voters.length > 2);
		if (groups.length === 0) {
			return notApplicable('The design has no Ceph and no Gluster volume with three bricks.');
		}
		const cutsOffHalf = (id: string, devices: readonly DeviceId[]): boolean =>
			isOfKind(id, 'switch') &&
			groups.some(vote => cutOffVoters(network, vote, removal({devices})).length > 0);
		const shared = network.failureDomains
			.filter(
				({id, devices}) =>
					groups.some(({voters}) => takesHalf(devices, voters)) || cutsOffHalf(id, devices),
			)
			.map(({id}) => id);
		const outages = storageOutages(input, ({id}) => shared.includes(id));
		if (outages === null) {
			return CANNOT_START;
		}

		const reason = `Half or more of the monitors or bricks depend on ${joinRowTitles(outages.violated)}; the rest have no majority.`;
		return outages.violated.length === 0
			? passed(
					'No failure that has to be survived takes half of the monitors or bricks.' + outages.note,
				)
			: failed({
					reason,
					remedy: 'Move a monitor or the arbiter brick into a failure domain of its own.',
				});
	},
};

/** Whether at least half of the voters are lost, but not all. Losing all of them, as with the only site, is no fault of how the votes are spread. */
function takesHalf(lost: readonly DeviceId[], voters: readonly DeviceId[]): boolean {
	const count = intersection(voters, lost).length;
	return 2 * count >= voters.length && count < voters.length;
}
