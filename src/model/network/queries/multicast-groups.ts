/** Bridges that look into multicast and forget who listens. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Ring} from '../cluster.types.ts';
import type {Device, Network, PortRef, Segment} from '../network.types.ts';
import {floodBy} from './flood.ts';
import {deviceOf, hasPort, portKey, portOf} from './lookup.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {viewOf} from './view.ts';
import type {View} from './view.types.ts';
import type {Snooper} from './walk.ts';

/**
 * Where nobody asks for listeners, a switch that snoops forgets one 260 s after its last report (RFC 2236, 8.4), as does Open
 * vSwitch. Only a Linux bridge inside a server floods then (br_multicast_querier_exists). What stands for a bought switch in the
 * lab changes none of that.
 */
export function forgetsListeners(
	{kind}: Pick<Device, 'kind'>,
	{igmpSnooping, implementation}: Snooper,
): boolean {
	return igmpSnooping && (kind === 'switch' || implementation === 'openvswitch');
}

/** How long such a switch remembers a listener: the default group membership interval of RFC 2236 (2 × 125 s + 10 s). */
export const GROUP_MEMBERSHIP_MS = 260_000;

/** Whether corosync sends multicast, and a querier keeps a bridge from forgetting who listens. */
export const canLoseQuerier = memoize(
	(network: Network): boolean =>
		network.cluster?.transport === 'udp' &&
		network.segments.some(segment => {
			const bridges = bridgesOf(network, segment);
			return (
				bridges.some(({settings}) => settings.igmpQuerier) &&
				bridges.some(({device, settings}) => forgetsListeners(deviceOf(network, device), settings))
			);
		}),
);

/** Whether this port has a querier in the intact network, and is left with bridges that will forget it. */
export function hasLostQuerier(network: Network, port: PortRef, removal: Removal): boolean {
	return (
		removal !== NOTHING_REMOVED &&
		canLoseQuerier(network) &&
		forgottenIn(viewOf(network, removal))(port) &&
		!forgottenIn(viewOf(network, NOTHING_REMOVED))(port)
	);
}

const forgottenIn = memoize((view: View) =>
	memoizeByKey((port: PortRef) => lacksQuerier(view, port), portKey),
);

function lacksQuerier(view: View, port: PortRef): boolean {
	const met = {forgets: false, asks: false};
	floodBy(view, port, {
		multicast: true,
		member: 0,
		onFlood: ({device}, bridge) => {
			met.forgets ||= bridge !== null && forgetsListeners(device.device, bridge);
			met.asks ||= bridge?.igmpQuerier === true;
		},
	});
	return met.forgets && !met.asks;
}

/** Returns the bridges in the ring's broadcast domains that forget multicast listeners. There are none if a querier runs. */
export function forgetfulBridges(network: Network, ring: Ring): readonly DeviceId[] {
	const forgetful = network.segments
		.filter(({ports}) => ring.addresses.some(end => hasPort(ports, end)))
		.flatMap(segment => {
			const bridges = bridgesOf(network, segment);
			return bridges.some(({settings}) => settings.igmpQuerier) ? [] : bridges;
		})
		.filter(({device, settings}) => forgetsListeners(deviceOf(network, device), settings))
		.map(({device}) => device);
	return uniq(forgetful);
}

function bridgesOf(
	network: Network,
	{switches, ports}: Segment,
): readonly {
	readonly device: DeviceId;
	readonly settings: Snooper;
}[] {
	const inServers = ports.flatMap(port => {
		const {over} = portOf(network, port);
		return over?.kind === 'bridge' ? [{device: port.device, settings: over}] : [];
	});
	const inSwitches = switches.flatMap(id => {
		const device = deviceOf(network, id);
		return device.kind === 'switch' ? [{device: id, settings: device}] : [];
	});
	return [...inSwitches, ...inServers];
}
