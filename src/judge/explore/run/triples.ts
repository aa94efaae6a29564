/** Which sets of three failures are worth a simulation: those that the forecast tells of and that hang on time. */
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
	/** Ascending. */
	readonly elements: readonly number[];
	readonly forecast: ClusterOutcome;
	/** Subjects of the workload, by their numbers. */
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
		.toSorted((a, b) => a.map((one, at) => one - (b[at] ?? 0)).find(Boolean) ?? 0)
		.flatMap((elements): readonly TripleForecast[] => {
			const failing = elements.flatMap(number => model.elements[number] ?? []);
			elements.forEach(walker.push);
			const outcome = outcomeOf(walker.verdict());
			const troubles = walker.troubles().slice();
			elements.forEach(walker.pop);
			const isAsked =
				failing.every(({areStepsExact}) => areStepsExact) &&
				whyTimed(network, failing, outcome) !== null;
			return isAsked ? [{elements, forecast: outcome, troubles}] : [];
		});
}
