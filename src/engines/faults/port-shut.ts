import {cablesOfTargets, cuts, endsAtSwitch} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const portShut = defineFault({
	kind: 'port-shut',
	title: 'Shut port at the switch end of',
	description: 'A port of a switch is shut: both ends of its cable see the link go down.',
	accepts: ['cable'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) =>
		targets.flatMap(({cables, selector}) => {
			if (!cables.every(cable => endsAtSwitch(network, cable))) {
				throw notRealisable(
					`The cable that "${selector}" means ends at no switch, so no port can be shut.`,
					'Target a cable into a switch, or use cable-cut with "mode: no-carrier".',
				);
			}
			return cuts(cables, 'no-carrier');
		}),
	ensures: ({targets}) => cablesAreDead(cablesOfTargets(targets), 'no-carrier'),
});
