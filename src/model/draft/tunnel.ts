/** The tunnel between the nodes of a draft. */
import type {DesignSpec} from '../design/design.types.ts';
import {overlayKindOf} from '../overlays/index.ts';
import type {Answers} from './answers.types.ts';
import {isTunnelOnly, draftMachines} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

export const DEFAULT_TUNNEL = 'wireguard';

type OverlaySpec = NonNullable<DesignSpec['overlays']>[string];

export const TUNNEL = 'vpn';

/**
 * The MTU of a tunnel that `answers.vpn` asks for. The packets of all three kinds then fit into 1500 bytes over IPv6, and into the 1492 of PPPoE.
 * The tunnel that rented.ts adds unasked runs over a hoster's public IPv4 network, and keeps WireGuard's default.
 */
const MTU_BYTES = 1400;

/** Returns the nodes' tunnel over their interface `underlay`. An arbiter with a monitor or a brick joins if it has no other way to them. */
export function tunnelOver(underlay: string, answers: Answers): OverlaySpec {
	const {vpn: kind = DEFAULT_TUNNEL} = answers;
	const machines = draftMachines(answers).filter(
		machine => machine.kind === 'node' || (machine.usesStorageNetwork && isTunnelOnly(answers)),
	);
	const members = machines.map(({name}) => name);
	const [server = '', ...clients] = members;
	const underlays = machines.map(
		machine => [machine.name, machine.kind === 'node' ? underlay : 'eth0'] as const,
	);
	// Rented servers use 10.1.0.0/24 (rented.ts). On the owner's premises, 10.0.0.0/24 to 10.4.0.0/24 are for management, corosync and storage (nics.ts).
	const net = answers.where === 'rented' ? '10.2.0' : '10.9.0';
	const tunnel: OverlaySpec = {
		...(kind === 'openvpn' ? {kind, server, clients} : {kind, members}),
		subnet: `${net}.0/24`,
		addresses: Object.fromEntries(machines.map(({name, host}) => [name, `${net}.${host}`])),
		underlay: underlays.every(([, port]) => port === underlay)
			? underlay
			: Object.fromEntries(underlays),
		...(answers.vpn !== undefined && {mtu: MTU_BYTES}),
	};
	// The timers are those that advice would give a tunnel of this kind.
	const missing = (overlayKindOf(tunnel).betterSettings ?? []).filter(({isMissing}) =>
		isMissing(tunnel),
	);
	return missing.reduce((before, {keys}) => ({...before, ...structuredClone(keys)}), tunnel);
}

/**
 * Makes the tunnel corosync's first link, if the answers ask for one. The second link stays outside it, so that quorum survives
 * the tunnel's daemons and an OpenVPN server.
 */
export function withTunnel(
	wiring: DraftWiring,
	answers: Answers,
	{underlay, beside}: {readonly underlay: string; readonly beside: string},
): DraftWiring {
	if (answers.vpn === undefined) {
		return wiring;
	}
	return {
		...wiring,
		overlays: {[TUNNEL]: tunnelOver(underlay, answers)},
		links: [TUNNEL, beside],
		...(isTunnelOnly(answers) && {forStorage: [TUNNEL], forArbitersStorage: TUNNEL}),
	};
}
