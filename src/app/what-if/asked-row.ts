/** Judges the faults of a what-if as the table judges a failure. */
import {judgeRow} from '../../judge/impact/row.ts';
import type {Network} from '../../model/network/network.types.ts';
import {tableFailuresOf} from '../../outcome/catalogue/failures.ts';
import {forecastFailures} from '../../outcome/forecast/forecast.ts';
import {withStoppedWork} from '../../outcome/forecast/stopped-work/stops.ts';
import type {Outcome} from '../../outcome/outcome.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {summarise} from '../../outcome/summary.ts';
import {type Runs, readAskedOutcome} from '../../outcome/history/asked.ts';

/** Returns the row of these faults, and the outcome that it sums up. */
export function judgeAskedFaults(
	network: Network,
	runs: Runs,
): {readonly outcome: Outcome; readonly row: Row | null} {
	const {outcome, evidence, forecast} = readAskedOutcome(network, runs);
	if (forecast === undefined) {
		return {outcome, row: null};
	}
	const {failure} = forecast;
	const nodes = tableFailuresOf(network).filter(
		other => other.kind === 'server' && other !== failure,
	);
	const forecasts = forecastFailures(network, [failure, ...nodes]);
	const row = judgeRow(network, {
		forecast,
		outcome: summarise(outcome),
		evidence,
		runs: runs.map(({id}) => id),
	});
	return {outcome, row: withStoppedWork(network, [row], forecasts)[0] ?? row};
}
