/** A scenario changes one thing at a time, but a test or a second shell may ask for a power loss while the same node boots. */
import type {Effect} from '../../interface/effect.types.ts';
import type {Engine} from '../../interface/engine.types.ts';

export type EngineInTurn = Engine & {
	/** Resolves when every change that was asked for so far is done. */
	readonly changesDone: () => Promise<void>;
};

/** Changes of the same device or the same fault wait for each other. All others still happen at once. */
export function changingInTurn(engine: Engine): EngineInTurn {
	const subjectsOf = new Map<string, readonly string[]>();
	const latest = new Map<string, Promise<unknown>>();
	const inTurn = (id: string, change: () => Promise<void>): Promise<void> => {
		const subjects = subjectsOf.get(id) ?? [];
		const done = Promise.allSettled(subjects.flatMap(subject => latest.get(subject) ?? [])).then(
			change,
		);
		for (const subject of subjects) {
			latest.set(subject, done);
		}
		return done;
	};
	return {
		...engine,
		apply: (id, effects) => {
			subjectsOf.set(id, [`fault ${id}`, ...effects.flatMap(deviceOf)]);
			return inTurn(id, () => engine.apply(id, effects));
		},
		heal: id => inTurn(id, () => engine.heal(id)),
		changesDone: async () => {
			await Promise.allSettled(latest.values());
		},
	};
}

const deviceOf = (effect: Effect): readonly string[] => ('device' in effect ? [effect.device] : []);
