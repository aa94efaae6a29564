/** Chooses the sets of three failures to simulate: the forecast's minimal cut sets whose outcome depends on timing. */
import type {Network} from '../../../model/network/network.types.ts';
import {
	type Bits,
	type ClusterOutcome,
	createWalker,
	outcomeOf,
	type StaticModel,
} from '../../impact/forecast/index.ts';
import {whyTimed} from '../cases/timed.ts';
import type {QuorumForecast} from '../exhaustive.ts';
import type {WorkloadForecast} from '../workload/exhaustive.ts';

export type TripleForecast = {
	/** The indexes of the failures, in ascending order. */
	readonly elements: readonly number[];
	readonly forecast: ClusterOutcome;
	/** The indexes of the workload's subjects that the forecast says are lost. */
	readonly troubles: Bits;
};

/** Returns the triples whose outcome depends on timing, in the order of their elements' numbers. */
export function timedTriples(
	network: Network,
	model: StaticModel,
	{forecast, workload}: {readonly forecast: QuorumForecast; readonly workload: WorkloadForecast},
): readonly TripleForecast[] {
	const named = [
		...forecast.cutSets.map(({elements}) => elements),
		...workload.triples.map(({elements}) => elements),
	].filter(({length}) => length > 2);
	const distinct = new Map(named.map(elements => [elements.join(), elements]));
	const walker = createWalker(model);
	return [...distinct.values()]
		.toSorted((a, b) => a.map((element, at) => element - (b[at] ?? 0)).find(Boolean) ?? 0)
		.flatMap((elements): readonly TripleForecast[] => {
			const failing = elements.flatMap(number => model.elements[number] ?? []);
			elements.forEach(walker.push);
			const outcome = outcomeOf(walker.verdict());
			const troubles = walker.troubles().slice();
			elements.forEach(walker.pop);
			const needsSimulation =
				failing.every(({areStepsExact}) => areStepsExact) &&
				whyTimed(network, failing, outcome) !== null;
			return needsSimulation ? [{elements, forecast: outcome, troubles}] : [];
		});
}
