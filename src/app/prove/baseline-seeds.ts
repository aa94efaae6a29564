/**
 * Chance is no regression. Where a simulated run has failed, both designs repeat it with the same further seeds, until it is clear
 * whether the earlier one fails as often. The result itself stays as it is, so a test still fails on one seed.
 */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {createJobRunner} from '../../engines/scenario/isolated.ts';
import {createSimulator} from '../../engines/simulator/simulator.ts';
import {
	type BySeeds,
	isWorseAtLast,
	isWorseSoFar,
	type Tally,
} from '../../judge/scoring/changes/by-chance.ts';
import {earlierGuests} from '../../judge/scoring/changes/same-guests.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {expectationsOf, statusesIn} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {checksOfSeeds} from '../../judge/scoring/seeds.ts';
import {assessRun} from '../../judge/scoring/tests/assess-run.ts';
import {harmOf} from '../../judge/scoring/timing-risks.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Design} from '../design/design.ts';
import {designFor} from './patched-design.ts';
import {plansFor, type Proof, type ProveOptions} from './prove.ts';
import {WORK_MAX, workOf} from './worst-seed.ts';

/** With the most seeds, a failure of every twentieth run stays unseen once in 700 times. The fewest show one that comes every time. */
const SEEDS = {min: 8, max: 128};

/** The work that each design may take for one run, in the unit of `WORK_MAX`. Only a rare failure that the baseline lacks uses it up. */
const SAMPLING_WORK_MAX = 25 * WORK_MAX;

export type EarlierDesign = {
	readonly design: Design;
	readonly result: Result;
	/** The names of the tests whose failures the earlier design may excuse. */
	readonly sameTests: ReadonlySet<string>;
};

type Changed = Pick<Proof, 'network' | 'runs' | 'result'>;

type Options = Pick<ProveOptions, 'scenarios' | 'every' | 'signal' | 'onProgress'>;

/** Returns nothing if no run has failed, or not in the simulator. The notes say how often each design failed, where that depends on the seed. */
export async function compareBySeeds(
	changed: Changed,
	earlier: EarlierDesign,
	options: Options,
): Promise<(BySeeds & {readonly notes: readonly string[]}) | undefined> {
	const {network, runs, result} = changed;
	const suspects = result.engine.kind === 'simulator' ? suspectsOf(changed, earlier) : [];
	if (suspects.length === 0) {
		return undefined;
	}
	const networks = [designFor(earlier.design, options.scenarios).network, network] as const;
	const [before, after] = [sampler(networks[0], options), sampler(networks[1], options)];
	const isWorse = new Map<string, boolean>();
	const passing = new Map<ScenarioRun, ScenarioRun>();
	const notes = new Set<string>();
	for (const suspect of suspects) {
		const {tallies, passed} = await sample(suspect, {before, after, changed});
		tallies.forEach((tally, {id}) => isWorse.set(id, isWorseAtLast(tally)));
		const worse = [...tallies.values()].find(isWorseAtLast);
		const [deciding] = worse === undefined ? tallies.values() : [worse];
		if (worse === undefined && passed !== undefined) {
			passing.set(suspect.run, {...passed, id: suspect.run.id});
		}
		if (deciding !== undefined && dependsOnSeed(deciding)) {
			notes.add(tallyText(suspect.run, deciding));
		}
	}
	const steady =
		passing.size === 0
			? result
			: {...result, ...judge({network, runs: runs.map(run => passing.get(run) ?? run)})};
	return {isWorse, steady, notes: [...notes]};
}

const dependsOnSeed = ({seeds, before, after}: Tally): boolean =>
	[before, after].some(count => count > 0 && count < seeds);

function tallyText({title}: ScenarioRun, tally: Tally): string {
	const verdict = isWorseAtLast(tally) ? 'which is worse' : 'so chance can explain it';
	return `“${title.replace(/, seed \d+$/, '')}” failed with ${tally.after} of ${tally.seeds} seeds, and in the baseline with ${tally.before}, ${verdict}.`;
}

/** One way in which a run has failed, and how to see that in another run of either design. */
type Failure = {
	readonly id: string;
	readonly isIn: (run: ScenarioRun, network: Network) => boolean;
};

type Suspect = {readonly run: ScenarioRun; readonly failures: readonly Failure[]};

function suspectsOf(changed: Changed, earlier: EarlierDesign): readonly Suspect[] {
	const unmet = unmetExpectations(changed, earlier);
	return changed.runs.flatMap(run => {
		const failures = run.test === undefined ? harmInSomeSeeds(run, changed) : unmet(run);
		return failures.length === 0 ? [] : {run, failures};
	});
}

/** A scenario of the default suite is repeated only if it has passed with some seeds. */
function harmInSomeSeeds(run: ScenarioRun, changed: Changed): readonly Failure[] {
	const {failed = [], tried = []} = run.seeds ?? {};
	if (failed.length === 0 || failed.length === tried.length) {
		return [];
	}
	const checks = checksOfSeeds({network: changed.network, runs: changed.runs});
	const risksData = harmOf(changed.network, run, checks)?.dataAtRisk === true;
	const isIn: Failure['isIn'] = (other, network) => {
		const harm = harmOf(network, other, checks);
		return harm !== null && (harm.dataAtRisk || !risksData);
	};
	return [{id: run.id, isIn}];
}

function unmetExpectations(
	{network: changedNetwork, result}: Changed,
	earlier: EarlierDesign,
): (run: ScenarioRun) => readonly Failure[] {
	const statusBefore = statusesIn(earlier.result, result);
	const isSameDesign = earlier.result.design.sha256 === result.design.sha256;
	const unmet = expectationsOf(result).filter(
		one =>
			one.status !== 'pass' &&
			// An open question that both have, or a failure of the very same design, leaves nothing to find out.
			!(statusBefore(one) === one.status && (isSameDesign || one.status === 'unknown')),
	);
	return run =>
		unmet
			.filter(one => one.run === run.id && earlier.sameTests.has(run.scenario))
			.map(({id, moment, key, claim, status, guest}) => {
				const oldGuest = earlierGuests(earlier.result, result).get(guest ?? '')?.name ?? guest;
				const isIn: Failure['isIn'] = (other, network) =>
					assessRun(network, other).expectations.some(
						one =>
							(one.status === 'fail' || one.status === status) &&
							one.moment === moment &&
							one.key === key &&
							(guest === undefined
								? one.claim === claim
								: one.guest === (network === changedNetwork ? guest : oldGuest)),
					);
				return {id, isIn};
			});
}

type Sampler = {
	readonly network: Network;
	/** Returns `undefined` if the design has no such run. */
	readonly repeat: (run: ScenarioRun, seed: number) => Promise<ScenarioRun | undefined>;
};

/** Repeats the runs of one design. The seeds of a test with `seeds` share their repetitions. */
function sampler(
	network: Network,
	{scenarios, every = false, signal, onProgress}: Options,
): Sampler {
	const runJob = createJobRunner(network, seed =>
		createSimulator({network, seed, onProgress: () => undefined}),
	);
	let known = {id: '', runs: new Map<number, ScenarioRun | undefined>()};
	const repeat: Sampler['repeat'] = async (run, seed) => {
		const id = run.id.replace(/~seed\d+/, '');
		known = known.id === id ? known : {id, runs: new Map()};
		if (!known.runs.has(seed)) {
			signal?.throwIfAborted();
			onProgress?.({kind: 'waiting', text: `${id} with seed ${seed}, in both designs`});
			const plan = plansFor(network, {scenarios, every, seed, seeds: 1}).find(one => one.id === id);
			known.runs.set(
				seed,
				plan && (await runJob({kind: 'scenario', plan, seed, showsStart: false})),
			);
		}
		return known.runs.get(seed);
	};
	return {network, repeat};
}

type Sides = {readonly before: Sampler; readonly after: Sampler; readonly changed: Changed};

/** Adds seeds until each failure is decided, and looks whenever their number has doubled. It also returns a run that has none of them. */
async function sample({run, failures}: Suspect, {before, after, changed}: Sides) {
	const tallies = new Map<Failure, Tally>();
	let open = failures;
	let passed: ScenarioRun | undefined;
	for (const [index, seed] of seedsFor(run, changed).entries()) {
		const old = await before.repeat(run, seed);
		const now = index === 0 ? run : await after.repeat(run, seed);
		if (old === undefined || now === undefined) {
			return {tallies: new Map<Failure, Tally>(), passed: undefined};
		}
		for (const failure of open) {
			const counts = [failure.isIn(old, before.network), failure.isIn(now, after.network)] as const;
			tallies.set(failure, withSeed(tallies.get(failure), counts));
		}
		if (now.status === 'completed' && !failures.some(({isIn}) => isIn(now, after.network))) {
			passed ??= now;
		}
		if (index > 0 && Number.isInteger(Math.log2(index + 1))) {
			open = [...tallies].flatMap(([one, tally]) => (isWorseSoFar(tally) === null ? one : []));
		}
		if (open.length === 0) {
			break;
		}
	}
	return {tallies, passed};
}

/** The seeds begin with the one that failed, so that it is counted. */
function seedsFor(run: ScenarioRun, {network, result}: Changed): readonly number[] {
	const first = run.test?.seed ?? run.seeds?.failed[0] ?? result.seed;
	const affordable = Math.floor(SAMPLING_WORK_MAX / workOf(network, [run]));
	const length = Math.min(SEEDS.max, Math.max(SEEDS.min, affordable));
	return Array.from({length}, (_, index) => first + index);
}

function withSeed(
	tally: Tally | undefined,
	[failedBefore, failedAfter]: readonly [boolean, boolean],
): Tally {
	const {seeds = 0, before = 0, after = 0} = tally ?? {};
	return {
		seeds: seeds + 1,
		before: before + Number(failedBefore),
		after: after + Number(failedAfter),
	};
}
