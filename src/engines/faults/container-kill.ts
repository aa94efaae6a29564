import {onEachContainer} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {containersAre} from './_postconditions.ts';

export const containerKill = defineFault({
	kind: 'container-kill',
	title: 'Killed container',
	description:
		'One of your containers is killed while its node stays up. It stays down until the fault ends, whatever its restart policy says.',
	accepts: ['container'],
	unseen: ['containers'],
	start: ({targets}) => onEachContainer(targets, 'kill'),
	ensures: ({targets}) => containersAre(targets, 'killed'),
});
