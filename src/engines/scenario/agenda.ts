/** Tracks the active faults and when each ends. All waiting goes through this module, so that temporary faults end on time. */
import type {DeviceId} from '../../core/ids.ts';
import {effectiveDevice} from '../interface/effective.ts';
import type {Engine} from '../interface/engine.types.ts';
import {LOOK_EVERY_MS} from '../readings/thresholds.ts';
import {type Active, dueAtMs, type Keeping, createKeeping} from './due-times.ts';
import type {PlannedFault} from './plan.types.ts';

/** A fault that ends by itself, or the boot after a fault. */
export type Temporary = {
	readonly fault: PlannedFault;
	/** The time until it has ended and its devices have booted. */
	readonly leftMs: number;
	/** The time until a fault with a rhythm is in force again. It is 0 if the fault is, or will not be again. */
	readonly pauseMs: number;
	readonly isBoot: boolean;
};

type Look = () => Promise<void>;

export type Agenda = Keeping & {
	/** Starts a fault. If `forMs` is `null`, the fault lasts until it is healed. */
	readonly start: (fault: PlannedFault, forMs: number | null) => Promise<void>;
	/** Ends a fault, unless it has ended already. */
	readonly heal: (id: string) => Promise<void>;
	/** Ends all faults, the newest first, so that overlapping faults are undone in order. */
	readonly healAll: () => Promise<void>;
	readonly pass: (durationMs: number) => Promise<void>;
	/** The time until the last temporary fault has ended, and its devices have booted. */
	readonly temporaryMs: () => number;
	/** The time until the last temporary fault ends, without the boots after it. */
	readonly untilLastEndMs: () => number;
	/** Waits for the devices whose power has returned, and that are still booting. */
	readonly awaitBoots: () => Promise<void>;
	readonly temporary: () => readonly Temporary[];
	readonly activeFaults: () => readonly PlannedFault[];
	/** The active faults that last until they are healed. */
	readonly lastingFaults: () => readonly PlannedFault[];
	/** Whether any fault is in force. */
	readonly isBroken: () => boolean;
	readonly isActive: (id: string) => boolean;
	/** Whether a fault in force is aimed at this device. */
	readonly isHit: (device: DeviceId) => boolean;
	/** Returns when the latest fault or repair took effect. In a busy lab, that can be seconds after it was recorded. */
	readonly enactedAtMs: () => number;
	/** Returns when the change that began at this time took effect. */
	readonly enactedAfter: (beganAtMs: number) => number;
	/** Returns when a fault last ended. */
	readonly endedAtMs: () => number;
	/** Records that a step has just made a change, which the history will show only a moment later. */
	readonly noteEnacted: () => void;
	/** Sets what looks at the cluster during all waits, and at each fault's last moment. `null` stops that. */
	readonly observe: (look: Look | null) => void;
	readonly waitFor: (
		condition: Parameters<Engine['waitFor']>[0],
		limitMs: number,
	) => Promise<'met' | 'limit'>;
};

export function createAgenda(engine: Engine): Agenda {
	const active = new Map<string, Active>();
	const enactedMs: number[] = [];
	const noteEnacted = (): void => void enactedMs.push(engine.nowMs());
	const {apply, lift} = enacting(engine, noteEnacted);
	let endedAtMs = 0;

	const heal = async (id: string): Promise<void> => {
		const found = active.get(id);
		if (found !== undefined) {
			const boots = bootsAfter(found, active, engine.nowMs());
			active.delete(id);
			endedAtMs = isFault(found) ? engine.nowMs() : endedAtMs;
			for (const boot of boots) {
				active.set(boot.fault.id, boot);
				await engine.apply(boot.fault.id, boot.fault.effects);
			}
			await lift(found);
		}
	};

	const advance = async (due: Active): Promise<void> => {
		if (due.healAtMs <= due.turnAtMs) {
			await heal(due.fault.id);
		} else if (active.has(due.fault.id)) {
			// A fault with a rhythm comes back after its pause, in which `appliedAs` is `null`, or begins the next pause.
			await (due.appliedAs === null ? apply(due) : lift(due));
		}
	};

	const {inPieces, passUntil, observe} = waiting(engine, active, advance);

	return {
		...timesLeft(active, engine),
		...createKeeping(active, engine, passUntil),
		isBroken: () => [...active.values()].some(isFault),
		isActive: id => active.has(id),
		isHit: device => [...active.values()].some(entry => hits(entry, device)),
		start: async (fault, forMs) => {
			const entry = {fault, healAtMs: Infinity, appliedAs: null, turnAtMs: Infinity, count: 0};
			await apply(entry);
			active.set(fault.id, {...entry, healAtMs: engine.nowMs() + (forMs ?? Infinity)});
		},
		heal,
		enactedAtMs: () => enactedMs.at(-1) ?? 0,
		enactedAfter: beganAtMs => enactedMs.find(atMs => atMs >= beganAtMs) ?? beganAtMs,
		endedAtMs: () => endedAtMs,
		noteEnacted,
		observe,
		healAll: async () => {
			for (const {fault} of [...active.values()].filter(isFault).reverse()) {
				await heal(fault.id);
			}
		},
		pass: durationMs => passUntil(engine.nowMs() + durationMs),
		awaitBoots: async () => {
			for (const {healAtMs} of [...active.values()].filter(entry => !isFault(entry))) {
				await passUntil(healAtMs);
			}
		},
		waitFor: (condition, limitMs) =>
			inPieces(engine.nowMs() + limitMs, lengthMs => engine.waitFor(condition, lengthMs)),
	};
}

/** The waits, which call `advance` for each fault when it is due. */
function waiting(
	engine: Engine,
	active: ReadonlyMap<string, Active>,
	advance: (due: Active) => Promise<void>,
) {
	let look: Look | null = null;
	const observe = (given: Look | null): void => void (look = given);

	/** Runs `work` until it returns `met` or the time is up. It interrupts the work whenever a fault is due to end. */
	const inPieces = async (
		untilMs: number,
		work: (lengthMs: number) => Promise<'met' | 'limit'>,
	): Promise<'met' | 'limit'> => {
		for (;;) {
			const due = soonest(active);
			const dueMs = dueAtMs(due);
			const leftMs = Math.max(0, Math.min(untilMs, dueMs) - engine.nowMs());
			const lengthMs = look === null ? leftMs : Math.min(leftMs, LOOK_EVERY_MS);
			if ((await work(lengthMs)) === 'met') {
				return 'met';
			}
			await (lengthMs > 0 ? look?.() : undefined);
			if (lengthMs < leftMs) {
				continue;
			}
			if (due === undefined || dueMs > untilMs) {
				return 'limit';
			}
			// Another wait may have seen to it meanwhile.
			if (dueAtMs(due) === dueMs) {
				await advance(due);
			}
		}
	};

	const passUntil = async (untilMs: number): Promise<void> => {
		await inPieces(untilMs, async lengthMs => {
			await engine.pass(lengthMs);
			return 'limit';
		});
	};
	return {inPieces, passUntil, observe};
}

/** Puts a fault's effects in force and takes them back, with the events for both. */
function enacting(engine: Engine, onEnacted: () => void) {
	return {
		apply: async (entry: Active): Promise<void> => {
			const {rhythm, devices: _devices, ensures: _ensures, ...fault} = entry.fault;
			entry.count += 1;
			const id = entry.count === 1 ? fault.id : `${fault.id}#${entry.count}`;
			entry.appliedAs = id;
			entry.turnAtMs = engine.nowMs() + (rhythm?.onMs ?? Infinity);
			// The event is recorded first, so that the fault comes before its consequences in the history.
			engine.record({kind: 'fault', ...fault, id, action: 'start'});
			await engine.apply(id, fault.effects);
			entry.sinceMs = engine.nowMs();
			onEnacted();
		},
		lift: async (entry: Active): Promise<void> => {
			const {rhythm, devices: _devices, ensures: _ensures, ...fault} = entry.fault;
			const id = entry.appliedAs;
			if (id !== null) {
				entry.appliedAs = null;
				entry.turnAtMs = engine.nowMs() + (rhythm?.offMs ?? Infinity);
				// The event is recorded before the repair, so that a machine's boot counts as part of the recovery.
				if (isFault(entry)) {
					const inForceMs = engine.nowMs() - (entry.sinceMs ?? 0);
					engine.record({kind: 'fault', ...fault, id, action: 'heal', inForceMs});
				}
				await engine.heal(id);
				onEnacted();
			}
		},
	};
}

const isFault = ({isBoot}: Active): boolean => isBoot !== true;

/** Returns an entry for each device that stays down to boot once this fault has ended. One that kept running on its other power supply gets none. */
function bootsAfter(
	{fault}: Active,
	active: ReadonlyMap<string, Active>,
	nowMs: number,
): readonly Active[] {
	const inForce = [...active.values()].flatMap(entry => entry.fault.effects);
	return (fault.boots ?? []).flatMap(({device, durationMs}) => {
		const state = effectiveDevice(device, inForce);
		if (state !== 'killed' && state !== 'stopped') {
			return [];
		}
		const id = `${fault.id}~boot-${device}`;
		const effect = {kind: 'device', device, action: state === 'killed' ? 'kill' : 'stop'} as const;
		return {
			fault: {...fault, id, devices: [device], effects: [effect], boots: []},
			healAtMs: nowMs + durationMs,
			appliedAs: id,
			turnAtMs: Infinity,
			count: 1,
			isBoot: true,
		};
	});
}

function timesLeft(
	active: ReadonlyMap<string, Active>,
	{nowMs}: Engine,
): Pick<Agenda, 'temporary' | 'temporaryMs' | 'untilLastEndMs' | 'activeFaults' | 'lastingFaults'> {
	const ending = () => [...active.values()].filter(({healAtMs}) => Number.isFinite(healAtMs));
	const temporary = () =>
		ending().map(({fault, healAtMs, appliedAs, turnAtMs, isBoot}) => {
			const pauseMs =
				appliedAs === null && turnAtMs < healAtMs ? Math.max(0, turnAtMs - nowMs()) : 0;
			const bootMs = Math.max(0, ...(fault.boots ?? []).map(({durationMs}) => durationMs));
			return {fault, leftMs: healAtMs - nowMs() + bootMs, pauseMs, isBoot: isBoot === true};
		});
	const faults = () => [...active.values()].filter(isFault);
	return {
		temporary,
		activeFaults: () => faults().map(({fault}) => fault),
		lastingFaults: () =>
			faults().flatMap(({fault, healAtMs}) => (Number.isFinite(healAtMs) ? [] : fault)),
		temporaryMs: () => Math.max(0, ...temporary().map(({leftMs}) => leftMs)),
		untilLastEndMs: () =>
			Math.max(
				0,
				...ending()
					.filter(isFault)
					.map(({healAtMs}) => healAtMs - nowMs()),
			),
	};
}

const hits = ({fault}: Active, device: DeviceId): boolean =>
	fault.devices?.includes(device) === true;

function soonest(active: ReadonlyMap<string, Active>): Active | undefined {
	const [first] = [...active.values()].sort((a, b) => dueAtMs(a) - dueAtMs(b));
	return first;
}
