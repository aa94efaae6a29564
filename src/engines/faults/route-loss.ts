import {defineFault} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {devicesOfTargets, twoNodesOf} from './_effects.ts';

export const routeLoss = defineFault({
	kind: 'route-loss',
	title: 'Lost route between',
	description:
		'Two servers cannot reach each other, though all cables work and both reach everyone else, as with a routing fault inside a provider’s network.',
	accepts: ['node'],
	unseen: OF_SILENT_OUTAGE,
	start: ({targets}) => [
		{
			kind: 'part',
			servers: twoNodesOf(targets, 'A route is lost between exactly two different nodes.'),
		},
	],
	ensures: ({targets}) => [
		{
			kind: 'apart',
			sides: devicesOfTargets(targets).map(server => [server]),
			networks: 'outside-tunnels',
		},
	],
});
