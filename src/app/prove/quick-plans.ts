/**
 * Chooses what `prove --quick` measures of the suite: latency, a partition, a cut link, blocked multicast, and the failure behind the worst finding. No
 * run repeats another.
 */
import {uniq} from 'es-toolkit/array';
import type {CableId} from '../../core/ids.ts';
import {partitionsAfter} from '../../engines/interface/partitions.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';
import {planRuns} from '../../engines/scenario/plan.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {findShippedScenario} from '../../engines/scenario/suite.ts';
import type {CheckInput} from '../../judge/checks/check.types.ts';
import {CHECKS, readsTable} from '../../judge/checks/index.ts';
import {evaluateCheck} from '../../judge/scoring/evaluate-check.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {
	cablesInUse,
	CUT_SCENARIOS,
	SCENARIO_OF,
	SPLIT_SCENARIOS,
} from '../../judge/scoring/in-lab/runs.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {unlessRefused} from '../../model/edit/spec.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberVotes} from '../../model/network/queries/votes.ts';

/** Returns the plans for the lab, in the order in which to run them. `simulated` has the simulator's runs of all plans, which give the findings. */
export function quickPlans(
	network: Network,
	plans: readonly PlannedRun[],
	simulated: readonly ScenarioRun[],
): readonly PlannedRun[] {
	const runnable = plans.filter(({refusal}) => refusal === null);
	const [split] = SPLIT_SCENARIOS.flatMap(name =>
		runnable.filter(({scenario}) => scenario === name),
	);
	const input = {network, runs: simulated};
	const worst = findRunBehindWorstFinding(judge(input), runnable, input);
	const sidesOf = (plan: PlannedRun | undefined): string | undefined => {
		const run = simulated.find(({id}) => id === plan?.id);
		const sides = run && partitionsAfter(network, aroundPhase(run.events, 'faults').upToEnd);
		return sides?.map(({nodes}) => nodes.join(' ')).join(', ');
	};
	const cuts = runnable.filter(plan => cutsLinkInUse(network, plan));
	const cut =
		cuts.find(plan => plan === worst) ?? cuts.find(plan => isTrunk(network, plan)) ?? cuts[0];
	const repeatsSplit = (plan: PlannedRun): boolean =>
		split !== undefined &&
		CUT_SCENARIOS.includes(plan.scenario) &&
		(cutCables(plan).join() === cutCables(split).join() ||
			(plan !== worst && simulated.length > 0 && sidesOf(plan) === sidesOf(split)));
	const chosen = [...[cut, worst].filter(plan => plan !== undefined && !repeatsSplit(plan)), split];
	const named = (name: string) => plans.filter(({scenario}) => scenario === name);
	// kronosnet is slow to give up a link that has only just come up, so the cut comes before all that disturbs the links.
	const inOrder = [...named(SCENARIO_OF.latency), ...chosen, ...named(SCENARIO_OF.multicast)];
	return uniq(inOrder).filter(plan => plan !== undefined);
}

/** Returns the planned run behind the worst finding that has one. A failure that the design accepts is not worth the lab's time. */
export function findRunBehindWorstFinding(
	judged: Pick<Result, 'findings' | 'consequences'>,
	plans: readonly PlannedRun[],
	input: CheckInput,
): PlannedRun | undefined {
	const ofFailure = (failure: string): readonly string[] =>
		judged.consequences.find(({id}) => id === failure)?.runs ?? [];
	return judged.findings
		.filter(({state}) => state === 'blocks' || state === 'to-decide')
		.flatMap(({failures, checks}) => [
			...failures.flatMap(ofFailure),
			...checks.flatMap(check => failingAlone(check, input)),
		])
		.flatMap(id => plans.filter(plan => plan.id === id))
		.find(plan => !isOfHaManager(plan));
}

/** The ids of the single failures whose run is enough to fail a check. */
function failingAlone(id: string, {network, runs}: CheckInput): readonly string[] {
	const check = CHECKS.find(candidate => candidate.id === id && !readsTable(candidate));
	return runs
		.filter(run => run.tags.includes('single-failure'))
		.flatMap(run => {
			const outcome = check && evaluateCheck(check, {network, runs: [run]});
			return outcome?.status === 'fail' && outcome.evidence === run.evidence ? run.id : [];
		});
}

/** No lab runs Proxmox VE's HA manager. */
const isOfHaManager = (plan: PlannedRun): boolean =>
	effectsOf(plan).some(effect => effect.kind === 'daemon' && effect.daemon === 'pve-ha-manager');

const effectsOf = ({steps}: PlannedRun) =>
	steps.flatMap(step => (step.kind === 'fault' ? step.fault.effects : []));

const cutCables = (plan: PlannedRun): readonly CableId[] =>
	effectsOf(plan)
		.flatMap(effect => (effect.kind === 'cut' ? effect.cable : []))
		.sort();

const cutsLinkInUse = (network: Network, plan: PlannedRun): boolean =>
	CUT_SCENARIOS.includes(plan.scenario) && cutCables(plan).some(id => cablesInUse(network).has(id));

/** A cable between switches, such as the fibre between two sites, carries more of the cluster than one node's. */
function isTrunk({cables, devices}: Network, plan: PlannedRun): boolean {
	const isServer = (name: string): boolean =>
		devices.some(({id, kind}) => id === name && kind === 'server');
	return cables.some(
		({id, a, b}) => cutCables(plan).includes(id) && !isServer(a.device) && !isServer(b.device),
	);
}

/** The suite takes the nodes with the highest ids as one half. If no cut separates those, a site with half of the votes takes their place. */
export function withSiteSplit(
	network: Network,
	plans: readonly PlannedRun[],
): readonly PlannedRun[] {
	const [name] = SPLIT_SCENARIOS;
	const members = network.cluster?.members ?? [];
	const siteOf = (device: string) => network.devices.find(({id}) => id === device)?.site ?? null;
	const site = members
		.map(({device}) => siteOf(device))
		.find(
			candidate =>
				candidate !== null &&
				2 * memberVotes(members.filter(({device}) => siteOf(device) === candidate)) ===
					memberVotes(members),
		);
	const refused = plans.find(({scenario, refusal}) => scenario === name && refusal !== null);
	if (site === undefined || refused === undefined) {
		return plans;
	}
	const halves = findShippedScenario(name);
	const steps = halves.steps.map(step =>
		step.kind === 'fault' ? {...step, targets: [`site:${site}`]} : step,
	);
	// `null`: no cut separates the sites either.
	const bySite = unlessRefused(() => planRuns([{...halves, steps}], {network, seed: 1}));
	return bySite === null ? plans : plans.flatMap(plan => (plan === refused ? bySite : plan));
}
