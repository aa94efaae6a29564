import type {DeviceId} from '../../core/ids.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cablesOfTargets} from './_effects.ts';
import {defineFault} from './_fault.ts';
import type {Target} from './_target.types.ts';
import {OF_OUTAGE} from './_unseen.ts';

export const multicastBlock = defineFault({
	kind: 'multicast-block',
	title: 'Multicast blocked at',
	titleWithoutTarget: 'Multicast blocked everywhere',
	description:
		'Multicast frames are dropped, all others pass. Without a target, that is so everywhere. ' +
		'A cluster with the transport `udp` cannot form. ' +
		'A running one falls apart within seconds with corosync 2, and within minutes from corosync 3.1.6 on. ' +
		'At a node or an overlay it is also dropped inside the tunnels, which a block at a cable or a switch does not see.',
	accepts: ['cable', 'switch', 'provider', 'node', 'overlay'],
	unseen: OF_OUTAGE,
	start: ({network, targets}) =>
		targets.length === 0
			? network.devices.map(({id}) => ({kind: 'block-multicast', device: id}))
			: targets.flatMap(target => blocksAt(network, target)),
	ensures({network, targets}) {
		const isEverywhere = targets.length === 0;
		const cables = isEverywhere
			? network.cables.map(({id}) => id)
			: cablesOfTargets(targets.filter(({kind}) => kind !== 'overlay'));
		const isAimedAt = (overlay: string, device: DeviceId): boolean =>
			targets.some(({kind, name, devices}) =>
				kind === 'overlay' ? name === overlay : devices.includes(device),
			);
		const taps = network.overlays
			.flatMap(({id: overlay, members}) => members.map(({device}) => ({overlay, device})))
			.filter(({overlay, device}) => isEverywhere || isAimedAt(overlay, device));
		return [
			...cables.map(cable => ({kind: 'no-multicast-on-cable', cable}) as const),
			...taps.map(tap => ({kind: 'no-multicast-in-tunnel', ...tap}) as const),
		];
	},
});

function blocksAt({overlays}: Network, {kind, name, devices, cables}: Target): readonly Effect[] {
	if (kind === 'cable') {
		const settings = {blocksMulticast: true};
		return cables.map(cable => ({kind: 'impair', cable, direction: 'both', settings}));
	}
	if (kind !== 'overlay') {
		return devices.map(device => ({kind: 'block-multicast', device}));
	}
	const {members = []} = overlays.find(({id}) => id === name) ?? {};
	return members.map(({device}) => ({kind: 'block-multicast', device, overlay: name}));
}
