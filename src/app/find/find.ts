/** Searches the values of one setting for those at which a proof or a what-if changes its answer. */
import {uniq, uniqBy} from 'es-toolkit/array';
import {bug, EXIT, hasProblem, isFailure} from '../../core/errors.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import type {Border, Borders, Effect, ValueRange} from '../../report/borders.types.ts';
import {type DesignSource, openDesign} from '../design/design.ts';
import {undecided} from './effects.ts';
import type {FindOptions, RankedEffect, Read, Reading} from './find.types.ts';
import {listValues, type Quantity, spread} from './quantity.ts';
import {forecastValue, openQuestion, type Question, runValue} from './question.ts';
import {
	bisect,
	confirm,
	type Confirmed,
	confirmSteps,
	createTries,
	dependsOnTiming,
	isOutranked,
	listSteps,
	type Tries,
} from './search.ts';
import {hasId} from '../../core/named-items.ts';

/** Into how many steps a range is parted at least. Runs vary with timing, so that finer steps would show only noise. */
const STEPS = {run: 40, forecast: 400};

/** How many values are tried before any is bisected. */
const SAMPLES = {run: 7, forecast: 9};

/** A proof repeats by itself the runs that come close to a limit, so few seeds are enough. */
const PROOF_SEEDS = 2;

/**
 * `path` is written as for `--set`, or is a key of the faults. It may end in `=FROM..TO`.
 * @throws RingproofError for a wrong path (64), a mistake that every value has (65), or if no value gave an answer (2)
 */
export async function findBorders(
	source: DesignSource,
	path: string,
	options: FindOptions = {},
): Promise<Borders> {
	const question = openQuestion(openDesign(source, options.file), path, options);
	const {quantity, faults} = question;
	const values = listValues(quantity, STEPS.run);
	const errors: unknown[] = [];
	const guarded =
		(read: (value: number, nthSeed: number) => Promise<Reading> | Reading): Read =>
		async (value, nthSeed) => {
			options.signal?.throwIfAborted();
			options.onProgress?.({kind: 'begin', title: `trying ${quantity.format(value)}`});
			try {
				return await read(value, nthSeed);
			} catch (error) {
				errors.push(error);
				return readError(error);
			}
		};
	// A forecast takes a fraction of a proof's time, and only says where to run.
	const forecasts = createTries(guarded(value => forecastValue(question, value)));
	if (faults.length === 0) {
		const fine = listValues(quantity, STEPS.forecast);
		await bisect(forecasts, spread(values, SAMPLES.forecast), fine);
	}
	const foreseen = listSteps(forecasts).flatMap(({milder, worse}) => [milder, worse]);
	const samples = listSamples(quantity, values, foreseen);
	const tries = createTries(
		guarded((value, nthSeed) =>
			runValue(question, value, {nthSeed, proofSeeds: samples.includes(value) ? 1 : PROOF_SEEDS}),
		),
	);
	await bisect(tries, samples, []);
	const sampled = tries.listValues();
	if (
		tries.listEffects(...sampled).every(({id}) => id === NO_ANSWER) &&
		errors.length >= samples.length
	) {
		throw errors.at(-1);
	}
	// One lucky seed must not hide a border near an end.
	await confirm(tries, sampled[0] ?? 0);
	await confirm(tries, sampled.at(-1) ?? 0);
	await bisect(tries, [], values);
	const confirmed = await confirmSteps(tries, values);
	options.onProgress?.({kind: 'end', status: 'not-applicable', reason: null});
	return answerOf(question, tries, confirmed);
}

const NO_ANSWER = 'no-answer';

/** A cluster that is not healthy before the fault gives no answer, which is not the same as no harm. */
function readError(error: unknown): Reading | null {
	if (hasProblem(error, NO_ANSWER)) {
		return {
			effects: [undecided(NO_ANSWER, 'no answer', 5)],
			seeds: 1,
			limits: [error.problems[0]?.message ?? ''],
		};
	}
	if (isFailure(error, EXIT.invalidInput)) {
		return null;
	}
	throw error;
}

/** Both sides of each forecast border are run, and take the place of other samples. */
function listSamples(
	{stated, span: [from, to]}: Quantity,
	values: readonly number[],
	foreseen: readonly number[],
): readonly number[] {
	const own = stated !== undefined && from <= stated && stated <= to ? [stated] : [];
	return uniq([...spread(values, Math.max(2, SAMPLES.run - foreseen.length)), ...own, ...foreseen]);
}

const withoutRank = ({rank: _rank, isNoWorseThan: _isNoWorse, ...effect}: RankedEffect): Effect =>
	effect;

function answerOf(
	{design, path, quantity, faultsWith}: Question,
	tries: Tries,
	confirmed: readonly Confirmed[],
): Borders {
	const {format, stated} = quantity;
	const tried = tries.listValues();
	const searched = [tried[0] ?? 0, tried.at(-1) ?? 0].map(format).join('..');
	const readings = tried.flatMap(tries.at);
	const borders = confirmed
		.toSorted((a, b) => a.milder - b.milder)
		.flatMap((step): Border | [] => {
			const {worse, lead, holdsAt, changesAt = worse} = step;
			if (holdsAt === undefined) {
				return [];
			}
			const changes = tries.listNew(holdsAt, changesAt);
			return {
				holdsAt: format(holdsAt),
				changesAt: format(changesAt),
				dependsOnTiming: dependsOnTiming(step),
				// A verdict only sums up the rest.
				evidence: (changes.find(({id}) => !id.startsWith('verdict')) ?? lead).evidence,
				changes: changes.map(withoutRank),
			};
		});
	return {
		schemaVersion: 1,
		design: {name: design.network.name, title: design.network.title, settings: design.settings},
		path,
		faults: faultsWith(searched),
		searched,
		stated: stated === undefined ? null : format(stated),
		evidence: readings.some(({isForecast}) => isForecast !== true) ? 'simulated' : 'static',
		seeds: maxOf(tried.map(value => tries.at(value).length)),
		tried: tried.map(format),
		ranges: listRanges(tries, confirmed, format),
		borders: uniqBy(borders, ({holdsAt, changesAt}) => `${holdsAt} ${changesAt}`),
		limits: uniq(readings.flatMap(({limits = []}) => limits)),
	};
}

/** A range ends at each side of each border, so the values at which seeds differ are a range of their own. */
function listRanges(
	tries: Tries,
	confirmed: readonly Confirmed[],
	format: Quantity['format'],
): readonly ValueRange[] {
	const cuts = confirmed.flatMap(({milder, worse, lead, holdsAt = NaN, changesAt = NaN}) => [
		(value: number) => (worse - milder) * (value - holdsAt) <= 0,
		// Beside worse harm, it does not matter from where on every seed shows the milder one.
		isOutranked(tries, changesAt, lead)
			? () => false
			: (value: number) => (worse - milder) * (value - changesAt) >= 0,
	]);
	const sidesOf = (value: number): string => cuts.map(cut => cut(value)).join();
	return [...groupBy(tries.listValues(), sidesOf).values()].map(values => ({
		from: format(values[0]),
		to: format(values.at(-1) ?? bug('A group is never empty')),
		effects: tries.listEffects(...values).map(effect => ({
			...withoutRank(effect),
			isAlways: values.flatMap(tries.at).every(({effects}) => hasId(effects, effect.id)),
		})),
	}));
}
