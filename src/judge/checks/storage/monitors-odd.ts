import {counted, oneOrMany} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {failsFor} from '../_costs.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';

const TEXT = {
	noCeph: 'The design has no Ceph.',
	mayFail: (mayFail: number, monitors: number) =>
		`Ceph survives the loss of ${mayFail} of ${counted(monitors, 'monitor')}.`,
	tooFew: (monitors: number) =>
		`Ceph has ${counted(monitors, 'monitor')}, and stops when ${oneOrMany(monitors, 'that', 'either')} fails.`,
	even: (mayFail: number, monitors: number) =>
		`With ${monitors} monitors Ceph survives the loss of ${mayFail}, no more than with ${monitors - 1}, and an even split stops Ceph.`,
	remedy: (monitors: number) =>
		`Add ${oneOrMany(monitors, 'two monitors, each', 'a monitor')} in a failure domain of its own; a monitor needs no OSD disk.`,
};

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
	questions: [],
	harm: null,
	premises: [],
	symptoms: null,
	// With fewer than three monitors, Ceph stops with each of them.
	costs: ({workload: {ceph}}, {values: {mayFail}}) =>
		failsFor(ceph && mayFail === 0 ? ceph.monitors.map(({device}) => device) : []),
	finds: ['monitors'],
	judge({network}) {
		const {ceph} = network.workload;
		if (ceph === null) {
			return notApplicable(TEXT.noCeph);
		}
		const monitors = ceph.monitors.length;
		const mayFail = Math.ceil(monitors / 2) - 1;
		const values = {monitors, mayFail};
		if (monitors % 2 === 1 && monitors >= 3) {
			return passed('static', TEXT.mayFail(mayFail, monitors), values);
		}
		return failed(
			'static',
			{
				reason: mayFail === 0 ? TEXT.tooFew(monitors) : TEXT.even(mayFail, monitors),
				remedy: TEXT.remedy(monitors),
			},
			values,
		);
	},
};
