/** Lets a repair that cables servers treat an array's controllers like them. */
import {withControllersAsServers, listingControllers} from '../../../model/edit/arrays.ts';
import type {AnyRepair, RepairKind} from '../_change.ts';

export const withControllers =
	(propose: RepairKind): RepairKind =>
	(design, problem) =>
		propose({...design, spec: listingControllers(design.spec)}, problem).map(includeControllers);

const includeControllers = ({change, listLeaner, ...repair}: AnyRepair): AnyRepair => ({
	...repair,
	...(listLeaner && {
		listLeaner: (isNeeded: boolean) => listLeaner(isNeeded).map(includeControllers),
	}),
	change: draft => withControllersAsServers(draft, () => change(draft)),
});
