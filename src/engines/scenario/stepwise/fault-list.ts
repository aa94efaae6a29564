/** The faults that a test or a person has started, under the ids that they know them by. */
import {uniq} from 'es-toolkit/array';
import type {Engine} from '../../interface/engine.types.ts';
import type {Agenda} from '../agenda.ts';
import type {PlannedFault} from '../plan.types.ts';
import type {Step} from '../scenario.types.ts';

export type ActiveFault = {
	readonly id: string;
	/** The fault's kind, such as `node-kill`. */
	readonly fault: string;
	/** The fault's title for people, such as `Power loss of node1`. */
	readonly title: string;
	/** How long ago the fault started. */
	readonly ageMs: number;
	/** The time until the fault ends by itself, or `null` if it lasts until it is healed. */
	readonly leftMs: number | null;
	/** Given when a fault starts that does what was probably not meant, such as a `delay` that makes a cable faster. */
	readonly warning?: string;
};

export type FaultList = {
	/** Returns the fault with an id that is unique in the history, even if the caller uses one id twice. */
	readonly add: (entry: Omit<Entry, 'id'> & {readonly id: string | undefined}) => Entry;
	/** The faults in force, oldest first. */
	readonly active: () => readonly ActiveFault[];
	readonly activeSteps: () => readonly Step[];
	/** All faults so far, under their ids in the history. */
	readonly all: () => readonly PlannedFault[];
	/** The ids of all faults so far, also of those that have ended. */
	readonly ids: () => readonly string[];
	/** The history's ids of the faults with these ids, the newest first. */
	readonly keysOf: (ids: readonly string[]) => readonly string[];
};

type Entry = {readonly id: string; readonly step: Step; readonly fault: PlannedFault};

export function openFaultList(engine: Engine, agenda: Agenda): FaultList {
	const entries: Entry[] = [];
	const inForce = (): readonly Entry[] => entries.filter(({fault}) => agenda.isActive(fault.id));
	const startedAtMs = ({id}: PlannedFault): number =>
		engine.history().find(event => event.kind === 'fault' && event.id === id)?.atMs ?? 0;
	return {
		add: ({step, fault, id = `fault-${entries.length + 1}`}) => {
			const isTaken = entries.some(entry => entry.fault.id === id);
			const key = isTaken ? `${id}~${entries.length + 1}` : id;
			const entry = {id, step, fault: {...fault, id: key}};
			entries.push(entry);
			return entry;
		},
		active: () =>
			inForce().map(({id, fault}) => ({
				id,
				fault: fault.fault,
				title: fault.title,
				ageMs: engine.nowMs() - startedAtMs(fault),
				leftMs: agenda.temporary().find(temporary => temporary.fault === fault)?.leftMs ?? null,
			})),
		activeSteps: () => inForce().map(({step}) => step),
		all: () => entries.map(({fault}) => fault),
		ids: () => uniq(entries.map(({id}) => id)),
		keysOf: ids =>
			entries
				.filter(({id}) => ids.includes(id))
				.map(({fault}) => fault.id)
				.toReversed(),
	};
}
