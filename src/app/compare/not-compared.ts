/** Says what a comparison could not look at, so that “nothing got worse” claims no more than was compared. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../core/text.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import {isNoted} from '../../judge/scoring/findings/read.ts';
import {listRunExpectations} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {REQUIREMENTS_KEY} from '../../judge/scoring/tests/schema.ts';
import type {EarlierDesign} from './by-seeds.ts';
import {listNewlyUnansweredTests} from './newly-unanswered.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import {pairTables, wasStoredWithout} from '../../judge/compare/pairing.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {listFigures} from '../../judge/compare/checks.ts';
import {lookUpInBaseline} from '../../judge/compare/tests.ts';
import {leavesOutScenarios} from './regressions.ts';
import type {BySeeds} from '../../judge/compare/changes.ts';
import {hidesCost} from '../../judge/compare/lost-answers.ts';
import {findById} from '../../core/named-items.ts';

/** Each gap is what was not compared, or `false` if it was, and why. */
type Gap = readonly [what: string | false, why: string];

export function listNotCompared(
	result: Result,
	options: {readonly baseline: Result; readonly earlier?: EarlierDesign | undefined},
	bySeeds: BySeeds | undefined,
): readonly string[] {
	const {earlier} = options;
	const baseline = earlier?.result ?? options.baseline;
	const gaps: readonly Gap[] = [
		[
			!earlier &&
				'silent failures, protections, the subjects of failed checks and harm outside the failure table',
			'the baseline’s design is missing or no longer valid',
		],
		[
			!!earlier && !bySeeds && 'harm outside the failure table',
			'the scenarios do not fit the earlier design',
		],
		[
			listedIfAny(bySeeds?.notRepeated ?? [], 'the harm of '),
			'the earlier design cannot run the same fault',
		],
		[wasStoredWithout(baseline, 'findings') && 'findings and answers', 'the baseline has none'],
		[
			leavesOutScenarios(baseline, result) && 'what the baseline’s other scenarios showed',
			'this run leaves them out',
		],
		[listedIfAny(listUnanswered(baseline, result)), 'only the baseline has an answer'],
		[
			listedIfAny(
				listNewlyUnansweredTests(result, options).map(({name}) => name),
				'the test ',
			),
			'this version of Ringproof cannot answer it in either design',
		],
		...tableGaps(baseline, result),
		...(baseline.design.sha256 === result.design.sha256 ? [] : figureGaps(baseline, result)),
	];
	const sentences = gaps.flatMap(([what, why]) =>
		what === false ? [] : `Not compared, because ${why}: ${what}.`,
	);
	return [...sentences, ...(earlier ? describeUnpaired(earlier, result) : [])];
}

/** Names the guests that could hide a rename, because some are gone and others are new. */
function describeUnpaired(
	{network, result: baseline}: EarlierDesign,
	result: Result,
): readonly string[] {
	const pairs = [...pairTables(baseline, result).guests.values()];
	const kept = new Set(pairs.map(({old}) => old));
	const gone = baseline.subjects.guests.flatMap(guest => (kept.has(guest) ? [] : guest.name));
	const added = pairs.flatMap(({old, now}) => (old ? [] : now.name));
	const apart = gone.filter(name => guestNamed(network, name)?.apartFrom.length !== 0);
	const rule =
		apart.length === 0
			? ''
			: ` In the baseline, ${formatNameList(apart)} had an anti-affinity rule (\`apartFrom\`).`;
	const note = `Not compared, because they are not similar enough: ${formatNameList(gone)} (removed) and ${formatNameList(added)} (new).`;
	return gone.length === 0 || added.length === 0
		? []
		: [`${note}${rule} A renamed guest is recognised by its \`vmid\`.`];
}

const listedIfAny = (items: readonly string[], lead = ''): string | false =>
	items.length > 0 && lead + listed(uniq(items));

/** Lists the checks that have lost their answer without being worse for it, because they failed before or are only notes now. */
function listUnanswered(baseline: Result, result: Result): readonly string[] {
	return result.checks.flatMap(check => {
		const was = findById(baseline.checks, check.id)?.status;
		return check.status === 'unknown' && (was === 'fail' || (was === 'pass' && isNoted(check)))
			? check.id
			: [];
	});
}

function tableGaps(baseline: Result, result: Result): readonly Gap[] {
	if (result.consequences.length === 0 || baseline.consequences.length === 0) {
		const lacking = result.consequences.length === 0 ? 'this run' : 'the baseline';
		const hasAny = result.consequences.length + baseline.consequences.length > 0;
		return [[hasAny && 'what each failure costs', `${lacking} has no failure table`]];
	}
	const rows = new Map(baseline.consequences.map(row => [row.id, row]));
	const hidden = result.consequences.filter(row => hidesCost(row, rows.get(row.id)));
	const changedReach = [...pairTables(baseline, result).guests].flatMap(([name, {old, now}]) =>
		old && old.isReached !== now.isReached ? name : [],
	);
	const isOtherEngine = baseline.engine.evidence !== result.engine.evidence;
	return [
		[
			wasStoredWithout(baseline, 'guest-names') && 'the cost to each guest',
			'the baseline has only the worst guest of each failure',
		],
		[
			changedReach.length > 0 && `the users of ${formatNameList(changedReach)}`,
			'only one design says how they reach their guests',
		],
		[
			listedIfAny(hidden.map(withoutRepeatedKind), 'the whole cost of '),
			'this run cannot determine it',
		],
		[isOtherEngine && 'the lengths of outages', 'the baseline is from another engine'],
	];
}

/** What fails in both and has a figure in only one may have grown unseen. */
function figureGaps(baseline: Result, result: Result): readonly Gap[] {
	const checks = result.checks.filter(check => {
		const old = findById(baseline.checks, check.id);
		const [was, is] = [listFigures(old), listFigures(check)];
		const isKnown = is.some(cost =>
			was.some(({subject, evidence}) => subject === cost.subject && evidence === cost.evidence),
		);
		return old?.status === 'fail' && is.length > 0 && !isKnown;
	});
	const findEarlier = lookUpInBaseline(baseline, result);
	const expectations = listRunExpectations(result).filter(expectation => {
		const old = findEarlier(expectation);
		const isComparable =
			old?.measured !== undefined &&
			expectation.status === 'fail' &&
			old.evidence === expectation.evidence;
		// What the requirements do not allow is compared in the table.
		const isUnmet = expectation.status !== 'pass' && expectation.key !== REQUIREMENTS_KEY;
		return old?.status === 'fail' && isUnmet && !isComparable;
	});
	const names = [...checks.map(({id}) => id), ...expectations.map(({run}) => run)];
	return [[listedIfAny(names, 'the known failure of '), 'a figure is missing on one side or both']];
}
