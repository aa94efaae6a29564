/** The stages of a plan of repairs, and the ways in which a later one makes an earlier one needless. */
import {isHome, type Proposal} from '../../judge/advice/_change.ts';
import {deriveProposal} from '../../judge/advice/_proposal.ts';
import {weightOf} from '../../judge/advice/_purchase.ts';
import {type Finding, toActOn} from '../../judge/scoring/findings/read.ts';
import {isFree} from './effort.ts';
import {leftOf, twinOf} from './repair-outcome.ts';
import {addedTo, leavesBlocker, type Search, type Variant, withChanges} from './search.ts';
import {isNoCure} from './still-lost.ts';

/** The repair of one finding. It may take several changes. */
export type Stage = {
	/** The finding as the design `before` has it. */
	readonly finding: Finding;
	readonly proposals: readonly Proposal[];
	readonly before: Variant;
	/** The design after each change but the last. */
	readonly between: readonly (Variant | undefined)[];
	readonly after: Variant;
};

export type Blockers = (variant: Variant) => readonly Finding[];

export function stageOf(
	search: Search,
	finding: Finding,
	[before, after]: readonly [Variant, Variant],
): Stage {
	const {proposals} = addedTo(before, after);
	const between = proposals
		.slice(1)
		.map((_, index) =>
			withChanges(search, [...before.proposals, ...proposals.slice(0, index + 1)]),
		);
	return {finding, proposals, before, between, after};
}

/** Makes these changes in turn, from `start` on. Returns `undefined` if they do not fit it. */
function restaged(
	search: Search,
	start: Variant,
	wanted: readonly Pick<Stage, 'finding' | 'proposals'>[],
): readonly Stage[] | undefined {
	const stages: Stage[] = [];
	for (const {finding, proposals} of wanted.filter(one => one.proposals.length > 0)) {
		const before = stages.at(-1)?.after ?? start;
		const after = withChanges(search, [...before.proposals, ...proposals]);
		if (after === undefined) {
			return undefined;
		}
		stages.push(stageOf(search, reasonFor(finding, [before, after]), [before, after]));
	}
	return stages;
}

/** A change may have been made for the harm of one that is now left out. Its reason is then what it removes without that one. */
const reasonFor = (finding: Finding, [before, after]: readonly [Variant, Variant]): Finding =>
	twinOf(finding, before.judgement) ??
	toActOn(before.judgement).find(one => leftOf(one, after.judgement).length === 0) ??
	finding;

/** Returns the test whether other changes leave no blocker that these stages do not leave. */
function asGoodAs(search: Search, stages: readonly Stage[], blockersOf: Blockers) {
	const reached = stages.at(-1)?.after ?? search.base;
	const left = new Set(blockersOf(reached).flatMap(({id, failures}) => [id, ...failures]));
	const lifting = stages.filter(
		({finding: {id, state, failures}}) =>
			state === 'blocks' && [id, ...failures].every(one => !left.has(one)),
	);
	return (proposals: readonly Proposal[]): boolean => {
		const missing = lifting.filter(stage => stage.proposals.some(one => !proposals.includes(one)));
		if (missing.some(stage => leavesBlocker(search, proposals, stage))) {
			return false;
		}
		const other = withChanges(search, proposals);
		return (
			other !== undefined &&
			blockersOf(other).every(({id, failures}) => [id, ...failures].every(one => left.has(one)))
		);
	};
}

/**
 * Leaves out each needed change that a later one has made needless: with a second firewall, the first needs no second power supply.
 * It does the same with a purchase within a change. A slip is corrected anyway.
 */
export function withoutSpare(
	search: Search,
	stages: readonly Stage[],
	blockersOf: Blockers,
): readonly Stage[] {
	const isEnough = asGoodAs(search, stages, blockersOf);
	const changes = stages.flatMap(({proposals}) => proposals);
	for (const [change, substitutes] of listSavings(stages)) {
		const others = changes.flatMap(other => (other === change ? substitutes : other));
		const kept = isEnough([...search.base.proposals, ...others])
			? replaceChange(search, stages, [change, substitutes])
			: undefined;
		if (kept !== undefined) {
			return withoutSpare(search, kept, blockersOf);
		}
	}
	return stages;
}

type Replacement = readonly [change: Proposal, substitutes: readonly Proposal[]];

/** Yields each change but the last with no substitute, and then each with one that buys less. */
function* listSavings(stages: readonly Stage[]): Generator<Replacement> {
	for (const change of stages.flatMap(({proposals}) => proposals).slice(0, -1)) {
		if (change.correctsSlip !== true) {
			yield [change, []];
		}
	}
	for (const {proposals, before, between} of stages) {
		for (const [index, change] of proposals.entries()) {
			const {design} = between[index - 1] ?? before;
			for (const leaner of change.listLeaner?.() ?? []) {
				const substitute = deriveProposal(design, leaner);
				if (substitute !== null && weightOf(substitute.purchase) < weightOf(change.purchase)) {
					yield [change, [substitute]];
				}
			}
		}
	}
}

/** Returns `undefined` if the other changes do not fit without this one. */
export const withoutChange = (
	search: Search,
	stages: readonly Stage[],
	change: Proposal,
): readonly Stage[] | undefined => replaceChange(search, stages, [change, []]);

const replaceChange = (
	search: Search,
	stages: readonly Stage[],
	[change, substitutes]: Replacement,
) =>
	restaged(
		search,
		search.base,
		stages.map(({finding, proposals}) => ({
			finding,
			proposals: proposals.flatMap(other => (other === change ? substitutes : other)),
		})),
	);

const correctsSlip = ({proposals}: Stage): boolean =>
	proposals.some(one => one.correctsSlip === true);

export type Planned = Readonly<Record<'needed' | 'recommended', readonly Stage[]>>;

/** Returns the needed stages with a free recommended one in place of one of them, if that lifts the same blockers and cures as much. */
export function withFreeSubstitute(
	search: Search,
	{needed, recommended}: Planned,
	blockersOf: Blockers,
): readonly Stage[] | undefined {
	const isEnough = asGoodAs(search, needed, blockersOf);
	const choices = recommended
		.filter(isFree)
		.flatMap(({proposals}) =>
			needed
				.filter(stage => !correctsSlip(stage))
				.map(replaced => needed.map(stage => (stage === replaced ? {...stage, proposals} : stage))),
		);
	const uncuredBy = (after = search.base): number =>
		needed.filter(({finding}) => isNoCure(finding, search.base, after)).length;
	const curesAsMuch = (proposals: readonly Proposal[]): boolean =>
		isHome(search.base.design) ||
		uncuredBy(withChanges(search, proposals)) <= uncuredBy(needed.at(-1)?.after);
	const chosen = choices.find(stages => {
		const proposals = stages.flatMap(stage => stage.proposals);
		return isEnough(proposals) && curesAsMuch(proposals);
	});
	return chosen && restaged(search, search.base, chosen);
}

const isAvoidable = (stage: Stage): boolean =>
	!correctsSlip(stage) && (!isFree(stage) || stage.proposals.some(({weakens}) => weakens !== null));

/**
 * Leaves out a recommended purchase, or a setting with a drawback, whose risk the stages after it remove too. A setting gives way
 * only to what is free, since the owner may not make the purchase.
 */
export function withoutNeedless(search: Search, stages: readonly Stage[]): readonly Stage[] {
	const start = stages[0]?.before ?? search.base;
	for (const [index, stage] of stages.entries()) {
		const rivals = stages.slice(index + 1).filter(later => isFree(later) || !isFree(stage));
		const end = isAvoidable(stage) ? restaged(search, stage.before, rivals)?.at(-1) : undefined;
		const isNeedless = end !== undefined && leftOf(stage.finding, end.after.judgement).length === 0;
		const others = isNeedless ? restaged(search, start, stages.toSpliced(index, 1)) : undefined;
		if (others !== undefined) {
			return others;
		}
	}
	return stages;
}
