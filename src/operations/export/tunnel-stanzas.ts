/** The stanzas of tunnels for ifupdown2, and where they stand so that Proxmox VE can still save a node's network. */
import {compact} from 'es-toolkit/array';
import type {Network, Overlay, OverlayMember, Server} from '../../model/network/network.types.ts';
import {namesBelow} from '../../model/network/queries/lookup.ts';
import {bridgeOf, routeCommands} from '../../model/overlays/_common.ts';
import {isOpenVswitchPort, overlayKindOf} from '../../model/overlays/index.ts';
import {when} from '../procedures/blocks.ts';
import {isProxmoxNode} from '../procedures/servers.ts';
import {addressStanzas} from './address-stanzas.ts';

/** Returns a member's stanza, or `null` if a daemon creates the interface and no bridge needs it earlier. */
export function tunnelStanza(network: Network, overlay: Overlay, me: OverlayMember): string | null {
	const {subnet, innerMtuBytes} = overlay;
	const made = overlayKindOf(overlay).stanza?.({network, overlay, me});
	if (made === undefined) {
		return bridgedTap(network, overlay, me);
	}
	const [, prefixLength = ''] = subnet?.split('/') ?? [];
	return written(
		me,
		compact([
			me.address !== null && `address ${me.address}/${prefixLength}`,
			`${isOpenVswitchPort(overlay) ? 'ovs_mtu' : 'mtu'} ${innerMtuBytes}`,
			...made,
			...routeCommands(network, me).map(command => `up ${command}`),
		]),
	);
}

/** Creates a tap device for the daemon to attach to. ifupdown2 fails on a bridge whose port does not exist. */
function bridgedTap(network: Network, {innerMtuBytes}: Overlay, me: OverlayMember): string | null {
	const bridge = bridgeOf(network, me);
	if (bridge === null) {
		return null;
	}
	return written(me, [
		`pre-up ip link show ${me.port} >/dev/null 2>&1 || ip tuntap add ${me.port} mode tap`,
		...(bridge.implementation === 'openvswitch'
			? ['ovs_type OVSPort', `ovs_bridge ${bridge.name}`, `ovs_mtu ${innerMtuBytes}`]
			: [`mtu ${innerMtuBytes}`]),
	]);
}

const written = ({port}: OverlayMember, options: readonly string[]): string =>
	addressStanzas({name: port, start: 'auto', options});

/**
 * Whether a member's stanza stands in /etc/network/interfaces itself. Proxmox VE does not read interfaces.d, and saves no
 * change while it misses a port of a bridge (pve-common, Network/Interfaces.pm).
 */
export const isInMainFile = (network: Network, me: OverlayMember): boolean =>
	isProxmoxNode(network, me.device) &&
	me.address === null &&
	bridgeOf(network, me)?.implementation === 'linux-bridge';

export const mainFileStanzas = (network: Network, {id}: Server): readonly string[] =>
	network.overlays.flatMap(overlay =>
		overlay.members
			.filter(me => me.device === id && isInMainFile(network, me))
			.flatMap(me => tunnelStanza(network, overlay, me) ?? []),
	);

/**
 * Returns the tunnel ports for which Proxmox VE refuses to write a node's network, wherever their stanzas stand: those in
 * Open vSwitch, in a bond or beneath a VLAN, and those in a bridge that have an address or a smaller MTU than the bridge.
 */
export function portsUnknownToProxmox(network: Network, {id, ports}: Server): readonly string[] {
	const isRefused = ({innerMtuBytes}: Overlay, me: OverlayMember): boolean =>
		ports
			.filter(({over}) => namesBelow(over).includes(me.port))
			.some(({mtuBytes}) => !isInMainFile(network, me) || mtuBytes > innerMtuBytes);
	return when(isProxmoxNode(network, id), ...network.overlays).flatMap(overlay =>
		overlay.members.filter(me => me.device === id && isRefused(overlay, me)).map(({port}) => port),
	);
}
