/** Finds the checks that got worse between two judgements. */
import type {CheckId} from '../../../model/network/check-ids.ts';
import type {Status} from '../../checks/check.types.ts';
import type {IdentifiedChange} from '../../impact/changes/index.ts';
import {isNoted} from '../findings/read.ts';
import type {Compared} from '../judge.ts';
import type {CheckResult} from '../result.types.ts';
import {type Figures, readCheckFigures} from '../../checks/_figures.ts';

export type WorseCheck = {
	readonly check: CheckResult;
	/** The earlier result, unless the earlier judgement lacks the check. */
	readonly old: CheckResult | undefined;
	/** Whether the check failed before too, and the figure by which it fails has grown. */
	readonly isLarger: boolean;
};

/** The severity of each status. A check that does not apply counts like a pass. */
const SEVERITIES: Readonly<Record<Status, number>> = {
	pass: 0,
	'not-applicable': 0,
	unknown: 1,
	fail: 2,
};

/** Lists the checks with a worse status or a clearly larger figure. A check that the earlier judgement lacks counts if it does not pass. */
export function findWorseChecks(
	before: Compared,
	after: Compared,
): readonly IdentifiedChange<WorseCheck>[] {
	return after.checks.flatMap(check => {
		const old = before.checks.find(({id}) => id === check.id);
		const status = check.status === 'fail' ? 'fail' : 'unknown';
		const isWorse = hasWorseStatus(old, check);
		const isLarger =
			!isWorse && old?.status === 'fail' && status === 'fail' && hasGrown(old, check);
		return isWorse || isLarger ? {id: check.id, status, check, old, isLarger} : [];
	});
}

function hasWorseStatus(old: CheckResult | undefined, check: CheckResult): boolean {
	const isNowMandatory = check.status === 'fail' && check.gate && old?.gate === false;
	const isNewFailure = check.status === 'fail' && old?.status === 'pass';
	// A check that did not apply has lost no answer, and one that is only noted leaves the verdict as it is.
	if (old?.status === 'not-applicable' && isNoted(check)) {
		return false;
	}
	return (
		isNowMandatory || isNewFailure || severityOf(check) > (old === undefined ? 0 : severityOf(old))
	);
}

/** A failed check that is only a note is no worse than one that did not apply, as with a new spare link that is slow. */
const severityOf = (check: CheckResult): number =>
	check.status === 'fail' && isNoted(check) ? 0 : SEVERITIES[check.status];

/** The figures by which a check fails. The larger, the worse. */
const FIGURES: Readonly<Partial<Record<CheckId, readonly (keyof Figures)[]>>> = {
	'ring-latency': ['p50Ms', 'rttMsMax'],
	'ring-under-load': ['rttMsMax', 'fallbackRttMsMax'],
	'packet-loss': ['lossRatio'],
	'outage-after-fault': ['longestMs'],
};

/** The factor by which a figure must grow to count. Forecasts have no noise, simulations differ from seed to seed, and measurements with the host's load. */
const GROWTH: Readonly<Record<CheckResult['evidence'], number>> = {
	static: 1.01,
	simulated: 1.25,
	measured: 2,
};

/** Whether a figure that the check is judged by is larger than it was. */
export function hasGrown(old: CheckResult, check: CheckResult): boolean {
	if (old.evidence !== check.evidence) {
		return false;
	}
	return (FIGURES[check.id] ?? []).some(key => {
		const [before, now] = [readCheckFigures(old)[key], readCheckFigures(check)[key]];
		return (
			typeof before === 'number' && typeof now === 'number' && now > before * GROWTH[check.evidence]
		);
	});
}
