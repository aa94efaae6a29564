import {difference, minBy, uniq} from 'es-toolkit/array';
import {diskUsage, type DiskUsage, formatGiB} from '../../../model/workload/capacity.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {costOf} from '../_costs.ts';

const TEXT = {
	figures: ({server, localBytes, copyBytes, totalBytes}: DiskUsage) =>
		`Guest disks${copyBytes > 0 ? ' and replicas' : ''} need ${formatGiB(localBytes + copyBytes)} on ${server}, ` +
		`which has room for ${formatGiB(totalBytes ?? 0)}.`,
	array: (name: string, {copyBytes, totalBytes}: DiskUsage) =>
		`Guest disks need ${formatGiB(copyBytes)} on the array ${name}, which has room for ${formatGiB(totalBytes ?? 0)}.`,
	unchecked: (servers: readonly string[]) =>
		servers.length === 0 ? '' : ` Not checked, for lack of a \`disk\`: ${listed(servers)}.`,
};

export const disksFit: Check = {
	id: 'disks-fit',
	titles: {
		pass: 'Guest disks and their replicas fit',
		fail: 'A node has no room for its guest disks and replicas',
	},
	category: 'storage',
	source:
		'A ZFS replica, a DRBD node with a disk and a Gluster brick each hold a full copy of a guest’s disk.',
	gate: true,
	figures: {overfull: 'count'},
	costs: network =>
		diskUsage(network)
			.map(usage => costOf(usage.server, 'shortage', -freeBytes(usage)))
			.filter(({amount}) => amount > 0),
	judge({network}) {
		const usage = diskUsage(network);
		const stated = usage.filter(({totalBytes}) => totalBytes !== null);
		const tightest = minBy(stated, freeBytes);
		const hasOsds = ({server}: DiskUsage) =>
			network.workload.ceph?.osdHosts.some(({device}) => device === server) === true;
		const aboutOsds = usage.some(hasOsds)
			? ' The `disk` of a Ceph host is that of its OSDs, and says nothing about local disks.'
			: '';
		if (tightest === undefined) {
			return notApplicable(
				'No node that holds whole guest disks states its disk space.' + aboutOsds,
			);
		}
		const over = stated.filter(server => freeBytes(server) < 0);
		const values = {servers: stated.length, overfull: over.length};
		const arrayWith = ({server}: DiskUsage): string | undefined =>
			network.workload.arrays.find(({controllers}) => controllers.includes(server))?.name;
		const namesOf = (holders: readonly DiskUsage[]): readonly string[] =>
			uniq(holders.map(holder => arrayWith(holder) ?? holder.server));
		const array = arrayWith(tightest);
		const figures = array === undefined ? TEXT.figures(tightest) : TEXT.array(array, tightest);
		if (over.length === 0) {
			const unstated = namesOf(difference(usage, stated));
			const fits = passed(figures + TEXT.unchecked(unstated) + aboutOsds, values);
			const isComplete =
				unstated.length === 0 && network.workload.services.every(({diskBytes}) => diskBytes > 0);
			return isComplete
				? fits
				: withOutcomeTitle('Disk space is enough as far as the design states it', fits);
		}
		const remedy = `Add disk space to ${listed(namesOf(over))}. For a thin-provisioned guest, set \`disk\` to the space that it will really use.`;
		// Local disks alone are often thin-provisioned, and no failover depends on them.
		const gate = over.some(({copyBytes}) => copyBytes > 0);
		return failed({reason: figures + ' Once they fill it, writes fail.', remedy, gate}, values);
	},
};

const freeBytes = ({totalBytes, localBytes, copyBytes}: DiskUsage): number =>
	(totalBytes ?? Infinity) - localBytes - copyBytes;
