/** Holds the forecast of silent failures against the simulator's `cable-silent` and `switch-hangs`. */
import {simulateAsOneStep} from '../../../../src/app/prove/fill-in.ts';
import {plansFor} from '../../../../src/app/prove/prove.ts';
import type {ScenarioRun} from '../../../../src/engines/interface/run.types.ts';
import {aroundPhase} from '../../../../src/engines/interface/timeline.ts';
import {findShippedScenario} from '../../../../src/engines/scenario/suite.ts';
import type {Row} from '../../../../src/judge/impact/consequence.types.ts';
import {readEffect} from '../../../../src/judge/impact/effect.ts';
import {withSilentCosts} from '../../../../src/judge/impact/silent/costs.ts';
import {findSilentRuns} from '../../../../src/judge/impact/silent/runs.ts';
import type {SilentCost} from '../../../../src/judge/impact/silent/silent.types.ts';
import {buildImpactTable} from '../../../../src/judge/impact/table.ts';
import {judge} from '../../../../src/judge/scoring/judge.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {memberIds} from '../../../../src/model/network/queries/lookup.ts';

const SCENARIOS = ['cable-silent', 'switch-hangs', 'cable-cut', 'switch-down'];

/** Lists the failures in which the forecast says less than their run, or is certain of more. */
export async function listSilentBreaches(network: Network): Promise<readonly string[]> {
	const scenarios = SCENARIOS.map(findShippedScenario);
	const plans = plansFor(network, {scenarios, every: false, seed: 1, seeds: undefined}).filter(
		({refusal}) => refusal === null,
	);
	const runs = await simulateAsOneStep(
		{network, plans, signal: undefined, onProgress: () => undefined},
		{seed: 1, scenarios: [], unseeded: undefined, what: 'a law'},
	);
	const forecast = judge({network, runs: []}).consequences;
	const observed = withSilentCosts(network, buildImpactTable(network, runs) ?? [], {
		runs,
		slowFailovers: new Set(),
	});
	return [...findSilentRuns(network, runs)].flatMap(([id, [observation]]) => {
		const [expected, seen] = [forecast, observed].map(rows => rows.find(row => row.id === id));
		const breach =
			expected &&
			seen &&
			observation &&
			findBreach(expected, seen, hasQuorateNode(network, observation.run));
		return typeof breach === 'string' ? `${id}: ${breach}` : [];
	});
}

/** Such a row says what may happen, and no run can refute that. If only a pause is uncertain, the row's other harm is still compared. */
const isLeftOpen = ({warning, silent}: Row): boolean =>
	warning?.cutsOffNodes === true || (silent?.dependsOnChance === true && !isOnlyPause(silent));

const isOnlyPause = ({worseFor}: SilentCost): boolean => worseFor.every(topic => topic === 'pause');

const keepsForecast = ({silent}: Row): boolean =>
	silent?.evidence === 'static' && !isOnlyPause(silent);

function findBreach(expected: Row, seen: Row, hasQuorum: boolean): string | null {
	if (isLeftOpen(expected)) {
		return null;
	}
	const quorum = expected.silent?.quorum ?? readEffect(expected).quorum?.state;
	if (!hasQuorum && (quorum === 'holds' || quorum === undefined)) {
		return 'no node has quorum, and the forecast does not say so';
	}
	if (keepsForecast(seen)) {
		return `the run shows less than ${describeCost(seen)}`;
	}
	// Where a lost link is worse in its run than by its forecast, the silent failure may add nothing any more.
	return seen.silent === undefined || describeCost(expected) === describeCost(seen)
		? null
		: `the forecast is ${describeCost(expected)}, and the run ${describeCost(seen)}`;
}

/** It leaves pauses out, because only those of some stores are forecast. */
const describeCost = ({silent}: Row): string =>
	silent === undefined || isOnlyPause(silent)
		? 'no more than a lost link'
		: JSON.stringify([silent.quorum, silent.nodesCutOff, silent.guests, silent.stopsStorage]);

/** Reads the raw history, so that a fault in the table's reader cannot hide a lost quorum. */
function hasQuorateNode(network: Network, {events}: ScenarioRun): boolean {
	const isQuorate = new Map(memberIds(network).map(node => [node, true]));
	for (const event of aroundPhase(events, 'faults').during) {
		if (event.kind === 'quorum') {
			isQuorate.set(event.node, event.quorate);
		}
	}
	return isQuorate.size === 0 || [...isQuorate.values()].includes(true);
}
