/**
 * The search for repairs, which all commands share. It makes a finding's repairs on copies of the design, the cheapest first,
 * and the forecast judges each copy. A repair that helps but is not enough is extended by another.
 */
import type {DesignAsWritten, Proposal} from '../../judge/advice/_change.ts';
import {type Flaw, problemsOf} from '../../judge/advice/_problems.ts';
import {refitProposal} from '../../judge/advice/_proposal.ts';
import {repairsFor} from '../../judge/advice/index.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../judge/scoring/judge.ts';
import {scoreGain} from '../../judge/scoring/score.ts';
import {editedSpec} from '../../judge/advice/_edited.ts';
import {compiledEdit} from '../design/changed-design.ts';
import {budgetFor} from './budget.ts';
import {rungOfSet, weightOfSet} from './effort.ts';
import {escapesProof} from './escapes-proof.ts';
import {firstLook} from './first-look.ts';
import {leftOf, sideEffectsOf} from './repair-outcome.ts';

/** A design with changes, and its judgement. */
export type Variant = {
	readonly design: DesignAsWritten;
	readonly proposals: readonly Proposal[];
	readonly judgement: Judgement;
};

/** A search that starts from one design. Several findings try the same repairs, so the maps keep what they lead to. */
export type Search = {
	readonly base: Variant;
	/** The changed designs, by the data that the edits leave. */
	readonly designs: Map<string, DesignAsWritten | null>;
	readonly variants: Map<DesignAsWritten, Variant>;
	/** The repair that each finding of the base got from a search of its own. */
	readonly repairs: Map<Finding, Variant>;
	readonly left: {forecasts: number; reserve: number};
};

export type Goal = {
	readonly finding: Finding;
	/** Whether a variant needs no further change. */
	readonly isMet: (variant: Variant) => boolean;
	/** Whether the price alone sets the order, so that a free last resort is among the choices. */
	readonly isByPrice?: boolean;
	/** Which changes may be tried. By default, all. */
	readonly tries?: (proposal: Proposal) => boolean;
	/** These two are asked before each step, because what has been found so far changes the answers. */
	readonly rungMax: () => number;
	readonly mayUseReserve: () => boolean;
};

/** One more change to a variant. `proposals` are those of the parent, and then this one. */
type Step = Pick<Variant, 'proposals'> & {
	readonly parent: Variant;
	readonly proposal: Proposal;
	readonly problem: Flaw;
	readonly isRequired: boolean;
	/** Whether a first look showed that some of the problem stays. */
	readonly isPartial: boolean;
};

/** Nobody follows a remedy with more steps than this. */
const CHANGES_MAX = 5;
/** One finding takes no more of the forecasts than this, so that the next ones get some. */
export const FORECASTS_PER_FINDING = 5;
/** A change that solves only a part of its problem is expected to need a second one of its size. */
const PARTIAL_COST_FACTOR = 2;

/** Starts a search with a full budget. It reuses the forecasts of an `earlier` one. */
export function searchFrom(base: Variant, earlier?: Search): Search {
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
export function* tryRepairs(search: Search, goal: Goal): Generator<Variant> {
	const {base, left, variants} = search;
	const forOthers = Math.max(0, left.forecasts - FORECASTS_PER_FINDING);
	const hasForecasts = (): boolean =>
		left.forecasts > forOthers || (goal.mayUseReserve() && left.reserve > 0);
	let steps = hasForecasts() ? stepsFrom(base, [goal.finding]) : [];
	const seen = new Set([base.design]);
	while (hasForecasts()) {
		const usesReserve = left.forecasts <= forOthers;
		steps = steps.filter(
			step =>
				rungOfSet(addedTo(base, step)) <= goal.rungMax() && goal.tries?.(step.proposal) !== false,
		);
		const step = steps.sort((usesReserve ? nearerFirst : cheaperFirst)(base, goal)).shift();
		if (step === undefined) {
			return;
		}
		const known = variants.size;
		const variant = variantAfter(search, step);
		left[usesReserve ? 'reserve' : 'forecasts'] -= variants.size - known;
		if (variant === 'partial') {
			steps.push({...step, isPartial: true});
		} else if (variant !== 'useless' && !seen.has(variant.design)) {
			seen.add(variant.design);
			yield variant;
			steps.push(...(goal.isMet(variant) ? [] : furtherSteps(base, goal.finding, {step, variant})));
		}
	}
}

/** The changes that a set has beyond those of the design that the search started from. */
export const addedTo = (base: Variant, {proposals}: Pick<Variant, 'proposals'>) => ({
	proposals: proposals.slice(base.proposals.length),
});

const cheaperFirst = (base: Variant, {isByPrice = false}: Goal) => {
	const rungOf = (step: Step): number => (isByPrice ? 0 : rungOfSet(addedTo(base, step)));
	const costOf = (step: Step): number =>
		weightOfSet(addedTo(base, step)) * (step.isPartial ? PARTIAL_COST_FACTOR : 1);
	const drawbacksOf = ({proposals}: Step): number =>
		proposals.filter(({weakens}) => weakens !== null).length;
	return (a: Step, b: Step): number =>
		rungOf(a) - rungOf(b) || costOf(a) - costOf(b) || drawbacksOf(a) - drawbacksOf(b);
};

/** Every single repair comes first, and then those that extend the set with the best score. */
const nearerFirst =
	(base: Variant, goal: Goal) =>
	(a: Step, b: Step): number =>
		Number(a.parent !== base) - Number(b.parent !== base) ||
		scoreGain(a.parent.judgement, b.parent.judgement) ||
		cheaperFirst(base, goal)(a, b);

/** Forecasts the changed design, unless a first look shows that the step does not solve its problem. */
function variantAfter(search: Search, step: Step): Variant | 'useless' | 'partial' {
	const design = designAfter(search, step.parent.design, step.proposal);
	if (design === null) {
		return 'useless';
	}
	const isKnown = search.variants.has(design);
	const look = isKnown || step.isPartial ? 'solved' : firstLook(step, design);
	return look === 'solved' ? forecastOf(search, design, step.proposals) : look;
}

/** Forecasts a set of changes that begins with those of the base, outside the budget. Returns `undefined` if they do not fit. */
export function withChanges(search: Search, proposals: readonly Proposal[]): Variant | undefined {
	const changed = applyChanges(search, proposals);
	if (changed?.design === search.base.design) {
		return search.base;
	}
	return changed && forecastOf(search, changed.design, changed.proposals);
}

/** Whether a first look shows that a set of changes leaves a problem of a blocker as it is in `before`. That saves a forecast. */
export function leavesBlocker(
	search: Search,
	proposals: readonly Proposal[],
	{finding, before}: {readonly finding: Finding; readonly before: Variant},
): boolean {
	const design = applyChanges(search, proposals)?.design;
	return (
		design !== undefined &&
		!search.variants.has(design) &&
		problemsOf(before.design.network, before.judgement, finding).some(
			problem => firstLook({problem, isRequired: true}, design) === 'useless',
		)
	);
}

/** Makes the changes that the base lacks, each with the words and parts for the design that it meets. */
function applyChanges(
	search: Search,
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

/** Returns `null` if the change does not fit the design, leaves it as it is, or leads to one that cannot be proven. */
function designAfter(
	{designs}: Search,
	parent: DesignAsWritten,
	proposal: Proposal,
): DesignAsWritten | null {
	const draft = editedSpec(parent, proposal);
	const key = JSON.stringify(draft);
	if (draft === null || key === JSON.stringify(parent.spec)) {
		return null;
	}
	const design = (designs.has(key) ? designs.get(key) : compiledEdit(parent, draft)) ?? null;
	designs.set(key, design);
	return design === null || escapesProof(parent.network, design.network) ? null : design;
}

function forecastOf(
	{variants}: Search,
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
	return known !== undefined && idsOf(known) === idsOf(variant) ? known : variant;
}

const idsOf = ({proposals}: Pick<Variant, 'proposals'>): string =>
	String(proposals.map(({id}) => id));

/** The repairs for what a step has left of the finding, and for the harm that it has done. A step that did not help gets none. */
function furtherSteps(
	base: Variant,
	finding: Finding,
	{step, variant}: {readonly step: Step; readonly variant: Variant},
): readonly Step[] {
	const {design, judgement} = variant;
	const rest = leftOf(finding, judgement);
	const items = new Set(
		rest.flatMap(one => problemsOf(design.network, judgement, one)).flatMap(one => one.items),
	);
	const hasHelped = step.problem.items.some(item => !items.has(item));
	return hasHelped && addedTo(base, variant).proposals.length < CHANGES_MAX
		? stepsFrom(variant, [...rest, ...sideEffectsOf(base.judgement, judgement)])
		: [];
}

function stepsFrom(parent: Variant, findings: readonly Finding[]): Step[] {
	const {design, judgement} = parent;
	return findings.flatMap(finding =>
		problemsOf(design.network, judgement, finding).flatMap(problem =>
			repairsFor(design, problem).map(proposal => ({
				parent,
				proposal,
				proposals: [...parent.proposals, proposal],
				problem,
				isRequired: finding.state === 'blocks',
				isPartial: proposal.sparesGuests === true,
			})),
		),
	);
}
