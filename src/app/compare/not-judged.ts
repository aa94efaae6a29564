/** Lists the edits that a comparison has not judged, so that “nothing got worse” does not cover them. They block nothing. */
import {keyMarks, type Protection} from '../../core/key-marks.ts';
import {joined} from '../../core/text.ts';
import {findCheck} from '../../judge/checks/index.ts';
import {isNoted} from '../../judge/scoring/findings/read.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf} from '../../judge/scoring/tests/outcome.ts';
import {isBranch, type KeyDifference, listEdits} from '../../model/design/differences.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {declaredAt} from '../../model/design/schema/key-effects.ts';
import {type JudgedDesign, listChanges} from './changes.ts';

type Side = JudgedDesign & {readonly result: Result; readonly designText?: string | undefined};

const EDITS_SHOWN_MAX = 10;

/** Returns the sentences for a result's `notCompared`, or none if every edit was judged. */
export function describeNotJudged(before: Side | undefined, after: Side): readonly string[] {
	if (before?.designText === undefined || after.designText === undefined) {
		return [];
	}
	const edits = listEdits(before.designText, after.designText);
	if (edits.length === 0) {
		return [];
	}
	const changed = new Set<Protection>(
		listChanges(before, after, {kinds: ['protection']}).map(({protection}) => protection),
	);
	// A key can matter in other designs, and to nothing that was tried in this one.
	const isUnnoticed =
		testOutcomeOf(after.result) === null &&
		evidenceOf(before.result) === evidenceOf(after.result) &&
		changed.size + listChanges(before, after, {kinds: ['silent']}).length === 0;
	const isJudged = (path: readonly string[]): boolean => {
		const mark = declaredAt(designSchema, path, schema => keyMarks.get(schema));
		const {isExercised = mark === undefined, protections = []} = mark ?? {};
		return (isExercised && !isUnnoticed) || protections.some(name => changed.has(name));
	};
	const names = edits
		.filter(([edit]) => !pathsIn(edit).some(isJudged))
		.map(
			([{path}, ...same]) =>
				path.join('.') + (same.length > 0 ? ` (and ${same.length} like it)` : ''),
		);
	const more = names.length - EDITS_SHOWN_MAX;
	const shown = more > 0 ? [...names.slice(0, EDITS_SHOWN_MAX), `${more} more`] : names;
	return [
		...(shown.length === 0 ? [] : [`Changed, and not judged: ${joined(shown)}.`]),
		...listUnrankedChecks(before.result, after.result).map(
			({id, reason}) =>
				`Changed, and not judged: ${id} did not pass before either, and finds something else now. ${reason}`,
		),
	];
}

/** Lists the checks that do not pass in either design and differ, but have no costs that say which is worse. */
const listUnrankedChecks = (before: Result, after: Result): readonly CheckResult[] =>
	after.checks.filter(check => {
		const {id, status, gate, reason, values} = check;
		const {costs, figures} = findCheck(id) ?? {};
		const old = before.checks.find(other => other.id === id);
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
