/** The laws of a list of next steps. Each is tried on the design's text, as its owner would change it. */
import {parse, stringify} from 'yaml';
import {costTierOfSet} from '../../../../src/app/advise/search/effort.ts';
import {planAroundSplit} from '../../../../src/app/advise/plan/after-split.ts';
import {isGoodEnough} from '../../../../src/app/advise/effects/repair-outcome.ts';
import {searchFrom, withChanges} from '../../../../src/app/advise/search/search.ts';
import type {RepairStep} from '../../../../src/app/advise/plan/repair-steps.ts';
import {withProposals} from '../../../../src/app/design/changed-design.ts';
import {openDesign} from '../../../../src/app/design/design.ts';
import {check} from '../../../../src/app/index.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {listProblemsOfFinding} from '../../../../src/judge/advice/_problems.ts';
import {repairsFor} from '../../../../src/judge/advice/index.ts';
import {listOpenFindings} from '../../../../src/judge/scoring/findings/read.ts';
import {judge, type Judgement} from '../../../../src/judge/scoring/judge.ts';
import type {DesignSpec} from '../../../../src/model/design/design.types.ts';
import {specOf} from '../../../../src/model/design/load-design.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';
import {terminalSummary} from '../../../../src/report/terminal.ts';
import {testEditLaws} from './edit-laws.ts';
import {fairLaws} from './fair-laws.ts';
import {findUnreportedFindings} from '../../../report/_support/unreported-findings.ts';
import {falseCures, hidingDrawbacks} from './worth-laws.ts';

const forecastOf = (text: string): Judgement =>
	judge({network: openDesign(text).network, runs: []});

const blockersIn = (judgement: Judgement): readonly string[] =>
	listOpenFindings(judgement)
		.filter(({state}) => state === 'blocks')
		.flatMap(({id, failures}) => [id, ...failures]);

/** A misconfiguration is corrected even where another step would cover it up, or would cost less. */
const isNoCorrection = ({correctsMisconfiguration}: Proposal): boolean =>
	correctsMisconfiguration !== true;

/** Says which laws a design's steps break. */
export function brokenLaws(text: string): readonly string[] {
	const design = openDesign(text);
	const checked = check(text);
	const {result} = checked;
	const {nextSteps, afterNeededSteps} = result;
	const base = {
		design: {spec: specOf(text), network: design.network},
		proposals: [],
		judgement: forecastOf(text),
	};
	const plan = planAroundSplit(base.judgement, searchFrom(base));
	const after = (proposals: readonly Proposal[]): Judgement | null => {
		const changed = proposals.length === 0 ? design : withProposals(design, proposals);
		return changed && forecastOf(changed.text);
	};
	const needed = plan.unblocked.proposals;
	const unblocked = after(needed) ?? base.judgement;
	const left = blockersIn(unblocked);
	const hiding = hidingDrawbacks(checked);
	const newSwitches = Object.keys(plan.final.design.spec.switches ?? {}).filter(
		name => base.design.spec.switches?.[name] === undefined,
	);
	const screen = terminalSummary(result, {width: 80, colour: false, reportPath: null});
	const shown = shownSteps(result);
	const admits =
		/knows no repair|That is not enough|That may not be enough/.test(screen) ||
		nextSteps.some(({need, kind}) => need === 'needed' && kind !== 'repair');
	const isSpare = (proposal: Proposal): boolean => {
		const without = after(needed.filter(other => other !== proposal));
		return without !== null && blockersIn(without).every(id => left.includes(id));
	};
	const laws = {
		'the result lists the plan':
			String(nextSteps.flatMap(({change}) => change ?? [])) ===
			String(plan.final.proposals.map(({id}) => id)),
		'the needed steps lift every blocker, or the screen says so':
			left.length === 0 || (admits && afterNeededSteps?.blocker !== null),
		'a finding that a step lifts has no other fix': result.findings.every(
			({id, repair = []}) =>
				!nextSteps.some(({kind, findings}) => kind === 'repair' && findings.includes(id)) ||
				repair.every(change => nextSteps.some(step => step.change === change)),
		),
		'nothing more is to buy only where no blocker stays':
			left.length === 0 || !screen.includes('need to buy nothing more'),
		'no needed step can be left out': !needed.filter(isNoCorrection).some(isSpare),
		'the recommended steps bring no blocker': blockersIn(
			after(plan.final.proposals) ?? base.judgement,
		).every(id => left.includes(id)),
		'at most three steps are recommended':
			nextSteps.filter(({need}) => need === 'recommended').length <= 3,
		'no lower cost tier removes the same cause': ![...plan.needed, ...plan.recommended]
			.filter(({proposals}) => proposals.every(isNoCorrection))
			.some(hasLowerCostTier),
		'no step has a stray space': nextSteps.every(step => !/\s[\s.,;:]|^\s|\s$/.test(step.text)),
		'no reason breaks off': nextSteps.every(({why}) => !why.includes(', .')),
		'a purchase is shown with its reason': [shown.needed, shown.recommended]
			.flat()
			.every(({purchase, why}) => purchase === null || (why ?? '') !== ''),
		'nothing is bought for a free step': nextSteps.every(
			({isFree, toBuy}) => !isFree || toBuy.length === 0,
		),
		'the screen tells every blocker and risk': findUnreportedFindings(screen, result).length === 0,
		'traffic that nobody declared decides nothing': !restsOnGuests(text, base.judgement),
		[`${hiding.join(', ')} must show the whole drawback`]: hiding.length === 0,
		'a step that saves users no guest says so':
			falseCures(base.judgement, unblocked, nextSteps).length === 0,
		'no cable goes to a switch whose name the owner does not know': nextSteps.every(
			step => !newSwitches.some(name => step.text.includes(` to ${name}`)),
		),
		...fairLaws({base, plan, result}),
		...testEditLaws({base, plan, result}),
	};
	return Object.entries(laws).flatMap(([law, holds]) => (holds ? [] : law));
}

/** Tries every single repair in a lower cost tier, even those that the search would skip. One that repairs less does not count. */
function hasLowerCostTier(stage: RepairStep): boolean {
	const {finding, before} = stage;
	const {design, judgement} = before;
	return listProblemsOfFinding(design.network, judgement, finding)
		.flatMap(problem => repairsFor(design, problem))
		.filter(proposal => costTierOfSet({proposals: [proposal]}) < costTierOfSet(stage))
		.some(proposal => {
			const changed = withChanges(searchFrom(before), [...before.proposals, proposal]);
			return (
				changed !== undefined &&
				isGoodEnough(finding, judgement, changed.judgement) &&
				falseCures(judgement, changed.judgement, []).length <=
					falseCures(judgement, stage.after.judgement, []).length
			);
		});
}

/** Whether the design has other blockers or risks once its guests are said to be nearly silent. */
function restsOnGuests(text: string, busy: Judgement): boolean {
	const spec = parse(text, {merge: true}) as DesignSpec;
	if (
		spec.traffic?.guests !== undefined ||
		spec.requirements?.maxRtt !== undefined ||
		spec.services === undefined
	) {
		return false;
	}
	const quiet = stringify(
		{...spec, traffic: {...spec.traffic, guests: {limit: '1Mbit'}}},
		{aliasDuplicateObjects: false},
	);
	const known = listOpenFindings(forecastOf(quiet)).map(({id, state}) => `${id} ${state}`);
	return listOpenFindings(busy).some(({id, state}) => !known.includes(`${id} ${state}`));
}
