/**
 * A row of the impact table shows the state in which a cluster settles. Checks know more: how long a tunnel needs to find the path
 * that is left, or how slow that path is. This writes it into the rows, so that no table ticks a failure which the result warns of.
 * It changes neither a row's status nor a finding.
 */
import {groupBy} from '../../core/group-by.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {mayMissTarget} from '../../model/network/two-ms.ts';
import {withAlike} from '../checks/_caveats.ts';
import type {Caveat, Check} from '../checks/check.types.ts';
import {type Cell, losesQuorum, type Row, staysDown} from '../impact/index.ts';
import {judgedDetours, slowestOf} from './answers/facts.ts';
import type {LatencyAnswer} from './answers/schema.ts';
import {
	DISK_TIMEOUT,
	type Finding,
	findingsByFailure,
	isOpen,
	type WithFindings,
} from './findings/read.ts';
import {timingOutFailures} from './findings/of-disk-timeout.ts';
import {LINK_GAP} from './findings/of-gaps.ts';
import {STATES} from './findings/schema.ts';
import {hasCheck} from '../../model/network/check-ids.ts';

type Found = Caveat & {readonly finding: Finding | undefined};

type Judged = WithFindings & {readonly answers: {readonly latency?: LatencyAnswer | undefined}};

export function withCaveats(
	network: Network,
	judged: Judged,
	rules: readonly Check[],
): readonly Row[] {
	const found = [
		...ofWholeCluster(judged),
		...ofChecks(network, judged, rules),
		...ofDetours(network, judged),
		...ofDiskTimeout(network, judged),
	].toSorted(
		(a, b) => rankOf(a) - rankOf(b) || Object.keys(b.cells).length - Object.keys(a.cells).length,
	);
	const gravest = new Map(
		found.toReversed().flatMap(caveat => caveat.failures.map(id => [id, caveat] as const)),
	);
	const findings = findingsByFailure(judged);
	return judged.consequences.map(row => {
		const caveat = gravest.get(row.id);
		const own = findings.get(row.id);
		// A failure that is known to do worse needs no caveat.
		const isWorse = losesQuorum(row) || own?.state === 'blocks';
		return caveat === undefined || isWorse ? row : marked(row, caveat);
	});
}

const rankOf = ({finding, isHarmless}: Found): number =>
	isHarmless === true ? STATES.length : STATES.indexOf(finding?.state ?? 'note');

function ofChecks(network: Network, judged: Judged, rules: readonly Check[]): readonly Found[] {
	return rules.flatMap(({id, caveats}) => {
		const outcome = caveats && judged.checks.find(check => check.id === id);
		if (caveats === undefined || (outcome?.status !== 'pass' && outcome?.status !== 'fail')) {
			return [];
		}
		const own = judged.findings.filter(({checks}) => checks.includes(id));
		const finding = own.find(isOpen) ?? own[0];
		return caveats(network, outcome).map(caveat => ({...caveat, finding}));
	});
}

/** The detours that alone take round trips beyond the target. They need miss no limit, so only the answer on latency may tell of them. */
function ofDetours(network: Network, {answers: {latency}, findings}: Judged): readonly Found[] {
	const finding = findings.find(
		one => one.id === latency?.about && hasCheck(one.checks, 'figures-after-failure'),
	);
	const {idle = null, afterFailure = null} = latency ?? {};
	if (
		idle === null ||
		afterFailure === null ||
		mayMissTarget(idle) ||
		!mayMissTarget(afterFailure)
	) {
		return [];
	}
	return [...groupBy(judgedDetours(network), ({failure}) => failure.id)].flatMap(([id, own]) => {
		const range = slowestOf([idle, ...own]);
		const management = `holds; round trips ${formatRoundTrips(range.lowMs, range.highMs)}`;
		return mayMissTarget(range)
			? {failures: withAlike(network, id), cells: {management}, finding}
			: [];
	});
}

function ofDiskTimeout(network: Network, {findings, consequences}: Judged): readonly Found[] {
	const finding = findings.find(one => one.id === DISK_TIMEOUT && isOpen(one));
	const cells = {storage: 'disks may time out'};
	return finding === undefined
		? []
		: [{failures: timingOutFailures(network, consequences), cells, finding}];
}

/** No row shows that quorum holds if the cluster does not form, or if the design lacks corosync's link. */
function ofWholeCluster({findings, consequences}: Judged): readonly Found[] {
	const missing = findings.find(({id}) => id === LINK_GAP.id);
	const unformed = findings.find(one => isOpen(one) && hasCheck(one.checks, 'cluster-forms'));
	const finding = missing ?? unformed;
	const management =
		missing === undefined && unformed?.unanswered !== true ? 'no full cluster' : 'unknown';
	return finding === undefined
		? []
		: [
				{
					failures: consequences.map(({id}) => id),
					cells: {management},
					cutsOffNodes: true,
					finding,
				},
			];
}

function marked(row: Row, {cells, cutsOffNodes, isHarmless, finding}: Found): Row {
	const withText = (cell: Cell): Cell => {
		const caveat = cells[cell.aspect];
		return caveat === undefined || staysDown(cell) ? cell : {...cell, caveat};
	};
	const warning = {finding: finding?.id ?? null, ...(cutsOffNodes && {cutsOffNodes})};
	return {...row, cells: row.cells.map(withText), ...(isHarmless !== true && {warning})};
}
