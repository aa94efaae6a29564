/**
 * Builds sets of changes after which the forecast finds no blocker, and proves each set in the simulator. What such a proof finds is repaired in turn.
 * The first set is the result's list of next steps.
 */
import {uniq} from 'es-toolkit/array';
import {listBlockingProblems, type ProblemToRepair} from '../../../judge/advice/_problems.ts';
import {type Finding, listOpenFindings, isFatal} from '../../../judge/scoring/findings/read.ts';
import {judge} from '../../../judge/scoring/judge.ts';
import type {NextStep} from '../../../judge/scoring/next-steps.ts';
import {isSimulated} from '../../../engines/simulator/unsupported.ts';
import {specOf} from '../../../model/design/load-design.ts';
import type {Design} from '../../design/design.ts';
import type {SearchOutcome} from '../search-outcome.types.ts';
import {type RepairSearchBudget, budgetFor} from '../search/budget.ts';
import {includesChanges, isOutOfProportion, isWaste} from '../search/effort.ts';
import {findRepair, findRepairs} from '../search/find-repair.ts';
import {isVariantReady, type Prover, proverFor, type Simulate} from '../proofs/proofs.ts';
import {provePlan} from '../proofs/prove-plan.ts';
import {searchedBy, withSearched} from '../remedies.ts';
import {
	isRepaired,
	isUnblocked,
	makesSmaller,
	needsManualStep,
	listSpoiledAnswers,
	findCounterpartFinding,
} from '../effects/repair-outcome.ts';
import {type RepairSearch, searchFrom, tryRepairs, type Variant} from '../search/search.ts';
import {COST_TIERS} from '../../../judge/advice/_purchase.ts';
import {planAroundSplit} from '../plan/after-split.ts';
import {isAllowedAtHome, smallStepTierFor} from '../search/worth-buying.ts';
import {trimRepair} from '../search/trim.ts';
import {askBeforeBuying} from '../steps/untried-steps.ts';
import type {RepairPlan} from '../plan/plan-repairs.ts';

type Request = {
	readonly design: Design;
	readonly simulate: Simulate;
	/** Whether to try single changes only. */
	readonly alone: boolean;
	readonly onProgress: (done: number, total: number) => void;
};

export type Candidate = Variant & {
	readonly problems: readonly ProblemToRepair[];
	/** The design text that was proven, or `null` if only the forecast has judged it. */
	readonly text: string | null;
};

export type ProvenRepairs = {
	readonly base: Candidate;
	/** The unchanged design by the forecast alone. */
	readonly forecast: Variant;
	/** The proven sets that contain the next steps, beginning with the complete list. For a ready design, the other repairs of its findings follow. */
	readonly first: readonly Candidate[];
	/** The steps that `prove` gives a ready design. For another, only a question that goes before its repairs. */
	readonly nextSteps: readonly NextStep[];
	/** All candidates, in the order in which they were tried. */
	readonly candidates: readonly Candidate[];
};

type Remedies = ReadonlyMap<Finding, Variant>;

type Work = Request & {
	readonly budget: RepairSearchBudget;
	/** The search from the unchanged design, whose maps hold all forecasts. */
	readonly search: RepairSearch;
	readonly prove: Prover;
	readonly proven: Candidate[];
};

/** Whether a set makes the design ready, and no answer worse. */
export const makesReady = (set: Variant, base: Variant): boolean =>
	isVariantReady(set) && listSpoiledAnswers(base.judgement, set.judgement).length === 0;

export async function proveRepairs(request: Request): Promise<ProvenRepairs> {
	const {text, network} = request.design;
	const design = {spec: specOf(text), network};
	const forecast = {design, proposals: [], judgement: judge({network, runs: []})};
	const isBlocked = blockersOf(forecast).length > 0;
	const budget = budgetFor(network);
	const {simulate} = request;
	const [search, prove] = [searchFrom(forecast), proverFor(request.design, simulate)];
	const work: Work = {...request, budget, search, prove, proven: []};
	const base =
		(isBlocked && !budget.provesRefused) || !isSimulated(network)
			? candidateOf(forecast, null)
			: candidateOf({...forecast, judgement: await simulate(network)}, text);
	const before = base.judgement;
	// A ready design is searched as `prove` searches it, so that both name the same next step.
	const searched = isVariantReady(base) ? searchedBy(search, before) : null;
	const plan =
		searched?.plan ?? (await provePlan(planAroundSplit(before, search), {before, search, prove}));
	// The forecast's findings come first, since those that only runs show often follow from them.
	const first = await (searched === null
		? proveUntilReady(work, {start: isBlocked ? forecast : base, base, plan})
		: proveRiskRepairs(work, base, searched));
	const forecasts = [...work.search.variants.values()].filter(set => isAllowed(work, set));
	const all = [...forecasts.map(set => candidateOf(set, null)), ...work.proven];
	return {
		base,
		forecast,
		first,
		nextSteps:
			searched === null
				? askBeforeBuying({network, judgement: before}, plan)
				: withSearched(network, before, searched).nextSteps,
		candidates: [...new Map(all.map(set => [keyOf(set), set])).values()],
	};
}

type StartingPoint = {readonly start: Variant; readonly base: Variant; readonly plan: RepairPlan};

/** Proves sets until enough of them are ready. Returns those that begin with the needed steps. */
async function proveUntilReady(
	work: Work,
	{start, base, plan}: StartingPoint,
): Promise<readonly Candidate[]> {
	const {budget, proven} = work;
	const planned = uniq([plan.final, plan.unblocked]).filter(
		set => plan.needed.length > 0 && blockersOf(set).length === 0 && isAllowed(work, set),
	);
	const sources: Iterator<Variant>[] = [planned.values(), trimmedSets(work, start)];
	const ready: Variant[] = [];
	const seen = new Set([flawsKey(start)]);
	while (ready.length < budget.suggestions && proven.length < budget.proofs) {
		const wanted = Math.min(budget.suggestions - ready.length, budget.proofs - proven.length);
		// Prove only one set at first, since the simulator would find the same flaws in the others.
		const sets = nextSets(work, {sources, ready, count: ready.length === 0 ? 1 : wanted});
		if (sets.length === 0) {
			break;
		}
		for (const set of await proveAll(work, sets)) {
			if (makesReady(set, base)) {
				ready.push(...sets.filter(({proposals}) => proposals === set.proposals));
			} else {
				// A set that fails as an earlier one did has not helped, so it is extended last.
				sources[seen.has(flawsKey(set)) ? 'push' : 'unshift'](unblockedSets(work, set));
				seen.add(flawsKey(set));
			}
		}
		work.onProgress(ready.length, budget.suggestions);
	}
	return proven.filter(
		set => plan.needed.length > 0 && makesReady(set, base) && includesChanges(set, plan.unblocked),
	);
}

/** Takes up to `count` sets that are worth a proof: not yet proven, and neither a superset of a `ready` set nor clearly worse than one. */
function nextSets(
	{proven}: Work,
	{sources, ready, count}: {sources: Iterator<Variant>[]; ready: readonly Variant[]; count: number},
): readonly Variant[] {
	const sets: Variant[] = [];
	for (const source of sources) {
		for (let next; sets.length < count && (next = source.next()).done !== true;) {
			const set = next.value;
			if (
				proven.every(other => keyOf(other) !== keyOf(set)) &&
				ready.every(other => !isOutOfProportion(set, other)) &&
				[...ready, ...sets].every(other => !includesChanges(set, other) && !isWaste(set, other))
			) {
				sets.push(set);
			}
		}
	}
	return sets;
}

/** Yields the unblocked sets from `start`, each without what its later repairs have made needless. */
function* trimmedSets(work: Work, start: Variant): Generator<Variant> {
	const [blocker] = blockersOf(start);
	for (const set of unblockedSets(work, start)) {
		yield blocker === undefined ? set : trimRepair(searchFrom(start, work.search), blocker, set);
	}
}

/** Yields the sets that extend this one until the forecast has nothing against them. */
function* unblockedSets(work: Work, parent: Variant): Generator<Variant> {
	const blockers = hasForecasts(work) ? blockersOf(parent) : [];
	const remedies = findRepairs(searchFrom(parent, work.search), blockers);
	for (const set of repairsOfFirstBlocker(work, parent, remedies)) {
		if (isAllowed(work, set)) {
			yield* blockersOf(set).length === 0 ? [set] : unblockedSets(work, set);
		}
	}
}

/** Yields the repair of the first blocker that has one, and then the other ways to stop it from blocking. If none has one, all blockers are searched. */
function* repairsOfFirstBlocker(
	work: Work,
	parent: Variant,
	[firstRepair]: Remedies,
): Generator<Variant> {
	const found = new Set(firstRepair === undefined ? [] : [firstRepair[1]]);
	yield* found;
	for (const finding of firstRepair === undefined ? blockersOf(parent) : [firstRepair[0]]) {
		const isMet = ({judgement}: Variant) => isUnblocked(finding, parent.judgement, judgement);
		const mayUseReserve = (): boolean => found.size === 0 && hasForecasts(work);
		const goal = {
			finding,
			isMet,
			isByPrice: true,
			tierMax: () => COST_TIERS.lastResort,
			mayUseReserve,
		};
		for (const set of hasForecasts(work) ? tryRepairs(searchFrom(parent, work.search), goal) : []) {
			if (isMet(set) && !found.has(set)) {
				found.add(set);
				yield set;
			}
		}
	}
}

/**
 * For a design that is ready, proves its next steps, and the other repairs that its findings name. A finding that only a run shows
 * gets its cheapest change.
 */
async function proveRiskRepairs(
	work: Work,
	base: Candidate,
	{repairs, plan}: SearchOutcome,
): Promise<readonly Candidate[]> {
	const {search, budget} = work;
	const {judgement} = base;
	const ofRuns = searchFrom(base, search);
	const findings = [...new Set([...listOpenFindings(judgement), ...repairs.keys()])].filter(
		finding => !needsManualStep(finding, judgement),
	);
	const single = findings.flatMap(finding => {
		const goal = {
			finding,
			isMet: () => true,
			tierMax: () => COST_TIERS.lastResort,
			mayUseReserve: () => false,
		};
		const [set] = repairs.has(finding)
			? [repairs.get(finding) ?? optionalPurchase(search, finding)]
			: tryRepairs(ofRuns, goal);
		return set === undefined ? [] : {finding, set};
	});
	const planned = isAllowed(work, plan.final)
		? plan.recommended.map(({finding}) => ({
				finding: findCounterpartFinding(finding, judgement) ?? finding,
				set: plan.final,
			}))
		: [];
	const wanted = [
		...planned,
		...single.filter(({set}) => planned.length === 0 || !includesChanges(plan.final, set)),
	];
	const sets = [...new Map(wanted.map(({set}) => [keyOf(set), set])).values()];
	return (await proveAll(work, sets.slice(0, budget.suggestions))).filter(
		proof =>
			isVariantReady(proof) &&
			wanted.some(
				({finding, set}) =>
					keyOf(set) === keyOf(proof) &&
					(isRepaired(finding, judgement, proof.judgement) ||
						makesSmaller(finding, judgement, proof.judgement)),
			),
	);
}

/** Returns a repair with small parts for a failure that a home cluster may accept. The next steps leave such purchases out. */
function optionalPurchase(search: RepairSearch, shown: Finding): Variant | undefined {
	const {base} = search;
	const finding = findCounterpartFinding(shown, base.judgement);
	return finding !== undefined && isAllowedAtHome(finding, base)
		? findRepair(searchFrom(base, search), {
				finding,
				tierMax: smallStepTierFor(finding, base),
				isUrgent: false,
			})
		: undefined;
}

async function proveAll(work: Work, sets: readonly Variant[]): Promise<readonly Candidate[]> {
	const proofs = await Promise.all(sets.map(set => work.prove(set)));
	const proven = proofs.flatMap(proof => (proof === null ? [] : candidateOf(proof, proof.text)));
	work.proven.push(...proven);
	return proven;
}

const candidateOf = (variant: Variant, text: string | null): Candidate => ({
	...variant,
	problems: listBlockingProblems(variant.design.network, variant.judgement),
	text,
});

const hasForecasts = ({search, budget}: Work): boolean =>
	search.variants.size < budget.forecastsInAll;

const blockersOf = ({judgement}: Variant): readonly Finding[] =>
	listOpenFindings(judgement).filter(isFatal);

const isAllowed = ({alone}: Request, {proposals}: Variant): boolean =>
	!alone || proposals.length === 1;

const keyOf = ({proposals}: Variant): string => String(proposals.map(({id}) => id).sort());

const flawsKey = (set: Variant): string => String(blockersOf(set).map(({text}) => text));
