import {joined} from '../../../core/text.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import {forgetfulBridges} from '../../../model/network/queries/multicast-groups.ts';
import type {RepairKind} from '../_change.ts';

/**
 * Turns the IGMP querier on. Without queries, Open vSwitch forgets a multicast group's listeners after 260 s, and corosync's next membership
 * does not form.
 */
export const igmpQuerier: RepairKind = ({spec, network}) => {
	const {transport, rings = []} = network.cluster ?? {};
	const forgetful = new Set<string>(rings.flatMap(ring => forgetfulBridges(network, ring)));
	const withoutQuerier = Object.keys(spec.switches ?? {}).filter(id => forgetful.has(id));
	return transport !== 'udp' || withoutQuerier.length === 0
		? []
		: [
				{
					id: 'igmp-querier',
					title: `Switch the IGMP querier on at ${joined(withoutQuerier)}.`,
					costs: 'One setting at each switch.',
					change: draft => {
						for (const id of withoutQuerier) {
							applySetting(draft, {path: ['switches', id, 'igmpQuerier'], value: true});
						}
					},
				},
			];
};
