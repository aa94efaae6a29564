/** What two members need on every link of the ring, though they are alive without it. */
import type {FailureDomain, Network} from '../../model/network/network.types.ts';
import {removalOf} from '../../model/network/queries/removal.ts';
import {strangersAmong} from '../../model/network/queries/strangers.ts';
import {singleFailures} from '../impact/judging.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {workingLinks} from '../../model/network/queries/unjoined-pairs.ts';

/** What is no member itself, and takes two living members out of each other's reach on every link. */
export function sharedParts(network: Network): readonly FailureDomain[] {
	const members = memberIds(network);
	return singleFailures(network).filter(domain => {
		if (members.some(device => domain.devices.includes(device))) {
			return false;
		}
		const strangers = strangersAmong(network, removalOf([domain]));
		return [...strangers.values()].some(others => others.size > 0);
	});
}

/** Whether something may fail on one link while another carries the ring. */
export function isCoveredByAnotherLink(network: Network): boolean {
	return workingLinks(network).length > 1 && sharedParts(network).length === 0;
}
