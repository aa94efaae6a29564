import {defineFault} from './_fault.ts';
import {powerCuts} from './_effects.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const nodeKill = defineFault({
	kind: 'node-kill',
	title: 'Power loss of',
	description:
		'The node loses power without a shutdown, and so does its BMC, which then confirms no fence. It boots when the fault ends.',
	accepts: ['node', 'group'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) => powerCuts(network, targets),
	ensures: ({targets}) => devicesAre(targets, 'killed'),
});
