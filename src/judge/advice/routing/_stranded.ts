/** Finds the guests that HA may restart on a node where their address does not work, because the hoster does not route it there. */
import type {Network} from '../../../model/network/network.types.ts';
import {lastingTieAt} from '../../../model/network/queries/guest-address.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {isRented} from '../../../model/network/queries/rented.ts';

export const findGuestsWithTiedAddress = (network: Network): readonly Guest[] =>
	network.workload.services.filter(
		guest =>
			guest.highlyAvailable &&
			guest.group.some(node => {
				const tie = lastingTieAt(network, guest, node);
				return tie?.kind === 'provider' || (tie !== null && isRented(network));
			}),
	);
