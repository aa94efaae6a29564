/** Makes a design's needed and free steps, so that a comparison holds no flaw against it that its own report would remove. */
import {getOrCreate} from '../../core/get-or-create.ts';
import {hasId} from '../../core/named-items.ts';
import {listPurchases} from '../../judge/advice/_proposal.ts';
import {wasStoredWithout} from '../../judge/compare/pairing.ts';
import {compareRisks} from '../../judge/scoring/score.ts';
import type {Offer} from '../../report/comparison/decision.types.ts';
import type {ReportInput} from '../../report/report.types.ts';
import type {RepairPlan} from '../advise/plan/plan-repairs.ts';
import type {Prover} from '../advise/proofs/proofs.ts';
import {provePlan} from '../advise/proofs/prove-plan.ts';
import {searchRepairs} from '../advise/remedies.ts';
import type {SearchOutcome} from '../advise/search-outcome.types.ts';
import {isFree} from '../advise/search/effort.ts';
import {type Variant, type RepairSearch, withChanges} from '../advise/search/search.ts';
import {listChoices} from '../advise/steps/choices.ts';
import {withProposals} from '../design/changed-design.ts';

/** Judges a design's text without advice, by the simulator or by the forecast. */
export type JudgeText = (text: string, file: string) => Promise<ReportInput> | ReportInput;

export async function improveDesign(written: ReportInput, judgeText: JudgeText): Promise<Offer> {
	const {result, network, designText: text} = written;
	const design = {text, network, file: result.design.file};
	const isWhole = result.named !== true && !wasStoredWithout(result, 'scope');
	const searched = isWhole ? searchRepairs(design, result) : null;
	if (searched === null) {
		return asWritten(written);
	}
	const judgeChanged = judgeWithChanges(written, judgeText);
	const plan = await withProvenSteps(searched, written, judgeChanged);
	const done = withFreeSteps(searched.search, plan);
	const improved = await judgeChanged(done);
	if (improved === null) {
		return asWritten(written);
	}
	const choices = listChoices(improved.result, {...searched, plan}, done);
	return {
		written,
		improved: {...improved, result: {...improved.result, choices}},
		changes: done.proposals.map(proposal => ({
			summary: proposal.summary,
			text: proposal.title,
			isNeeded: hasId(plan.unblocked.proposals, proposal.id),
			isFree: isFree({proposals: [proposal]}),
			...listPurchases([proposal]),
		})),
	};
}

export const asWritten = (written: ReportInput): Offer => ({
	written,
	improved: written,
	changes: [],
});

type JudgeChanged = (variant: Variant) => Promise<ReportInput | null>;

/** Judges each text once. The result is `null` if the changes do not fit the design's text. */
function judgeWithChanges(written: ReportInput, judgeText: JudgeText): JudgeChanged {
	const {designText: text, network, result} = written;
	const {file} = result.design;
	const known = new Map<string, Promise<ReportInput> | ReportInput>();
	return async ({proposals}) => {
		const changed = proposals.length === 0 ? null : withProposals({text, network, file}, proposals);
		if (changed === null) {
			return proposals.length === 0 ? written : null;
		}
		return getOrCreate(known, changed.text, () => judgeText(changed.text, file));
	};
}

/** Chooses the needed steps as a proof does, so that they are those of the design's own report. */
async function withProvenSteps(
	{plan, search}: SearchOutcome,
	{result}: ReportInput,
	judgeChanged: JudgeChanged,
): Promise<RepairPlan> {
	const prove: Prover = async variant => {
		const proof = await judgeChanged(variant);
		return proof && {...variant, judgement: proof.result, text: proof.designText};
	};
	return result.engine.kind === 'static' ? plan : provePlan(plan, {before: result, search, prove});
}

/** A free step that helps only after a purchase is left out with it. */
function withFreeSteps(search: RepairSearch, {unblocked, recommended}: RepairPlan): Variant {
	return recommended.filter(isFree).reduce((done, {proposals}) => {
		const next = withChanges(search, [...done.proposals, ...proposals]);
		return next !== undefined && compareRisks(done.judgement, next.judgement) >= 0 ? next : done;
	}, unblocked);
}
