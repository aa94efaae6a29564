/**
 * Replays the simulator's violations in the live lab. Each runs several times, because the real daemons' timing
 * differs from run to run.
 */
import {formatDurationMs} from '../../core/units.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {findPropertyViolations} from '../../judge/explore/random/properties.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {planRuns} from '../../engines/scenario/plan.ts';
import type {Exploration} from '../../judge/scoring/exploration.schema.ts';
import type {Network} from '../../model/network/network.types.ts';
import {runInLabs} from '../prove/labs.ts';
import type {Explored} from './conclude-search.ts';
import {requireAble} from '../unsupported-features.ts';
import type {OnProgress} from '../progress.types.ts';
import type {MakeEngine} from '../prove/prove.ts';

type FoundViolation = NonNullable<Exploration['random']>['violations'][number];

export type ConfirmOptions = {
	readonly seed: number;
	/** The live lab. */
	readonly engine: MakeEngine;
	readonly signal?: AbortSignal;
	readonly onProgress?: OnProgress;
};

/** The shortest overlap that counts. It is two steps of the daemons' log timestamps, whose resolution was measured at 4 ms. */
const OVERLAP_MS_MIN = 8;

const LIVE_RUNS = 3;

const TIMING =
	', and does not either where the faults that end by themselves last a second longer: a matter of timing.';

/** Returns the exploration with the live lab's answer beside each violation. Throws (69) where no live lab can be brought up. */
export async function confirm(
	{exploration, scenarios}: Explored,
	network: Network,
	{seed, engine: makeEngine, signal, onProgress = () => undefined}: ConfirmOptions,
): Promise<Exploration> {
	const {random} = exploration;
	if (random === null) {
		return exploration;
	}
	const freshEngine = async () =>
		makeEngine({network, seed, onProgress: text => onProgress({kind: 'waiting', text})});
	const violations: FoundViolation[] = [];
	for (const [index, violation] of random.violations.entries()) {
		const {text = '', fileName = ''} = scenarios[index] ?? {};
		const scenario = parseScenario(text, fileName);
		const engine = await freshEngine();
		await requireAble(engine);
		const plans = Array.from({length: LIVE_RUNS}, (_, run) =>
			planRuns([scenario], {network, seed: seed + run}).map(plan => ({
				...plan,
				id: `${plan.id}-${run + 1}`,
			})),
		).flat();
		const work = {plans, network, onProgress, signal};
		const {runs} = await runInLabs(engine, {work, labs: 1, freshEngine});
		violations.push({...violation, live: answerOf({network, violation, runs})});
	}
	return {...exploration, random: {...random, violations}};
}

function answerOf({
	network,
	violation,
	runs,
}: {
	readonly network: Network;
	readonly violation: FoundViolation;
	readonly runs: readonly ScenarioRun[];
}): NonNullable<FoundViolation['live']> {
	const {property, figureMs, withLongerFaults} = violation;
	const completed = runs.filter(({status}) => status === 'completed');
	if (completed.length === 0) {
		const reason = `The live lab did not get that far: ${runs[0]?.reason ?? 'no run'}`;
		return {agrees: false, reason, runs: {agreed: 0, tried: 0}};
	}
	const leastMs = property === 'quorum-overlap-never' ? OVERLAP_MS_MIN : 0;
	const figures = completed.flatMap(run =>
		findPropertyViolations(network, run)
			.filter(found => found.property === property && found.figureMs > leastMs)
			.map(found => found.figureMs),
	);
	const counted = {agreed: figures.length, tried: completed.length};
	const simulated = formatDurationMs(figureMs);
	return figures.length === 0
		? {
				agrees: false,
				reason: `The real daemons did not do this in ${completed.length} runs; the simulator says ${simulated}${withLongerFaults === false ? TIMING : '.'}`,
				runs: counted,
			}
		: {
				agrees: true,
				reason:
					`Seen in ${figures.length} of ${completed.length} runs in the lab, ` +
					`for ${formatDurationMs(Math.max(...figures))} at most; simulated for ${simulated}.`,
				runs: counted,
			};
}
