import type {Check} from '../check.types.ts';
import {costOf, failsFor} from '../_costs.ts';
import {copyLayout} from '../../../model/network/queries/ceph-copies.ts';
import {failed, passed} from '../_outcome.ts';
import {oneOrMany} from '../../../core/text.ts';
import {NO_CEPH} from '../_nothing-to-check.ts';

/** The fewest hosts that can hold three copies, of which one may be down. */
const HOSTS_MIN = 3;

const SET_POOL = '`ceph osd pool set POOL size 3` and `ceph osd pool set POOL min_size 2`';

const TEXT = {
	addPlace: (minSize: number, domain: string) =>
		`Put OSDs on at least ${minSize} ${domain}s${domain === 'host' ? ', or choose `failure_domain: osd` if one host is all you want to rely on' : ''}.`,
};

export const cephKeepsTwoCopies: Check = {
	id: 'ceph-keeps-two-copies',
	titles: {
		pass: 'Ceph keeps at least two copies',
		fail: 'Ceph may be left with too few copies',
	},
	category: 'storage',
	source:
		'Ceph documentation, Pools, min_size: what was written to one copy only is lost with that disk, and cannot be told from older copies when it comes back.',
	gate: true,
	costs(network, {values: {size, minSize}}) {
		const copies = copyLayout(network)?.copies ?? Number(size);
		return [
			...failsFor([copies < Number(minSize) ? 'every write' : 'writes to a single copy']),
			...(copies < HOSTS_MIN ? [costOf('the missing copies', 'count', HOSTS_MIN - copies)] : []),
		];
	},
	judge({network}) {
		const {ceph} = network.workload;
		if (ceph === null) {
			return NO_CEPH;
		}
		const {size, minSize} = ceph;
		const values = {size, minSize};
		const copies = copyLayout(network)?.copies ?? size;
		if (copies < minSize) {
			const domain = ceph.failureDomain === 'osd' ? 'OSD' : ceph.failureDomain;
			return failed(
				{
					reason:
						`Copies lie on different ${domain}s, and there ${oneOrMany(copies, 'is', 'are')} only ${copies} with disks: ` +
						`min_size ${minSize} is never reached, so Ceph takes no write.`,
					remedy: TEXT.addPlace(minSize, domain),
				},
				{...values, copies},
			);
		}
		return minSize > 1
			? passed(`Writes need ${minSize} of ${size} copies (min_size).`, values)
			: failed(
					{
						reason: `With size ${size} and min_size ${minSize}, Ceph keeps writing to a single copy: the next disk failure loses that data.`,
						remedy:
							ceph.osdHosts.length < HOSTS_MIN
								? `Add a third node with disks: on two nodes, min_size 2 stops all writes when either fails. Then run ${SET_POOL}.`
								: `Run ${SET_POOL}.`,
					},
					values,
				);
	},
};
