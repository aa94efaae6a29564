import {defineFault, notRealisable} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesOfTargets, endsAtSwitch, silentCuts} from './_effects.ts';
import {cablesAreDead} from './_postconditions.ts';

export const wrongVlan = defineFault({
	kind: 'wrong-vlan',
	title: 'Wrong VLAN at the switch end of',
	description:
		'A port of a switch is put into a VLAN where nobody else is. The link stays up, and only the frames of LACP and the spanning tree pass, ' +
		'so no bond or bridge fails over. An ARP monitor, or a switch that suspends such a port, may do better than the run shows.',
	accepts: ['cable'],
	unseen: OF_SILENT_OUTAGE,
	start({network, targets}) {
		for (const {cables, selector} of targets) {
			if (!cables.some(cable => endsAtSwitch(network, cable))) {
				throw notRealisable(
					`The cable that "${selector}" means ends at no switch, so it has no VLAN to be wrong.`,
					'Aim at a cable into a switch.',
				);
			}
		}
		return silentCuts(targets).map(cut => ({...cut, passesLinkLocal: true}));
	},
	ensures: ({targets}) => cablesAreDead(cablesOfTargets(targets), 'silent'),
});
