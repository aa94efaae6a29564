import {differingTrees} from '../../checks/latency/_tree-figures.ts';
import type {RepairKind} from '../_change.ts';
import {setKeys} from '../_sections.ts';

/** Priorities are multiples of this (IEEE 802.1D-2004, 9.2.5). */
const PRIORITY_STEP = 4096;

/** Makes the bridge with the best tree the root, where equal priorities leave that to chance. */
export const rootPriority: RepairKind = ({network}) => {
	const [best] = differingTrees(network);
	if (best === undefined || best.root.priority === 0) {
		return [];
	}
	// `name` is that of a server's bridge, and is empty for a switch.
	const {device, name} = best.root;
	const priority = best.root.priority > PRIORITY_STEP ? PRIORITY_STEP : 0;
	return [
		{
			id: 'root-priority',
			title: `Give ${name === '' ? device : `${name} of ${device}`} the bridge priority ${priority}, so that it is the root of the spanning tree.`,
			change({switches, servers}) {
				setKeys(name === '' ? switches?.[device] : servers[device]?.interfaces[name], {priority});
			},
		},
	];
};
