import {powerCuts} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {devicesAre} from './_postconditions.ts';

export const siteDown = defineFault({
	kind: 'site-down',
	title: 'Power loss of the site',
	description: 'Every server, switch and router at a site loses power at once.',
	accepts: ['site'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) => powerCuts(network, targets),
	ensures: ({targets}) => devicesAre(targets, 'killed'),
});
