/**
 * The search for repairs, which all commands share. It makes a finding's repairs on copies of the design, the cheapest first, and the forecast judges
 * each copy. A repair that helps but is not enough is extended by another. Forecasts are slow, so each search has a budget of them.
 */
import {isSimulated} from '../../../engines/simulator/unsupported.ts';
import type {DesignAsWritten, Proposal} from '../../../judge/advice/_change.ts';
import {type ProblemToRepair, listProblemsOfFinding} from '../../../judge/advice/_problems.ts';
import {refitProposal} from '../../../judge/advice/_proposal.ts';
import {repairsFor} from '../../../judge/advice/index.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../../judge/scoring/judge.ts';
import {compareRisks} from '../../../judge/scoring/score.ts';
import {sharesSlowPing} from '../../../model/network/delays/budget.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {compiledEdit} from '../../design/changed-design.ts';
import {budgetFor} from './budget.ts';
import {costTierOfSet, weightOfSet} from './effort.ts';
import {firstLook} from './first-look.ts';
import {listRemainingFindings, listSideEffects} from '../effects/repair-outcome.ts';
import {ringBudgets} from '../../../judge/checks/latency/_round-trips.ts';
import {memoize, memoizePair} from '../../../core/memoize.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';

/** A candidate design: the changes (`proposals`) that lead to it from the user's design, and its judgement. */
export type Variant = {
	readonly design: DesignAsWritten;
	readonly proposals: readonly Proposal[];
	readonly judgement: Judgement;
};

/** A search that starts from one design. Several findings try the same repairs, so the maps keep what they lead to. */
export type RepairSearch = {
	readonly base: Variant;
	/** The compiled designs, by the JSON of their edited data. `null` marks an invalid edit, and a missing key one that was not tried yet. */
	readonly designs: Map<string, DesignAsWritten | null>;
	readonly variants: Map<DesignAsWritten, Variant>;
	/** The repair that each finding of the base got from a search of its own. */
	readonly repairs: Map<Finding, Variant>;
	/** The remaining budget. The `reserve` is for urgent findings whose cheapest repairs have failed. */
	readonly left: {forecasts: number; reserve: number};
};

export type Goal = {
	readonly finding: Finding;
	/** Whether a variant needs no further change. */
	readonly isMet: (variant: Variant) => boolean;
	/** Whether to order by price alone and ignore the cost tiers, so that a free last resort is tried early. */
	readonly isByPrice?: boolean;
	/** Which changes may be tried. By default, all. */
	readonly tries?: (proposal: Proposal) => boolean;
	/** The highest cost tier to try, and whether the reserve may be used. Both are asked before each attempt, as they depend on what was found. */
	readonly tierMax: () => number;
	readonly mayUseReserve: () => boolean;
};

/** One more change to try on a variant. `proposals` are those of the parent, and then this one. */
type Attempt = Pick<Variant, 'proposals'> & {
	readonly parent: Variant;
	readonly proposal: Proposal;
	readonly problem: ProblemToRepair;
	readonly isRequired: boolean;
	/** Whether the change is known to leave some of the problem. */
	readonly isPartial: boolean;
};

/** Nobody follows a remedy with more steps than this. */
const CHANGES_MAX = 5;
/** One finding takes no more of the forecasts than this, so that the next ones get some. */
export const FORECASTS_PER_FINDING = 5;
/** A change that solves only a part of its problem is expected to need a second one of its size. */
const PARTIAL_COST_FACTOR = 2;

/** Starts a search with a full budget. It reuses the forecasts of an `earlier` one. */
export function searchFrom(base: Variant, earlier?: RepairSearch): RepairSearch {
	const {forecasts} = budgetFor(base.design.network);
	return {
		base,
		designs: earlier?.designs ?? new Map<string, DesignAsWritten | null>(),
		variants: earlier?.variants ?? new Map<DesignAsWritten, Variant>(),
		repairs: new Map(),
		left: {forecasts, reserve: forecasts},
	};
}

/** Yields each variant that it tries: the cheapest while forecasts are left, and then the most promising ones from the reserve. */
export function* tryRepairs(search: RepairSearch, goal: Goal): Generator<Variant> {
	const {base, left, variants} = search;
	const keptForOthers = Math.max(0, left.forecasts - FORECASTS_PER_FINDING);
	const hasForecasts = (): boolean =>
		left.forecasts > keptForOthers || (goal.mayUseReserve() && left.reserve > 0);
	let attempts = hasForecasts() ? listAttempts(base, [goal.finding]) : [];
	const seen = new Set([base.design]);
	while (hasForecasts()) {
		const usesReserve = left.forecasts <= keptForOthers;
		attempts = attempts.filter(
			attempt =>
				costTierOfSet(addedTo(base, attempt)) <= goal.tierMax() &&
				goal.tries?.(attempt.proposal) !== false,
		);
		const attempt = attempts
			.sort((usesReserve ? promisingFirst : cheaperFirst)(base, goal))
			.shift();
		if (attempt === undefined) {
			return;
		}
		const countBefore = variants.size;
		const variant = variantAfter(search, attempt);
		left[usesReserve ? 'reserve' : 'forecasts'] -= variants.size - countBefore;
		if (variant === 'partial') {
			attempts.push({...attempt, isPartial: true});
		} else if (variant !== 'useless' && !seen.has(variant.design)) {
			seen.add(variant.design);
			yield variant;
			attempts.push(
				...(goal.isMet(variant) ? [] : listFurtherAttempts(base, goal.finding, {attempt, variant})),
			);
		}
	}
}

/** The changes that a set has beyond those of the design that the search started from. */
export const addedTo = (base: Variant, {proposals}: Pick<Variant, 'proposals'>) => ({
	proposals: proposals.slice(base.proposals.length),
});

const cheaperFirst = (base: Variant, {isByPrice = false}: Goal) => {
	const tierOf = (attempt: Attempt): number =>
		isByPrice ? 0 : costTierOfSet(addedTo(base, attempt));
	const costOf = (attempt: Attempt): number =>
		weightOfSet(addedTo(base, attempt)) * (attempt.isPartial ? PARTIAL_COST_FACTOR : 1);
	const drawbacksOf = ({proposals}: Attempt): number =>
		proposals.filter(({weakens}) => weakens !== null).length;
	return (a: Attempt, b: Attempt): number =>
		tierOf(a) - tierOf(b) || costOf(a) - costOf(b) || drawbacksOf(a) - drawbacksOf(b);
};

/** Every single repair comes first, and then those that extend the set with the best score. This is the order for the reserve. */
const promisingFirst =
	(base: Variant, goal: Goal) =>
	(a: Attempt, b: Attempt): number =>
		Number(a.parent !== base) - Number(b.parent !== base) ||
		compareRisks(a.parent.judgement, b.parent.judgement) ||
		cheaperFirst(base, goal)(a, b);

/** Several searches make the same attempt. */
const knownLook = memoizePair(firstLook);

/** Forecasts the changed design, unless a quick check (`firstLook`) shows that the attempt does not solve its problem. */
function variantAfter(search: RepairSearch, attempt: Attempt): Variant | 'useless' | 'partial' {
	const design = designAfter(search, attempt.parent.design, attempt.proposal);
	if (design === null) {
		return 'useless';
	}
	const isKnown = search.variants.has(design);
	const look = isKnown || attempt.isPartial ? 'solved' : knownLook(attempt, design);
	return look === 'solved' ? forecastOf(search, design, attempt.proposals) : look;
}

/** Forecasts a set of changes that begins with those of the base, outside the budget. Returns `undefined` if they do not fit. */
export function withChanges(
	search: RepairSearch,
	proposals: readonly Proposal[],
): Variant | undefined {
	const changed = applyChanges(search, proposals);
	if (changed?.design === search.base.design) {
		return search.base;
	}
	return changed && forecastOf(search, changed.design, changed.proposals);
}

/** Whether a first look shows that a set of changes leaves a problem of a finding as it is in `before`. That saves a forecast. */
export function leavesProblem(
	search: RepairSearch,
	proposals: readonly Proposal[],
	{finding, before}: {readonly finding: Finding; readonly before: Variant},
): boolean {
	const design = applyChanges(search, proposals)?.design;
	return (
		design !== undefined &&
		!search.variants.has(design) &&
		listProblemsOfFinding(before.design.network, before.judgement, finding).some(
			problem => firstLook({problem, isRequired: finding.state === 'blocks'}, design) === 'useless',
		)
	);
}

/** Makes the changes that the base lacks. Each is derived again for the design that it now applies to, since its title and parts may differ there. */
export function applyChanges(
	search: RepairSearch,
	proposals: readonly Proposal[],
): Omit<Variant, 'judgement'> | undefined {
	let {design} = search.base;
	const made = proposals.slice(0, search.base.proposals.length);
	for (const proposal of proposals.slice(made.length)) {
		const fitted = refitProposal(design, proposal);
		const next = fitted && designAfter(search, design, fitted);
		if (fitted === null || next === null) {
			return undefined;
		}
		made.push(fitted);
		design = next;
	}
	return {design, proposals: made};
}

const jsonOf = memoize((spec: DesignSpec) => JSON.stringify(spec));

/** Returns `null` if the change, which was derived for `parent`, leaves it as it is, or leads to a design that is invalid or cannot be proven. */
function designAfter(
	{designs}: RepairSearch,
	parent: DesignAsWritten,
	{edited}: Proposal,
): DesignAsWritten | null {
	const key = jsonOf(edited);
	if (key === jsonOf(parent.spec)) {
		return null;
	}
	const design = (designs.has(key) ? designs.get(key) : compiledEdit(parent, edited)) ?? null;
	designs.set(key, design);
	return design === null || escapesProof(parent.network, design.network) ? null : design;
}

function forecastOf(
	{variants}: RepairSearch,
	design: DesignAsWritten,
	proposals: readonly Proposal[],
): Variant {
	const known = variants.get(design);
	const variant = {
		design,
		proposals,
		judgement: known?.judgement ?? judge({network: design.network, runs: []}),
	};
	variants.set(design, known ?? variant);
	return known !== undefined && wordsOf(known) === wordsOf(variant) ? known : variant;
}

/** Changes with the same ids can reach one design and yet divide its parts differently, once an earlier one is trimmed. */
const wordsOf = ({proposals}: Pick<Variant, 'proposals'>): string =>
	String(proposals.map(({id, title, costs}) => [id, title, costs]));

/** Lists the repairs for what an attempt has left of the finding, and for its side effects. An attempt that did not help is not extended. */
function listFurtherAttempts(
	base: Variant,
	finding: Finding,
	{attempt, variant}: {readonly attempt: Attempt; readonly variant: Variant},
): readonly Attempt[] {
	const {design, judgement} = variant;
	const rest = listRemainingFindings(finding, judgement);
	const items = new Set(
		rest
			.flatMap(remaining => listProblemsOfFinding(design.network, judgement, remaining))
			.flatMap(problem => problem.items),
	);
	const hasHelped = attempt.problem.items.some(problemItem => !items.has(problemItem));
	return hasHelped && addedTo(base, variant).proposals.length < CHANGES_MAX
		? listAttempts(variant, [...rest, ...listSideEffects(base.judgement, judgement)])
		: [];
}

const listAttempts = (parent: Variant, findings: readonly Finding[]): Attempt[] =>
	findings.flatMap(finding => attemptsAt(parent, finding));

const attemptsAt = memoizePair((parent: Variant, finding: Finding): readonly Attempt[] => {
	const {design, judgement} = parent;
	return listProblemsOfFinding(design.network, judgement, finding).flatMap(problem =>
		repairsFor(design, problem).map(proposal => ({
			parent,
			proposal,
			proposals: [...parent.proposals, proposal],
			problem,
			isRequired: finding.state === 'blocks',
			isPartial: proposal.sparesGuests === true,
		})),
	);
});

/**
 * Whether a change would look good only because less is known afterwards: the simulator can no longer run the design, or corosync moves to an unmeasured
 * path that shares a part with a slow ping.
 */
const escapesProof = (before: Network, after: Network): boolean =>
	(!isSimulated(after) && isSimulated(before)) ||
	(usesDoubtedPath(after) && !usesDoubtedPath(before));

const usesDoubtedPath = (network: Network): boolean =>
	network.delays.pings.length > 0 && ringBudgets(network).some(sharesSlowPing);
