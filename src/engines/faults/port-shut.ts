import * as z from 'zod';

import {cuts} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {switchesOf} from '../../model/network/queries/lookup.ts';

export const portShut = defineFault({
	kind: 'port-shut',
	title: 'Shut port at the switch end of',
	description: 'A port of a switch is shut: both ends of its cable see the link go down.',
	accepts: ['cable'],
	unseen: OF_OUTAGE,
	params: z.strictObject({}),
	start({network, targets}) {
		const switches = new Set(switchesOf(network).map(({id}) => id));
		return targets.flatMap(({cables, selector}) =>
			cables.flatMap(cable => {
				const found = network.cables.find(({id}) => id === cable);
				if (
					found === undefined ||
					!(switches.has(found.a.device) || switches.has(found.b.device))
				) {
					throw notRealisable(
						`The cable that "${selector}" means ends at no switch, so no port can be shut.`,
						'Target a cable into a switch, or use cable-cut with "mode: no-carrier".',
					);
				}
				return cuts([cable], 'no-carrier');
			}),
		);
	},
});
