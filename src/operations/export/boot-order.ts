/** The drop-ins that let daemons start at boot although their address is on an interface that another unit has yet to make. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network, Overlay, PortRef} from '../../model/network/network.types.ts';
import {memberIds, overlayOf, portOf} from '../../model/network/queries/lookup.ts';
import {overlayMemberOf} from '../../model/overlays/_common.ts';
import {overlayKindOf} from '../../model/overlays/index.ts';
import {fileText, when} from '../procedures/blocks.ts';
import type {ServerFile} from './export.types.ts';
import {linkEndsOf} from '../procedures/servers.ts';

/** How long corosync waits at boot for a tunnel whose peer may be down. */
const WAIT_SECONDS = 60;

/** Debian's ifupdown2 is not ordered before network-online.target, so that target can be reached before a bond or a bridge exists. */
const AFTER_IFUPDOWN = 'After=networking.service';

/** The lines of a unit's sections `[Unit]` and `[Service]`. */
type DropIn = {
	readonly name: string;
	readonly unit: readonly string[];
	readonly service?: readonly string[];
};

export function bootOrderFiles(network: Network, device: DeviceId): readonly ServerFile[] {
	const overlays = network.overlays.filter(
		overlay => isMadeLate(overlay) && overlay.members.some(member => member.device === device),
	);
	const dropIns = [
		...overlays.flatMap(afterNetwork),
		...when(memberIds(network).includes(device), corosync(network, device, overlays)),
		...ceph(network, device),
	];
	return dropIns
		.filter(({unit, service = []}) => unit.length + service.length > 0)
		.map(({name, unit, service = []}) => ({
			device,
			path: `/etc/systemd/system/${name}.service.d/tunnels.conf`,
			set: 'tunnels',
			text: fileText([
				...when(unit.length > 0, '[Unit]', ...unit),
				...when(service.length > 0, '[Service]', ...service),
			]),
		}));
}

/** Whether a daemon makes the tunnel's interface, after the network is up. */
const isMadeLate = (overlay: Overlay): boolean => overlayKindOf(overlay).stanza === undefined;

/** Returns the tunnel whose daemon makes this interface, if there is one. */
function makersOf(network: Network, at: PortRef): readonly Overlay[] {
	const {overlay} = portOf(network, at);
	return overlay === null ? [] : [overlayOf(network, overlay)].filter(isMadeLate);
}

/** An OpenVPN client has no interface until its server answers, and a daemon that listens there cannot start either. */
function waitsForPeer(network: Network, at: PortRef): boolean {
	return makersOf(network, at).some(overlay => {
		const {role, underlayPort} = overlayMemberOf(overlay, at.device);
		return role === 'client' || waitsForPeer(network, {device: at.device, port: underlayPort});
	});
}

function after(overlays: readonly Overlay[]): readonly string[] {
	const units = new Set(
		overlays.flatMap(overlay => overlayKindOf(overlay).packaged?.units?.(overlay.id) ?? []),
	);
	return when(units.size > 0, `After=${[...units].map(unit => `${unit}.service`).join(' ')}`);
}

const afterNetwork = (overlay: Overlay): readonly DropIn[] =>
	(overlayKindOf(overlay).packaged?.earlyUnits?.(overlay.id) ?? []).map(name => ({
		name,
		unit: ['Wants=network-online.target', 'After=network-online.target', AFTER_IFUPDOWN],
	}));

/**
 * kronosnet binds to an address that does not exist yet (transport_common.c, IP_FREEBIND), and uses its other links
 * meanwhile. The older transports need their address, and a tunnel's unit is active before that exists.
 */
function corosync(network: Network, device: DeviceId, overlays: readonly Overlay[]): DropIn {
	const waits = (network.cluster?.transport === 'knet' ? [] : linkEndsOf(network))
		.filter(end => end.device === device && makersOf(network, end).length > 0)
		.map(
			({address}) =>
				`ExecStartPre=-/usr/bin/timeout ${WAIT_SECONDS} sh -c 'until ip -o address | grep -qF " ${address}/"; do sleep 1; done'`,
		);
	return {name: 'corosync', unit: after(overlays), service: waits};
}

/**
 * Ceph's daemons exit without their address, and their units allow only three to five starts in 30 minutes. Waiting for the
 * address instead would hold up the boot, because they start before remote-fs-pre.target.
 */
function ceph(network: Network, device: DeviceId): readonly DropIn[] {
	const {
		monitors = [],
		osdHosts = [],
		publicNetwork = [],
		clusterNetwork = [],
	} = network.workload.ceph ?? {};
	const isHere = (end: {readonly device: DeviceId}): boolean => end.device === device;
	const ends = [...monitors, ...publicNetwork, ...clusterNetwork].filter(isHere);
	const unit = [
		...after(ends.flatMap(end => makersOf(network, end))),
		...when(
			ends.some(end => waitsForPeer(network, end)),
			'StartLimitIntervalSec=0',
		),
	];
	return [
		...when(monitors.some(isHere), 'ceph-mon@', 'ceph-mgr@'),
		...when(osdHosts.some(isHere), 'ceph-osd@'),
	].map(name => ({name, unit}));
}

/** The lines that start a unit after those that make these interfaces. */
export const afterInterfaces = (network: Network, ports: readonly PortRef[]): readonly string[] => [
	AFTER_IFUPDOWN,
	...after(ports.flatMap(port => makersOf(network, port))),
];
