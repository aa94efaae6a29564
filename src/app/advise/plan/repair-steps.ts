/** The steps of a repair plan, each with the design before and after it. */
import type {Proposal} from '../../../judge/advice/_change.ts';
import {type Finding, listOpenFindings} from '../../../judge/scoring/findings/read.ts';
import {findCounterpartFinding, leavesNothing} from '../effects/repair-outcome.ts';
import {addedTo, type RepairSearch, type Variant, withChanges} from '../search/search.ts';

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

/** Makes the changes of these steps in turn, beginning with the search's base. Returns `undefined` if they do not fit it. */
export function replaySteps(
	search: RepairSearch,
	wanted: readonly Pick<RepairStep, 'finding' | 'proposals'>[],
): readonly RepairStep[] | undefined {
	const steps: RepairStep[] = [];
	for (const {finding, proposals} of wanted.filter(entry => entry.proposals.length > 0)) {
		const before = endOf(search, steps);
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
	listOpenFindings(before.judgement).find(other => leavesNothing(other, after.judgement)) ??
	finding;

export type PlannedSteps = Readonly<Record<'needed' | 'recommended', readonly RepairStep[]>>;

/** The design after these steps, which begin at the search's base. */
export const endOf = ({base}: RepairSearch, steps: readonly RepairStep[]): Variant =>
	steps.at(-1)?.after ?? base;
