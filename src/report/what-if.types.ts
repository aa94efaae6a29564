import type {Evidence} from '../engines/interface/engine.types.ts';
import type {TimelineLane} from '../outcome/lane.schema.ts';
import type {Row} from '../outcome/row.schema.ts';
import type {Whereabouts} from '../outcome/history/whereabouts.ts';
import type {briefFaultsOf} from '../engines/readings/faults/fault-lines.ts';
import type {WithOutcome} from '../outcome/outcome.types.ts';

/** What some faults did. Every time counts from the first of them. */
export type WhatIfRuns = WithOutcome &
	Whereabouts & {
		readonly design: {readonly title: string; readonly settings?: readonly string[] | undefined};
		readonly evidence: Evidence;
		/** `text` says what each fault hit, and for how long unless it stays. `headline` and `notes` are its short form. */
		readonly faults: ReturnType<typeof briefFaultsOf>;
		/** The timeline of the lab's run, or of the simulator's worst seed. An answer of an earlier release has none. */
		readonly lanes?: readonly TimelineLane[] | undefined;
		/** The simulator's lanes of the guests that a live lab does not run. */
		readonly simulatedLanes?: readonly TimelineLane[] | undefined;
		/** The same faults with other timing. */
		readonly otherSeeds: readonly (WithOutcome & {readonly seed: number})[];
		/** Whether Ceph was still restoring the copies that its writes wait for when the run ended. */
		readonly isRebuilding: boolean;
		/** What stops although the nodes run on, by the forecast. */
		readonly stops: NonNullable<Row['stops']>;
		/** What the engine cannot see of these faults, and other reasons for doubt. */
		readonly limits: readonly string[];
	};

/** What the four lines and the timeline are made of. */
export type WhatIfFindings = Omit<WhatIfRuns, 'design' | 'faults' | 'stops'> & {
	/** Whether the cluster is still reacting, so that what has not ended may yet. */
	readonly isCutShort?: boolean;
};

export type WhatIfLine = {
	readonly label: 'Round trip' | 'Quorum' | 'Split brain' | 'Guests' | 'Why';
	readonly text: string;
};
