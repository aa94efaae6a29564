/** The faults that a test or a person has started, under the ids that they know them by. */
import type {Agenda} from '../agenda.ts';
import type {PlannedFault} from '../plan.types.ts';
import type {Step} from '../scenario.types.ts';
import type {EngineInTurn} from './in-turn.ts';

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
};

export type StartedFault = {
	readonly atStart: ActiveFault;
	/** Ends this fault alone. Nothing happens if it has ended already. */
	readonly heal: () => Promise<void>;
	/** Resolves when a fault with a duration is over, and at once for any other. */
	readonly over: Promise<void>;
};

type FaultRequest = {
	readonly step: Step;
	readonly fault: PlannedFault;
	readonly forMs: number | null;
	/** The id that the caller has chosen. */
	readonly id: string | undefined;
};

export type FaultList = {
	readonly start: (request: FaultRequest) => Promise<StartedFault>;
	/** The faults in force, oldest first. */
	readonly active: () => readonly ActiveFault[];
	readonly activeSteps: () => readonly Step[];
	/** The ids of all faults so far, also of those that have ended. */
	readonly ids: () => readonly string[];
	/** Ends every fault of that id. */
	readonly heal: (id: string) => Promise<void>;
};

type Entry = {
	readonly id: string;
	readonly step: Step;
	/** The fault's id is unique in the history, even if the caller uses one id twice. */
	readonly fault: PlannedFault;
	readonly startedAtMs: number;
};

/** A wait for a fault's end lasts this much longer than the fault, so that the agenda heals it within the wait. */
const END_MARGIN_MS = 1000;

export function openFaultList(engine: EngineInTurn, agenda: Agenda): FaultList {
	const entries: Entry[] = [];
	const inForce = (): readonly Entry[] => entries.filter(({fault}) => agenda.isActive(fault.id));
	const end = async (key: string): Promise<void> => {
		await agenda.heal(key);
		await agenda.awaitBoots();
		await engine.changesDone();
	};
	const untilOver = async (key: string, forMs: number): Promise<void> => {
		const hasEnded = {title: `the end of ${key}`, holds: () => !agenda.isActive(key)};
		await agenda.waitFor(hasEnded, forMs + END_MARGIN_MS);
		await end(key);
	};
	return {
		start: async ({step, fault, forMs, id = `fault-${entries.length + 1}`}) => {
			const isTaken = entries.some(entry => entry.fault.id === id);
			const key = isTaken ? `${id}~${entries.length + 1}` : id;
			const entry = {id, step, fault: {...fault, id: key}, startedAtMs: engine.nowMs()};
			entries.push(entry);
			await agenda.start(entry.fault, forMs);
			const over = forMs === null ? Promise.resolve() : untilOver(key, forMs);
			const atStart = {id, fault: fault.fault, title: fault.title, ageMs: 0, leftMs: forMs};
			return {atStart, heal: () => end(key), over};
		},
		active: () =>
			inForce().map(({id, fault, startedAtMs}) => ({
				id,
				fault: fault.fault,
				title: fault.title,
				ageMs: engine.nowMs() - startedAtMs,
				leftMs: agenda.temporary().find(one => one.fault === fault)?.leftMs ?? null,
			})),
		activeSteps: () => inForce().map(({step}) => step),
		ids: () => [...new Set(entries.map(({id}) => id))],
		heal: async id => {
			for (const {fault} of entries.filter(entry => entry.id === id).toReversed()) {
				await end(fault.id);
			}
		},
	};
}
