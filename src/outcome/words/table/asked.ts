/** What a what-if has found with all its seeds, and the words for what varies between them. */
import {uniq} from 'es-toolkit/array';
import type {briefFaultsOf} from '../../../engines/readings/faults/fault-lines.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import type {Evidence} from '../../../engines/interface/engine.types.ts';
import {testTimeText} from '../../../engines/readings/faults/fault-words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Disruption, Outcome, Topic, WithOutcome} from '../../outcome.types.ts';
import type {Row} from '../../row.schema.ts';

/** What some faults did. Every time counts from the first of them. */
export type WhatIfRuns = WithOutcome & {
	readonly design: {readonly title: string; readonly settings?: readonly string[] | undefined};
	readonly evidence: Evidence;
	/** `text` says what each fault hit, and for how long unless it stays. `headline` and `notes` are its short form. */
	readonly faults: ReturnType<typeof briefFaultsOf>;
	/** The same faults with other timing. */
	readonly otherSeeds: readonly (WithOutcome & {readonly seed: number})[];
	/** Where the guests that have left their node run in the end. */
	readonly moved: readonly {readonly ids: readonly string[]; readonly node: string}[];
	/** The guests that a fault itself has shut down, which is no disruption. */
	readonly stoppedOnPurpose: readonly string[];
	/** When the devices that are no nodes, such as a QDevice or a switch, were off or frozen. */
	readonly devices: readonly Disruption[];
	/** Whether Ceph was still restoring the copies that its writes wait for when the run ended. */
	readonly isRebuilding: boolean;
	/** What stops although the nodes run on, by the forecast. */
	readonly stops: NonNullable<Row['stops']>;
	/** What the engine cannot see of these faults, and other reasons for doubt. */
	readonly limits: readonly string[];
};

export type Asked = WhatIfRuns & {
	readonly network: Network;
	readonly verbose: boolean;
	/** One for each seed. */
	readonly outcomes: readonly Outcome[];
};

export const rangeOf = (values: readonly number[], format: (value: number) => string): string =>
	uniq([minOf(values), maxOf(values)].map(format))
		.join(' to ')
		.replace(/^(\d+) s(?= to \d+ s$)/, '$1');

/** A dash keeps a column narrow. */
export const momentsText = (timesMs: readonly number[]): string =>
	rangeOf(timesMs, testTimeText).replace(' to ', '–');

export const inSome = (count: number, {outcomes}: Asked): string =>
	count < outcomes.length ? ` (with ${count} of ${outcomes.length} seeds)` : '';

export const isHidden = ({outcome}: Asked, topic: Topic, id = ''): boolean =>
	outcome.unseen.some(
		({about: own, why, ids}) => own === topic && (ids?.includes(id) ?? why === 'not-modelled'),
	);
