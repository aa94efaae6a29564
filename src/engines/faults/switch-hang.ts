import {defineFault} from './_fault.ts';
import {cablesOfTargets, silentCuts} from './_effects.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const switchHang = defineFault({
	kind: 'switch-hang',
	title: 'Hang of the switch',
	description:
		'A switch forwards nothing any more while the links at its ports stay up: bonds that only look at links keep using it.',
	accepts: ['switch'],
	unseen: OF_SILENT_OUTAGE,
	start: ({targets}) => silentCuts(targets),
	ensures: ({targets}) => cablesAreDead(cablesOfTargets(targets), 'silent'),
});
