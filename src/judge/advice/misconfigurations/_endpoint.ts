/** How one server is attached to a network, and what it takes to compare that with another server. */
import type {DesignSpec, InterfaceSpec} from '../../../model/design/design.types.ts';
import type {Port, PortRef} from '../../../model/network/network.types.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {isSwitch, type CabledNic, plugsOf} from '../cabling/_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {portsText} from '../_names.ts';
import {findInterface, interfaceOf} from '../_sections.ts';

/** A server's interface on a network, with all that is beneath it. */
export type Endpoint = {
	readonly design: DesignAsWritten;
	readonly end: PortRef;
	readonly server: string;
	/** The interface first, and its NICs last. */
	readonly layers: readonly Port[];
	readonly plugs: readonly CabledNic[];
};

/** One respect in which endpoints are compared, with the edit that makes an endpoint match a model, which is one that is taken to be correct. */
export type EndpointAspect = {
	readonly id:
		| 'swap'
		| 'switch'
		| 'dead-end'
		| 'vlan'
		| 'address'
		| 'mtu'
		| 'rate'
		| 'mode'
		| 'lacp'
		| 'miimon'
		| 'downdelay'
		| 'tree';
	/** Whether only the servers of one site are compared. */
	readonly isLocal?: true;
	/** Returns a value that is equal for endpoints that match. The empty string means broken, so never a model, and `undefined` means not compared at all. */
	readonly valueOf: (endpoint: Endpoint) => string | undefined;
	readonly fix: (endpoint: Endpoint, model: Endpoint) => Fix | undefined;
};

export type Fix = {
	/** A sentence without its full stop. */
	readonly words: string;
	readonly ports: readonly string[];
	/** Whether a faster cable needs a new NIC too. */
	readonly needsNic?: boolean;
	readonly change: (draft: DesignSpec) => void;
};

/** Returns `undefined` for a tunnel's interface. */
export function endpointAt(design: DesignAsWritten, end: PortRef): Endpoint | undefined {
	if (findInterface(design.spec, end.device, end.port) === undefined) {
		return undefined;
	}
	const layers = portsBeneath(design.network, end);
	const plugs = plugsOf(design.spec, end.device).filter(({nic}) =>
		layers.some(({name}) => name === nic),
	);
	return {design, end, server: end.device, layers, plugs};
}

export const switchPlugs = ({design, plugs}: Endpoint): readonly CabledNic[] =>
	plugs.filter(({far}) => isSwitch(design.spec, far));

export const nicNamesOf = (plugs: readonly CabledNic[]): readonly string[] =>
	plugs.map(({nic}) => nic);

export const describeEndpointPorts = (
	{design, server}: Endpoint,
	ports: readonly string[],
): string =>
	portsText(
		design.network,
		ports.map(nic => ({server, nic})),
	);

export const endpointInterfaceOf = (
	spec: DesignSpec,
	{server}: Endpoint,
	port: string,
): InterfaceSpec => interfaceOf(spec, server, port);

export const farOf = ({far}: CabledNic): string => far;
