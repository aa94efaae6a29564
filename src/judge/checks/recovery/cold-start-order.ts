import {guestMachines} from '../../../model/workload/guest-machines.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {listed} from '../../../core/text.ts';
import {coldStartOutcome, coldStarts} from '../../../outcome/forecast/cold-start.ts';
import {describeQuorumLoss} from '../../../outcome/words/harm.ts';

const TEXT = {
	stuck: (missing: string | null, why: string) =>
		`After a power cut${missing === null ? '' : ` that ${missing} does not survive`}, ${why}.`,
};

export const coldStartOrder: Check = {
	id: 'cold-start-order',
	titles: {
		pass: 'Guests that the cluster depends on can start after a power cut',
		fail: 'A circular dependency blocks the start after a power cut',
	},
	category: 'recovery',
	source: 'pve-docs, pvecm, Cluster Cold Start: guests are started only once the node has quorum.',
	gate: false,
	costs: 'runs',
	judge({network, runs}) {
		const machines = guestMachines(network).map(({machine}) => machine);
		if (machines.length === 0) {
			return notApplicable('No server of the design is a guest.');
		}
		const starts = coldStarts(network, runs);
		const stuck = starts.find(({cause}) => cause === 'circular');
		if (stuck === undefined) {
			return withOutcomeTitle(
				'No circular dependency blocks the start after a power cut',
				passed(`No circular dependency keeps ${listed(machines)} from starting after a power cut.`),
			);
		}
		const {missing, seen} = stuck;
		const reason = TEXT.stuck(
			missing,
			describeQuorumLoss(network, coldStartOutcome(network, stuck)),
		);
		return failed({reason}, {}, seen?.isQuorate === false ? seen.run.evidence : 'static');
	},
};
