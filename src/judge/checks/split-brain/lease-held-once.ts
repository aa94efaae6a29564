import {counted} from '../../../core/text.ts';
import type {Check} from '../check.types.ts';
import {evidenceOf, failed, passed, unknown} from '../_outcome.ts';
import {tellsHolders} from '../../../engines/interface/guest-spans.ts';
import {NO_LEASES} from '../_nothing-to-check.ts';
import {findUsedLeases} from '../_network.ts';
import {judgeGuestOverlaps} from './_guests-twice.ts';

const TEXT = {
	remedy: 'Run wdmd with a hardware watchdog on every node that takes leases.',
};

export const leaseHeldOnce: Check = {
	id: 'lease-held-once',
	titles: {
		pass: 'Leases keep each guest on one node',
		fail: 'A leased guest can run on two nodes',
	},
	category: 'split-brain',
	source:
		'sanlock, src/timeouts.h: a lease moves after eight operations and the watchdog’s 60 s, ' +
		'because by then the watchdog has reset its owner. Without a watchdog nothing has.',
	gate: true,
	costs: 'runs',
	judge({network, runs}) {
		const leased = findUsedLeases(network);
		if (leased === null) {
			return NO_LEASES;
		}
		const seen = runs.filter(run => tellsHolders(run, 'lease'));
		const shown = judgeGuestOverlaps({network, runs: seen}, 'lease', TEXT.remedy);
		if (shown !== null) {
			return shown;
		}
		if (!leased.watchdog) {
			return failed({
				reason:
					'No watchdog stops a node whose guests hang on the disk, so another node takes their leases while they still run.',
				remedy: TEXT.remedy,
			});
		}
		return seen.length === 0
			? unknown('By its timers a lease has one holder at a time, but no scenario tested it.')
			: passed(
					`No guest ran twice in ${counted(seen.length, 'scenario')}.`,
					{
						twice: 0,
						scenarios: seen.length,
					},
					evidenceOf(seen),
				);
	},
};
