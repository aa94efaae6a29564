/**
 * Builds the impact table: each single failure, its cost, and whether the requirements allow that cost. For each subject, runs
 * take precedence over the forecast. A row is unclear if a run shows less harm than the forecast.
 */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network, SurvivalDemands} from '../../model/network/network.types.ts';
import {interchangeableDomains} from '../../model/network/queries/distinct-failures.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import {stopsMoreThanGuests} from './consequence.ts';
import type {Loss, Row} from './consequence.types.ts';
import {violatingPairs} from './combinations.ts';
import {type Cost, costByAnalogy, costOf} from './evidence.ts';
import {cellsOf, rowOf} from './row.ts';
import {coldStartLoss, coldStarts} from './cold-start.ts';
import {type Forecast, forecastLosses} from './cost.ts';
import {type ObservedFault, observationsOf} from './observed/fault.ts';
import {memoize, memoizeByList} from '../../core/memoize.ts';
import {describeLoss} from './words/loss.ts';

/**
 * Returns the rows of the impact table, or `null` if the design has nothing to lose or corosync refuses its quorum section.
 * Pass `demands` to judge the same costs for another purpose.
 */
export function consequencesOf(
	network: Network,
	runs: readonly ScenarioRun[],
	demands = network.requirements.survival,
): readonly Row[] | null {
	return tables(network)(runs)(demands);
}

/** Caches the tables, because several checks and the report ask for the same rows. */
const tables = memoize((network: Network) =>
	memoizeByList((runs: readonly ScenarioRun[]) => {
		const costs = costsOf(network, runs);
		return memoize(
			(demands: SurvivalDemands) =>
				costs && [
					...costs.map(cost => knownRows(network)(demands)(cost)),
					...coldStartRows(network, runs, demands),
				],
		);
	}),
);

/** Whether the part is a single point of failure, which stops more than itself. It counts even if the owner accepts it. */
export function isSinglePoint({id, class: kind, cells, status, reason}: Row): boolean {
	return (
		kind !== 'cold-start' &&
		!isCombination({id}) &&
		(status === 'violated' ||
			// HA guests hang until somebody moves them.
			(status === 'survived' && reason !== null) ||
			cells.some(stopsMoreThanGuests))
	);
}

export const isCombination = ({id}: Pick<Row, 'id'>): boolean => isOfKind(id, 'together');

/** The losses behind the rows, cold starts aside. */
export function costsOf(network: Network, runs: readonly ScenarioRun[]): readonly Cost[] | null {
	return knownCosts(network)(runs);
}

/** The losses behind one row. */
export function lossesOf(
	network: Network,
	runs: readonly ScenarioRun[],
	id: string,
): readonly Loss[] {
	return costsOf(network, runs)?.find(({forecast}) => forecast.failure.id === id)?.losses ?? [];
}

const knownCosts = memoize((network: Network) =>
	memoizeByList((runs: readonly ScenarioRun[]) => workOutCosts(network, runs)),
);

/** Caches each failure's cost. A proof makes tables for the forecast, for all runs and for single runs, and most costs are the same in each. */
const knownCost = memoize((network: Network) =>
	memoize((forecast: Forecast) =>
		memoizeByList((seen: readonly ObservedFault[]) => costOf(network, forecast, seen)),
	),
);

const knownAnalogy = memoize((forecast: Forecast) =>
	memoize((tested: Cost) => costByAnalogy(forecast, tested)),
);

const knownRows = memoize((network: Network) =>
	memoize((demands: SurvivalDemands) => memoize((cost: Cost) => rowOf(network, cost, demands))),
);

function workOutCosts(network: Network, runs: readonly ScenarioRun[]): readonly Cost[] | null {
	const forecasts = forecastLosses(network);
	if (forecasts === null) {
		return null;
	}
	const observations = observationsOf(network, runs);
	const costs = new Map(
		[...forecasts, ...violatingPairs(network)].map(forecast => {
			const {id} = forecast.failure;
			return [
				id,
				knownCost(network)(forecast)(observations.filter(({failures}) => failures.includes(id))),
			];
		}),
	);
	for (const group of observations.length === 0 ? [] : interchangeableDomains(network)) {
		const alike = group.flatMap(({id}) => costs.get(id) ?? []);
		const tested = alike.find(cost => cost.runs.length > 0);
		for (const {forecast, runs: own} of alike) {
			if (tested !== undefined && own.length === 0) {
				costs.set(forecast.failure.id, knownAnalogy(forecast)(tested));
			}
		}
	}
	return [...costs.values()];
}

/** Returns the rows for cold starts. A start that works gets no row. */
function coldStartRows(
	network: Network,
	runs: readonly ScenarioRun[],
	survival: SurvivalDemands,
): readonly Row[] {
	// two_node brings wait_for_all along on purpose: it keeps two nodes that boot apart from both starting everything.
	const isMeant = network.cluster?.quorum.twoNode === true;
	const demandOn = (missing: string | null) =>
		missing !== null && (isMeant || Object.hasOwn(survival.accepted, `server:${missing}`))
			? 'accept'
			: survival.survive['cold-start'];
	return coldStarts(network, runs).flatMap((start): readonly Row[] => {
		const {missing, forecast, cause, seen} = start;
		const demand = demandOn(missing);
		const isLost = seen === null ? forecast !== null : !seen.isQuorate;
		const isDenied = forecast !== null && !isLost;
		if (!isLost && !isDenied) {
			return [];
		}
		const loss = coldStartLoss(start);
		const text = describeLoss(network, loss);
		return [
			{
				...coldStartName(missing),
				class: 'cold-start',
				demand,
				status: demand === 'accept' ? 'accepted' : isDenied ? 'unclear' : 'violated',
				consequence: 'down',
				cells: cellsOf(network, [
					{...loss, aspect: 'guests', consequence: 'down', subject: 'all'},
					loss,
				]),
				evidence: seen?.run.evidence ?? 'static',
				runs: seen === null ? [] : [seen.run.id],
				reason: isDenied
					? `the forecast was that ${text}, but in the run this did not happen`
					: text,
				cause,
			},
		];
	});
}

/** Runs of failures whose cost the owner accepts: no check may hold that cost against the design. */
export function acceptedRuns(network: Network, runs: readonly ScenarioRun[]): ReadonlySet<string> {
	const rows = consequencesOf(network, runs) ?? [];
	const required = new Set(rows.filter(({demand}) => demand !== 'accept').flatMap(row => row.runs));
	return new Set(rows.flatMap(row => row.runs).filter(id => !required.has(id)));
}

const coldStartName = (missing: string | null): Pick<Row, 'id' | 'title'> =>
	missing === null
		? {id: 'cold-start:*', title: 'cold start of all nodes'}
		: {id: `cold-start:${missing}`, title: `cold start without ${missing}`};
