/** Finds and makes the parts of devices that are still being compiled. */
import type {PortRef} from '../network.types.ts';
import type {DraftDevices, DraftPort, DraftServer} from './draft.types.ts';
import {type Compilation, isKnown, type Named} from './compilation.ts';

export const draftServers = (devices: DraftDevices): readonly DraftServer[] =>
	[...devices.values()].filter(device => device.kind === 'server');

export const portNamed = <Port extends {readonly name: string}>(
	device: {readonly ports: readonly Port[]} | undefined,
	name: string | undefined,
): Port | undefined => device?.ports.find(port => port.name === name);

export const draftPortAt = (
	devices: DraftDevices,
	{device, port}: PortRef,
): DraftPort | undefined => portNamed(devices.get(device), port);

/** Returns a port that has nothing but these settings. */
export const newPort = (
	settings: Pick<DraftPort, 'name' | 'mtuBytes' | 'path'> & Partial<DraftPort>,
): DraftPort => ({
	addresses: [],
	gateway: null,
	cable: null,
	overlay: null,
	over: null,
	vlans: null,
	...settings,
});

/** Whether the server has an interface of this name. If not, that is reported. */
export function isInterfaceOf(
	compilation: Compilation,
	server: DraftServer,
	named: Pick<Named, 'name' | 'path'>,
): boolean {
	const candidates = server.ports.map(port => port.name);
	return isKnown(compilation, {...named, what: `an interface of \`${server.id}\``, candidates});
}
