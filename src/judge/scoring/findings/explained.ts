/**
 * Merges symptoms into their cause. A run shows that something goes wrong, and a check of the design knows why. For example, a run shows a long
 * outage, and `switching-vs-token` knows that a bond fails over too slowly. They become one finding, which has the check's words and repair, and is
 * at least as severe as the symptom.
 */
import {uniq} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {SymptomFacts} from '../../checks/check.types.ts';
import {findCheck} from '../../checks/index.ts';
import type {CheckResult} from '../result.types.ts';
import {type FindingDraft, compareFindingSeverity, isFatal, mergeFindings} from './draft.ts';
import {findingOfCheck} from './of-one-check.ts';
import {isOfCheck, titleAsClause} from './read.ts';
import {readCheckFigures, splitFailureIds} from '../../checks/_figures.ts';
import {findById, toIds} from '../../../core/named-items.ts';

const isKnownFlaw = ({state, unanswered}: FindingDraft): boolean =>
	unanswered !== true && (state === 'blocks' || state === 'to-decide');

/** Merges each symptom into the failed check that explains it. A draft that has `explains` is the result of such a merge, and is not merged again. */
export function withCausesFirst(
	found: readonly FindingDraft[],
	results: readonly CheckResult[],
	network: Network,
): readonly FindingDraft[] {
	const failed = new Map(
		results.flatMap(result => (result.status === 'fail' ? [[result.id, result]] : [])),
	);
	const facts: SymptomFacts = {network, failed: id => failed.get(id) ?? {values: {}}};
	const causes = [...failed.values()]
		.flatMap(check => {
			const rule = findCheck(check.id)?.symptoms;
			return rule ? {check, ...rule} : [];
		})
		.sort((a, b) => a.rank - b.rank);
	let drafts = found;
	for (const {check, include} of causes) {
		const symptoms = drafts.filter(
			draft => isKnownFlaw(draft) && draft.explains === undefined && include(draft, facts),
		);
		drafts = withCause(drafts, check, symptoms);
	}
	return [...failed.values()].reduce(withWeakSpot, drafts);
}

/** Replaces the symptoms with one finding, at the position of the worst one. Nothing changes if the check was already merged into an unrelated finding. */
function withCause(
	drafts: readonly FindingDraft[],
	check: CheckResult,
	symptoms: readonly FindingDraft[],
): readonly FindingDraft[] {
	const [worst] = symptoms.toSorted(compareFindingSeverity);
	const checkDraft = findById(drafts, check.id);
	const isAvailable =
		checkDraft !== undefined || symptoms.some(({checks}) => checks.includes(check.id));
	if (worst === undefined || !isAvailable) {
		return drafts;
	}
	const {acceptance: _, ...cause} = checkDraft ?? {
		...findingOfCheck(check),
		remedy: null,
		riskPoints: 0,
	};
	const joined: FindingDraft = {
		...symptoms.reduce(mergeFindings, cause),
		explains: toIds(symptoms),
		...(isFatal(cause)
			? {text: `${cause.text} ${resultText(worst)}`}
			: {
					text: `${cause.text} ${worst.text}`,
					state: worst.state,
					evidence: worst.evidence,
					...(isOfCheck(worst) && {quotes: [worst.id]}),
				}),
		...(worst.cause !== undefined && {cause: worst.cause}),
	};
	return drafts.flatMap(draft => {
		if (draft === worst) {
			return joined;
		}
		return draft === checkDraft || symptoms.includes(draft) ? [] : draft;
	});
}

/** Words the symptom briefly, for a cause that blocks by itself and so needs no figures from the run. */
const resultText = (symptom: FindingDraft): string =>
	isOfCheck(symptom) ? `As a result, ${titleAsClause(symptom)}.` : symptom.text;

/**
 * A check may name the failures that a weak spot makes harmful, such as a switch that both corosync links share. The finding of
 * these failures then opens with the check's reason, and keeps its own repair.
 */
function withWeakSpot(
	drafts: readonly FindingDraft[],
	check: CheckResult,
): readonly FindingDraft[] {
	const harmful = splitFailureIds(readCheckFigures(check).harmfulFailures);
	const [target] = drafts
		.filter(draft => isKnownFlaw(draft) && !isOfCheck(draft) && draft.explains === undefined)
		.filter(({questions}) => questions.includes('quorum'))
		.filter(({failures}) => intersects(failures.slice(0, 1), harmful))
		.sort(compareFindingSeverity);
	if (target === undefined) {
		return drafts;
	}
	const checkDraft = findById(drafts, check.id);
	const joined: FindingDraft = {
		...(checkDraft === undefined ? target : mergeFindings(target, checkDraft)),
		checks: uniq([...target.checks, check.id]),
		text: `${check.reason} ${target.text}`,
		quotes: [check.id],
		explains: [target.id],
	};
	return drafts.flatMap(draft => (draft === checkDraft ? [] : draft === target ? joined : draft));
}
