/** The interfaces of a host's tunnels. A tap exists only while its daemon runs, and the kernel gives each new one a new MAC address. */
import type {Overlay} from '../../../model/network/network.types.ts';
import {overlayMemberOf} from '../../../model/overlays/_common.ts';
import type {Host, TunnelPort} from './host.ts';

export function openTunnelPort(host: Host, overlay: Overlay): void {
	const {powerCycles} = host;
	setPort(host, overlay, {hasMac: overlay.carriesMulticast, powerCycles, hasSentArp: false});
}

export function closeTunnelPort(host: Host, overlay: Overlay): void {
	setPort(host, overlay, null);
}

function setPort(host: Host, overlay: Overlay, port: TunnelPort | null): void {
	host.tunnelPorts.set(overlayMemberOf(overlay, host.server.id).port, port);
	for (const watcher of host.tunnelPortWatchers) watcher();
}
