/** Every tunnel kind that the tool knows, in the order of the design's reference. */
import {uniq} from 'es-toolkit/array';
import {bug} from '../../core/errors.ts';
import type {
	DaemonRequest,
	OverlayDefinition,
	Stack,
	TunnelDaemon,
	TunnelFlaw,
	TunnelLog,
	TunnelNetwork,
} from './_overlay.types.ts';
import {gre} from './gre.ts';
import {openvpnP2p} from './openvpn-p2p.ts';
import {openvpn} from './openvpn.ts';
import {tinc} from './tinc.ts';
import {tailscale} from './tailscale.ts';
import {vxlan} from './vxlan.ts';
import {wireguard} from './wireguard.ts';
import {zerotier} from './zerotier.ts';
import type {Keys} from '../../core/section.ts';

export const OVERLAYS = [
	openvpn,
	openvpnP2p,
	tinc,
	gre,
	vxlan,
	wireguard,
	tailscale,
	zerotier,
] as const;

export type OverlayOptions = ReturnType<(typeof OVERLAYS)[number]['resolve']>['options'];
export type OverlayKind = OverlayOptions['kind'];
export type Overlay = TunnelNetwork<OverlayOptions>;

/** The definition of any kind, without the types of its own section and options. */
export type AnyKind = OverlayDefinition<OverlayKind, Keys, OverlayOptions>;

/** Each takes sections and overlays of its own kind only, which the compiler cannot follow through a lookup. */
const BY_KIND = new Map(OVERLAYS.map(kind => [kind.kind, kind as unknown as AnyKind]));

export function overlayKindOf({kind}: {readonly kind: OverlayKind}): AnyKind {
	return BY_KIND.get(kind) ?? bug(`There is no tunnel of the kind ${kind}.`);
}

/** The daemon that one member of an overlay runs, with its configuration files. */
export function tunnelDaemon(request: DaemonRequest<OverlayOptions>): TunnelDaemon {
	return overlayKindOf(request.overlay).daemon(request);
}

/** The longest time for which a tunnel stays down after its peer is back, however long the peer was gone. */
export const reconnectMsMax = (network: Stack, overlay: Overlay): number =>
	Math.max(
		overlay.recovery.restartOutageMsMax,
		overlayKindOf(overlay).reconnectMsMax?.(network, overlay.options) ?? 0,
	);

/** The largest packet that a tunnel's software carries. It is below the MTU if that is more than the software can do. */
export const carriedBytesMax = (overlay: Overlay): number =>
	Math.min(overlay.innerMtuBytes, overlayKindOf(overlay).packetBytesMax ?? Infinity);

/** The largest packet that a tunnel's software sends beneath it, where it splits larger ones by itself. */
export const pieceBytesMax = (overlay: Overlay): number =>
	overlayKindOf(overlay).pieceBytesMax?.(overlay.overheadBytes) ?? Infinity;

/** Returns why one of a design's overlays does not come up, or `null` if it does. */
export function findTunnelFlaw(all: readonly Overlay[], overlay: Overlay): TunnelFlaw | null {
	const earlier = all.slice(0, all.indexOf(overlay)).filter(({kind}) => kind === overlay.kind);
	return overlayKindOf(overlay).refusal?.(overlay, earlier) ?? null;
}

/** Whether a process keeps the tunnels, which can die on its own. */
export const hasDaemon = (overlay: Pick<Overlay, 'kind'>): boolean =>
	overlayKindOf(overlay).madeBy === 'process';

/** Whether each tunnel is a port of Open vSwitch, which can watch it with BFD. */
export const isOpenVswitchPort = (overlay: Pick<Overlay, 'kind'>): boolean =>
	overlayKindOf(overlay).madeBy === 'openvswitch';

/** How the daemons write of their tunnels, each once. */
export const TUNNEL_LOGS: readonly TunnelLog[] = uniq(OVERLAYS.flatMap(({log}) => log ?? []));
