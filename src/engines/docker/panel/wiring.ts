/** Creates the lab's cables in the patch panel, and plugs them into the containers. */
import {isIpv6} from '../../../core/address-family.ts';
import {bug} from '../../../core/errors.ts';
import type {Cable, PortRef} from '../../../model/network/network.types.ts';
import {uplinksOfOneNic} from '../../../model/network/queries/shared-queues.ts';
import {skipsQueue} from '../../../model/workload/traffic/channels.ts';
import {type CableState, effectiveCable, type WireState} from '../../interface/effective.ts';
import {type Lab, labNodeOf} from '../lab.ts';
import {scaledOrder, scaledWire} from '../traffic/scale.ts';
import type {PanelEnd, PanelSettings} from './panel.types.ts';

/** The panel's words for a direction's state; a field that is not given stays as it is in the panel. */
function panelSettings({
	oneWayDelayMs,
	jitterMs,
	...same
}: Partial<WireState>): Partial<PanelSettings> {
	return {
		...same,
		...(oneWayDelayMs !== undefined && {oneWayDelayUs: microseconds(oneWayDelayMs)}),
		...(jitterMs !== undefined && {jitterUs: microseconds(jitterMs)}),
	};
}

/** The longest delay that the panel takes. A full queue in front of a very slow cable can exceed it. */
const DELAY_MS_MAX = 60_000;

function microseconds(ms: number): number {
	return Math.round(Math.min(ms, DELAY_MS_MAX) * 1000);
}

/** Puts the cable into the panel and plugs its ends; an end whose device is down stays open until it boots. */
export async function addPanelCable(lab: Lab, cable: Cable): Promise<void> {
	await lab.panel.addCable(cable.id);
	await setCable(lab, cable, effectiveCable(lab.network, cable, lab.active()));
	await Promise.all([plugEnd(lab, cable, 'a'), plugEnd(lab, cable, 'b')]);
}

/** Each uplink is a cable of its own in the panel, but those of one NIC have to wait in one queue. */
export async function shareNicQueues({network, panel}: Lab): Promise<void> {
	for (const [owner, ...others] of network.devices.flatMap(device =>
		uplinksOfOneNic(network, device),
	)) {
		if (owner !== undefined) {
			await Promise.all(
				others.map(({cable, direction}) =>
					panel.shareQueues(cable.id, owner.cable.id, direction !== owner.direction),
				),
			);
		}
	}
}

/** Plugs one end of the cable into its device, unless that is down. */
export async function plugEnd(lab: Lab, cable: Cable, end: PanelEnd): Promise<void> {
	const ref = cable[end];
	const {pid} = labNodeOf(lab, ref.device);
	if (pid === null) {
		return;
	}
	const {name, mac, mtuBytes, addresses} = portOf(lab, ref);
	// A routing protocol speaks IPv6 from the link-local address.
	const routes = lab.network.routing?.servers.some(
		({device, address, ports}) => device === ref.device && ports.includes(name) && isIpv6(address),
	);
	const ipv6 = routes === true || addresses.some(({family}) => family === 6);
	await lab.panel.plug(cable.id, end, {pid, interface: name, mac, mtuBytes, ipv6});
}

/** Sets every cable to what the active effects and the lab's scale say. */
export async function setAllCables(lab: Lab): Promise<void> {
	const {network} = lab;
	await Promise.all(
		network.cables.map(cable => setCable(lab, cable, effectiveCable(network, cable, lab.active()))),
	);
}

export async function setCable(lab: Lab, cable: Cable, state: CableState): Promise<void> {
	const {carrier} = state;
	await Promise.all(
		(['aToB', 'bToA'] as const).map(direction =>
			lab.panel.set(
				cable.id,
				{
					...panelSettings(scaledWire(state[direction], cable.id, lab.traffic.scale)),
					...scaledOrder(lab.traffic.scale),
					prioritisesCorosync: skipsQueue(lab.network, cable, direction),
					...stormLimits(lab, direction === 'aToB' ? cable.b : cable.a),
					cut: state[direction].cut,
					carrier,
				},
				{direction},
			),
		),
	);
}

/** Emulates storm control on the cable, because neither Linux bridges nor Open vSwitch have it. */
function stormLimits(lab: Lab, {device: id}: PortRef): Partial<PanelSettings> {
	const {device} = labNodeOf(lab, id);
	if (device.kind !== 'switch' || device.stormControl === null) {
		return {};
	}
	const {broadcastPacketsPerSecond, multicastPacketsPerSecond} = device.stormControl;
	return {
		broadcastLimitPps: broadcastPacketsPerSecond,
		multicastLimitPps: multicastPacketsPerSecond,
	};
}

function portOf(lab: Lab, {device, port}: PortRef) {
	return (
		labNodeOf(lab, device).device.ports.find(({name}) => name === port) ??
		bug(`The device ${device} has no port ${port}`)
	);
}
