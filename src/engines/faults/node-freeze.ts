import {defineFault} from './_fault.ts';
import {onEachDevice} from './_effects.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const nodeFreeze = defineFault({
	kind: 'node-freeze',
	title: 'Freeze of',
	description:
		'Every process hangs, as in a stalled virtual machine, and resumes when the fault ends.',
	accepts: ['node', 'group'],
	unseen: OF_OUTAGE,
	start: ({targets}) => onEachDevice(targets, 'freeze'),
	ensures: ({targets}) => devicesAre(targets, 'frozen'),
});
