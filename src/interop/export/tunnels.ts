/**
 * Tunnels that the kernel or Open vSwitch makes, as files for /etc/network/interfaces.d: so they are there after a boot, before
 * corosync starts. VPNs with a daemon have their own files.
 */
import {routeCommands} from '../../overlays/_common.ts';
import {isOpenVswitchPort, kindOf} from '../../overlays/index.ts';
import type {Network, Overlay, OverlayMember} from '../../network/network.types.ts';

/** `null`: a daemon makes it. */
export function tunnelStanza(
	{devices}: Network,
	overlay: Overlay,
	me: OverlayMember,
): string | null {
	const {subnet, innerMtuBytes} = overlay;
	const made = kindOf(overlay).stanza?.({network: {devices}, overlay, me});
	if (made === undefined) {
		return null;
	}
	const [, prefixLength = ''] = subnet?.split('/') ?? [];
	const lines = [
		...(me.address === null ? [] : [`address ${me.address}/${prefixLength}`]),
		`${isOpenVswitchPort(overlay) ? 'ovs_mtu' : 'mtu'} ${String(innerMtuBytes)}`,
		...made,
		...routeCommands({devices}, me).map(command => `up ${command}`),
	];
	const method = me.address === null ? 'manual' : 'static';
	const head = [`auto ${me.port}`, `iface ${me.port} inet ${method}`];
	return `${[...head, ...lines.map(line => `\t${line}`)].join('\n')}\n`;
}
