/** Turns checks that did not pass into findings. A check that only repeats another finding is merged into it. */
import {difference, isSubset, uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {formatCommand} from '../../../core/design-commands.ts';
import {counted} from '../../../core/text.ts';
import {intersects} from '../../../core/lists.ts';
import {askForRun} from '../../checks/_outcome.ts';
import type {Check} from '../../checks/check.types.ts';
import type {CheckResult} from '../result.types.ts';
import {checkPoints} from '../risk.ts';
import {
	compareFindingSeverity,
	type FindingDraft,
	isFatal,
	mergeFindings,
	QUESTION_DEFAULTS,
} from './draft.ts';
import type {NotUp} from './not-up.ts';
import {REQUIRED_FAILURES_CHECK} from './of-failures.ts';
import {findingOfCheck} from './of-one-check.ts';
import {awaitsRun, isNoted, UNTESTED} from './read.ts';
import {markAsUntried} from './untried.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {readCheckFigures, splitFailureIds} from '../../checks/_figures.ts';
import {findById, toIds, withStatus} from '../../../core/named-items.ts';

type Rule = Partial<Pick<Check, 'id' | 'finds' | 'followsFrom' | 'explains' | 'readsTable'>>;

type CheckContext = {
	readonly file?: string | undefined;
	readonly results: readonly CheckResult[];
	readonly rules: readonly Rule[];
	readonly hasRuns: boolean;
	/** The words for the checks that no run could answer, if something did not come up. */
	readonly notUp?: NotUp | null;
};

/** Adds the checks' findings to `found`, which holds those of the expectations and the impact table. */
export function withChecks(
	found: readonly FindingDraft[],
	context: CheckContext,
): readonly FindingDraft[] {
	const {results, rules} = context;
	let drafts = softenByTableCheck(found, results);
	const ruleOf = ({id}: CheckResult): Rule => rules.find(rule => rule.id === id) ?? {};
	const failed = withStatus(results, 'fail');
	// A check that follows from another is added later, so that the other's finding already exists.
	for (const check of failed.toSorted((a, b) => depthOf(a.id, rules) - depthOf(b.id, rules))) {
		drafts = withFailed(drafts, check, ruleOf(check));
	}
	const order = (draft: FindingDraft): number => {
		const index = results.findIndex(({id}) => id === draft.checks[0]);
		// An expectation has neither a check nor a failure, and comes first.
		return index < 0 && draft.failures.length > 0 ? results.length : index;
	};
	const all = withUnanswered(
		drafts.toSorted((a, b) => order(a) - order(b)),
		context,
	);
	return rules.reduce(withEffectsJoined, all);
}

/**
 * If this check blocks, merges into its finding those of the checks that it `explains`. Only its own risk points count, so that one flaw is not
 * counted twice.
 */
function withEffectsJoined(
	drafts: readonly FindingDraft[],
	{id, explains = []}: Rule,
): readonly FindingDraft[] {
	const cause = drafts.find(draft => draft.id === id && isFatal(draft));
	if (cause === undefined) {
		return drafts;
	}
	const effects = drafts.filter(draft => explains.some(effect => effect === draft.id));
	return difference(drafts, effects).map(draft =>
		draft === cause
			? {...effects.reduce(mergeFindings, cause), riskPoints: cause.riskPoints}
			: draft,
	);
}

/** The length of the chain of checks that this one follows from. A check that reads the impact table has a depth of at least 1. */
function depthOf(id: string, rules: readonly Rule[]): number {
	const {followsFrom = [], readsTable} = rules.find(rule => rule.id === id) ?? {};
	return Math.max(
		Number(readsTable === true),
		...followsFrom.map(cause => 1 + depthOf(cause, rules)),
	);
}

/**
 * Drafts a check's finding. A failed check's own remedy is left out, because no forecast has tried it. A note keeps it as untried advice, since no
 * repair is searched for a note.
 */
const draftOf = (check: CheckResult): FindingDraft => ({
	...findingOfCheck(check),
	...(check.status === 'fail' && {
		remedy: isNoted(check) && check.remedy !== null ? markAsUntried(check.remedy) : null,
	}),
	...(check.acceptance !== undefined && {acceptance: check.acceptance}),
	riskPoints: checkPoints(check),
});

/**
 * Replaces the blocking findings of the impact table with the result of the check `required-failures-survived`, if that is milder. Only the check
 * knows that rare timing makes them a risk, or that an import's guess makes them an open question.
 */
function softenByTableCheck(
	drafts: readonly FindingDraft[],
	results: readonly CheckResult[],
): readonly FindingDraft[] {
	const check = findById(results, REQUIRED_FAILURES_CHECK);
	const fatal = drafts.filter(
		draft => isFatal(draft) && draft.checks.includes(REQUIRED_FAILURES_CHECK),
	);
	if (check === undefined || fatal.length === 0 || (check.status === 'fail' && check.gate)) {
		return drafts;
	}
	return replaceWithMerged(drafts, fatal, {...draftOf(check), riskPoints: 0});
}

/** Merges the explained drafts into `primary`, which takes their place. */
const replaceWithMerged = (
	all: readonly FindingDraft[],
	explained: readonly FindingDraft[],
	primary: FindingDraft,
) => [...difference(all, explained), explained.reduce(mergeFindings, primary)];

/** Adds a failed check: to the most severe finding that it belongs to, or else as a finding of its own. */
function withFailed(
	drafts: readonly FindingDraft[],
	check: CheckResult,
	rule: Rule,
): readonly FindingDraft[] {
	const checkDraft = draftOf(check);
	const effects: readonly string[] = check.gate ? (rule.explains ?? []) : [];
	const [target] = drafts
		.filter(draft => !effects.includes(draft.id) && belongsTo(draft, check, rule))
		.sort(compareFindingSeverity);
	if (target !== undefined) {
		return drafts.map(draft => (draft === target ? mergeFindings(target, checkDraft) : draft));
	}
	// A mandatory check that finds the cause in the design says more than the failures that show it. A cluster that does not form explains them all.
	const explained = drafts.filter(draft =>
		check.id === 'cluster-forms'
			? draft.failures.length > 0
			: check.gate && isFatal(draft) && sharesCause(draft, rule),
	);
	return replaceWithMerged(drafts, explained, checkDraft);
}

function belongsTo(draft: FindingDraft, check: CheckResult, rule: Rule): boolean {
	if (draft.checks.includes(check.id)) {
		return true;
	}
	return belongsByOutcome(draft, check) ?? belongsByRule(draft, check, rule);
}

/**
 * Whether the check belongs to this finding, if its outcome says so itself through `followsFrom` or `standsAlone`. Returns `null` if the check's
 * rule has to decide.
 */
function belongsByOutcome({checks}: FindingDraft, {values}: CheckResult): boolean | null {
	const {followsFrom, standsAlone: isAlone} = readOutcomeFlags({values});
	return followsFrom !== undefined || isAlone === true
		? checks.some(other => other === followsFrom)
		: null;
}

/** A check is never merged into a finding that is less severe than the check. */
const isTooSevereFor = (draft: FindingDraft, check: CheckResult): boolean =>
	(check.gate && !isFatal(draft)) ||
	(draft.state === 'note' && draft.failures.length === 0 && !isNoted(check));

function belongsByRule(draft: FindingDraft, check: CheckResult, rule: Rule): boolean {
	const {gate, category} = check;
	if (isTooSevereFor(draft, check)) {
		return false;
	}
	if (rule.followsFrom?.some(other => draft.checks.includes(other)) === true) {
		return true;
	}
	if (rule.readsTable === true) {
		return draft.checks.includes(REQUIRED_FAILURES_CHECK) || draft.id === 'cluster-forms';
	}
	// Accepting a failure accepts the missing redundancy, but not a wrong setting with the same effect.
	const isAboutParts = category === 'redundancy' || category === 'quorum';
	const mayAbsorb = draft.state === 'accepted' ? isAboutParts : draft.state !== 'note';
	return !gate && mayAbsorb && isAbout(draft, check, rule);
}

const isAbout = (draft: FindingDraft, check: CheckResult, rule: Rule): boolean =>
	sharesCause(draft, rule) ||
	acceptsSharedParts(draft, check) ||
	intersects(splitFailureIds(readCheckFigures(check).seenIn), draft.failures);

/** Whether this finding accepts the loss of every part that all corosync links share. The failed check `redundant-ring-links` then adds nothing. */
const acceptsSharedParts = ({state, failures}: FindingDraft, {id, values}: CheckResult): boolean =>
	id === 'redundant-ring-links' &&
	state === 'accepted' &&
	isSubset(failures, splitFailureIds(readCheckFigures({values}).shared));

const sharesCause = ({cause}: FindingDraft, {finds = []}: Rule): boolean =>
	cause !== undefined && finds.includes(cause);

/**
 * Adds the checks without an answer. Those that wait for a run become one finding. In a failed design they all do,
 * because its blockers come first.
 */
function withUnanswered(
	drafts: readonly FindingDraft[],
	{file, results, hasRuns, notUp = null}: CheckContext,
): readonly FindingDraft[] {
	const unknown = withStatus(results, 'unknown');
	const findContainingDraft = ({id}: CheckResult) => drafts.find(({checks}) => checks.includes(id));
	const found = drafts.map(draft =>
		unknown
			.filter(check => findContainingDraft(check) === draft)
			.map(draftOf)
			.reduce(mergeFindings, draft),
	);
	const open = unknown.filter(check => findContainingDraft(check) === undefined);
	const isDecided = drafts.some(isFatal);
	const waiting = open.filter(
		check =>
			(isDecided && !keepsOwnFinding(check)) || ((!hasRuns || notUp !== null) && awaitsRun(check)),
	);
	const others = [...found, ...difference(open, waiting).map(draftOf)];
	return waiting.length === 0
		? others
		: [...others, {...draftUntested(waiting, others, file), ...(!isDecided && notUp)}];
}

/**
 * Whether an unanswered check keeps its own finding. The question of load on corosync's links stays open whatever else
 * is repaired, and so do an unknown spare link and a round trip that probably misses its limit.
 */
const keepsOwnFinding = ({id, gate, values}: CheckResult): boolean =>
	(id === 'ring-under-load' && !gate) ||
	id === 'spare-links' ||
	readOutcomeFlags({values}).isLikelyMissed === true;

function draftUntested(
	checks: readonly CheckResult[],
	others: readonly FindingDraft[],
	file: string | undefined,
): FindingDraft {
	const has = (state: FindingDraft['state']): boolean =>
		others.some(draft => draft.state === state);
	const state = checks.some(({gate}) => gate) ? 'blocks' : 'to-decide';
	const hasOthers = others.some(draft => draft.unanswered === true && draft.checks.length > 0);
	const open = `${counted(checks.length, 'check')} without an answer`;
	const remedies = checks.flatMap(check =>
		readOutcomeFlags(check).simulatorOnly === true ? askForRun({file}) : (check.remedy ?? []),
	);
	return {
		...QUESTION_DEFAULTS,
		id: UNTESTED,
		state: others.some(isFatal) ? 'note' : state,
		title: checks.every(awaitsRun) ? 'The failures are not tested yet' : open,
		remedy: uniq(remedies).join(' '),
		text: has('blocks')
			? `The result ${hasOthers ? 'also ' : ''}has ${open}.`
			: `No ${has('to-decide') ? 'fatal ' : ''}flaw found so far. \`${formatCommand('prove', {file})}\` tests the failures.`,
		checks: toIds(checks),
		riskPoints: sum(checks.map(checkPoints)),
	};
}
