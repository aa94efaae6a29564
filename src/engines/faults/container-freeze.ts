import {onEachContainer} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {containersAre} from './_postconditions.ts';

export const containerFreeze = defineFault({
	kind: 'container-freeze',
	title: 'Frozen container',
	description:
		'Every process of one of your containers is stalled. Its connections stay open, and its node stays up.',
	accepts: ['container'],
	unseen: ['containers'],
	start: ({targets}) => onEachContainer(targets, 'freeze'),
	ensures: ({targets}) => containersAre(targets, 'frozen'),
});
