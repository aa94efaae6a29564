/** The pieces that the simulated network is made of. */
import type {CableState} from '../../interface/effective.ts';
import type {Cable, Device, Port} from '../../../model/network/network.types.ts';
import type {SimulatedWire} from './wire.ts';

export type FabricDevice = {
	readonly index: number;
	readonly device: Device;
	/** Its ports by their names. */
	readonly ends: ReadonlyMap<string, PortEnd>;
	/** Without power nothing passes and nothing runs. */
	powered: boolean;
	/** How often its own cables and bonds have changed. It is counted only for a leaf, which is a server that passes no frames on. */
	changes: number;
};

/** A cable at work. `aToB` carries what leaves end `a`. */
export type LiveCable = {
	readonly cable: Cable;
	/** The cable's state without any fault. */
	readonly design: CableState;
	/** Its ends change when plugs are swapped. */
	a: PortEnd;
	b: PortEnd;
	readonly aToB: SimulatedWire;
	readonly bToA: SimulatedWire;
};

export type PortEnd = {
	readonly device: FabricDevice;
	readonly port: Port;
	/** `device.port`. */
	readonly key: string;
};

/** A cable as one of its ends sees it. `wire` carries what this end sends to `far`. */
export type FabricPlug = {
	readonly line: LiveCable;
	readonly wire: SimulatedWire;
	readonly far: PortEnd;
};
