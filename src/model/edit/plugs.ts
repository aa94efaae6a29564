/** Where the frames of a server's interface leave it, in a design as written. */
import type {CableSpec, DesignSpec, InterfaceSpec} from '../design/design.types.ts';
import {endsFrom, portsUnder, writtenCablesAndUplinks} from './spec.ts';

/** An interface of a server, or an overlay that it is a member of. */
export type WrittenEnd = {readonly device: string; readonly port: string};

/** A cable or uplink beneath an interface, with what a neighbour on that network has to copy. */
export type WrittenPlug = {
	readonly device: string;
	readonly address: string;
	readonly gateway: string | undefined;
	/** The VLAN tag of the interface's frames on this cable. */
	readonly tag: number | undefined;
	readonly mtu: number | undefined;
	readonly far: string;
	readonly cable: Partial<CableSpec>;
};

export const interfaceAt = (
	{servers}: DesignSpec,
	{device, port}: WrittenEnd,
): InterfaceSpec | undefined => servers[device]?.interfaces[port];

/** Lists the plugs in the order of the bond's or bridge's ports. An interface without an address has none. */
export function writtenPlugsBeneath(spec: DesignSpec, end: WrittenEnd): readonly WrittenPlug[] {
	const {device} = end;
	const {address, gateway} = interfaceAt(spec, end) ?? {};
	const lines = writtenCablesAndUplinks(spec);
	const below = (port: string): readonly Omit<WrittenPlug, 'device' | 'address' | 'gateway'>[] => {
		const written = interfaceAt(spec, {device, port}) ?? {};
		const {tag, mtu} = written;
		const line = lines.find(({ends}) => ends.includes(`${device}.${port}`));
		return line === undefined
			? portsUnder(written)
					.flatMap(below)
					.map(plug => ({...plug, tag: tag ?? plug.tag, mtu: mtu ?? plug.mtu}))
			: [{far: endsFrom(line, device)[1], cable: line.settings, tag: undefined, mtu}];
	};
	return address === undefined
		? []
		: below(end.port).map(plug => ({...plug, device, address, gateway}));
}
