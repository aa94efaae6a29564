/**
 * The one pass that makes an offer no larger than its purpose: the needed steps, the recommended ones, a finding's own repair, or a suggestion of
 * `advise`. Repairs propose generously. This takes out each change and each optional part in turn, and the forecast says whether it is missed.
 */
import {
	type AnyRepair,
	type DesignAsWritten,
	isHome,
	type Proposal,
} from '../../../judge/advice/_change.ts';
import {deriveProposal} from '../../../judge/advice/_proposal.ts';
import {purchaseWeightOf} from '../../../judge/advice/_purchase.ts';
import {type Finding, listBlockers} from '../../../judge/scoring/findings/read.ts';
import {budgetFor} from './budget.ts';
import {isFree} from './effort.ts';
import {bringsHarmBack} from '../effects/harm-left.ts';
import {isRepaired, leavesNothing} from '../effects/repair-outcome.ts';
import {
	endOf,
	type ListBlockers,
	type PlannedSteps,
	type RepairStep,
	replaySteps,
} from '../plan/repair-steps.ts';
import {
	addedTo,
	applyChanges,
	leavesProblem,
	type RepairSearch,
	type Variant,
	withChanges,
} from './search.ts';
import {savesNoGuests} from '../effects/still-lost.ts';
import {isNoWorseIn} from '../effects/harm.ts';
import {hasId} from '../../../core/named-items.ts';

/** The changes that are offered against one finding. */
type Piece = Pick<RepairStep, 'finding' | 'before' | 'proposals'>;

/** The pieces of an offer in their order, on top of the search's base. */
type Offer = {
	readonly search: RepairSearch;
	readonly pieces: readonly Piece[];
	readonly blockersOf: ListBlockers;
};

/** A change, and what takes its place: nothing, or a form of it that buys less. */
type Saving = {readonly change: Proposal; readonly substitutes: readonly Proposal[]};

const blockersByForecast: ListBlockers = ({judgement}) => listBlockers(judgement);

/** Trims steps that begin at the search's base. */
export function trimSteps(
	search: RepairSearch,
	steps: readonly RepairStep[],
	blockersOf = blockersByForecast,
): readonly RepairStep[] {
	const pieces = trim({search, pieces: steps, blockersOf});
	return (pieces === steps ? undefined : replaySteps(search, pieces)) ?? steps;
}

/** Trims the changes that lead from the search's base to `after`. What only a run has found is left alone, as no forecast can miss its repair. */
export function trimRepair(search: RepairSearch, finding: Finding, after: Variant): Variant {
	const {base} = search;
	const piece = {finding, before: base, ...addedTo(base, after)};
	if (isFree(piece) || base.judgement.scenarios.length > 0) {
		return after;
	}
	const pieces = trim({search, pieces: [piece], blockersOf: blockersByForecast});
	return (pieces[0] === piece ? undefined : forecastOffer(search, pieces)) ?? after;
}

/** Returns the design that these steps would lead to with the parts that were trimmed, or `undefined` if they lost none. */
export function withTrimmedParts(
	search: RepairSearch,
	steps: readonly RepairStep[],
): Variant | undefined {
	const changes = steps.flatMap(({proposals}) => proposals);
	return changes.some(({trimmedFrom}) => trimmedFrom !== undefined)
		? withChanges(search, [
				...search.base.proposals,
				...changes.map(change => change.trimmedFrom ?? change),
			])
		: undefined;
}

/** Returns `undefined` if the other changes do not fit without this one. */
export const withoutChange = (
	search: RepairSearch,
	steps: readonly RepairStep[],
	change: Proposal,
): readonly RepairStep[] | undefined =>
	replaySteps(search, withSaving(steps, {change, substitutes: []}));

/**
 * Returns the needed steps with one of them replaced by a free recommended step, provided that this removes the same blockers and, except at home, saves
 * guests for as many findings. Returns `undefined` if there is no such replacement.
 */
export function withFreeSubstitute(
	search: RepairSearch,
	{needed, recommended}: PlannedSteps,
	blockersOf: ListBlockers,
): readonly RepairStep[] | undefined {
	const {base} = search;
	const whole = endOf(search, needed);
	const choices = recommended
		.filter(isFree)
		.flatMap(({proposals}) =>
			needed
				.filter(step => step.proposals.every(change => change.correctsMisconfiguration !== true))
				.map(replaced => needed.map(step => (step === replaced ? {...step, proposals} : step))),
		);
	const countSavingNoGuests = (after: Variant): number =>
		isHome(base.design)
			? 0
			: needed.filter(({finding}) => savesNoGuests(finding, base, after)).length;
	const chosen = choices.find(steps => {
		const other = forecastWithoutBlockers({search, pieces: needed, blockersOf}, steps, whole);
		return other !== undefined && countSavingNoGuests(other) <= countSavingNoGuests(whole);
	});
	return chosen && replaySteps(search, chosen);
}

/** Makes savings until none is left. Changes are few, but parts can be many, so the search for parts has a budget. */
function trim(offer: Offer, forecastsMax = countForecastsAllowed(offer.search)): readonly Piece[] {
	const {search, pieces} = offer;
	for (const saving of listSavings(offer)) {
		if (saving.substitutes.length > 0 && search.variants.size >= forecastsMax) {
			break;
		}
		if (isHarmless(offer, saving)) {
			return trim({...offer, pieces: withSaving(pieces, saving)}, forecastsMax);
		}
	}
	return pieces;
}

const countForecastsAllowed = ({base, variants}: RepairSearch): number =>
	variants.size + budgetFor(base.design.network).forecasts;

const withSaving = (pieces: readonly Piece[], {change, substitutes}: Saving) =>
	pieces.map(piece => ({
		...piece,
		proposals: piece.proposals.flatMap(other => (other === change ? substitutes : other)),
	}));

const listProposals = ({base}: RepairSearch, pieces: readonly Piece[]): readonly Proposal[] =>
	[base, ...pieces].flatMap(({proposals}) => proposals);

const forecastOffer = (search: RepairSearch, pieces: readonly Piece[]) =>
	withChanges(search, listProposals(search, pieces));

/** Yields first each whole change that may go, and then each leaner form of a change. The last change was added because the others were not enough. */
function* listSavings(offer: Offer): Generator<Saving> {
	const {search, pieces} = offer;
	const changes = pieces.flatMap(({proposals}) => proposals);
	for (const [index, change] of changes.slice(0, -1).entries()) {
		if (mayGo(offer, change, changes.slice(index + 1))) {
			yield {change, substitutes: []};
		}
	}
	for (const [index, change] of changes.entries()) {
		const forms = change.listLeaner?.(isNeeded(offer, change)) ?? [];
		const earlier = [...search.base.proposals, ...changes.slice(0, index)];
		const design = forms.length === 0 ? undefined : applyChanges(search, earlier)?.design;
		if (design !== undefined) {
			yield* listLeanerSavings(design, change, forms);
		}
	}
}

function* listLeanerSavings(
	design: DesignAsWritten,
	change: Proposal,
	forms: readonly AnyRepair[],
): Generator<Saving> {
	for (const form of forms) {
		const leaner = deriveProposal(design, {
			...form,
			id: change.id,
			trimmedFrom: change.trimmedFrom ?? change,
		});
		if (leaner && purchaseWeightOf(leaner.purchase) < purchaseWeightOf(change.purchase)) {
			yield {change, substitutes: [leaner]};
		}
	}
}

/**
 * The correction of a misconfiguration always stays. So does a setting against a risk, unless it has a drawback and other settings follow: the owner
 * may decide against a purchase.
 */
const mayGo = (offer: Offer, change: Proposal, later: readonly Proposal[]): boolean =>
	change.correctsMisconfiguration !== true &&
	(!isFree({proposals: [change]}) ||
		(change.weakens !== null && isFree({proposals: later})) ||
		isNeeded(offer, change));

const isNeeded = (offer: Offer, change: Proposal): boolean =>
	offer.pieces.some(piece => piece.proposals.includes(change) && isForBlocker(offer, piece));

const isForBlocker = ({blockersOf}: Offer, {finding, before}: Piece): boolean =>
	hasId(blockersOf(before), finding.id);

/**
 * A whole change, any part of a change against a blocker, and a part that protects something else may go if the offer still does what it is for. Any
 * other part goes only if no failure is worse without it, and no finding returns.
 */
function isHarmless(offer: Offer, saving: Saving): boolean {
	const {search, pieces} = offer;
	const {change, substitutes} = saving;
	const whole = forecastOffer(search, pieces);
	const smaller = whole && forecastWithoutBlockers(offer, withSaving(pieces, saving), whole);
	if (whole === undefined || smaller === undefined) {
		return false;
	}
	const isGoneIn = ({finding}: Piece, {judgement}: Variant): boolean =>
		leavesNothing(finding, judgement);
	const isServed = (piece: Piece): boolean =>
		isForBlocker(offer, piece) ||
		(piece.proposals.includes(change)
			? isRepaired(piece.finding, piece.before.judgement, smaller.judgement)
			: isGoneIn(piece, smaller) || !isGoneIn(piece, whole));
	const [leaner] = substitutes;
	return (
		((leaner?.mustDoAsWell !== true || isNeeded(offer, change)) && pieces.every(isServed)) ||
		(leaner !== undefined && isNoWorseIn(['failure', 'silent', 'finding'], whole, smaller))
	);
}

/**
 * Forecasts other pieces in place of the offer's. Returns `undefined` if they do not fit, or bring back a blocker or a guest's harm
 * that the `whole` offer is rid of.
 */
function forecastWithoutBlockers(
	{search, pieces, blockersOf}: Offer,
	others: readonly Piece[],
	whole: Variant,
): Variant | undefined {
	const keysOf = ({id, failures}: Finding): readonly string[] => [id, ...failures];
	const left = new Set(blockersOf(whole).flatMap(keysOf));
	const proposals = listProposals(search, others);
	const isBack = (piece: Piece): boolean =>
		piece.proposals.some(proposal => !proposals.includes(proposal)) &&
		!keysOf(piece.finding).some(key => left.has(key)) &&
		leavesProblem(search, proposals, piece);
	const other = pieces.some(isBack) ? undefined : withChanges(search, proposals);
	const blockers = other === undefined ? [] : blockersOf(other).flatMap(keysOf);
	const isEnough =
		other !== undefined &&
		blockers.every(key => left.has(key)) &&
		!bringsHarmBack(pieces, {whole, smaller: other});
	return isEnough ? other : undefined;
}
