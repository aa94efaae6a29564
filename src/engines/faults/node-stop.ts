import {defineFault} from './_fault.ts';
import {onEachDevice} from './_effects.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const nodeStop = defineFault({
	kind: 'node-stop',
	title: 'Orderly shutdown of',
	description: 'The node shuts down cleanly. It boots when the fault ends.',
	accepts: ['node', 'group'],
	unseen: [...OF_OUTAGE, 'migration-data'],
	start: ({targets}) => onEachDevice(targets, 'stop'),
	ensures: ({targets}) => devicesAre(targets, 'stopped'),
});
