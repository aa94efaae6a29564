import type {RepairKind} from '../_change.ts';
import {rearrange} from './_arrangement.ts';
import {listArrangements} from './_room.ts';

/** Makes the guests fit into the memory that is there: with the static scheduler, with another spread, or with node rules. */
export const placeGuests: RepairKind = ({network}, {losses}) =>
	listArrangements(network, losses)
		.filter(({sizes}) => sizes.size === 0)
		.map(arrangement => rearrange(network, arrangement));
