/** Finds where the effects of a value change. It knows nothing of clusters. */
import {differenceBy, uniq, uniqBy, windowed} from 'es-toolkit/array';
import {range} from 'es-toolkit/math';
import type {RankedEffect, Read, Reading} from './find.types.ts';

export type Tries = ReturnType<typeof createTries>;

/** Keeps the tries of one search, so that each value is run once with each seed. */
export function createTries(read: Read) {
	const readings = new Map<number, Map<number, Reading | null>>();
	const at = (value: number): readonly Reading[] =>
		[...(readings.get(value)?.values() ?? [])].filter(reading => reading !== null);
	/** What any seed has shown at these values, the worst first. */
	const listEffects = (...values: readonly number[]): readonly RankedEffect[] =>
		uniqBy(
			values.flatMap(at).flatMap(({effects}) => effects),
			({id}) => id,
		).sort((a, b) => b.rank - a.rank);
	return {
		at,
		listEffects,
		has: (value: number): boolean => readings.has(value),
		/** The values that were not refused, in order. */
		listValues: (): readonly number[] =>
			[...readings.keys()].filter(value => at(value).length > 0).sort((a, b) => a - b),
		/** What `to` shows, and `from` does not. */
		listNew: (from: number, to: number): readonly RankedEffect[] =>
			differenceBy(listEffects(to), listEffects(from), ({id}) => id).filter(
				({isNoWorseThan}) => isNoWorseThan === undefined || !at(from).every(isNoWorseThan),
			),
		async run(value: number, nthSeed = 0): Promise<Reading | null> {
			const bySeed = readings.get(value) ?? new Map<number, Reading | null>();
			if (!bySeed.has(nthSeed)) {
				readings.set(value, bySeed.set(nthSeed, await read(value, nthSeed)));
			}
			return bySeed.get(nthSeed) ?? null;
		},
	};
}

/** Two neighbours among the tried values, with the worst effect that only one of them has. */
type Step = {
	readonly milder: number;
	readonly worse: number;
	readonly lead: RankedEffect;
	readonly hasChanged: (reading: Reading) => boolean;
};

/** Lists the neighbours that differ, the worst step first. What merely comes and goes beside worse harm is no step. */
export function listSteps(tries: Tries): readonly Step[] {
	const values = tries.listValues();
	const isNoise = ({milder, worse, lead, hasChanged}: Step): boolean =>
		isOutranked(tries, milder, lead) &&
		values.some(value => isBetween(worse, milder, value) && !tries.at(value).some(hasChanged));
	return windowed(values, 2)
		.flatMap(([low = 0, high = 0]) =>
			[...listStep(tries, low, high), ...listStep(tries, high, low)].sort(worstFirst).slice(0, 1),
		)
		.filter(step => !isNoise(step))
		.sort(worstFirst);
}

const worstFirst = (a: Step, b: Step): number => b.lead.rank - a.lead.rank;

function listStep(tries: Tries, milder: number, worse: number): readonly Step[] {
	const known = tries.listEffects(milder).map(({id}) => id);
	return tries
		.listNew(milder, worse)
		.slice(0, 1)
		.map(lead => ({
			milder,
			worse,
			lead,
			// Something worse can take an effect's place, as a restart does that of a pause.
			hasChanged: ({effects}) =>
				effects.some(({id, rank}) => id === lead.id || (rank > lead.rank && !known.includes(id))),
		}));
}

/** Whether a value shows something worse than this effect, which other values do not. */
export const isOutranked = (tries: Tries, value: number, {rank}: RankedEffect): boolean =>
	tries.listValues().some(other => (tries.listNew(other, value)[0]?.rank ?? 0) > rank);

const isBetween = (value: number, a: number, b: number): boolean => (value - a) * (value - b) < 0;

/** Tries the samples with one seed, and then `values` until neighbours that differ have none left between them. */
export async function bisect(
	tries: Tries,
	samples: readonly number[],
	values: readonly number[],
): Promise<void> {
	for (const value of samples) {
		await tries.run(value);
	}
	const open = listSteps(tries)
		.map(({milder, worse}) =>
			values.filter(value => isBetween(value, milder, worse) && !tries.has(value)),
		)
		.find(({length}) => length > 0);
	if (open !== undefined) {
		await bisect(tries, [open[Math.floor(open.length / 2)] ?? 0], values);
	}
}

/** Runs a value with all its seeds. */
export async function confirm(tries: Tries, value: number): Promise<void> {
	for (const nthSeed of range((await tries.run(value))?.seeds ?? 0)) {
		await tries.run(value, nthSeed);
	}
}

/** A step, and the nearest value to each side on which all seeds agree. A side has none if they differ up to its end. */
export type Confirmed = Step & {
	readonly holdsAt: number | undefined;
	readonly changesAt: number | undefined;
};

export const dependsOnTiming = ({milder, worse, holdsAt, changesAt}: Confirmed): boolean =>
	holdsAt !== milder || changesAt !== worse;

/** Runs both sides of each step with all seeds. That can show further steps, which the first seed did not have. */
export async function confirmSteps(
	tries: Tries,
	values: readonly number[],
	confirmed: readonly Confirmed[] = [],
): Promise<readonly Confirmed[]> {
	const step = listSteps(tries).find(open => !confirmed.some(done => covers(tries, done, open)));
	if (step === undefined) {
		return confirmed;
	}
	const {milder, worse, hasChanged} = step;
	const listAway = (direction: number): readonly number[] =>
		uniq([worse, ...values, ...tries.listValues()])
			.filter(value => direction * (value - worse) >= 0)
			.sort((a, b) => direction * (a - b))
			// Those that are not tried yet follow in growing steps.
			.filter(
				(value, index) => tries.has(value) || index < 4 || Number.isInteger(Math.log2(index)),
			);
	const holdsAt = await findAgreed(
		tries,
		listAway(milder - worse),
		reading => !hasChanged(reading),
	);
	const changesAt = await findAgreed(tries, listAway(worse - milder), hasChanged);
	return confirmSteps(tries, values, [...confirmed, {...step, holdsAt, changesAt}]);
}

/** Whether a step adds nothing to one that is confirmed: it is the same effect by chance again, or lies within that one's timing. */
function covers(tries: Tries, done: Confirmed, {milder, worse, lead, hasChanged}: Step): boolean {
	const {holdsAt, changesAt = NaN} = done;
	const direction = done.worse - done.milder;
	const middle = (milder + worse) / 2;
	if (lead.id !== done.lead.id) {
		return (
			holdsAt !== undefined &&
			isBetween(middle, holdsAt, changesAt) &&
			!tries.at(holdsAt).some(hasChanged)
		);
	}
	if (holdsAt === undefined) {
		return direction * (worse - milder) > 0;
	}
	return dependsOnTiming(done)
		? direction * (middle - holdsAt) > 0
		: isBetween(middle, holdsAt, changesAt);
}

/** Finds the first value at which every seed passes. The seed that failed last is the likeliest to fail again, so it goes first. */
async function findAgreed(
	tries: Tries,
	values: readonly number[],
	passes: (reading: Reading) => boolean,
): Promise<number | undefined> {
	let suspect = 0;
	const isAgreed = async (value: number): Promise<boolean> => {
		const first = tries.at(value).every(passes) ? await tries.run(value, suspect) : null;
		for (const nthSeed of uniq([suspect, ...range(first?.seeds ?? 0)])) {
			const reading = first && (await tries.run(value, nthSeed));
			if (reading === null || !passes(reading)) {
				suspect = nthSeed;
				return false;
			}
		}
		return true;
	};
	for (const value of values) {
		if (await isAgreed(value)) {
			return value;
		}
	}
	return undefined;
}
