import {counted, oneOrMany} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {failsFor} from '../_costs.ts';
import {failed, passed} from '../_outcome.ts';
import {NO_CEPH} from '../_nothing-to-check.ts';

export const monitorsOdd: Check = {
	id: 'monitors-odd',
	titles: {
		pass: 'Ceph has an odd number of monitors, at least three',
		fail: 'Ceph needs an odd number of monitors, at least three',
	},
	category: 'storage',
	source:
		'Ceph documentation, Monitor Config Reference: a quorum is more than half of the monitors; an even number survives no more failures than one less.',
	gate: false,
	// With fewer than three monitors, Ceph stops with each of them.
	costs: ({workload: {ceph}}, {values: {mayFail}}) =>
		failsFor(ceph && mayFail === 0 ? ceph.monitors.map(({device}) => device) : []),
	judge({network}) {
		const {ceph} = network.workload;
		if (ceph === null) {
			return NO_CEPH;
		}
		const monitors = ceph.monitors.length;
		const mayFail = Math.ceil(monitors / 2) - 1;
		const values = {monitors, mayFail};
		if (monitors % 2 === 1 && monitors >= 3) {
			return passed(
				`Ceph survives the loss of ${mayFail} of ${counted(monitors, 'monitor')}.`,
				values,
			);
		}
		return failed(
			{
				reason:
					mayFail === 0
						? `Ceph has ${counted(monitors, 'monitor')}, and stops when ${oneOrMany(monitors, 'that', 'either')} fails.`
						: `With ${monitors} monitors Ceph survives the loss of ${mayFail}, no more than with ${monitors - 1}, and an even split stops Ceph.`,
				remedy: `Add ${oneOrMany(monitors, 'two monitors, each', 'a monitor')} in a failure domain of its own; a monitor needs no OSD disk.`,
			},
			values,
		);
	},
};
