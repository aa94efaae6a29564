import {onEachDevice} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const switchDown = defineFault({
	kind: 'switch-down',
	title: 'Power loss of the switch',
	description: 'A switch loses power; every cable at it loses its carrier.',
	accepts: ['switch'],
	unseen: OF_OUTAGE,
	start: ({targets}) => onEachDevice(targets, 'kill'),
	ensures: ({targets}) => devicesAre(targets, 'killed'),
});
