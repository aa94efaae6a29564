/** Finds what a comparison has not judged, so that “nothing got worse” does not cover it. What may hide harm is a lost answer, and the rest is only listed. */
import {listed} from '../../core/text.ts';
import {statusCost} from '../../judge/checks/_costs.ts';
import {findCheck} from '../../judge/checks/index.ts';
import type {JudgedDesign} from '../../judge/compare/changes.ts';
import {findVanishedFailures, findVanishedProtection} from '../../judge/compare/lost-answers.ts';
import {pairTables} from '../../judge/compare/pairing.ts';
import {isNoted} from '../../judge/scoring/findings/read.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf} from '../../judge/scoring/tests/outcome.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import type {Regression} from './regressions.ts';
import {findById} from '../../core/named-items.ts';
import {type EditVerdict, judgeEdit} from './edit-alone.ts';
import {listEffectiveEdits} from './edits.ts';

type Side = JudgedDesign & {readonly result: Result; readonly designText?: string | undefined};

const EDITS_SHOWN_MAX = 10;

/** Lists what the earlier design answered and this one does not: failures that have vanished, users who are no longer known, and edits that may do anything. */
export function listLostAnswers(before: Side | undefined, after: Side): readonly Regression[] {
	if (!before?.network || !after.network) {
		return [];
	}
	const vanished = findVanishedFailures(
		{network: before.network, result: before.result},
		{network: after.network, result: after.result},
	);
	const users = [...pairTables(before.result, after.result).guests].flatMap(([name, {old, now}]) =>
		old?.isReached === true && !now.isReached ? name : [],
	);
	const edits = listEditsWith('lost', before, after).flat();
	const withoutHa = findVanishedProtection(before.result, after.result);
	const lost = [
		[
			'failures',
			after.result.consequences.length > 0 ? vanished.map(({id}) => id) : [],
			`The baseline judged the loss of ${listed(vanished.map(withoutRepeatedKind))}. ` +
				'The parts are still there, but the design no longer says which of them fail together.',
		],
		[
			'users',
			users,
			`The baseline showed how users reach ${listed(users)}, and this design does not.`,
		],
		[
			'guests',
			withoutHa.gone,
			`The baseline had HA for ${listed(withoutHa.gone)}, and nothing shows whether that is now ${listed(withoutHa.added)}, without HA.`,
		],
		[
			'edits',
			edits,
			`Nothing shows what the edit of ${listed(edits, EDITS_SHOWN_MAX)} does to the cluster.`,
		],
	] as const;
	return lost.flatMap(([what, subjects, reason]) => {
		const costs = subjects.map(subject => statusCost('unknown', subject));
		return costs.length === 0 ? [] : {id: `not-judged:${what}`, status: 'unknown', reason, costs};
	});
}

/** Returns the sentences for a result's `notCompared`, or none if every edit was judged or is a lost answer. */
export function describeNotJudged(before: Side | undefined, after: Side): readonly string[] {
	if (before?.designText === undefined || before.designText === after.designText) {
		return [];
	}
	const shown = listEditsWith('listed', before, after).map(
		([name, ...same]) => `${name}${same.length > 0 ? ` (and ${same.length} like it)` : ''}`,
	);
	return [
		...(shown.length === 0 ? [] : [`${listed(shown, EDITS_SHOWN_MAX)}.`]),
		...listUnrankedChecks(before.result, after.result).map(
			({id, reason}) => `${id} did not pass before either, and finds something else now. ${reason}`,
		),
	].map(text => `Changed, and not judged: ${text}`);
}

/** Lists the edits of this verdict, each with the paths of all its parts. */
function listEditsWith(verdict: EditVerdict, before: Side, {designText, result}: Side) {
	const edits = designText === undefined ? [] : listEffectiveEdits(before, designText).edits;
	// A pipeline that runs tests proves the design in another step.
	const isOfTests = testOutcomeOf(result) !== null;
	return edits
		.filter(edit => judgeEdit(edit, isOfTests) === verdict)
		.map(({same}) => same.map(({path}) => path.join('.')));
}

/** Lists the checks that do not pass in either design and differ, but have no costs that say which is worse. */
const listUnrankedChecks = (before: Result, after: Result): readonly CheckResult[] =>
	after.checks.filter(check => {
		const {id, status, gate, reason, values} = check;
		const {costs, figures} = findCheck(id) ?? {};
		const old = findById(before.checks, id);
		return (
			costs === 'whole' &&
			figures === undefined &&
			(status === 'fail' || status === 'unknown') &&
			old?.status === status &&
			old.gate === gate &&
			!isNoted(old) &&
			!isNoted(check) &&
			JSON.stringify([old.reason, old.values]) !== JSON.stringify([reason, values])
		);
	});
