import type {Effect} from '../interface/effect.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {defineFault, notRealisable} from './_fault.ts';
import type {Target} from './_target.types.ts';
import {OF_OUTAGE} from './_unseen.ts';

export const multicastBlock = defineFault({
	kind: 'multicast-block',
	title: 'Multicast blocked at',
	description:
		'Multicast frames are dropped, all others pass. A cluster with the transport `udp` cannot form. ' +
		'A running one falls apart within seconds with corosync 2, and within minutes from corosync 3.1.6 on. ' +
		'At a node or an overlay it is also dropped inside the tunnels, which a block at a cable or a switch does not see.',
	accepts: ['cable', 'switch', 'provider', 'node', 'overlay'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) => targets.flatMap(target => blocksAt(network, target)),
});

function blocksAt({overlays}: Network, {kind, name, devices, cables}: Target): readonly Effect[] {
	if (kind === 'cable') {
		const settings = {blocksMulticast: true};
		return cables.map(cable => ({kind: 'impair', cable, direction: 'both', settings}));
	}
	if (kind !== 'overlay') {
		return devices.map(device => ({kind: 'block-multicast', device}));
	}
	const overlay = overlays.find(({id}) => id === name);
	if (overlay?.carriesMulticast !== true) {
		throw notRealisable(`The overlay "${name}" carries no multicast that could be blocked.`);
	}
	return overlay.members.map(({device}) => ({kind: 'block-multicast', device, overlay: name}));
}
