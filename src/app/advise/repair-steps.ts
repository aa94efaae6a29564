/** The steps of a repair plan, and the ways to drop a step or a purchase that a later step makes redundant. */
import {isHome, type Proposal} from '../../judge/advice/_change.ts';
import {deriveProposal} from '../../judge/advice/_proposal.ts';
import {purchaseWeightOf} from '../../judge/advice/_purchase.ts';
import {type Finding, listOpenFindings} from '../../judge/scoring/findings/read.ts';
import {isFree} from './effort.ts';
import {listRemainingFindings, findCounterpartFinding} from './repair-outcome.ts';
import {addedTo, leavesBlocker, type RepairSearch, type Variant, withChanges} from './search.ts';
import {savesNoGuests} from './still-lost.ts';

/** The repair of one finding. It may take several changes to the design (`proposals`). */
export type RepairStep = {
	/** The finding as the design `before` has it. */
	readonly finding: Finding;
	readonly proposals: readonly Proposal[];
	readonly before: Variant;
	/** The design after each change but the last. An entry is `undefined` if the changes up to there give no usable design. */
	readonly between: readonly (Variant | undefined)[];
	readonly after: Variant;
};

/** Returns the findings that count as blocking in a design, the worst first. */
export type ListBlockers = (variant: Variant) => readonly Finding[];

export function makeRepairStep(
	search: RepairSearch,
	finding: Finding,
	[before, after]: readonly [Variant, Variant],
): RepairStep {
	const {proposals} = addedTo(before, after);
	const between = proposals
		.slice(1)
		.map((_, index) =>
			withChanges(search, [...before.proposals, ...proposals.slice(0, index + 1)]),
		);
	return {finding, proposals, before, between, after};
}

/** Makes the changes of these steps in turn, beginning with the design `start`. Returns `undefined` if they do not fit it. */
function replaySteps(
	search: RepairSearch,
	start: Variant,
	wanted: readonly Pick<RepairStep, 'finding' | 'proposals'>[],
): readonly RepairStep[] | undefined {
	const steps: RepairStep[] = [];
	for (const {finding, proposals} of wanted.filter(entry => entry.proposals.length > 0)) {
		const before = steps.at(-1)?.after ?? start;
		const after = withChanges(search, [...before.proposals, ...proposals]);
		if (after === undefined) {
			return undefined;
		}
		steps.push(makeRepairStep(search, findReason(finding, [before, after]), [before, after]));
	}
	return steps;
}

/**
 * Returns the finding that a replayed step is for. Its original finding may have been the side effect of a step that is now left out, and then any
 * finding that the step removes takes its place.
 */
const findReason = (finding: Finding, [before, after]: readonly [Variant, Variant]): Finding =>
	findCounterpartFinding(finding, before.judgement) ??
	listOpenFindings(before.judgement).find(
		other => listRemainingFindings(other, after.judgement).length === 0,
	) ??
	finding;

/** Returns a test for another list of changes: whether it removes every blocker that these steps remove, and adds none. */
function makeSufficiencyTest(
	search: RepairSearch,
	steps: readonly RepairStep[],
	blockersOf: ListBlockers,
) {
	const reached = steps.at(-1)?.after ?? search.base;
	const stillBlocking = new Set(blockersOf(reached).flatMap(({id, failures}) => [id, ...failures]));
	const unblocking = steps.filter(
		({finding: {id, state, failures}}) =>
			state === 'blocks' && [id, ...failures].every(key => !stillBlocking.has(key)),
	);
	return (proposals: readonly Proposal[]): boolean => {
		const missing = unblocking.filter(step =>
			step.proposals.some(proposal => !proposals.includes(proposal)),
		);
		if (missing.some(step => leavesBlocker(search, proposals, step))) {
			return false;
		}
		const other = withChanges(search, proposals);
		return (
			other !== undefined &&
			blockersOf(other).every(({id, failures}) =>
				[id, ...failures].every(key => stillBlocking.has(key)),
			)
		);
	};
}

/**
 * Drops each needed change that a later one has made redundant: with a second firewall, the first needs no second power supply. It also replaces a
 * change by a form of it that buys less, where that is enough. The correction of a misconfiguration is never dropped.
 */
export function withoutRedundantChanges(
	search: RepairSearch,
	steps: readonly RepairStep[],
	blockersOf: ListBlockers,
): readonly RepairStep[] {
	const isEnough = makeSufficiencyTest(search, steps, blockersOf);
	const changes = steps.flatMap(({proposals}) => proposals);
	for (const [change, substitutes] of listSavings(steps)) {
		const others = changes.flatMap(other => (other === change ? substitutes : other));
		const kept = isEnough([...search.base.proposals, ...others])
			? replaceChange(search, steps, [change, substitutes])
			: undefined;
		if (kept !== undefined) {
			return withoutRedundantChanges(search, kept, blockersOf);
		}
	}
	return steps;
}

type Replacement = readonly [change: Proposal, substitutes: readonly Proposal[]];

/** Yields the savings to try: first dropping each change but the last, and then replacing each change by a form that buys less. */
function* listSavings(steps: readonly RepairStep[]): Generator<Replacement> {
	for (const change of steps.flatMap(({proposals}) => proposals).slice(0, -1)) {
		if (change.correctsMisconfiguration !== true) {
			yield [change, []];
		}
	}
	for (const {proposals, before, between} of steps) {
		for (const [index, change] of proposals.entries()) {
			const {design} = between[index - 1] ?? before;
			for (const leaner of change.listLeaner?.() ?? []) {
				const substitute = deriveProposal(design, leaner);
				if (
					substitute !== null &&
					purchaseWeightOf(substitute.purchase) < purchaseWeightOf(change.purchase)
				) {
					yield [change, [substitute]];
				}
			}
		}
	}
}

/** Returns `undefined` if the other changes do not fit without this one. */
export const withoutChange = (
	search: RepairSearch,
	steps: readonly RepairStep[],
	change: Proposal,
): readonly RepairStep[] | undefined => replaceChange(search, steps, [change, []]);

const replaceChange = (
	search: RepairSearch,
	steps: readonly RepairStep[],
	[change, substitutes]: Replacement,
) =>
	replaySteps(
		search,
		search.base,
		steps.map(({finding, proposals}) => ({
			finding,
			proposals: proposals.flatMap(other => (other === change ? substitutes : other)),
		})),
	);

const correctsMisconfiguration = ({proposals}: RepairStep): boolean =>
	proposals.some(proposal => proposal.correctsMisconfiguration === true);

export type PlannedSteps = Readonly<Record<'needed' | 'recommended', readonly RepairStep[]>>;

/**
 * Returns the needed steps with one of them replaced by a free recommended step, provided that this removes the same blockers and, except at home, saves
 * guests for as many findings. Returns `undefined` if there is no such replacement.
 */
export function withFreeSubstitute(
	search: RepairSearch,
	{needed, recommended}: PlannedSteps,
	blockersOf: ListBlockers,
): readonly RepairStep[] | undefined {
	const isEnough = makeSufficiencyTest(search, needed, blockersOf);
	const choices = recommended
		.filter(isFree)
		.flatMap(({proposals}) =>
			needed
				.filter(step => !correctsMisconfiguration(step))
				.map(replaced => needed.map(step => (step === replaced ? {...step, proposals} : step))),
		);
	const countSavingNoGuests = (after = search.base): number =>
		needed.filter(({finding}) => savesNoGuests(finding, search.base, after)).length;
	const savesAsManyGuests = (proposals: readonly Proposal[]): boolean =>
		isHome(search.base.design) ||
		countSavingNoGuests(withChanges(search, proposals)) <=
			countSavingNoGuests(needed.at(-1)?.after);
	const chosen = choices.find(steps => {
		const proposals = steps.flatMap(step => step.proposals);
		return isEnough(proposals) && savesAsManyGuests(proposals);
	});
	return chosen && replaySteps(search, search.base, chosen);
}

/** Whether a step costs money or has a drawback. The correction of a misconfiguration is always worth making. */
const isAvoidable = (step: RepairStep): boolean =>
	!correctsMisconfiguration(step) &&
	(!isFree(step) || step.proposals.some(({weakens}) => weakens !== null));

/**
 * Drops the first recommended purchase, or setting with a drawback, whose risk the later steps remove anyway. A setting is dropped only in favour of
 * free steps, since the owner may decide against a purchase.
 */
export function withoutRedundantStep(
	search: RepairSearch,
	steps: readonly RepairStep[],
): readonly RepairStep[] {
	const start = steps[0]?.before ?? search.base;
	for (const [index, step] of steps.entries()) {
		const laterSteps = steps.slice(index + 1).filter(later => isFree(later) || !isFree(step));
		const end = isAvoidable(step)
			? replaySteps(search, step.before, laterSteps)?.at(-1)
			: undefined;
		const isNeedless =
			end !== undefined && listRemainingFindings(step.finding, end.after.judgement).length === 0;
		const others = isNeedless ? replaySteps(search, start, steps.toSpliced(index, 1)) : undefined;
		if (others !== undefined) {
			return others;
		}
	}
	return steps;
}
