import {cablesOfTargets, silentCuts} from './_effects.ts';
import {defineFault} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const providerDown = defineFault({
	kind: 'provider-down',
	title: 'Outage of the provider',
	description:
		"A provider's network stops forwarding. The servers' links stay up: the outage is beyond the first hop.",
	accepts: ['provider'],
	unseen: OF_SILENT_OUTAGE,
	start: ({targets}) => silentCuts(targets),
	ensures: ({targets}) => cablesAreDead(cablesOfTargets(targets), 'silent'),
});
