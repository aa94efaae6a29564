/** Finds a fix for each risk that is left after some changes, so that the owner can choose between the two. */
import {intersects} from '../../../core/lists.ts';
import type {Choice} from '../../../judge/scoring/choices.ts';
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {hasId} from '../../../core/named-items.ts';
import type {Proposal} from '../../../judge/advice/_change.ts';
import {listPurchases} from '../../../judge/advice/_proposal.ts';
import type {Finding} from '../../../judge/scoring/findings/schema.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {listUndecidedFindings, toChoice} from '../../../report/summary/choices.ts';
import {hardwareOf} from '../../../report/summary/hardware.ts';
import {tradeOffOfOffers} from '../../../report/summary/trade-off.ts';
import {
	findCounterpartFinding,
	isRepaired,
	listRemainingFindings,
} from '../effects/repair-outcome.ts';
import {resolvesFinding} from '../plan/planned-repair.ts';
import type {SearchOutcome} from '../search-outcome.types.ts';
import {isFree} from '../search/effort.ts';
import {type Variant, withChanges, addedTo} from '../search/search.ts';
import {describeRepairDrawback} from './drawbacks.ts';
import {summariseChanges} from './untried-summary.ts';

/** The choices for the design after its needed steps, if all of them were tried, and otherwise for the design as it is. */
export function listChoicesAfterSteps(
	judgement: Judgement,
	searched: SearchOutcome | null,
): readonly Choice[] {
	if (searched === null || judgement.afterNeededSteps === undefined) {
		return listChoices(judgement, searched, searched?.search.base);
	}
	const {proof, unblocked} = searched.plan;
	return listChoices(proof?.after ?? unblocked.judgement, searched, unblocked);
}

/**
 * `judgement` is that of the design `done`, and may be a proof. Each fix is forecast on top of `done` alone, since the owner may tick it without
 * any other. Risks with the same fix are one choice.
 */
export function listChoices(
	judgement: Judgement,
	searched: SearchOutcome | null,
	done: Variant | undefined,
): readonly Choice[] {
	const choices = listUndecidedFindings(judgement).map((finding): Choice => {
		const choice = toChoice(finding, judgement);
		const mayFix = searched !== null && done !== undefined && choice.kind !== 'question';
		const fix = mayFix ? findFix(finding, searched, done) : undefined;
		return {...choice, ...(fix && {fix})};
	});
	const groups = groupBy(choices, ({fix, findings}) => String(fix?.changes ?? findings));
	return [...groups.values()].map(same => ({
		...(same.find(({kind}) => kind === 'data-risk') ?? same[0]),
		findings: same.flatMap(({findings}) => findings),
		texts: uniq(same.flatMap(({texts}) => texts)),
	}));
}

function findFix(risk: Finding, searched: SearchOutcome, done: Variant): Choice['fix'] {
	const forecast = findCounterpartFinding(risk, done.judgement);
	if (forecast === undefined || forecast.waitsFor !== undefined) {
		return undefined;
	}
	for (const proposals of listCandidates(forecast, searched, done)) {
		const added = proposals.filter(({id}) => !hasId(done.proposals, id));
		const after = withChanges(searched.search, [...done.proposals, ...added]);
		if (after !== undefined && isRepaired(forecast, done.judgement, after.judgement)) {
			return describeFix(done, after);
		}
	}
	return undefined;
}

/** The recommended steps that remove a risk, and then the repairs that were found for it or its failures in the unchanged design. */
function listCandidates(
	risk: Finding,
	{plan, repairs}: SearchOutcome,
	done: Variant,
): readonly (readonly Proposal[])[] {
	const steps = plan.recommended.filter(step => resolvesFinding(step, risk));
	const own = [...repairs].filter(
		([finding]) =>
			intersects(finding.failures, risk.failures) ||
			listRemainingFindings(finding, done.judgement).includes(risk),
	);
	return [...steps, ...own.flatMap(([, repaired]) => repaired ?? [])].map(
		({proposals}) => proposals,
	);
}

function describeFix(before: Variant, after: Variant): Choice['fix'] {
	const {proposals} = addedTo(before, after);
	const orderOf = ({design}: Variant) => ({hardware: hardwareOf(design.network)});
	const {price, monthlyEur, unpriced} = tradeOffOfOffers(orderOf(before), orderOf(after));
	return {
		changes: proposals.map(({id}) => id),
		summary: summariseChanges(proposals),
		toBuy: listPurchases(proposals).toBuy,
		isFree: isFree({proposals}),
		price: price.map(({amount, currency}) => ({amount, currency})),
		monthlyEur,
		lacksPrices: unpriced > 0,
		drawback: describeRepairDrawback({before, after}, false),
	};
}
