/** A view is a network without its failed parts, together with a cache of the paths that were searched in it. */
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
	/** The healthy view, whose paths beneath tunnels still hold unless they end at a server in `except`. It is `null` if none can be reused. */
	readonly reusable: {readonly healthy: View; readonly except: ReadonlySet<DeviceId>} | null;
	/** How the packets of an overlay's tunnels travel. */
	readonly underlayPath: (overlay: OverlayId, question: PathQuestion) => Path | null;
};
