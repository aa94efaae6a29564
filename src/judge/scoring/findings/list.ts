/** Builds the list of findings, on which the verdict, the score and every report are based. */
import type {Check, CheckInput} from '../../checks/check.types.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {expectationDrafts} from '../expectations.ts';
import type {Result} from '../result.types.ts';
import {withGuessedFailures} from '../unconfirmed.ts';
import {withAcceptedChecks} from './accepted-checks.ts';
import {compareFindingSeverity, type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {withCausesFirst} from './explained.ts';
import {withHarm} from './harm.ts';
import {missedFaultDrafts} from './missed-faults.ts';
import {deadLabDrafts, whatDidNotComeUp} from './not-up.ts';
import {withChecks} from './of-checks.ts';
import {delayDrafts} from './of-delays.ts';
import {multicastDrafts} from './of-dependencies.ts';
import {diskPathDrafts} from './of-disk-paths.ts';
import {diskTimeoutDrafts} from './of-disk-timeout.ts';
import {failureDrafts} from './of-failures.ts';
import {gapDrafts} from './of-gaps.ts';
import {strayAssumptionNotes} from './of-assumptions.ts';
import {timeDrafts} from './of-times.ts';
import {withCostOfOpenQuestions} from './open-questions.ts';
import {isTooFar} from './too-far.ts';
import {bestCaseDrafts, withTwoMs} from './of-two-ms.ts';
import {unjudgedLimitDrafts} from './of-unjudged-limits.ts';
import {type ForecastDelays, withShortPingsUnproven} from './short-pings.ts';
import {buildImpactTable} from '../../impact/table.ts';

/**
 * Lists the findings, the most severe state first. Within a state, the order is: nodes that are too far apart for one cluster, data at risk, the
 * loss of a site, and then the rest. `rules` are the checks that gave the results.
 */
export function listFindings(
	input: CheckInput,
	{checks: results, scenarios, latency}: Pick<Result, 'checks' | 'scenarios' | 'latency'>,
	{
		rules,
		forecastDelays,
	}: {readonly rules: readonly Check[]; readonly forecastDelays: ForecastDelays},
): readonly FindingDraft[] {
	const {network, runs} = input;
	const rows = buildImpactTable(network, runs) ?? [];
	const hasGate = results.some(({gate, status}) => gate && status !== 'not-applicable');
	const separate = withChecks([...expectationDrafts(scenarios), ...failureDrafts(input, rows)], {
		file: network.file,
		results,
		rules,
		hasRuns: runs.length > 0,
		notUp: whatDidNotComeUp(input),
	});
	const found = withGuessedFailures(withCausesFirst(separate, results, network), network, {
		rows,
		results,
	});
	const endangersData = ({harm}: FindingDraft): number => Number(harm === 'data');
	// The repair for the loss of a site moves votes or copies, which changes what its switches need.
	const losesSite = ({failures: [worst = '']}: FindingDraft): number =>
		Number(isOfKind(worst, 'site'));
	const tooFar = found.find(draft => isTooFar(draft, network));
	const isTooFarRank = ({id}: FindingDraft): number => Number(id === tooFar?.id);
	const all = [
		...withAcceptedChecks(found, results, network.requirements.survival.accepted),
		...deadLabDrafts(input),
		...missedFaultDrafts(input),
		...strayAssumptionNotes(network),
		...unjudgedLimitDrafts(network, results),
		...gapDrafts(network, rows),
		...diskPathDrafts(network),
		...delayDrafts(network),
		...bestCaseDrafts(latency),
		...timeDrafts(network, results),
		...diskTimeoutDrafts(network, rows),
		...multicastDrafts(network, found),
		...(hasGate ? [] : [NOTHING_SHOWN]),
	];
	const judged = withShortPingsUnproven(withTwoMs(all, network, latency), {
		network,
		latency,
		forecastDelays,
	});
	const drafts = withHarm(network, judged, {rows, results}).toSorted(
		(a, b) =>
			compareFindingSeverity(a, b) ||
			isTooFarRank(b) - isTooFarRank(a) ||
			endangersData(b) - endangersData(a) ||
			losesSite(b) - losesSite(a),
	);
	return withCostOfOpenQuestions(drafts);
}

const NOTHING_SHOWN: FindingDraft = {
	...QUESTION_DEFAULTS,
	id: 'nothing-shown',
	state: 'blocks',
	title: 'Nothing was shown',
	text: 'No mandatory check applies to this design.',
	remedy: 'Describe the cluster under `stack`, and its guests under `services`.',
};
