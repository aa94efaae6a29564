import type {Change} from '../_change.ts';
import {hasKnet} from './_knet.ts';
import {repair} from '../_repair.ts';
import {isVersionGuessed} from '../../../model/network/queries/guessed-version.ts';
import {set} from '../../../model/edit/spec.ts';

/** corosync 2 has no knet, and its `udpu` sends each message to every node instead of to a multicast group. */
export const unicastTransport: Change = {
	id: 'unicast-transport',
	propose: ({spec, network}) =>
		network.cluster?.transport !== 'udp' || hasKnet(spec) || isVersionGuessed(network)
			? []
			: [
					repair({
						id: 'unicast-transport',
						title:
							'Set `transport: udpu`, which needs no multicast, and restart corosync on all nodes together.',
						change: draft =>
							set(draft, {path: ['stack', 'corosync', 'totem', 'transport'], value: 'udpu'}),
					}),
				],
};
