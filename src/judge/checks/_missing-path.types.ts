import type {PortRef} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';

export type PathUse = 'corosync' | 'storage' | 'replication' | 'guests' | 'backup';

/** A path that the design needs, and lacks before anything has failed. */
export type MissingPath = {
	readonly use: PathUse;
	/** The interface that is cut off from its network, or `null` if the node has none there. */
	readonly port: PortRef | null;
	/** A server that the port does not reach. */
	readonly peer?: string;
	/** The interfaces that should form this network. */
	readonly ends: readonly PortRef[];
	/** What is missing and why, as a clause that names the node and the port. */
	readonly text: string;
	readonly remedy: string;
	/** The guests that are certain to need the path. */
	readonly guests: readonly Guest[];
	/** Whether it is certain to be needed, although the design has no guests. */
	readonly isNeededWithoutGuests?: boolean;
};
