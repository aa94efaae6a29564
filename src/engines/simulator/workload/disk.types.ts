/** A shared disk on a server that is logged in to it. */
import type {Completion} from '../../../model/cluster/iscsi/initiator.types.ts';
import type {DeviceId} from '../../../core/ids.ts';

/** The disk as programs of the same server see it. */
export type DiskAccess = {
	readonly submit: (body: unknown, done: Completion) => void;
	/** Whether requests stand still, so that nobody knows how they will end. */
	readonly isStuck: () => boolean;
};

export type OpenDisk = DiskAccess & {
	readonly receive: (body: unknown) => void;
	/** Handles a request that the target's kernel refused, because no daemon listens there. */
	readonly refused: (body: unknown) => void;
	readonly stop: () => void;
	/** The controllers that it has a session with. */
	readonly reached: () => readonly DeviceId[];
};
