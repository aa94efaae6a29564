/** Ends the shipped test `split-brain` as soon as one of its live runs has shown a split brain. No further run could change its result. */
import {listed} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {SPLIT_BRAIN_TEST} from '../../engines/interface/stored-words.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {plannedExpectationsOf} from '../../engines/scenario/runner.ts';
import {closedHistory} from '../../engines/scenario/stepwise/run-so-far.ts';
import {isCertainSplitBrain} from '../../judge/expectations/split-brain-answer.ts';
import type {Network} from '../../model/network/network.types.ts';
import {readSplitBrains} from '../../outcome/history/lasting-harm.ts';

type FirstSplitBrain = {
	/** The plans, in which that test's runs know when to end. */
	readonly plans: readonly PlannedRun[];
	/** Whether no plan is left that is worth a lab. */
	readonly isOver: () => boolean;
	/** Returns a run for each plan. One that was cut off or never begun has shown nothing, and the note names it. */
	readonly conclude: (runs: readonly ScenarioRun[]) => {
		readonly runs: readonly ScenarioRun[];
		readonly notes: readonly string[];
	};
};

type Watched = Parameters<NonNullable<PlannedRun['hasFailed']>>[0];

export const endsAtSplitBrain = ({scenario, test}: PlannedRun): boolean =>
	scenario === SPLIT_BRAIN_TEST && test !== undefined && test.isOwn !== true;

export function endAtFirstSplitBrain(
	network: Network,
	plans: readonly PlannedRun[],
): FirstSplitBrain {
	let first: PlannedRun | undefined;
	const cutOff = new Set<string>();
	const watched = (plan: PlannedRun): PlannedRun => ({
		...plan,
		hasFailed: engine => {
			first ??= showsSplitBrain(network, plan, engine) ? plan : undefined;
			if (first !== undefined && first !== plan) {
				cutOff.add(plan.id);
			}
			return first !== undefined;
		},
	});
	return {
		plans: plans.map(plan => (endsAtSplitBrain(plan) ? watched(plan) : plan)),
		isOver: () => first !== undefined && plans.every(endsAtSplitBrain),
		conclude: runs => {
			if (first === undefined) {
				return {runs, notes: []};
			}
			const finished = (plan: PlannedRun) => runs.find(({id}) => id === plan.id && !cutOff.has(id));
			const titles = plans.filter(plan => !finished(plan)).map(({title}) => `“${title}”`);
			const note = `“${first.title}” showed a split brain, so the lab did not finish ${listed(titles)}.`;
			return {
				runs: plans.map(plan => finished(plan) ?? {...emptyRun(plan), reason: UNFINISHED}),
				notes: titles.length === 0 ? [] : [note],
			};
		},
	};
}

const UNFINISHED = 'The lab did not finish it, because another run had shown a split brain.';

export function showsSplitBrain(network: Network, plan: PlannedRun, engine: Watched): boolean {
	const [history, nowMs] = [engine.history(), engine.nowMs()];
	const own = history.slice(history.findLastIndex(({kind}) => kind === 'scenario'));
	const run: ScenarioRun = {
		...emptyRun(plan),
		evidence: engine.evidence,
		status: 'completed',
		durationMs: nowMs - (own[0]?.atMs ?? nowMs),
		events: closedHistory(own, {scenario: plan.id, nowMs, repair: null}),
	};
	return readSplitBrains(network, run).some(entry => isCertainSplitBrain(network, entry));
}

function emptyRun(plan: PlannedRun): ScenarioRun {
	const {id, scenario, title, tags, test} = plan;
	return {
		id,
		scenario,
		title,
		tags,
		...(test && {test}),
		expectations: plannedExpectationsOf(plan),
		evidence: 'measured',
		status: 'not-applicable',
		reason: null,
		durationMs: 0,
		events: [],
	};
}
