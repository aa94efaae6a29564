/** Helpers for the readers of network interfaces. */
import {parseDurationMs} from '../../../core/units.ts';
import {USUAL_MIIMON_MS} from '../../../model/network/bond-timing.ts';
import {isSameFamily} from '../addresses.ts';
import type {Interface, Origin, SourcedText, TunnelEndConfig, TunnelPeer} from '../facts.types.ts';

export const emptyInterface = (name: string, from: Origin): Interface => ({
	name,
	from,
	kind: null,
	addresses: [],
	unknownAddress: null,
	gateway: null,
	otherGateway: null,
	bus: null,
	isWireless: null,
	isDown: false,
	extraLines: [],
	stanza: null,
	mtu: null,
	ports: [],
	otherNames: [],
	of: null,
	tag: null,
	mode: null,
	lacpRate: null,
	implementation: null,
	priority: null,
	igmpSnooping: null,
	igmpQuerier: null,
	isVlanAware: null,
	vlans: null,
	spanningTree: null,
	tunnel: null,
});

/** Bonding's modes by number (Documentation/networking/bonding.rst). */
export const BOND_MODES = [
	'balance-rr',
	'active-backup',
	'balance-xor',
	'broadcast',
	'802.3ad',
	'balance-tlb',
	'balance-alb',
] as const;

export const bondModeName = (text: string): string => BOND_MODES[Number(text)] ?? text;

type BondOptions = Readonly<
	Record<'mode' | 'lacpRate' | 'miimon' | 'downdelay' | 'arpInterval', string | null>
> & {readonly primary?: string | null};

/** Reads a bond's options. Bare numbers count in `unit`. */
export function bondShape(bond: BondOptions, unit: 'ms' | 's' = 'ms'): Partial<Interface> {
	const mode = bondModeName(bond.mode ?? 'balance-rr');
	return {
		kind: 'bond',
		mode,
		lacpRate: bond.lacpRate === 'fast' || bond.lacpRate === '1' ? 'fast' : null,
		extraLines: mode === 'active-backup' ? monitoringLines(bond, unit) : [],
	};
}

/**
 * Returns the settings that decide the failover of an active-backup bond, as lines of
 * /etc/network/interfaces. miimon stands for ARP monitoring, which each reader reports.
 */
function monitoringLines(bond: BondOptions, unit: string): readonly string[] {
	const msOf = (text: string | null | undefined): number | undefined =>
		parseDurationMs(
			(text ?? '')
				.replace(/^[\d.]+$/, `$&${unit}`)
				// This shortens the long unit names of systemd.time(7).
				.replace(/ *(ms|us|s|min)(ec|econd|ute)?s?$/, '$1')
				.replace(/ *m$/, 'min'),
		);
	const [miimonMs = USUAL_MIIMON_MS, downdelayMs = 0, arpMs = 0] = [
		bond.miimon,
		bond.downdelay,
		bond.arpInterval,
	].map(msOf);

	const delays = [
		...(miimonMs === USUAL_MIIMON_MS ? [] : [`bond-miimon ${Math.round(miimonMs)}`]),
		...(downdelayMs === 0 ? [] : [`bond-downdelay ${Math.round(downdelayMs)}`]),
	];
	const primary = /^bond-primary [\w.-]+$/.exec(`bond-primary ${bond.primary ?? ''}`) ?? [];
	return [...primary, ...(arpMs > 0 ? [] : delays)];
}

/** Whether Proxmox VE made this port for a guest or its firewall (PVE/Network.pm), or a container runtime made it. */
export const isGuestPort = (name: string): boolean =>
	/^(tap\d+i\d+|veth|fwbr\d|fwpr\d|fwln\d|docker\d|br-[0-9a-f]{12}$|ifb|cali|flannel|cni|ovs-|vxlan_sys|gre_sys|genev_sys|virbr\d|lxdbr|podman|bonding_masters)/.test(
		name,
	);

/** Whether this is a NIC, as any interface is of which no file says more. */
export const isCard = ({kind}: Pick<Interface, 'kind'>): boolean => (kind ?? 'card') === 'card';

export const isAddressed = ({addresses}: Interface): boolean => addresses.length > 0;

export const hasGateway = ({gateway}: Interface): boolean => gateway !== null;

export const newCard = (name: string, from: Origin): Interface => ({
	...emptyInterface(name, from),
	kind: 'card',
});

export const addressesOn = (interfaces: readonly Interface[]): readonly string[] =>
	interfaces.flatMap(({addresses}) => addresses);

/** Takes the first gateway, and the first of the other address family. */
export const gatewaysOf = ([gateway, ...others]: readonly string[]): Pick<
	Interface,
	'gateway' | 'otherGateway'
> => ({
	gateway: gateway ?? null,
	otherGateway: others.find(other => !isSameFamily(other, gateway ?? '')) ?? null,
});

/** The addresses of the loopback interface among these. */
export const loopbacksIn = (interfaces: readonly Interface[]): readonly SourcedText[] =>
	interfaces.flatMap(({name, addresses, from}) =>
		name === 'lo' ? addresses.map(value => ({value, from})) : [],
	);

/** A tunnel's end of which only the name is known. */
export const emptyTunnel = (
	kind: TunnelEndConfig['kind'],
	name: string,
): Omit<TunnelEndConfig, 'peers' | 'options'> => ({
	kind,
	network: name,
	device: name,
	addresses: [],
	mtu: null,
	local: null,
	port: null,
	script: null,
});

export const peerOf = (known: Partial<TunnelPeer>): TunnelPeer => ({
	name: null,
	endpoint: null,
	port: null,
	addresses: [],
	...known,
});

/** Takes an interface for a NIC, whatever it is built on. */
export const asCard = (iface: Interface): Interface => ({
	...iface,
	kind: 'card',
	ports: [],
	of: null,
	tag: null,
});

export const STANDARD_MTU = 1500;

export const mtuOf = ({mtu}: Interface): number => mtu ?? STANDARD_MTU;

/** Gives the interface, and those that it is built on, other names. */
export const renamed = (iface: Interface, nameOf: (name: string) => string): Interface => ({
	...iface,
	name: nameOf(iface.name),
	ports: iface.ports.map(nameOf),
	of: iface.of === null ? null : nameOf(iface.of),
});
