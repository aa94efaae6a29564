/** Lets a repair that cables servers treat an array's controllers like them. */
import {withControllersAsServers, listingControllers} from '../../../model/edit/arrays.ts';
import type {Change} from '../_change.ts';

export const withControllers = ({id, propose}: Change): Change => ({
	id,
	propose(design, problem) {
		return propose({...design, spec: listingControllers(design.spec)}, problem).map(proposal => ({
			...proposal,
			change: draft => withControllersAsServers(draft, () => proposal.change(draft)),
		}));
	},
});
