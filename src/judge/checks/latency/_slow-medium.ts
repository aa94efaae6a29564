import type {Network} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {slowMediumOf} from './_distance-advice.ts';
import {cablesOfRings} from '../_network.ts';

/** Whether the link in use crosses a radio or a power line. That medium is then the cause, and no limit or priority makes it fast. */
export const crossesSlowMedium = (network: Network): boolean =>
	cablesOfRings(network, linksInUse(network)).some(
		id => slowMediumOf(network, cableOf(network, id)) !== undefined,
	);
