/** Records what changed since a baseline, so that the reports of a saved run can show it without the baseline. */
import {uniq} from 'es-toolkit/array';
import type {BaselineOptions} from '../../app/compare/baseline.ts';
import type {Design} from '../../app/design/design.ts';
import {groupBy} from '../../core/group-by.ts';
import type {PlaceOf} from '../../core/places.ts';
import {expandRanges} from '../../core/ranges.ts';
import {readYaml} from '../../core/yaml.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf, testsOf} from '../../judge/scoring/tests/outcome.ts';
import {type KeyDifference, listDesignDifferences} from '../../model/design/differences.ts';
import {verdictText} from '../../report/summary/findings.ts';
import {testMarkOf} from '../../report/test/words.ts';
import {scoreWords, TONE_MARKS} from '../../report/words.ts';
import {describeEdit} from '../compare/design-changes.ts';
import {listGains} from '../../app/compare/gains.ts';
import {listed} from '../../core/text.ts';
import type {EarlierDesign} from '../../app/compare/by-seeds.ts';
import {listEffectiveEdits} from '../../app/compare/edits.ts';
import {listMovedMargins} from '../../app/compare/margins.ts';

type SinceBaseline = NonNullable<Result['sinceBaseline']>;

export function describeSinceBaseline(
	{design, result}: {readonly design: Design; readonly result: Result},
	{baseline, earlier, editedTests = []}: BaselineOptions,
): SinceBaseline {
	const isOfTests = testOutcomeOf(result) !== null;
	const old = earlier?.result ?? baseline;
	const before = listOutcomes(old, isOfTests);
	// A new or edited test has no earlier outcome of its own.
	const isComparable = (subject: string): boolean =>
		!isOfTests || earlier?.sameTests?.has(subject) !== false;
	const outcomes = [...listOutcomes(result, isOfTests)].flatMap(([subject, after]) => {
		const was = before.get(subject);
		return was !== undefined && isComparable(subject) && (was !== after || subject === VERDICT)
			? {subject, before: was, after}
			: [];
	});
	const ofTests = editedTests.flatMap(({file, before: earlierText, after}) => {
		const {value, placeOf} = readYaml(after, file);
		const differences = listDesignDifferences({
			before: readYaml(earlierText, file).value,
			after: value,
		});
		return locateEdits(
			differences.map(one => [one]),
			placeOf,
		);
	});
	const edits = earlier?.designText === undefined ? undefined : locateDesignEdits(earlier, design);
	const gains = earlier && !isOfTests ? listGains(earlier, {network: design.network, result}) : [];
	return {
		outcomes: [...outcomes, ...(isOfTests ? [] : listMovedMargins(old, result))],
		...(gains.length > 0 && {gains}),
		...(edits && {edits: [...edits, ...ofTests]}),
	};
}

/** The renames come last, as one edit for each section. They name no part, so that no error is moved to them. */
function locateDesignEdits(
	earlier: EarlierDesign,
	{text, file}: Design,
): NonNullable<SinceBaseline['edits']> {
	const {edits, renames} = listEffectiveEdits(earlier, text);
	const {placeOf} = expandRanges(readYaml(text, file));
	const ofRenames = [...groupBy(renames, ({path}) => path.slice(0, -1).join('.'))].flatMap(
		([section, same]) => {
			const place = placeOf(same[0].path, 'key');
			const pairs = same.map(({path, was}) => `${was} to ${path.at(-1) ?? ''}`);
			return place ? {text: `${section}: renamed ${listed(pairs)}`, place, names: []} : [];
		},
	);
	return [
		...locateEdits(
			edits.map(({same}) => same),
			placeOf,
		),
		...ofRenames,
	];
}

const VERDICT = 'Verdict';

function listOutcomes(result: Result, isOfTests: boolean): ReadonlyMap<string, string> {
	if (isOfTests) {
		return new Map(testsOf(result).map(test => [test.name, testMarkOf(test).word]));
	}
	const {latency, quorum, guests} = result.answers;
	const answers = Object.entries({Latency: latency, Quorum: quorum, Guests: guests}).flatMap(
		([subject, answer]) =>
			answer === undefined ? [] : [[subject, `${TONE_MARKS[answer.mark]} ${answer.text}`] as const],
	);
	return new Map([[VERDICT, `${verdictText(result)}; ${scoreWords(result)}`], ...answers]);
}

/** A range such as `node1..3` is one edit, because it is written in one place. */
function locateEdits(
	all: readonly (readonly [KeyDifference, ...KeyDifference[]])[],
	placeOf: PlaceOf,
): NonNullable<SinceBaseline['edits']> {
	const edits = all.flatMap(differences => {
		const text = describeEdit(differences);
		const place = placeOf(differences[0].path, 'key');
		const names = differences.flatMap(({path, before, after}) =>
			[...path.slice(1), before, after].flat(),
		);
		return place
			? {
					text,
					place,
					names: names.filter(name => typeof name === 'string'),
					isWritten: differences[0].after !== undefined,
				}
			: [];
	});
	return [
		...groupBy(edits, edit =>
			edit.isWritten ? `${edit.place.line}:${edit.place.column}` : edit,
		).values(),
	].map(same => {
		const [{text, place}] = same;
		return {
			text: same.length === 1 ? text : `${text}, and ${same.length - 1} more like it`,
			place,
			names: uniq(same.flatMap(({names}) => names)),
		};
	});
}
