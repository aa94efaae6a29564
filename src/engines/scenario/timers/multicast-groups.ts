/** Without its querier, a snooping switch forgets the members. The ring notices that at its next message. */
import {
	canLoseQuerier,
	GROUP_MEMBERSHIP_MS,
	hasLostQuerier,
} from '../../../model/network/queries/multicast-groups.ts';
import {multicastHearers} from '../../../model/network/queries/reach.ts';
import {MESSAGE_INTERVAL_MS} from '../../interface/ring-traffic.ts';
import {byDamage, removalByDamage} from './damage.ts';
import type {Countdown, Timer} from './timer.types.ts';

export const multicastGroupTimer: Timer = network => {
	if (!canLoseQuerier(network)) {
		return null;
	}
	return byDamage(damage => {
		const removal = removalByDamage(damage);
		return (network.cluster?.rings ?? []).flatMap(ring =>
			ring.addresses
				.filter(end => hasLostQuerier(network, end, removal))
				.filter(({device: from}) => multicastHearers(network, {ring, from}, removal).size > 0)
				.map(({device, port}): Countdown => [
					`${device}.${port} hears no querier`,
					GROUP_MEMBERSHIP_MS + MESSAGE_INTERVAL_MS,
				]),
		);
	});
};
