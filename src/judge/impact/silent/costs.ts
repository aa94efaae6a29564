/**
 * The rows of cables and switches are about a lost link. These are the rows of the same parts if they fail with their links up, where that costs
 * more. No requirement asks for them, so they are outside the verdict.
 */
import {memoize} from '../../../core/memoize.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import {tableFailuresOf} from '../../../outcome/catalogue/failures.ts';
import {keepLinksUp, listSilentCables} from '../../../outcome/catalogue/silent.ts';
import {
	type Forecast,
	forecastTable,
	forecastFailures,
} from '../../../outcome/forecast/forecast.ts';
import {judgeRow, withRuns} from '../row.ts';
import {chooseRemedies} from './remedy.ts';
import {findSilentRuns, type SilentTest, testSilently} from './runs.ts';
import {forecastPauses, hasStorageOnSlowLacp} from './slow-lacp.ts';
import {dependsOnHash, goesUnnoticed} from './watchers.ts';
import {
	CLUSTER,
	disruptionsOf,
	NO_OUTCOME,
	shareAlike,
	UNTIL_REPAIR,
} from '../../../outcome/disruptions.ts';
import {withFirstCauses} from '../../../outcome/first-causes.ts';
import {resetKindOf} from '../../../outcome/forecast/cluster.ts';
import {HA_RESTART_MS} from '../../../outcome/forecast/guests.ts';
import type {Disruption, Outcome} from '../../../outcome/outcome.types.ts';
import type {Row, SilentRow} from '../../../outcome/row.schema.ts';
import {withoutMarks} from '../../../outcome/rows.ts';
import {needsRepair} from '../../../outcome/severity.ts';
import {heaviestFirst, listWorseRespects} from '../../../outcome/weights.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';

type Sources = {
	readonly runs: readonly ScenarioRun[];
	/** The ids of the parts whose silent failure interrupts corosync for so long that the watchdog may fire. */
	readonly slowFailovers: ReadonlySet<string>;
};

export function listSilentRows(
	network: Network,
	rows: readonly Row[],
	{runs, slowFailovers}: Sources,
): readonly SilentRow[] {
	const forecasts = forecastSilently(network);
	const silentRuns = findSilentRuns(network, runs);
	if (
		forecasts.size + silentRuns.size + slowFailovers.size === 0 &&
		!hasStorageOnSlowLacp(network)
	) {
		return [];
	}
	const usual = new Map(rows.map(row => [row.id, row]));
	const withLostLinks = new Map(forecastTable(network)?.map(own => [own.failure.id, own]));
	const observed = testSilently(network, silentRuns, {
		findForecast: id => forecasts.get(id) ?? withLostLinks.get(id),
		isWorse: ({forecast, outcome}) =>
			listWorseRespects({outcome}, usual.get(forecast.failure.id) ?? {outcome}).length > 0,
	});
	return rows.flatMap(row => {
		const forecast = withLostLinks.get(row.id);
		const sources = {row, observed: observed.get(row.id) ?? [], slowFailovers};
		return (forecast && findSilentRow(network, forecast, sources)) ?? [];
	});
}

type PartSources = Pick<Sources, 'slowFailovers'> & {
	/** The part's row for a lost link. */
	readonly row: Row;
	readonly observed: readonly SilentTest[];
};

/** Returns the worst of the forecast and the runs, since a run that shows less may have been lucky. It is `undefined` if a lost link costs as much. */
function findSilentRow(
	network: Network,
	forecast: Forecast,
	{row, observed, slowFailovers}: PartSources,
): SilentRow | undefined {
	const {failure} = forecast;
	const cables = listSilentCables(network, failure);
	const isSwitch = failure.kind === 'switch';
	const isSlow = [failure.id, ...cables.map(id => `cable:${id}`)].some(id => slowFailovers.has(id));
	const silent = forecastSilently(network).get(failure.id);
	// A failover that is too slow for corosync risks more than a pause. The row of a slow cable has the check's own warning.
	const risked = (
		isSlow
			? resetEveryNode(network, row).filter(() => isSwitch)
			: forecastPauses(network, cables, row)
	).map(outcome => withRuns(network, {...forecast, outcome}));
	const [worst]: readonly SilentTest[] = [
		...observed,
		...(silent === undefined ? [] : [withRuns(network, silent)]),
		...risked,
	]
		.filter(tested => cables.length > 0 && listWorseRespects(tested, row).length > 0)
		.sort((a, b) => heaviestFirst(a, b) || oneWayLast(a, b));
	if (worst === undefined) {
		return undefined;
	}
	const {isOneWay = false, ...tested} = worst;
	const isUncertain =
		isSlow || risked.includes(worst) || cables.some(id => dependsOnHash(network, id));
	return {
		...judgeRow(network, {...tested, forecast: {...tested.forecast, outcome: tested.outcome}}),
		silent: {
			way: isSwitch ? 'hung-switch' : isOneWay ? 'one-way-cable' : 'silent-cable',
			worseFor: listWorseRespects(worst, row),
			...(isUncertain && {dependsOnChance: true}),
			remedies: chooseRemedies(network, cables),
		},
	};
}

/** A cable that costs as much when it goes silent is named for that, with the others that do. */
const oneWayLast = (a: SilentTest, b: SilentTest): number =>
	Number(a.isOneWay ?? false) - Number(b.isOneWay ?? false);

/** The worst that a failover can do if it takes longer than the watchdog waits. The guests that a lost link takes do not come back from it. */
function resetEveryNode(network: Network, usual: Row): readonly Outcome[] {
	// The part's own row already has this harm, and for certain.
	if (losesQuorum(usual)) {
		return [];
	}
	const nodes = memberIds(network);
	const lost = withoutMarks(usual).disruptions.filter(needsRepair);
	const restarted = new Set(restartedGuests(network));
	const guests = network.workload.services.flatMap((guest): readonly Disruption[] => {
		const {name, server: node} = guest;
		const toMs = restarted.has(guest) ? HA_RESTART_MS : null;
		const cause = {kind: 'reset-with-node', node} as const;
		return nodes.includes(node) && disruptionsOf(lost, 'guests', name).length === 0
			? [{subject: 'guest', ids: [name], state: 'down', ...UNTIL_REPAIR, toMs, cause}]
			: [];
	});
	const cause = {kind: 'all-reset', resetNodes: nodes} as const;
	const disruptions: readonly Disruption[] = [
		{
			subject: 'node',
			ids: nodes,
			state: 'reset',
			...UNTIL_REPAIR,
			cause: {kind: resetKindOf(network)},
		},
		{...CLUSTER, state: 'without-quorum', ...UNTIL_REPAIR, cause},
		...lost,
		...shareAlike(guests),
	];
	return [{...NO_OUTCOME, disruptions: withFirstCauses(network, disruptions)}];
}

/** Forecasts the silent failures that the network does not react to. Any other ends as it does with a lost link, and needs no second forecast. */
export const forecastSilently = memoize((network: Network): ReadonlyMap<string, Forecast> => {
	const unnoticed = tableFailuresOf(network)
		.filter(failure => listSilentCables(network, failure).some(id => goesUnnoticed(network, id)))
		.map(failure => keepLinksUp(network, failure));
	const forecasts = unnoticed.length === 0 ? [] : forecastFailures(network, unnoticed);
	return new Map(forecasts?.map(forecast => [forecast.failure.id, forecast]));
});
