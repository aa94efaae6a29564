import {dualSuppliedBy} from '../../model/network/queries/power.ts';
import {cablesOfTargets, cuts, powerCuts} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_OUTAGE} from './_unseen.ts';
import {cablesAreDead, devicesAre} from './_postconditions.ts';

export const sharedRisk = defineFault({
	kind: 'shared-risk',
	title: 'Failure of',
	description:
		'Everything listed under a `sharedRisks` entry fails at once: servers and switches lose power, ' +
		'cables lose carrier. A feed under `power` takes the devices that have no other feed left.',
	accepts: ['shared-risk'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) => [
		...powerCuts(network, targets),
		...targets.flatMap(({selector, name}) =>
			dualSuppliedBy(network, selector).map(
				device => ({kind: 'supply', device, feed: name}) as const,
			),
		),
		...network.failureDomains
			.filter(({id}) => targets.some(({selector}) => selector === id))
			.flatMap(({cables}) => cuts(cables, 'no-carrier')),
	],
	ensures: ({network, targets}) => [
		...devicesAre(targets, 'killed'),
		...cablesAreDead(cablesOfTargets(targets), 'no-carrier'),
		...targets.flatMap(({selector}) =>
			dualSuppliedBy(network, selector).map(device => ({kind: 'one-supply', device}) as const),
		),
	],
});
