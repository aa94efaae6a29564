/**
 * Builds the table of failures: each single failure, its outcome, and whether the requirements allow that.
 *
 * Each `cached…` function takes one argument at a time, because `memoize` remembers one argument by its identity. So
 * `cachedRow(network)(demands)(tested)` is `judgeRow(network, tested, demands)`, computed once. `memoizeByList` compares a list by its items.
 */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network, SurvivalDemands} from '../../model/network/network.types.ts';
import {interchangeableDomains} from '../../model/network/queries/distinct-failures.ts';
import {violatingPairs} from './combinations.ts';
import {judgeRow, type Tested, withRuns} from './row.ts';
import {coldStartOutcome, coldStarts} from '../../outcome/forecast/cold-start.ts';
import {type Forecast, forecastTable} from '../../outcome/forecast/forecast.ts';
import {type ObservedFault, observationsOf} from '../../outcome/history/single-fault.ts';
import {memoize, memoizeByList} from '../../core/memoize.ts';
import {outcomeByAnalogy} from '../../outcome/analogy.ts';
import {about} from '../../outcome/disruptions.ts';
import {describeColdStart, describeContradiction} from '../../outcome/words/harm.ts';
import type {Row} from '../../outcome/row.schema.ts';

/**
 * Returns the rows of the impact table, or `null` if the design has nothing to lose or corosync refuses its quorum section.
 * Pass `demands` to judge the same outcomes for another purpose.
 */
export function buildImpactTable(
	network: Network,
	runs: readonly ScenarioRun[],
	demands = network.requirements.survival,
): readonly Row[] | null {
	return cachedTables(network)(runs)(demands);
}

/** Caches the tables, because several checks and the report ask for the same rows. */
const cachedTables = memoize((network: Network) =>
	memoizeByList((runs: readonly ScenarioRun[]) => {
		const all = testAll(network, runs);
		return memoize(
			(demands: SurvivalDemands) =>
				all && [
					...all.map(tested => cachedRow(network)(demands)(tested)),
					...coldStartRows(network, runs, demands),
				],
		);
	}),
);

/** A proof makes tables for the forecast, for all runs and for single runs, and most outcomes are the same in each. */
const cachedTest = memoize((network: Network) =>
	memoize((forecast: Forecast) =>
		memoizeByList((seen: readonly ObservedFault[]) => withRuns(network, forecast, seen)),
	),
);

const cachedAnalogy = memoize((network: Network) =>
	memoize((forecast: Forecast) =>
		memoize((tested: Tested) => byAnalogy(network, forecast, tested)),
	),
);

export const byAnalogy = (network: Network, forecast: Forecast, tested: Tested): Tested => ({
	...tested,
	forecast,
	outcome: outcomeByAnalogy(network, forecast, tested),
	sameAs: tested.forecast.failure.id,
});

const cachedRow = memoize((network: Network) =>
	memoize((demands: SurvivalDemands) =>
		memoize((tested: Tested) => judgeRow(network, tested, demands)),
	),
);

/** A run that stands for a part is not that part's own, even if both failures remove the same. */
const isRunOf = (id: string, {failures, run}: ObservedFault): boolean =>
	failures.includes(id) && run.standsFor?.some(name => id.endsWith(`:${name}`)) !== true;

/** Combines each forecast with its runs. Of interchangeable parts, such as identical nodes, only one is broken in a run, and the others go by that run. */
function testAll(network: Network, runs: readonly ScenarioRun[]): readonly Tested[] | null {
	const forecasts = forecastTable(network);
	if (forecasts === null) {
		return null;
	}
	const observations = observationsOf(network, runs);
	const all = new Map(
		[...forecasts, ...violatingPairs(network)].map(forecast => {
			const {id} = forecast.failure;
			const own = observations.filter(observation => isRunOf(id, observation));
			return [id, cachedTest(network)(forecast)(own)];
		}),
	);
	for (const group of observations.length === 0 ? [] : interchangeableDomains(network)) {
		const alike = group.flatMap(({id}) => all.get(id) ?? []);
		const tested = alike.find(other => other.runs.length > 0);
		for (const {forecast, runs: own} of alike) {
			if (tested !== undefined && own.length === 0) {
				all.set(forecast.failure.id, cachedAnalogy(network)(forecast)(tested));
			}
		}
	}
	return [...all.values()];
}

/**
 * Returns a row for each cold start that fails in a run or by the forecast. A cold start is a boot after a power cut, in which the server `missing`
 * stays off, or none if that is `null`. The row is `accepted` if the requirements allow that. Otherwise it is `unclear` if the forecast fails and
 * a run succeeded, and `violated` in any other case.
 */
function coldStartRows(
	network: Network,
	runs: readonly ScenarioRun[],
	survival: SurvivalDemands,
): readonly Row[] {
	// two_node turns on wait_for_all on purpose: it keeps two nodes that boot without seeing each other from both starting every guest.
	const waitsByDesign = network.cluster?.quorum.twoNode === true;
	// A start without one server is accepted under two_node, and if the owner accepts the loss of that server.
	const demandWithout = (missing: string | null) =>
		missing !== null && (waitsByDesign || Object.hasOwn(survival.accepted, `server:${missing}`))
			? 'accept'
			: survival.survive['cold-start'];
	return coldStarts(network, runs).flatMap((start): readonly Row[] => {
		const {missing, forecast: forecastObstacle, cause, seen} = start;
		const demand = demandWithout(missing);
		// A run decides where there is one (`seen`). The forecast names an obstacle only if it expects the start to fail.
		const failsToStart = seen === null ? forecastObstacle !== null : !seen.isQuorate;
		const isContradicted = forecastObstacle !== null && !failsToStart;
		if (!failsToStart && !isContradicted) {
			return [];
		}
		const outcome = coldStartOutcome(network, start);
		return [
			{
				...coldStartName(missing),
				class: 'cold-start',
				outcome,
				evidence: seen?.run.evidence ?? 'static',
				runs: seen === null ? [] : [seen.run.id],
				demand,
				status: demand === 'accept' ? 'accepted' : isContradicted ? 'unclear' : 'violated',
				cause,
				reason: isContradicted
					? describeContradiction(network, about(outcome.disruptions, 'quorum'), 'run')
					: describeColdStart(network, {outcome}),
			},
		];
	});
}

/** Returns the ids of the runs that show only failures which the owner accepts. No check may fail because of such a run. */
export function acceptedRuns(network: Network, runs: readonly ScenarioRun[]): ReadonlySet<string> {
	const rows = buildImpactTable(network, runs) ?? [];
	const required = new Set(rows.filter(({demand}) => demand !== 'accept').flatMap(row => row.runs));
	return new Set(rows.flatMap(row => row.runs).filter(id => !required.has(id)));
}

const coldStartName = (missing: string | null): Pick<Row, 'id' | 'title'> =>
	missing === null
		? {id: 'cold-start:*', title: 'cold start of all nodes'}
		: {id: `cold-start:${missing}`, title: `cold start without ${missing}`};
