/** Decides whether a failure is survived, by applying the requirements to its outcome. Elsewhere, only the cold-start rows of `table.ts` do this. */
import {maxOf} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {partOf} from '../../outcome/catalogue/classes.ts';
import {disruptionsOf, NO_OUTCOME, onlyFor, topicOf} from '../../outcome/disruptions.ts';
import type {Forecast} from '../../outcome/forecast/forecast.ts';
import {readOutcome} from '../../outcome/history/read.ts';
import type {ObservedFault} from '../../outcome/history/single-fault.ts';
import {mergeOutcomes} from '../../outcome/merge.ts';
import type {Disruption, Outcome} from '../../outcome/outcome.types.ts';
import {isForbidden} from '../../outcome/rows.ts';
import {summarise} from '../../outcome/summary.ts';
import {describeContradiction, describeStatus, type MissedLimit} from '../../outcome/words/harm.ts';
import {
	allowedInterruptionMs,
	allowsManualTakeover,
	canTakeOverByHand,
	demandFor,
	findViolations,
	lastsTooLong,
	markDisruptions,
	type Limited,
	awaitedBootMs,
} from './demands.ts';
import {findRootCause} from '../../outcome/root-causes.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isNoticed, recoversByItself, stopsMoreThanGuests} from '../../outcome/severity.ts';

/** A failure's forecast, with what its row says once the runs have been taken into account. */
export type Tested = Pick<Row, 'outcome' | 'evidence' | 'runs' | 'sameAs'> & {
	readonly forecast: Forecast;
};

/** Merges a forecast with the runs in which its failure was the only fault. */
export function withRuns(
	network: Network,
	forecast: Forecast,
	faults: readonly Pick<ObservedFault, 'run' | 'lasted'>[] = [],
): Tested {
	const {outcome, evidence} = mergeOutcomes(
		network,
		forecast,
		faults.map(({run, lasted}) => ({run, lasted, outcome: summariseRunOutcome(network, run)})),
	);
	return {
		forecast,
		outcome: evidence === 'static' ? outcome : summarise(outcome),
		evidence,
		runs: faults.map(({run}) => run.id),
	};
}

export const summariseRunOutcome = (network: Network, run: ScenarioRun): Outcome =>
	cachedSummary(readOutcome(network, run));

const cachedSummary = memoize(summarise);

/** The row of a failure that nothing has run. */
export const judgeForecast = (network: Network, forecast: Forecast): Row =>
	judgeRow(network, withRuns(network, forecast));

export function judgeRow(
	network: Network,
	{forecast, ...tested}: Tested,
	demands = network.requirements.survival,
): Row {
	const {failure} = forecast;
	const isManualTakeover = allowsManualTakeover(demands) && canTakeOverByHand(network, forecast);
	const failed = {failure, outcome: isManualTakeover ? byHand(tested.outcome) : tested.outcome};
	const demand = isManualTakeover ? 'accept' : demandFor(network, failed, demands);
	const found = markDisruptions(network, failed, {demand, demands});
	const unseen = tested.evidence === 'static' ? [] : listContradicted(forecast, found);
	const judged = {
		violated: found.filter(isForbidden),
		unclear: findViolations(
			network,
			{failure, outcome: {...NO_OUTCOME, disruptions: unseen}},
			{demand, demands},
		),
		// An accepted failure gets that status only for what the level `run` would not allow. Without any, it is survived.
		accepted: demand === 'accept' ? findViolations(network, failed, {demand: 'run', demands}) : [],
	};
	const status = STATUSES.find(candidate => judged[candidate].length > 0) ?? 'survived';
	// The guests of a dead node alone make no finding.
	const reported = [
		judged.violated,
		judged.unclear,
		found.filter(({mark}) => mark !== undefined),
		found.filter(stopsMoreThanGuests),
		judged.accepted,
	].find(({length}) => length > 0);
	const cause = reported && findRootCause(reported, [...found, ...unseen]);
	const part = partOf(network, failure);
	const outcome = {...failed.outcome, disruptions: found};
	return {
		id: failure.id,
		class: failure.class,
		...part,
		title: part.part === 'node' ? `node ${[...failure.dead].join()}` : failure.title,
		...tested,
		outcome,
		demand,
		status,
		...(cause && {cause}),
		reason:
			status === 'unclear'
				? describeContradiction(network, judged.unclear, 'runs')
				: describeStatus(
						network,
						{outcome, status},
						findMissedLimit(judged.violated, {
							demand,
							demands,
							bootMs: awaitedBootMs(network, found),
						}),
					),
	};
}

const STATUSES = ['violated', 'unclear', 'accepted'] as const;

const byHand = (outcome: Outcome): Outcome => ({
	...outcome,
	disruptions: outcome.disruptions.map(entry =>
		entry.cause.kind === 'too-few-votes'
			? {...entry, cause: {...entry.cause, kind: 'site-votes'}}
			: entry,
	),
});

/** What was forecast, and the runs could have shown and did not. */
const listContradicted = ({outcome}: Forecast, found: readonly Disruption[]) =>
	onlyFor(
		outcome.disruptions,
		(id, entry) => !disruptionsOf(found, topicOf(entry), id).some(isNoticed),
	);

/** Returns the limit on interruptions, if it is all that these miss. */
function findMissedLimit(violations: readonly Disruption[], demanded: Limited): MissedLimit | null {
	const {demands, bootMs} = demanded;
	const limitMs = maxOf(violations.map(entry => allowedInterruptionMs(entry, demands, bootMs)));
	return violations.length > 0 &&
		violations.every(entry => recoversByItself(entry) && lastsTooLong(entry, demanded))
		? {limitMs, isOwn: limitMs === demands.ownBackWithinMs}
		: null;
}
