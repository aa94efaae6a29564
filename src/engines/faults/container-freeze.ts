import {onEachContainer} from './_effects.ts';
import {defineFault} from './_fault.ts';

export const containerFreeze = defineFault({
	kind: 'container-freeze',
	title: 'Frozen container',
	description:
		'Every process of one of your containers is stalled. Its connections stay open, and its node stays up.',
	accepts: ['container'],
	unseen: ['containers'],
	start: ({targets}) => onEachContainer(targets, 'freeze'),
});
