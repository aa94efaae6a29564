/** Finds what a comparison has not judged, so that “nothing got worse” does not cover it. What may hide harm is a lost answer, and the rest is only listed. */
import * as z from 'zod';
import {keyMarks} from '../../core/key-marks.ts';
import {listed} from '../../core/text.ts';
import {parseDurationMs} from '../../core/units.ts';
import {statusCost} from '../../judge/checks/_costs.ts';
import {findCheck} from '../../judge/checks/index.ts';
import {type JudgedDesign, listChanges} from '../../judge/compare/changes.ts';
import {findVanishedFailures} from '../../judge/compare/lost-answers.ts';
import {pairTables} from '../../judge/compare/pairing.ts';
import {isNoted} from '../../judge/scoring/findings/read.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf} from '../../judge/scoring/tests/outcome.ts';
import {
	effectOfKey,
	isBranch,
	type KeyDifference,
	listEditsAndRenames,
} from '../../model/design/differences.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {declaredAt} from '../../model/design/schema/key-effects.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import type {Regression} from './regressions.ts';
import {isSameJson} from '../../core/merge-patch.ts';
import {findById} from '../../core/named-items.ts';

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
	const edits = listUnjudgedEdits(before, after).flatMap(({names, isLost}) =>
		isLost ? names : [],
	);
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
	const shown = listUnjudgedEdits(before, after).flatMap(({names: [name, ...same], isLost}) =>
		isLost ? [] : `${name}${same.length > 0 ? ` (and ${same.length} like it)` : ''}`,
	);
	return [
		...(shown.length === 0 ? [] : [`${listed(shown, EDITS_SHOWN_MAX)}.`]),
		...listUnrankedChecks(before.result, after.result).map(
			({id, reason}) => `${id} did not pass before either, and finds something else now. ${reason}`,
		),
	].map(text => `Changed, and not judged: ${text}`);
}

function listUnjudgedEdits(before: Side, after: Side) {
	const {edits} =
		before.designText === undefined || after.designText === undefined
			? {edits: []}
			: listEditsAndRenames(before.designText, after.designText);
	if (edits.length === 0) {
		return [];
	}
	const changed = listChanges(before, after, {kinds: ['protection']}).map(
		({protection}) => protection,
	);
	// A key can matter in other designs, and to nothing that was tried in this one.
	const isUnnoticed =
		testOutcomeOf(after.result) === null &&
		evidenceOf(before.result) === evidenceOf(after.result) &&
		changed.length + listChanges(before, after, {kinds: ['silent']}).length === 0;
	const isJudged = (path: readonly string[]): boolean => {
		const {isExercised, protections = []} = markAt(path) ?? {isExercised: true};
		return (
			(isExercised === true && !isUnnoticed) || protections.some(name => changed.includes(name))
		);
	};
	const changesCluster = isUnnoticed && !isSameJson(before.network, after.network);
	return edits.flatMap(same => {
		const [edit] = same;
		const isLost =
			markAt(edit.path)?.isUnmodelled === true || (changesCluster && undoesSetting(edit));
		const names = same.map(({path}) => path.join('.'));
		return isLost || !pathsIn(edit).some(isJudged) ? {names, isLost} : [];
	});
}

const markAt = (path: readonly string[]) =>
	declaredAt(designSchema, path, schema => keyMarks.get(schema));

/**
 * Whether an edit removes or changes a written choice, switch or timer of the cluster. Those tell it how to behave, also in faults that nothing has tried,
 * while the forecast sees all that an address or a size does. A setting that is added or switched on takes nothing away.
 */
function undoesSetting({path, before}: KeyDifference): boolean {
	const {isExercised, protections} = markAt(path) ?? {};
	const isChoice = declaredAt(
		designSchema,
		path,
		schema => schema instanceof z.ZodEnum || undefined,
	);
	const isTimer = typeof before === 'string' && Number.isFinite(parseDurationMs(before));
	return (
		isExercised === true &&
		protections === undefined &&
		effectOfKey(path) === undefined &&
		(before === true || isTimer || (before !== undefined && isChoice === true))
	);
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

const evidenceOf = ({checks, consequences, findings, scenarios}: Result): string =>
	JSON.stringify([
		checks.map(({status, reason, values}) => [status, reason, values]),
		consequences,
		findings.map(({text}) => text),
		scenarios,
	]);

/** The paths of all values in an edit, which may add or remove a whole part. */
function pathsIn({path, before, after}: KeyDifference): readonly (readonly string[])[] {
	const entries = [before, after].flatMap(value =>
		isBranch(value) ? Object.entries(value as object) : [],
	);
	return entries.length === 0
		? [path]
		: entries.flatMap(([key, value]) =>
				pathsIn({path: [...path, key], before: value, after: null}),
			);
}
