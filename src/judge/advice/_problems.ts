/** Groups a design's problems by cause, so that repairs can be chosen for each. */
import {groupBy} from '../../core/group-by.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Finding} from '../scoring/findings/read.ts';
import type {FindingId} from '../scoring/findings/schema.ts';
import type {CheckResult, Result} from '../scoring/result.types.ts';
import {type CausedLoss, findCausedLosses} from './_caused-losses.ts';
import {ROOT_CAUSES} from '../../outcome/causes.ts';
import type {RootCause} from '../../outcome/causes.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isNoticed} from '../../outcome/severity.ts';
import {isCheckId} from '../checks/index.ts';
import {findById, hasId, withStatus} from '../../core/named-items.ts';
import {REQUIRED_FAILURES_CHECK} from '../scoring/rules/failure-table.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

export type ProblemToRepair = {
	/** One of `CAUSES` for a row of the impact table; otherwise the id of the check. */
	readonly cause: RootCause | CheckId;
	/** The failed check that reports it. */
	readonly check: CheckId;
	/** The losses that have this cause. The list is empty if the cause is a check. */
	readonly losses: readonly CausedLoss[];
	/** The figures that the check reported. It is empty for a problem from the impact table. */
	readonly values: Readonly<Record<string, unknown>>;
	/** Whether the check's flaw is only a note. */
	readonly isNote?: true | undefined;
	/** One key for each thing that is wrong, such as each guest that a failure stops. A repair after which all keys remain has done nothing. */
	readonly items: readonly string[];
};

/** The part of a judgement that advice starts from. */
type Judged = Pick<Result, 'checks' | 'consequences'>;

/** An empty problem, which is passed to a change that no finding calls for. */
export const NO_PROBLEM: ProblemToRepair = {
	cause: REQUIRED_FAILURES_CHECK,
	check: REQUIRED_FAILURES_CHECK,
	losses: [],
	values: {},
	items: [],
};

/** Returns the problems of the failed checks that block, and of the failures that violate the requirements. */
export function listBlockingProblems(
	network: Network,
	{checks, consequences}: Judged,
): readonly ProblemToRepair[] {
	const failed = checks.filter(({status, gate}) => gate && status === 'fail');
	const violated = withStatus(consequences, 'violated');
	return [
		...failed.filter(({id}) => id !== REQUIRED_FAILURES_CHECK).flatMap(problemsOfCheck),
		...(hasId(failed, REQUIRED_FAILURES_CHECK) ? problemsOfRows(network, violated, true) : []),
	];
}

/** The findings that are only notes and still get a repair, each with the check whose repairs apply to it. */
export const REPAIRED_NOTES: Readonly<Partial<Record<string, CheckId>>> = {
	'needs-multicast': 'multicast-where-needed',
	'corosync-lacp-rate': 'corosync-lacp-rate',
	'storage-rate': 'storage-rate',
} satisfies Partial<Record<FindingId, CheckId>>;

/** Returns the problems of a finding, from its check and from its failures. */
export function listProblemsOfFinding(
	network: Network,
	{checks, consequences}: Judged,
	finding: Finding,
): readonly ProblemToRepair[] {
	const rows = consequences.filter(({id}) => finding.failures.includes(id));
	// Most findings have the id of their check. `misses-2ms` has none of its own, and gets the repairs of `ring-latency`.
	const checkId = finding.id === 'misses-2ms' ? 'ring-latency' : REPAIRED_NOTES[finding.id];
	const check = findById(checks, checkId ?? finding.id);
	// Where the forecast knows no cause, `slow` is a guess that only a run can confirm.
	const isKnown = ({cause}: ProblemToRepair): boolean =>
		cause !== 'slow' || finding.cause === 'slow';
	return [
		...(check === undefined ? [] : problemsOfCheck(check)),
		...problemsOfRows(network, rows, finding.state === 'blocks').filter(isKnown),
		...(finding.id === 'disk-paths-independent' ? lostDiskPaths(network, consequences) : []),
	];
}

/** Returns the lost storage paths, even those that the requirements allow. The finding about disk paths omits those, but a repair needs them. */
function lostDiskPaths(network: Network, rows: readonly Row[]): readonly ProblemToRepair[] {
	const harmful = rows.filter(isNoticed);
	return problemsOfRows(network, harmful, false).filter(({cause}) => cause === 'storage-path');
}

/** Returns a check's key for `items`. It contains the check's flaw and figures, so it changes if a repair changes any of them. */
export const checkItem = ({
	id,
	flaw,
	isNote,
	values,
}: Pick<CheckResult, 'flaw' | 'isNote' | 'values'> & {readonly id: string}): string =>
	`${id}: ${JSON.stringify([flaw, isNote, values])}`;

function problemsOfCheck(check: CheckResult): readonly ProblemToRepair[] {
	const {id, values, isNote} = check;
	return isCheckId(id)
		? [{cause: id, check: id, losses: [], values, isNote, items: [checkItem(check)]}]
		: [];
}

function problemsOfRows(
	network: Network,
	rows: readonly Row[],
	isRequired: boolean,
): readonly ProblemToRepair[] {
	const losses = groupBy(
		rows.length === 0 ? [] : findCausedLosses(network, rows, isRequired),
		({cause}) => cause,
	);
	return ROOT_CAUSES.flatMap(cause => {
		const causeLosses = losses.get(cause) ?? [];
		// Each loss has a key of its own (the empty name), and one for each guest.
		const items = causeLosses.flatMap(({id, store, guests}) =>
			['', ...guests.map(({name}) => name)].map(guest => `${cause} ${id} ${store ?? ''} ${guest}`),
		);
		return causeLosses.length === 0
			? []
			: [{cause, check: REQUIRED_FAILURES_CHECK, losses: causeLosses, values: {}, items}];
	});
}
