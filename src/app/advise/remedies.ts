/**
 * Gives a judgement its next steps, and each finding a remedy: a repair that works in the forecast, a way to get a missing answer,
 * or advice that was not tried.
 */
import {mapValues} from 'es-toolkit/object';
import {counted} from '../../core/text.ts';
import type {Proposal} from '../../judge/advice/_change.ts';
import {generalAdvice, describeManualTakeover} from '../../judge/advice/general/_general-advice.ts';
import type {Network} from '../../model/network/network.types.ts';
import {REPAIRED_NOTES} from '../../judge/advice/_problems.ts';
import {shoppingList, sumPurchases} from '../../judge/advice/_purchase.ts';
import {checkHasRepairs} from '../../judge/advice/index.ts';
import {
	findCheckWith,
	type Finding,
	listOpenFindings,
	riskLeftText,
	rowsOfFinding,
	withPurchase,
	isFatal,
	isGap,
} from '../../judge/scoring/findings/read.ts';
import {markAsUntried} from '../../judge/scoring/findings/untried.ts';
import {judge, type Judgement} from '../../judge/scoring/judge.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {CHECKS, readsTable} from '../../judge/checks/index.ts';
import {parseDesignDraft, specOf} from '../../model/design/load-design.ts';
import type {SearchOutcome} from './search-outcome.types.ts';
import {tryAcceptingLatency} from './steps/accepted-latency.ts';
import {withRemediesForSplit, planAroundSplit} from './plan/after-split.ts';
import {findRepairs} from './search/find-repair.ts';
import {listChoicesAfterSteps} from './steps/choices.ts';
import {needlessHaAdvice} from './steps/needless-ha.ts';
import {buildNextSteps} from './steps/next-steps.ts';
import type {RepairPlan} from './plan/plan-repairs.ts';
import {findPlannedRepair, listChangesMadeFor} from './plan/planned-repair.ts';
import {proverFor, type Simulate} from './proofs/proofs.ts';
import {provePlan} from './proofs/prove-plan.ts';
import {
	acceptedIn,
	findCounterpartFinding,
	listLiftedBlockers,
	listRemainingFindings,
	needsManualStep,
	wantsRepair,
} from './effects/repair-outcome.ts';
import {type RepairSearch, searchFrom, type Variant, withChanges} from './search/search.ts';
import type {Design} from '../design/design.ts';
import {describeRepairDrawback, withStepsDrawback} from './steps/drawbacks.ts';
import {trySilentRemedy, wantsSilentRemedy} from './steps/silent-remedy.ts';
import {isOfOnlySite} from './effects/still-lost.ts';
import {remedyText} from '../../outcome/words/remedies.ts';
import {ROOT_CAUSES} from '../../outcome/causes.ts';
import type {RootCause} from '../../outcome/causes.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {findChangesByFailure, withOwnChanges} from './search/own-changes.ts';
import {findById, hasId} from '../../core/named-items.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';

/** With more nodes than this, each changed design takes many seconds to forecast. Only `advise` looks for repairs then. */
const MEMBERS_MAX = 32;

const ONE_SITE = markAsUntried(
	'Keep backups at another site. After the steps, all nodes are still at this one.',
);

type Advised = Judgement &
	Pick<Result, 'nextSteps' | 'choices' | 'afterAcceptingLatency' | 'silentRemedy'>;

/** Adds the remedies and the next steps. The steps are checked only by the forecast. */
export function withRemedies(
	design: Pick<Design, 'text' | 'network'>,
	judgement: Judgement,
): Advised {
	return withSearched(design.network, judgement, searchRepairs(design, judgement));
}

/** Like `withRemedies`, for a proof of the whole design. The needed steps are simulated too. */
export async function withProvenRemedies(
	design: Design,
	judgement: Judgement,
	simulate: Simulate,
): Promise<Advised> {
	const searched = searchRepairs(design, judgement);
	const before =
		searched === null || searched.plan.needed.length === 0
			? null
			: await asSimulated(judgement, () => simulate(design.network));
	if (searched === null || before === null) {
		return withSearched(design.network, judgement, searched);
	}
	const request = {before, search: searched.search, prove: proverFor(design, simulate)};
	const plan = await provePlan(searched.plan, request);
	return withSearched(design.network, judgement, {...searched, plan});
}

/** Returns the simulator's judgement of the design. Returns `null` if it misses a blocker that a live lab found, as it then cannot confirm a repair. */
async function asSimulated(
	judgement: Judgement,
	simulate: () => Promise<Judgement>,
): Promise<Judgement | null> {
	if (judgement.scenarios.every(({evidence}) => evidence !== 'measured')) {
		return judgement;
	}
	const simulated = await simulate();
	return listLiftedBlockers(judgement, simulated).length === 0 ? simulated : null;
}

export function searchRepairs(
	{text, network}: Pick<Design, 'text' | 'network'>,
	judgement: Judgement,
): SearchOutcome | null {
	const isSmall = memberIds(network).length <= MEMBERS_MAX;
	const hasWork = listFindingsToRepair(judgement).length > 0;
	const isWanted = isSmall && (hasWork || wantsSilentRemedy(judgement));
	// The design of a saved run may no longer be valid.
	const spec = isWanted ? parseDesignDraft(text, 'design.yaml').spec : null;
	if (spec === null) {
		return null;
	}
	const forecast = judgement.scenarios.length === 0 ? judgement : judge({network, runs: []});
	const base = {design: {spec, network}, proposals: [], judgement: forecast};
	const search = searchFrom(base);
	return hasWork
		? searchedBy(search, judgement)
		: {
				search,
				repairs: new Map(),
				plan: {needed: [], recommended: [], unblocked: base, final: base},
			};
}

export const searchedBy = (search: RepairSearch, judgement: Judgement): SearchOutcome => ({
	search,
	repairs: findRepairsByFinding(judgement, search),
	plan: planAroundSplit(judgement, search),
});

export function withSearched(
	network: Network,
	judgement: Judgement,
	searched: SearchOutcome | null,
): Advised {
	const plan = searched?.plan ?? null;
	const forecast = searched?.search.base.judgement ?? judgement;
	const fixes = searched && fixesOf(judgement, searched);
	const open = new Set(listOpenFindings(judgement));
	const advised = judgement.findings.map(finding => {
		if (plan !== null && open.has(finding) && isOfOnlySite(finding, plan.final)) {
			return {...finding, remedy: ONE_SITE};
		}
		const fix = isOtherHarm(finding, forecast) ? undefined : fixes?.get(finding);
		if (fix !== undefined) {
			return withFix(finding, fix);
		}
		if (open.has(finding)) {
			return withAdvice(finding, network, judgement);
		}
		const advice =
			finding.state === 'accepted'
				? needlessHaAdvice(network, rowsOfFinding(finding, judgement))
				: null;
		return advice === null ? finding : {...finding, remedy: markAsUntried(advice)};
	});
	const findings = withRemediesForSplit(advised, network, plan);
	const originalRemedies = new Map(judgement.findings.map(({id, remedy}) => [id, remedy]));
	const advisedIds = findings
		.filter(({id, remedy}) => remedy !== originalRemedies.get(id))
		.map(({id}) => id);
	const changesByFinding = new Map(
		[...(fixes ?? [])]
			.filter(([finding]) =>
				findings.some(({id, repair}) => id === finding.id && repair !== undefined),
			)
			.map(([{id}, {repaired}]) => [id, repaired.proposals]),
	);
	const steps = buildNextSteps(
		network,
		{...judgement, findings, advisedIds, changesByFinding},
		plan,
	);
	return {
		...judgement,
		findings: findings.map(finding => withStepsDrawback(finding, steps.nextSteps)),
		checks: judgement.checks.map(check => withRemediesOfFindings(check, findings, plan)),
		...steps,
		choices: listChoicesAfterSteps({...judgement, ...steps}, searched),
		...(searched && tryOtherOffers({...judgement, ...steps}, searched)),
	};
}

const tryOtherOffers = (judgement: Advised, {search, plan}: SearchOutcome) => ({
	...tryAcceptingLatency(judgement, search.base, plan),
	...(wantsSilentRemedy(judgement) && trySilentRemedy(judgement, search)),
});

type Fix = {
	readonly search: RepairSearch;
	/** The changes of `repaired` that are among the next steps, which have their own drawbacks. */
	readonly planned: readonly Proposal[];
	readonly repaired: Variant;
	/** The repair that the finding would get by itself, where a step takes its place. */
	readonly alternative: Variant | undefined;
};

/** Returns for each finding the planned step that resolves it, or else a repair of its own. */
function fixesOf(
	judgement: Judgement,
	{search, repairs, plan}: SearchOutcome,
): ReadonlyMap<Finding, Fix> {
	const open = new Set(listOpenFindings(judgement));
	const fixes = new Map<Finding, Fix>();
	for (const finding of judgement.findings) {
		const ownRepair = narrowOwnRepair(search, finding, repairs.get(finding));
		const needsFix = (open.has(finding) && !isGap(finding)) || ownRepair !== undefined;
		const planned = needsFix ? findPlannedRepair(finding, plan, search) : undefined;
		const own = listChangesMadeFor(finding, plan);
		const repaired = planned
			? withOwnChanges(search, finding, {repaired: planned, own})
			: ownRepair;
		if (repaired !== undefined) {
			const isOther = ownRepair?.proposals.some(({id}) => !isIn(plan.final, id)) === true;
			fixes.set(finding, {
				search,
				planned: repaired.proposals.filter(({id}) => isIn(plan.final, id)),
				repaired,
				alternative: isOther && ownRepair !== repaired ? ownRepair : undefined,
			});
		}
	}
	const found = [...[...fixes.values()].map(({repaired}) => repaired), ...repairs.values()];
	lastFound.set(
		search.base.design.network,
		found.flatMap(variant => (variant === undefined ? [] : [variant.proposals])),
	);
	return fixes;
}

/** A finding may have got the repair of another, of which it needs only a part. */
function narrowOwnRepair(
	search: RepairSearch,
	finding: Finding,
	repaired: Variant | undefined,
): Variant | undefined {
	const counterpart = findCounterpartFinding(finding, search.base.judgement) ?? finding;
	const own = search.repairs.get(counterpart)?.proposals ?? [];
	return repaired && withOwnChanges(search, finding, {repaired, own});
}

const isIn = ({proposals}: Variant, change: string): boolean => hasId(proposals, change);

/**
 * Returns the outcome for each finding that was searched: the repaired design, or `undefined` if no repair works. Each gets the repair
 * of the same finding in the forecast, so that `check`, `prove`, `advise` and the studio agree. A finding that only a run shows is left out.
 */
export function findRepairsByFinding(
	judgement: Judgement,
	search: RepairSearch,
): ReadonlyMap<Finding, Variant | undefined> {
	const {judgement: forecast} = search.base;
	const pairs = listFindingsToRepair(judgement).flatMap(finding => {
		const counterpart = findCounterpartFinding(finding, forecast);
		// The repair of an accepted finding must be free, which is certain only if the forecast's finding is accepted too.
		const fits = finding.state !== 'accepted' || counterpart?.state === 'accepted';
		return counterpart !== undefined && fits ? [{finding, counterpart}] : [];
	});
	const repairs = findRepairs(search, [...new Set(pairs.map(({counterpart}) => counterpart))]);
	return new Map(pairs.map(({finding, counterpart}) => [finding, repairs.get(counterpart)]));
}

/** The repairs that the last search found for a network, so that applying one of them needs no second search. */
const lastFound = new WeakMap<Network, readonly (readonly Proposal[])[]>();

/** Returns the changes that a finding's `repair` names, or `undefined` if no finding of this design has that repair. */
export function changesOfRepair(
	{text, network}: Pick<Design, 'text' | 'network'>,
	ids: readonly string[],
): readonly Proposal[] | undefined {
	const find = () =>
		lastFound.get(network)?.find(changes => String(changes.map(({id}) => id)) === String(ids));
	if (find() === undefined) {
		const judgement = judge({network, runs: []});
		const search = searchFrom({design: {spec: specOf(text), network}, proposals: [], judgement});
		fixesOf(judgement, searchedBy(search, judgement));
	}
	return find();
}

/** Whether a run and the forecast blame different causes for a failure's harm. The forecast's repair then does not apply. */
function isOtherHarm(finding: Finding, forecast: Judgement): boolean {
	const counterpart =
		finding.cause === undefined ? undefined : findCounterpartFinding(finding, forecast);
	return (
		counterpart !== undefined && counterpart.cause !== finding.cause && finding.unanswered !== true
	);
}

const listFindingsToRepair = (judgement: Judgement): readonly Finding[] =>
	[
		...listOpenFindings(judgement),
		...acceptedIn(judgement),
		...judgement.findings.filter(({id}) => id in REPAIRED_NOTES),
	].filter(finding => wantsRepair(finding, judgement));

function withFix(finding: Finding, {search, repaired, planned, alternative}: Fix): Finding {
	const drawbackOf = (
		after: Variant,
		{leavesRisk}: Finding,
		before = search.base,
	): Pick<Finding, 'drawback'> => {
		const drawback = describeRepairDrawback({before, after}, leavesRisk === true);
		return drawback === null ? {} : {drawback};
	};
	const withMainRepair = withRepair(finding, repaired);
	const other = alternative && withRepair(finding, alternative);
	const {repairByFailure} = findChangesByFailure(search, finding, repaired);
	const isPlanned = planned.length === repaired.proposals.length;
	const {drawback} = isPlanned
		? {}
		: drawbackOf(repaired, withMainRepair, withChanges(search, planned));
	const drawbackOfOnly = (ids: readonly string[]): string | null => {
		const changes = repaired.proposals.filter(({id}) => ids.includes(id));
		return drawbackOf(withChanges(search, changes) ?? repaired, withMainRepair).drawback ?? null;
	};
	return {
		...withMainRepair,
		...(repairByFailure && {repairByFailure}),
		...(drawback !== undefined && {drawback}),
		...(drawback !== undefined &&
			repairByFailure && {drawbackByFailure: mapValues(repairByFailure, drawbackOfOnly)}),
		...(other && {
			alternative: {
				remedy: other.remedy,
				toBuy: other.toBuy ?? [],
				...drawbackOf(alternative, other),
			},
		}),
	};
}

function withRepair(
	finding: Finding,
	{proposals, judgement}: Variant,
): Finding & {readonly remedy: string} {
	const [rest] = isFatal(finding) ? [] : listRemainingFindings(finding, judgement);
	const caveats = rest === undefined ? [] : [riskLeftText(rest.text)];
	const total = sumPurchases(proposals.map(({purchase}) => purchase));
	const {lines = 0} = total;
	// Lines cost more than the rest together, and no title counts them.
	const needs = lines === 0 ? [] : [`This needs ${counted(lines, 'new line')} between the sites.`];
	return {
		...finding,
		remedy: [...proposals.map(({title}) => title), ...needs, ...caveats].join(' '),
		repair: proposals.map(({id}) => id),
		toBuy: shoppingList(total),
		steps: proposals.map(({title, purchase}) => withPurchase(title, shoppingList(purchase))),
		...(rest !== undefined && {leavesRisk: true, riskLeft: rest.text}),
	};
}

/** A finding without a proven repair keeps its own words, or gets those of its check, or the general advice for its cause. */
function withAdvice(finding: Finding, network: Network, judgement: Judgement): Finding {
	const {id, remedy, unanswered} = finding;
	const rows = rowsOfFinding(finding, judgement);
	if (unanswered === true && remedy !== null) {
		return finding;
	}
	const check = IMPACT_TABLE_CHECKS.has(id) ? undefined : findById(judgement.checks, id);
	if (needsManualStep(finding, judgement)) {
		const {text, danger} = describeManualTakeover(network, rows);
		return {...finding, remedy: markAsUntried(`${text} ${danger}`)};
	}
	const advice =
		remedy ??
		(check && ownAdvice(check)) ??
		(rows.length > 0 ? generalAdvice(network, causeOf(finding, rows), rows) : null);
	return advice === null ? finding : {...finding, remedy: markAsUntried(advice)};
}

/** Returns the cause of a finding or of its worst row. A finding about guests without HA has it only in its id, `failures:STATE:CAUSE`. */
const causeOf = ({id, state, cause}: Finding, [worst]: readonly Row[]): RootCause | undefined =>
	cause ?? worst?.cause ?? ROOT_CAUSES.find(candidate => id === `failures:${state}:${candidate}`);

/** Returns the check's remedy without the way to accept the risk, which a finding has in a separate field. */
const ownAdvice = ({remedy, advice = remedy}: CheckResult): string | null => advice;

const IMPACT_TABLE_CHECKS = new Set<string>(CHECKS.filter(readsTable).map(({id}) => id));

/**
 * Gives a failed check the remedies of its findings. That applies if they are accepted or wait for a split, or if the check reads the impact table, is a
 * repairable finding itself, or passes after the steps.
 */
function withRemediesOfFindings(
	check: CheckResult,
	findings: readonly Finding[],
	plan: RepairPlan | null,
): CheckResult {
	const checkFindings = findings.filter(({checks}) => checks.includes(check.id));
	const isAccepted =
		checkFindings.length > 0 && checkFindings.every(({state}) => state === 'accepted');
	const isOwnFinding = checkHasRepairs(check.id) && hasId(checkFindings, check.id);
	const waits = checkFindings.some(({waitsFor}) => waitsFor !== undefined);
	const passesAfterSteps =
		checkFindings.some(({repair}) => repair !== undefined) &&
		plan !== null &&
		findCheckWith(plan.final.judgement, check.id, 'pass') !== undefined;
	const takesFindingsRemedy =
		isAccepted || waits || IMPACT_TABLE_CHECKS.has(check.id) || isOwnFinding || passesAfterSteps;
	if (check.status !== 'fail' || !takesFindingsRemedy) {
		return check;
	}
	const repairs = checkFindings.flatMap(({remedy}) => remedy ?? []);
	return {...check, remedy: remedyText({repairs, acceptance: check.acceptance ?? null})};
}
