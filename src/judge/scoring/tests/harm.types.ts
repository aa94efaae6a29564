/** One harm in a test's run. */
import type {Symptom} from '../../../engines/readings/story/cause.ts';
import type {AssumedWait} from '../../expectations/doubts/assumed-times.ts';
import type {HarmKind} from './schema.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';

export type TestHarm = Symptom & {
	readonly kind: HarmKind;
	readonly text: string;

	/** Ranks harm of one kind: the summed length of outages, or a number of guests or nodes. */
	readonly size?: number;
	/**
	 * For each outage or reset, the assumed wait that decided it: with the fastest plausible value, there might have been no harm. `undefined`: no
	 * such wait.
	 */
	readonly waits?: readonly (AssumedWait | undefined)[];
	/** What it consists of, with one subject each and on the run's clock. */
	readonly entries?: readonly Disruption[];
};

/** Unmentioned harm that fails a test. */
export type ForbiddenHarm = {
	/** The name of its row, unless the design forbids it. */
	readonly claim?: string;
	readonly harm: readonly TestHarm[];
	/** A sentence on the requirement that forbids it, without a full stop. */
	readonly requirement: string;
	/** What to write if the harm is intended. */
	readonly remedy: string;
};
