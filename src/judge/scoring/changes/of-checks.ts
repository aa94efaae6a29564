/** Finds the checks that got worse between two judgements. */
import type {CheckId} from '../../../model/network/check-ids.ts';
import {
	type Cost,
	findRises,
	type IdentifiedChange,
	type Measure,
	statusCost,
} from '../../impact/changes/index.ts';
import {isNoted} from '../findings/read.ts';
import type {Compared} from '../judge.ts';
import type {CheckResult} from '../result.types.ts';
import {jobFiguresOf} from '../../checks/storage/_job-figures.ts';

export type WorseCheck = {
	readonly check: CheckResult;
	/** The earlier result, unless the earlier judgement lacks the check. */
	readonly old: CheckResult | undefined;
	/** Whether the check failed before too, and the figure by which it fails has grown. */
	readonly isLarger: boolean;
};

/** Lists the checks with a worse status or a clearly larger figure. A check that the earlier judgement lacks counts if it does not pass. */
export function findWorseChecks(
	before: Compared,
	after: Compared,
): readonly IdentifiedChange<WorseCheck>[] {
	return after.checks.flatMap(check => {
		const old = before.checks.find(({id}) => id === check.id);
		const status = check.status === 'fail' ? 'fail' : 'unknown';
		const isNowMandatory = status === 'fail' && check.gate && old?.gate === false;
		const isWorse = isNowMandatory || rankOf(check) > (old ? rankOf(old) : 0);
		const costs = isWorse
			? [statusCost(status), ...listFigures(check)]
			: findLargerFigures(old, check);
		return costs.length > 0 ? {id: check.id, status, check, old, isLarger: !isWorse, costs} : [];
	});
}

/** A note blocks nothing, so it ranks with a pass, as does a check that does not apply. */
function rankOf(check: CheckResult): number {
	const {status} = check;
	return (status === 'fail' || status === 'unknown') && !isNoted(check)
		? statusCost(status).amount
		: 0;
}

export const findLargerFigures = (
	old: CheckResult | undefined,
	check: CheckResult,
): readonly Cost[] => findRises(old ? listFigures(old) : [], listFigures(check));

/** The `values` by which a check fails. The larger, the worse. A check of the table of failures needs none, because each failure is compared. */
const FIGURES: Readonly<Partial<Record<CheckId, Readonly<Record<string, Measure>>>>> = {
	'address-held-once': {heldTwice: 'count'},
	'capacity-with-one-node-down': {neededGiB: 'size'},
	'disk-paths-independent': {sharedParts: 'count'},
	'disks-fit': {overfull: 'count'},
	'fencing-reaches-lost-nodes': {unreached: 'count'},
	'figures-after-failure': {rttMs: 'time', lossRatio: 'figure'},
	'guests-fit-in-memory': {overcommitted: 'count'},
	'ha-rules-valid': {conflicts: 'count'},
	'leases-move': {longestMs: 'outage'},
	'multicast-loss': {lossRatio: 'figure'},
	'outage-after-fault': {longestMs: 'time'},
	'packet-loss': {lossRatio: 'figure'},
	'ring-jitter': {jitterMs: 'time'},
	'ring-latency': {p50Ms: 'time', rttMsMax: 'time'},
	'ring-under-load': {rttMsMax: 'time', fallbackRttMsMax: 'time'},
	'service-away-after-fault': {longestMs: 'outage'},
	'services-can-move': {problems: 'count'},
	'shared-disks-protected': {unprotected: 'count'},
	'storage-latency': {rttMs: 'time'},
	'storage-loss': {lossRatio: 'figure'},
	'storage-reachable': {strandedGuests: 'count'},
	'switching-vs-token': {silentMs: 'estimate'},
	'switching-vs-watchdog': {mendsMs: 'estimate'},
	'token-vs-tunnel-restart': {tunnelMs: 'estimate'},
	'token-vs-watchdog': {tokenAndConsensusMs: 'estimate'},
	'tunnels-are-encrypted': {exposed: 'count'},
	'users-reach-services': {unreached: 'count'},
};

/** Lists the figures of a check that fails. A job that fits into its interval counts as taking just that long. */
export function listFigures(check: CheckResult): readonly Cost[] {
	const {id, status, values, evidence} = check;
	if (status !== 'fail' || isNoted(check)) {
		return [];
	}
	const jobs = jobFiguresOf(values).flatMap(({kind, repeat}): Cost | [] =>
		repeat
			? {subject: kind, measure: 'estimate', amount: Math.max(repeat.durationMs, repeat.everyMs)}
			: [],
	);
	const others = Object.entries(FIGURES[id] ?? {}).flatMap(([subject, measure]) => {
		const amount = values[subject];
		return typeof amount === 'number' ? {subject, measure, amount, evidence} : [];
	});
	return [...jobs, ...others];
}
