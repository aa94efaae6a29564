/**
 * Lists everything that a failure breaks, also indirectly: a dead server's daemons, cables and tunnels are dead too. Two sets of
 * failures with the same closure are equivalent, such as a server alone and that server together with its cable.
 */
import type {CableId, DeviceId, OverlayId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {tunnelName} from '../../../model/network/queries/removal.ts';
import type {DamageParts} from '../../../outcome/forecast/damage.ts';
import {cablesOfDevices} from '../../../model/network/queries/cable-ends.ts';

/** The parts of a device that can fail by themselves. */
const DEVICE_PARTS = ['corosync', 'qdevice', 'multicastBlockedAt', 'monitors', 'glusterd'] as const;

/** Returns a key for each broken thing, such as `dead:a` or `cut:c1/aToB`. */
export function closureOf(network: Network, damage: DamageParts): ReadonlySet<string> {
	const {devices = [], cables = [], oneWayCuts = [], overlays = [], tunnels = []} = damage;
	return new Set([
		...[...devices].flatMap(device => keysOfDevice(network, device)),
		...[...cables].flatMap(bothWays),
		...[...oneWayCuts].map(([cable, direction]) => `cut:${cable}/${direction}`),
		...[...overlays].flatMap(id => keysOfOverlay(network, id)),
		...[...tunnels].map(tunnel => `tunnel:${tunnel}`),
		...DEVICE_PARTS.flatMap(part => [...(damage[part] ?? [])].map(device => `${part}:${device}`)),
		...(damage.qnetd === true ? ['qnetd'] : []),
	]);
}

function keysOfDevice(network: Network, device: DeviceId): readonly string[] {
	const {overlays, cluster} = network;
	const isAt = ({a, b}: {readonly a: DeviceId; readonly b: DeviceId}): boolean =>
		a === device || b === device;
	return [
		...['dead', ...DEVICE_PARTS].map(kind => `${kind}:${device}`),
		...(cluster?.qdevice?.device === device ? ['qnetd'] : []),
		...cablesOfDevices(network, [device]).flatMap(bothWays),
		...overlays.flatMap(({id, members, tunnels}) =>
			members.some(member => member.device === device && member.role === 'server')
				? keysOfOverlay(network, id)
				: tunnels.filter(isAt).map(tunnel => `tunnel:${tunnelName(id, tunnel)}`),
		),
	];
}

function keysOfOverlay({overlays}: Network, id: OverlayId): readonly string[] {
	const tunnels = overlays.find(overlay => overlay.id === id)?.tunnels ?? [];
	return [`overlay:${id}`, ...tunnels.map(tunnel => `tunnel:${tunnelName(id, tunnel)}`)];
}

function bothWays(cable: CableId): readonly string[] {
	return [`cut:${cable}/aToB`, `cut:${cable}/bToA`];
}
