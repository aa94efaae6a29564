/** A network with something out of order, and what has been found out about it so far. */
import type {DeviceId, OverlayId} from '../../../core/ids.ts';
import type {Network} from '../network.types.ts';
import type {Course} from './legs.ts';
import type {Lookup, NetworkEnd} from './lookup.ts';
import type {MlagState} from './mlag.ts';
import type {Arrival, Path, PathQuestion} from './path.types.ts';
import type {Removal} from './removal.ts';

export type View = {
	readonly network: Network;
	readonly lookup: Lookup;
	readonly removal: Removal;
	readonly mlag: MlagState;
	/** Ports, as `device.port`, that a spanning tree keeps from forwarding. */
	readonly blockedPorts: ReadonlySet<string>;
	/** The NICs that each bond uses, by the bond's `device.port`. */
	readonly bonds: Map<string, readonly NetworkEnd[]>;
	readonly paths: Map<Course, Path | null>;
	readonly floods: Map<string, ReadonlyMap<string, Arrival>>;
	/** The ports, as `device.port`, from which a frame to one server has been followed. */
	readonly searchedFrom: Set<string>;
	/** The whole network, if this one differs from it only at the given leaves of the cables. */
	readonly like: {readonly whole: View; readonly except: ReadonlySet<DeviceId>} | null;
	/** How the packets of an overlay's tunnels travel. */
	readonly underlayPath: (overlay: OverlayId, question: PathQuestion) => Path | null;
};
