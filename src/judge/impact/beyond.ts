/** Rows for what `explore` tries, judged by the same requirements as the table. */
import {memoize} from '../../core/memoize.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {combine} from './catalogue/combine.ts';
import type {Loss, Row} from './consequence.types.ts';
import {type Forecast, forecastOf} from './cost.ts';
import {demandOn} from './demands.ts';
import {costOf} from './evidence.ts';
import {removalBy} from './forecast/damage.ts';
import {observationsOf} from './observed/fault.ts';
import {rowOf} from './row.ts';
import type {Failure} from './catalogue/failure.types.ts';
import {failuresOf, findFailure} from './catalogue/failures.ts';

/** `runs` made this element fail and nothing else. `undefined`: it holds the whole design, and is not judged. */
export function rowOfElement(
	network: Network,
	id: string,
	runs: readonly ScenarioRun[],
): Row | undefined {
	const forecast = forecastsById(network).get(id);
	if (forecast === undefined) {
		return undefined;
	}
	// A history alone does not tell which small part failed, such as one direction of a cable. Its harm to users and addresses would go unseen.
	const removal = removalBy([forecast.failure.damage]);
	const seen = observationsOf(network, runs).map(one => ({...one, removal, failures: [id]}));
	return rowOf(network, costOf(network, forecast, seen));
}

const isJudged = ({judgedBy}: Failure): boolean => judgedBy !== 'never';

const forecastsById = memoize((network: Network) => {
	const forecasts = forecastOf(network, failuresOf(network).filter(isJudged)) ?? [];
	return new Map(forecasts.map(forecast => [forecast.failure.id, forecast]));
});

/** The forecast for each set of elements that fail together. */
export function rowsOfCombinations(
	network: Network,
	sets: readonly (readonly string[])[],
): readonly Row[] {
	const failures = sets.flatMap(ids => {
		const [first, ...others] = ids.flatMap(id => findFailure(network, id) ?? []).filter(isJudged);
		return first === undefined || others.length < ids.length - 1
			? []
			: combine(network, first, others);
	});
	// With hundreds of guests a row takes milliseconds to word, and thousands of sets have the same losses.
	const worded = new Map<Loss | undefined, {readonly forecast: Forecast; readonly row: Row}>();
	return (forecastOf(network, failures) ?? []).map(forecast => {
		const {failure, losses} = forecast;
		const firstGuest = losses.find(({aspect}) => aspect === 'guests');
		const known = worded.get(firstGuest);
		if (
			known?.row.class === failure.class &&
			known.row.demand === demandOn(network.requirements.survival, failure) &&
			areSame(known.forecast.losses, losses)
		) {
			return {...known.row, id: failure.id, title: failure.title};
		}
		const row = rowOf(network, costOf(network, forecast, []));
		worded.set(firstGuest, {forecast, row});
		return row;
	});
}

function areSame(one: readonly Loss[], other: readonly Loss[]): boolean {
	return (
		one.length === other.length &&
		one.every(
			(loss, at) => loss === other[at] || JSON.stringify(loss) === JSON.stringify(other[at]),
		)
	);
}
