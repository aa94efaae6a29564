/** Lets a repair that cables servers treat an array's controllers like them. */
import {withControllersAsServers, listingControllers} from '../../../model/edit/arrays.ts';
import type {AnyRepair, RepairKind, DesignAsWritten} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';

type CablingChange = {
	readonly id: string;
	readonly propose: (design: DesignAsWritten, problem: ProblemToRepair) => readonly AnyRepair[];
};

export const withControllers = ({id, propose}: CablingChange): RepairKind => ({
	id,
	propose: (design, problem) =>
		propose({...design, spec: listingControllers(design.spec)}, problem).map(includeControllers),
});

const includeControllers = ({change, listLeaner, ...repair}: AnyRepair): AnyRepair => ({
	...repair,
	...(listLeaner && {listLeaner: () => listLeaner().map(includeControllers)}),
	change: draft => withControllersAsServers(draft, () => change(draft)),
});
