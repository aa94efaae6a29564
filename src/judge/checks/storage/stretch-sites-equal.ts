import {formatBytes} from '../../../core/quantity-text.ts';
import {counted} from '../../../core/text.ts';
import {
	type StretchSite,
	cephStretchSites,
} from '../../../model/workload/storage/_ceph-capacity.ts';
import type {Check} from '../check.types.ts';
import {costOf} from '../_costs.ts';
import {failed, passed, withOutcomeTitle} from '../_outcome.ts';
import {NOT_STRETCHED} from '../_nothing-to-check.ts';

const TEXT = {
	sizes: (sites: readonly StretchSite[]) =>
		`Ceph has ${sites.map(({site, diskBytes}) => `${formatBytes(diskBytes ?? 0)} at ${site}`).join(' and ')}.`,
	counts: (sites: readonly StretchSite[]) =>
		`Ceph has ${sites.map(({site, osds}) => `${counted(osds, 'OSD')} at ${site}`).join(' and ')}, of sizes that the design does not give.`,
	refused: 'It refuses stretch mode unless both sites have the same CRUSH weight.',
	refusedByReef:
		'Ceph Reef refuses stretch mode unless both sites have the same CRUSH weight; Tentacle allows a tenth more.',
};

/** The default of mon_stretch_max_bucket_weight_delta in Tentacle. */
const DIFFERENCE_RATIO_MAX = 0.1;

/** The tolerance for the rounding of sizes in a design. */
const ROUNDING_RATIO = 0.001;

export const stretchSitesEqual: Check = {
	id: 'stretch-sites-equal',
	titles: {
		pass: 'Both sites of the stretch cluster are equally large',
		fail: 'Ceph’s stretch mode needs sites of equal size',
	},
	category: 'storage',
	source:
		'Ceph, src/mon/OSDMonitor.cc, try_enable_stretch_mode: Reef refuses sites of different weights, and Tentacle a difference of more than 10 %.',
	gate: true,
	costs: network => [
		costOf('the gap between the sites', 'size', weigh(cephStretchSites(network)).differenceRatio),
	],
	judge({network}) {
		const sites = cephStretchSites(network);
		if (sites.length === 0) {
			return NOT_STRETCHED;
		}
		const {isSized, differenceRatio} = weigh(sites);
		const figures = isSized ? TEXT.sizes(sites) : TEXT.counts(sites);
		if (differenceRatio <= ROUNDING_RATIO) {
			return isSized
				? passed(figures)
				: withOutcomeTitle(
						'Both sites of the stretch cluster have the same number of OSDs',
						passed(figures),
					);
		}
		const isAlwaysRefused = differenceRatio > DIFFERENCE_RATIO_MAX;
		const reason = `${figures} ${isAlwaysRefused ? TEXT.refused : TEXT.refusedByReef}`;
		return failed({
			reason,
			remedy: 'Give both sites the same disk space, and write it as `resources.disk` of each node.',
			gate: isSized && isAlwaysRefused,
		});
	},
};

/** Compares the sites by their disk space, or by their number of OSDs if a size is missing. */
function weigh(sites: readonly StretchSite[]) {
	const sizes = sites.flatMap(({diskBytes}) => diskBytes ?? []);
	const isSized = sizes.length === sites.length;
	const weights = isSized ? sizes : sites.map(({osds}) => osds);
	return {isSized, differenceRatio: Math.max(...weights) / Math.min(...weights) - 1};
}
