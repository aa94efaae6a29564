/** Derives the findings of an exploration from the answers of its search. */
import {findFurtherViolations} from './further-violations.ts';
import {findOverruledForecasts} from './overruled.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Exploration} from '../../scoring/exploration.schema.ts';
import {estimateAvailability, type AvailabilityRequest} from '../availability/availability.ts';
import {estimateGuestDowntime} from '../availability/guest-downtime.ts';
import type {SearchOptions, SearchPlan} from '../run/search-plan.ts';
import {type TaskResults, caseAnswer} from '../run/tasks.ts';
import {summariseSampling} from '../sample/summary.ts';
import {causesEvent, countCuts, findCutSets, listedCuts} from './cut-sets.ts';
import {type CaseVerdict, type CaseVerdicts, judgeAllCases} from './verdicts.ts';
import {findWeakPoints} from './weak-points.ts';
import {estimateWorkloadDowntime} from './workload-minutes.ts';
import {statesUsers} from '../../../model/network/queries/users.ts';
import type {ClusterOutcome} from '../../../outcome/forecast/model/cluster-outcome.ts';
import {usedGuests} from '../../../outcome/forecast/users.ts';
import type {WorkloadSubject} from '../../../outcome/forecast/workload/subjects.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {uniq} from 'es-toolkit/array';
import {findCase, emptyTally} from '../exhaustive.ts';
import {hasKind} from '../../../core/of-kind.ts';

export type ExplorationFindings = Pick<
	Exploration,
	| 'elements'
	| 'baseline'
	| 'tally'
	| 'matrix'
	| 'simulated'
	| 'sampling'
	| 'cutSets'
	| 'weakPoints'
	| 'beyond'
	| 'overruled'
	| 'availability'
	| 'guestDowntime'
	| 'workload'
	| 'notes'
>;

export type FindingsRequest = {
	readonly network: Network;
	readonly plan: SearchPlan;
	readonly options: SearchOptions;
	readonly answers: TaskResults;
	/** The impact table of `prove`. */
	readonly table: readonly Row[];
};

export function deriveExplorationFindings(request: FindingsRequest): ExplorationFindings {
	const {network, plan, options, answers, table} = request;
	const {elements, forecast} = plan;
	const {subjects} = forecast;
	const hasQuorum = network.cluster !== null;
	const verdicts = judgeAllCases(request);
	const intact = findCase(verdicts, []);
	const baseline = baselineOf(request, intact);
	const cuts = findCutSets({verdicts, forecast, elements, hasQuorum});
	const listed = listedCuts(cuts);
	const idsOf = (numbers: readonly number[]): readonly string[] =>
		numbers.flatMap(number => elements[number]?.id ?? []);
	const sampling = summariseSampling(request);
	// Yearly figures are meaningless unless the cluster is healthy without any failure.
	const guestDowntime =
		baseline.outcome === 'whole' && intact.troubles.size === 0 && reachesNamedUsers(network)
			? estimateGuestDowntime({network, failures: elements, table, cuts})
			: undefined;
	return {
		elements: elements.map(({id, kind, title, reliability}) => ({
			id,
			kind,
			title,
			mtbfMs: reliability?.mtbfMs ?? null,
			mttrMs: reliability?.mttrMs ?? null,
			reliabilitySource: reliability?.source ?? null,
		})),
		baseline,
		tally: tallyOf(verdicts, plan),
		matrix: options.depth > 1 ? matrixOf(verdicts, [...elements.keys()]) : [],
		simulated: [...verdicts.values()]
			.slice(1)
			.flatMap(verdict => simulatedOf(verdict, {idsOf, hasQuorum, subjects})),
		...(sampling !== null && {sampling}),
		cutSets: listed.map(cut => ({...cut, elements: idsOf(cut.elements)})),
		weakPoints: findWeakPoints(network, table, {elements, cuts: listed}),
		beyond: findFurtherViolations({network, elements, answers, cuts, table}),
		overruled: findOverruledForecasts({network, elements, answers, table}),
		availability:
			!hasQuorum || causesEvent(intact, 'no-quorum')
				? null
				: estimateAvailability({
						elements,
						cutSets: cuts
							.filter(({event}) => event === 'no-quorum')
							.flatMap(eventCuts => eventCuts.cuts.map(cut => cut.elements)),
						outages: outagesOf(request),
						depth: options.depth,
						seed: options.seed,
					}),
		...(guestDowntime && {guestDowntime}),
		workload: estimateWorkloadDowntime({
			network,
			elements,
			subjects,
			cuts,
			verdicts,
			depth: options.depth,
		}),
		notes: [...notesOf(request), ...(listed.length < countCuts(cuts) ? [FOLDED_NOTE] : [])],
	};
}

function reachesNamedUsers(network: Network): boolean {
	const reached = new Set(usedGuests(network));
	return network.workload.services.every(guest => reached.has(guest) || !statesUsers(guest));
}

/** Returns the outages of each element. A cable that was not simulated gets those of its group's sample. */
function outagesOf({plan, answers}: FindingsRequest): AvailabilityRequest['outages'] {
	const samples = new Map(
		plan.groups
			.filter(({sample}) => sample.length === 1)
			.flatMap(({sample, others}) => others.map(([only]) => [only, sample] as const)),
	);
	return plan.elements.map((_, index) => {
		const finding =
			caseAnswer(answers, [index]) ?? caseAnswer(answers, samples.get(index) ?? [index]);
		return {failureMs: finding?.outageMs ?? 0, repairMs: finding?.outageAfterRepairMs ?? 0};
	});
}

const FOLDED_NOTE =
	'Combinations that cost quorum or storage are not listed again for each guest that they stop.';

function baselineOf(
	{network, options, answers}: FindingsRequest,
	{forecast}: CaseVerdict,
): Exploration['baseline'] {
	const finding = caseAnswer(answers, []);

	if (options.simulate === 'none' || finding === null) {
		const reason = network.cluster === null ? STORAGE_REASON : REASONS[forecast];
		return {forecast, outcome: forecast, evidence: 'static', reason};
	}
	// Without a fault, the only question is whether the cluster formed.
	const hasFormed = finding.restoredMs !== null;
	const outcome = hasFormed ? 'whole' : forecast === 'whole' ? 'unsettled' : forecast;
	return {
		forecast,
		outcome,
		evidence: 'simulated',
		reason: hasFormed ? 'The cluster forms.' : 'The cluster never forms, even without faults.',
	};
}

const STORAGE_REASON = 'The design has no quorum, so only its storage and guests are judged.';

const REASONS: Readonly<Record<ClusterOutcome, string>> = {
	whole: 'All nodes have quorum together.',
	reduced: 'Some nodes are cut off before anything fails.',
	unsettled: 'Nodes do not all reach each other, so the membership never settles.',
	lost: 'There is no quorum before anything fails.',
	split: 'Two partitions have quorum before anything fails.',
};

const wordOf = ({isSplit, outcome}: CaseVerdict): ClusterOutcome => (isSplit ? 'split' : outcome);

/** Sets of three count as they are forecast. */
function tallyOf(verdicts: CaseVerdicts, {forecast}: SearchPlan): Exploration['tally'] {
	return forecast.tally.map((forecastRow, failures) => {
		if (failures > 2) {
			return {failures, outcomes: forecastRow};
		}
		const row = [...verdicts.values()].filter(({elements}) => elements.length === failures);
		const outcomes = emptyTally();
		for (const verdict of row) {
			outcomes[wordOf(verdict)] += 1;
		}
		const briefOverlaps = row.filter(({hasOverlap, isSplit}) => hasOverlap && !isSplit).length;
		return {failures, ...(briefOverlaps > 0 && {briefOverlaps}), outcomes};
	});
}

const LETTERS: Readonly<Record<ClusterOutcome, string>> = {
	whole: '.',
	reduced: 'r',
	unsettled: 'u',
	lost: 'L',
	split: 'S',
};

const matrixOf = (verdicts: CaseVerdicts, elements: readonly number[]): readonly string[] =>
	elements.map(row =>
		elements.map(column => LETTERS[wordOf(findCase(verdicts, uniq([row, column])))]).join(''),
	);

type SimulatedRequest = {
	readonly idsOf: (numbers: readonly number[]) => readonly string[];
	/** Whether the design has a quorum to judge. Otherwise the outcome follows from its stores and guests. */
	readonly hasQuorum: boolean;
	readonly subjects: readonly WorkloadSubject[];
};

function simulatedOf(
	verdict: CaseVerdict,
	{idsOf, hasQuorum, subjects}: SimulatedRequest,
): Exploration['simulated'] {
	const {forecast, simulated, troubles} = verdict;
	return simulated.flatMap(({order, finding, services}) => {
		// The HA manager checks neither memory nor disks, so a shortage in the forecast keeps the guest down.
		const down = new Set(
			subjects
				.filter(({event}, number) => event === 'service-down' && troubles.has(number))
				.map(({name}) => name),
		);
		const {outcome, row: _, ...figures} = finding;
		return outcome === null
			? []
			: {
					elements: idsOf(order),
					forecast,
					outcome: hasQuorum ? outcome : verdict.outcome,
					...figures,
					isWholeAgain: finding.restoredMs !== null,
					services: (services?.services ?? []).map(found => ({
						...found,
						isBack: found.isBack && !down.has(found.service),
					})),
					resets: services?.resets ?? [],
				};
	});
}

function notesOf({options, plan}: FindingsRequest): readonly string[] {
	const notes = [
		'Blocked multicast is judged as after the next change of the membership: a running ring does not need it until then.',
	];
	if (options.depth > 2) {
		const asked = `${plan.triples.length} of ${plan.triplesTimed}`;
		notes.push(
			`Three failures at once are forecast from the design; of the smallest sets that depend on time ${asked} are simulated too, in both orders.`,
		);
	}
	if (plan.forecast.subjects.some(({event}) => event === 'service-down')) {
		notes.push(
			'Guests and the copies of Ceph’s objects are forecast: a guest runs where its node, ' +
				'its disk, and for a highly available one quorum and enough memory, are left.',
		);
	}

	// The first note is about multicast.
	return hasKind(plan.elements, 'multicast') ? notes : notes.slice(1);
}
