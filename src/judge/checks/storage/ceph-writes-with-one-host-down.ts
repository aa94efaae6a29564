import {minOf} from '../../../core/lists.ts';
import {copyLayout, findCopyShortage} from '../../../model/network/queries/ceph-copies.ts';
import {failed, passed} from '../_outcome.ts';
import type {Check} from '../check.types.ts';
import {oneOrMany} from '../../../core/text.ts';
import {describeDisruption} from '../../../outcome/words/disruption.ts';
import {findStoreLoss} from '../_store-loss.ts';
import {NO_SPREAD_CEPH} from '../_nothing-to-check.ts';

export const cephWritesWithOneHostDown: Check = {
	id: 'ceph-writes-with-one-host-down',
	titles: {
		pass: 'Ceph keeps writing with one node down',
		fail: 'Ceph cannot write safely with one node down',
	},
	category: 'storage',
	source:
		'Ceph documentation, Pools: an object with fewer than min_size copies takes no I/O. CRUSH places one copy a host by default.',
	gate: false,
	costs: 'runs',
	judge({network, runs}) {
		const {ceph} = network.workload;
		const layout = copyLayout(network);
		if (ceph === null || layout === null || ceph.osdHosts.length < 2) {
			return NO_SPREAD_CEPH;
		}
		const {osdHosts, size, minSize} = ceph;
		// `findCopyShortage` counts the remaining copies only if there are fewer than `minSize`. Requiring every copy makes it count after any loss.
		const needingAllCopies = {...layout, minSize: layout.copies, isStretched: false};
		const left = minOf(
			osdHosts.map(
				({device}) =>
					findCopyShortage(needingAllCopies, host => host !== device)?.left ?? layout.copies,
			),
		);
		const values = {hosts: osdHosts.length, size, minSize, copiesWithOneHostDown: left};
		const reason = `With one node down, ${left} of ${size} copies ${oneOrMany(left, 'is', 'are')} left, and writes need ${minSize} (min_size).`;
		const [outage] = osdHosts.flatMap(({device}) => {
			const loss = findStoreLoss({network, runs}, device, 'ceph');
			return loss && !loss.nodes ? {device, loss} : [];
		});
		if (outage !== undefined && left >= minSize) {
			const {evidence} = outage.loss;
			const text = describeDisruption(network, outage.loss);
			return failed({reason: `If ${outage.device} fails, ${text}.`}, values, evidence);
		}
		const remedy = layout.isStretched
			? 'Give each site two nodes with OSDs, and keep min_size 2.'
			: 'Use size 3 and min_size 2, with each copy on another node.';
		return left >= Math.max(2, minSize)
			? passed(reason, values)
			: failed(
					{
						reason:
							reason +
							(left < minSize
								? ' Guests hang until enough copies are back.'
								: ' The next disk failure then loses data.'),
						remedy,
					},
					values,
				);
	},
};
