/** The faults that may be behind an outage, each with what the design says of it alone. So no fault changes how another one is judged. */
import {isRestart} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {type FaultSpan, type Span, runTimeline} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {FAULT_TO_RESET_MS} from '../../expectations/doubts/faster-times.ts';
import {SURVIVALS, type Survival} from '../../../model/design/presets/purposes.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {buildImpactTable} from '../../impact/table.ts';
import {failureOfFaults} from '../../../outcome/catalogue/of-faults.ts';
import {forecastFailures} from '../../../outcome/forecast/forecast.ts';
import {intersects} from '../../../core/lists.ts';
import {isForbidden} from '../../../outcome/rows.ts';
import {isNoticed, needsRepair} from '../../../outcome/severity.ts';
import {judgeForecast} from '../../impact/row.ts';
import {judgeRiskState} from '../../impact/risk-state.ts';
import {maxBy} from 'es-toolkit/array';
import {memoize} from '../../../core/memoize.ts';
import {whatFailed} from '../../../outcome/history/single-fault.ts';

/** `row` is the forecast of the fault alone. It is one of the table's, unless the fault is none of its failures, as a hang or a partition. */
export type Suspect = {readonly fault: FaultSpan; readonly row: Row; readonly isInTable: boolean};

/** A watchdog can fire after its fault has ended. A fault that comes when the outage has lasted too long already is not behind it. */
export function listSuspects(network: Network, run: ScenarioRun, outage: Span): readonly Suspect[] {
	const untilMs = Math.min(outage.toMs, outage.fromMs + network.requirements.survival.backWithinMs);
	return runTimeline(network, run)
		.faults.filter(
			({fromMs, toMs}) => fromMs < untilMs && outage.fromMs <= toMs + FAULT_TO_RESET_MS,
		)
		.flatMap(fault => suspectsOf(network)(fault));
}

const suspectsOf = memoize((network: Network) =>
	memoize((fault: FaultSpan): readonly Suspect[] => {
		const {failures} = whatFailed(network, fault);
		const rows = (failures.length === 0 ? [] : (buildImpactTable(network, []) ?? [])).filter(
			({id}) => failures.includes(id),
		);
		if (rows.length > 0) {
			return rows.map(row => ({fault, row, isInTable: true}));
		}
		const {failure} = failureOfFaults(network, [fault]);
		const whole = failure.parts.length === 0 ? failure : {...failure, class: 'shared' as const};
		return (forecastFailures(network, [whole]) ?? []).map(forecast => ({
			fault,
			row: judgeForecast(network, forecast),
			isInTable: false,
		}));
	}),
);

/** The level that an outage is held to: the mildest of the faults that do harm alone, or else that of a shared part. */
export function levelOf(network: Network, suspects: readonly Suspect[]): Survival {
	const levels = suspects.flatMap(({row}) =>
		row.outcome.disruptions.some(isNoticed) ? row.demand : [],
	);
	return (
		maxBy(levels, level => SURVIVALS.indexOf(level)) ?? network.requirements.survival.survive.shared
	);
}

/** What each of the faults alone does to the subject of an outage. */
const forecastFor = (suspects: readonly Suspect[], {subject, ids}: Disruption) =>
	suspects
		.flatMap(({row}) => row.outcome.disruptions)
		.filter(entry => entry.subject === subject && intersects(entry.ids, ids));

/** Whether one of the faults alone loses this subject until it ends, and the design allows that. */
export const allowsLoss = (suspects: readonly Suspect[], outage: Disruption): boolean =>
	forecastFor(suspects, outage).some(entry => needsRepair(entry) && !isForbidden(entry));

/** Whether a guest fails over after one of the faults alone. A test may well end before it has. */
export const foreseesFailover = (suspects: readonly Suspect[], outage: Disruption): boolean =>
	forecastFor(suspects, outage).some(isRestart);

export const isAcceptedByName = (network: Network, suspects: readonly Suspect[]): boolean =>
	suspects.some(({row}) => {
		const risk = judgeRiskState(network, row);
		return risk?.state === 'accepted' && risk.by === 'design';
	});
