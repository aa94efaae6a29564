/**
 * Adds caveats to the rows of the impact table. A row shows the state in which a cluster settles, but checks know more: how long a tunnel needs to
 * find the remaining path, or how slow that path is. Without the caveat, the table would show a tick for a failure that the result warns of. A
 * caveat changes neither a row's status nor a finding.
 */
import {difference} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {Network} from '../../model/network/network.types.ts';
import {mayMissTarget} from '../../model/network/two-ms.ts';
import {withEquivalentFailures} from '../checks/_caveats.ts';
import type {Caveat} from '../checks/check.types.ts';
import {listJudgedDetours, combineSlowestRange} from './answers/facts.ts';
import type {LatencyAnswer} from './answers/schema.ts';
import {
	type Finding,
	findingsByFailure,
	isOpenFinding,
	type WithFindings,
	LINK_GAP,
} from './findings/read.ts';
import {FINDING_STATES} from './findings/schema.ts';
import {hasCheck} from '../../model/network/check-ids.ts';
import {FORMS} from '../../outcome/words/forms.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import {severityIn} from '../../outcome/rows.ts';
import {CONSEQUENCES, TOPICS} from '../../outcome/states.ts';
import {countNodesOut} from '../../outcome/weights.ts';
import {findById, hasId} from '../../core/named-items.ts';
import {CHECKS} from '../checks/index.ts';
import type {FindingWithFlaws} from './findings/list.ts';

type CaveatWithFinding = Caveat & {readonly finding: Finding | undefined};

type Judged = WithFindings & {readonly answers: {readonly latency?: LatencyAnswer | undefined}};

/** Each row gets at most one caveat: the one with the most severe finding, and of those the one that covers most cells. */
export function markRows(
	network: Network,
	judged: Judged,
	findings: readonly FindingWithFlaws[],
): readonly Row[] {
	const found = [
		...findings.flatMap(({finding, flaws}) =>
			flaws.flatMap(({caveats = []}) => caveats.map(caveat => ({...caveat, finding}))),
		),
		...caveatsOfFormation(judged),
		...caveatsOfChecks(network, judged),
		...caveatsOfDetours(network, judged),
	].toSorted(
		(a, b) => rankOf(a) - rankOf(b) || Object.keys(b.cells).length - Object.keys(a.cells).length,
	);
	const worstByFailure = new Map(
		found.toReversed().flatMap(caveat => caveat.failures.map(id => [id, caveat] as const)),
	);
	const byFailure = findingsByFailure(judged);
	return judged.consequences.map(row => {
		const caveat = worstByFailure.get(row.id);
		const rowFinding = byFailure.get(row.id);
		// A failure that is known to do worse needs no caveat.
		const isWorse = losesQuorum(row) || rowFinding?.state === 'blocks';
		return caveat === undefined || isWorse ? row : withCaveat(row, caveat);
	});
}

const rankOf = ({finding, isHarmless}: CaveatWithFinding): number =>
	isHarmless === true ? FINDING_STATES.length : FINDING_STATES.indexOf(finding?.state ?? 'note');

function caveatsOfChecks(network: Network, judged: Judged): readonly CaveatWithFinding[] {
	// Nobody waits for another path to a node whose only tunnel has failed.
	const withoutDetour = judged.consequences.flatMap(row =>
		isOfKind(row.id, 'tunnel') && countNodesOut(row) > 0 ? row.id : [],
	);
	return CHECKS.flatMap(({id, caveats}) => {
		const outcome = caveats && findById(judged.checks, id);
		if (caveats === undefined || (outcome?.status !== 'pass' && outcome?.status !== 'fail')) {
			return [];
		}
		const checkFindings = judged.findings.filter(({checks}) => checks.includes(id));
		const finding = checkFindings.find(isOpenFinding) ?? checkFindings[0];
		return caveats(network, outcome).map(caveat => ({
			...caveat,
			failures: difference(caveat.failures, withoutDetour),
			finding,
		}));
	});
}

/**
 * Caveats for the failures whose detour takes round trips beyond 2 ms although the idle path stays below. They may miss no limit, and then have no
 * finding.
 */
function caveatsOfDetours(
	network: Network,
	{answers: {latency}, findings}: Judged,
): readonly CaveatWithFinding[] {
	const finding = findings.find(
		candidate =>
			candidate.id === latency?.about && hasCheck(candidate.checks, 'figures-after-failure'),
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
	return [...groupBy(listJudgedDetours(network), ({failure}) => failure.id)].flatMap(
		([id, detours]) => {
			const range = combineSlowestRange([idle, ...detours]);
			const quorum = FORMS.slowDetour({of: 'holds;', ...range});
			return mayMissTarget(range)
				? {failures: withEquivalentFailures(network, id), cells: {quorum}, finding}
				: [];
		},
	);
}

/** No row may claim that quorum holds in a cluster that does not form, or may not. */
function caveatsOfFormation({findings, consequences}: Judged): readonly CaveatWithFinding[] {
	const finding = findings.find(
		candidate => isOpenFinding(candidate) && hasCheck(candidate.checks, 'cluster-forms'),
	);
	const quorum =
		finding?.unanswered === true ? FORMS.quorum('unknown') : FORMS.cellWarning('unformed');
	return finding === undefined || hasId(findings, LINK_GAP)
		? []
		: [{failures: consequences.map(({id}) => id), cells: {quorum}, cutsOffNodes: true, finding}];
}

function withCaveat(row: Row, {cells, cutsOffNodes, isHarmless, finding}: CaveatWithFinding): Row {
	const caveats = Object.fromEntries(
		TOPICS.flatMap(topic => {
			const isLost = severityIn(row, topic) >= CONSEQUENCES.indexOf('down');
			return cells[topic] === undefined || isLost ? [] : [[topic, cells[topic]]];
		}),
	);
	const warning = {finding: finding?.id ?? null, ...(cutsOffNodes && {cutsOffNodes})};
	return {...row, caveats, ...(isHarmless !== true && {warning})};
}
