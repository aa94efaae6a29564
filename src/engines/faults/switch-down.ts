import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';

export const switchDown = defineFault({
	kind: 'switch-down',
	title: 'Power loss of the switch',
	description: 'A switch loses power; every cable at it loses its carrier.',
	accepts: ['switch'],
	unseen: OF_OUTAGE,
	start: ({targets}) => onEachDevice(targets, 'kill'),
});
