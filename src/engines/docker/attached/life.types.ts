/** What the lab remembers of an attached container between Docker's events. */
import type {Happening} from '../../interface/history.types.ts';

export type LifeState = Extract<Happening, {kind: 'container'}>['state'];

export type Life = {
	/** What the lab has asked of Docker and has not yet seen among Docker's events, oldest first. */
	readonly asked: ('kill' | 'stop' | 'start')[];
	/** How often a fault has ended the container. */
	haltCount: number;
	/** Whether a test in JavaScript holds the container, and so may stop it. */
	readonly isHeldByTest: boolean;
	/** Whether exit code 0 means that its work is done. */
	mayFinish: boolean;
	/** The lab is removing it. */
	isOver: boolean;
	/** Whether Docker has reported a signal to end, or a lack of memory, since the last start. They explain the next exit. */
	readonly omens: Set<'signal' | 'memory'>;
	/** The state that was last recorded in the history, or `null` before the first start. */
	state: LifeState | null;
	/** The last result of its health check since the last start. */
	isHealthy: boolean | null;
};
