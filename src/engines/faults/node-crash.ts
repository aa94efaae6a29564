import {defineFault} from './_fault.ts';
import {onEachDevice} from './_effects.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const nodeCrash = defineFault({
	kind: 'node-crash',
	title: 'Crash of',
	description:
		'The node stops at once, as in `node-kill`, but its BMC keeps its power and can confirm a fence. It boots when the fault ends.',
	accepts: ['node', 'group'],
	unseen: OF_OUTAGE,
	start: ({targets}) => onEachDevice(targets, 'kill'),
	ensures: ({targets}) => devicesAre(targets, 'killed'),
});
