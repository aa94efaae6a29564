import type {RepairKind} from '../_change.ts';
import {findCrowdedNode} from '../../../model/workload/crowded-node.ts';
import {applySetting} from '../../../model/edit/spec.ts';

/** Gives the HA manager enough workers to start every guest of the fullest node. Twice as many also keep the last one from waiting long. */
export const moreWorkers: RepairKind = ({network}) => {
	const {guests = 0, servedMax = 0, workersNeeded = 0} = findCrowdedNode(network) ?? {};
	return (guests <= servedMax ? [] : [2 * workersNeeded]).map(workers => ({
		id: 'more-workers',
		title: `Let each node start ${workers} guests at once (\`max_workers\` in datacenter.cfg).`,
		weakens: 'As many migrations then run at once.',
		change: draft =>
			applySetting(draft, {path: ['traffic', 'migration', 'workers'], value: workers}),
	}));
};
