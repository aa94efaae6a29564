/** The laws that keep steps from buying, undoing or claiming too much. */
import {isDeepStrictEqual} from 'node:util';
import {isFree} from '../../../../src/app/advise/search/effort.ts';
import type {RepairPlan} from '../../../../src/app/advise/plan/plan-repairs.ts';
import {
	isRepaired,
	listRemainingFindings,
} from '../../../../src/app/advise/effects/repair-outcome.ts';
import {searchFrom, type Variant, withChanges} from '../../../../src/app/advise/search/search.ts';
import type {RepairStep} from '../../../../src/app/advise/plan/repair-steps.ts';
import {listProblemsOfFinding} from '../../../../src/judge/advice/_problems.ts';
import {repairsFor} from '../../../../src/judge/advice/index.ts';
import {
	missesTwoMs,
	rowsOfFinding,
	listOpenFindings,
} from '../../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../../src/judge/scoring/result.types.ts';
import {riskText} from '../../../../src/report/summary/risks.ts';
import {shownSteps} from '../../../../src/report/summary/steps.ts';

type Planned = {readonly base: Variant; readonly plan: RepairPlan; readonly result: Result};

export function fairLaws({base, plan, result}: Planned): Record<string, boolean> {
	const search = searchFrom(base);
	const {proposals} = plan.final;
	const upTo = (count: number) => withChanges(search, proposals.slice(0, count));
	const purchases = plan.recommended.filter(stage => !isFree(stage));
	const {needed, recommended, outcome} = shownSteps(result);
	const repairs = [...needed, ...recommended].filter(
		({number}) => result.nextSteps[number - 1]?.kind === 'repair',
	);
	const promise = outcome.find(text => text.startsWith('Then it '));
	return {
		'no purchase displaces a free step': !purchases.some(displacesFreeStep),
		'a home buys nothing for an allowed failure':
			!base.design.network.requirements.survival.purpose.startsWith('home') ||
			!purchases.some(isForAllowedFailure),
		'switches that replace a stack are on the shopping list': repairs.every(
			({purchase}, index) =>
				stackedIn(upTo(index + 1)) >= stackedIn(upTo(index)) ||
				(purchase ?? '').includes('switches'),
		),
		'no step is cancelled by a later one': proposals
			.slice(0, -1)
			.every(
				(_, index) =>
					!isDeepStrictEqual(
						withChanges(search, proposals.toSpliced(index, 1))?.design.spec,
						plan.final.design.spec,
					),
			),
		'“Also removes” names only what the step removes': [...needed, ...recommended].every(step => {
			const claim = step.why?.split('Also removes')[1] ?? '';
			const index = repairs.indexOf(step);
			return listOpenFindings(result)
				.filter(finding => claim.includes(riskText(finding, result)))
				.every(
					({id}) => index >= 0 && hasFinding(upTo(index), id) && !hasFinding(upTo(index + 1), id),
				);
		}),
		'the outcome of the steps says if 2 ms are missed':
			promise === undefined ||
			promise.includes('misses 2 ms') === missesTwoMs(plan.unblocked.judgement),
	};
}

/** Whether the stage removes a risk that a single free change removes too. */
function displacesFreeStep({before, after}: RepairStep): boolean {
	const {design, judgement} = before;
	return listOpenFindings(judgement)
		.filter(risk => listRemainingFindings(risk, after.judgement).length === 0)
		.some(risk =>
			listProblemsOfFinding(design.network, judgement, risk)
				.flatMap(problem => repairsFor(design, problem))
				.filter(proposal => isFree({proposals: [proposal]}))
				.some(proposal => {
					const changed = withChanges(searchFrom(before), [...before.proposals, proposal]);
					return changed !== undefined && isRepaired(risk, judgement, changed.judgement);
				}),
		);
}

function isForAllowedFailure({finding, before}: RepairStep): boolean {
	const rows = rowsOfFinding(finding, before.judgement);
	return (
		finding.harm !== 'data' && rows.length > 0 && rows.every(({demand}) => demand === 'accept')
	);
}

const stackedIn = (variant: Variant | undefined): number =>
	Object.values(variant?.design.spec.switches ?? {}).filter(({stack}) => stack !== undefined)
		.length;

const hasFinding = (variant: Variant | undefined, id: string): boolean =>
	variant?.judgement.findings.some(
		finding => finding.state !== 'note' && (finding.id === id || finding.checks.includes(id)),
	) === true;
