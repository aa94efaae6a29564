import {copyOf, applySetting} from '../../../model/edit/spec.ts';
import {treeAt} from '../../../model/network/queries/masters.ts';
import {isOpenVswitchPort} from '../../../model/overlays/index.ts';
import type {RepairKind} from '../_change.ts';

/** With this interval, BFD notices a dead tunnel after three messages, or 0.6 s. RSTP alone needs three hellos of 2 s. */
const QUICK = {minRx: '200ms'};

export const tunnelBfd: RepairKind = ({network}) => {
	const withoutBfd = network.overlays
		.filter(overlay => isOpenVswitchPort(overlay) && overlay.bfd === null)
		.filter(({members}) => members.every(member => treeAt(network, member) === 'rstp'))
		.map(({id}) => id);
	return withoutBfd.length === 0
		? []
		: [
				{
					id: 'tunnel-bfd',
					title: `Let BFD watch ${withoutBfd.join(', ')}, so that RSTP learns of a dead tunnel within 0.6 s.`,
					costs: 'One setting of each GRE port, at both ends.',
					weakens: 'Three messages lost in a row take a tunnel out of the tree.',
					change: draft => {
						for (const id of withoutBfd) {
							applySetting(draft, {path: ['overlays', id, 'bfd'], value: copyOf(QUICK)});
						}
					},
				},
			];
};
