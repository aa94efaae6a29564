/** The change from multicast to `udpu`. */
import {isVersionGuessed} from '../../../model/network/queries/guessed-version.ts';
import type {DesignAsWritten, Repair} from '../_change.ts';
import {changeKey} from '../_repair.ts';
import {hasKnet} from './_knet.ts';
import {usesMulticast} from '../../checks/_network.ts';

/** corosync 2 has no knet, and its `udpu` sends each message to every node instead of to a multicast group. */
export const proposeUnicast = ({spec, network}: DesignAsWritten): readonly Repair[] =>
	!usesMulticast(network) || hasKnet(spec) || isVersionGuessed(network)
		? []
		: [
				{
					id: 'unicast-transport',
					title:
						'Set `transport: udpu`, which needs no multicast, and restart corosync on all nodes together.',
					change: changeKey(['stack', 'corosync', 'totem', 'transport'], 'udpu'),
				},
			];
