/** Records what passed the cables of a fault while it was in force, by the patch panel's own counts. That shows whether the fault took place. */
import type {CableId} from '../../../core/ids.ts';
import {intersects} from '../../../core/lists.ts';
import type {Happening} from '../../interface/history.types.ts';
import {PASSED_UNDER_FAULT} from '../../interface/stored-words.ts';
import type {PanelClient} from './panel-client.ts';
import type {PanelStats} from './panel.types.ts';

export type FaultCounts = {
	/** Begins to count, once the fault is in force. */
	readonly begin: (fault: string, cables: readonly CableId[]) => Promise<void>;
	/** Reads the panel's counts. */
	readonly refresh: () => Promise<void>;
	/** Ends the counts of the faults on these cables, before a newer fault changes them. */
	readonly endOn: (cables: readonly CableId[]) => void;
	readonly end: (fault: string) => void;
	/** Records the counts of the faults that go on. */
	readonly noteSoFar: () => void;
};

type Count = {
	readonly cables: readonly CableId[];
	readonly first: readonly PanelStats[];
	latest: readonly PanelStats[];
};

export function countFaults(
	panel: () => Pick<PanelClient, 'stats'>,
	record: (happening: Happening) => void,
): FaultCounts {
	const counts = new Map<string, Count>();
	const read = (cables: readonly CableId[]) =>
		Promise.all(cables.map(cable => panel().stats(cable)));
	const end = (fault: string): void => {
		const count = counts.get(fault);
		counts.delete(fault);
		(count ? notesOf(fault, count) : []).forEach(record);
	};
	return {
		begin: async (fault, cables) => {
			const first = await read(cables);
			counts.set(fault, {cables, first, latest: first});
		},
		refresh: async () => {
			await Promise.all(
				[...counts.values()].map(async count => (count.latest = await read(count.cables))),
			);
		},
		endOn: cables => {
			[...counts]
				.filter(([, count]) => intersects(count.cables, cables))
				.forEach(([id]) => end(id));
		},
		end,
		noteSoFar: () => [...counts].flatMap(([id, count]) => notesOf(id, count)).forEach(record),
	};
}

const TEXT = 'The patch panel counted the frames that passed the cables of each fault.';

/** A direction that passed nothing contradicts no fault, and gets no note. */
const notesOf = (fault: string, {first, latest}: Count): readonly Happening[] =>
	latest.flatMap((now, index) =>
		(['aToB', 'bToA'] as const).flatMap((direction): readonly Happening[] => {
			const [from, to] = [(first[index] ?? now)[direction].passed, now[direction].passed];
			const values = {
				fault,
				cable: now.cable,
				direction,
				frames: to.frames - from.frames,
				multicastFrames: to.multicastFrames - from.multicastFrames,
				heldUs: to.heldUs - from.heldUs,
			};
			return values.frames > 0
				? [{kind: 'note', topic: PASSED_UNDER_FAULT, text: TEXT, values}]
				: [];
		}),
	);
