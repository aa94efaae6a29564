/** A result's next steps, in the words that the terminal, page 1, Markdown and the studio share. */
import {asName, oneOrMany} from '../../core/text.ts';
import {hasCheck} from '../../model/network/check-ids.ts';
import {
	type Finding,
	isOpenFinding,
	mainText,
	listOpenFindings,
	foundNoFlaw,
	withDrawback,
	isGap,
	listBlockers,
} from '../../judge/scoring/findings/read.ts';
import {type NextStep, NOT_SIMULATED} from '../../judge/scoring/next-steps.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {formatGiB} from '../../model/workload/capacity.ts';
import type {Tone} from './answer.types.ts';
import {findingTone} from './findings.ts';
import {describeLimits, describeOutagesLeft} from './limits.ts';
import {describePurchase} from './step-purchase.ts';
import {countedRisks, isReportedAbove, listUnreportedRisks, riskText} from './risks.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import {hasUnknownAnswer} from '../../judge/scoring/answers/state-and-mark.ts';
import {failuresText, partsText} from '../../outcome/words/failure-names.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isSilentOutage} from '../../outcome/weights.ts';

export type ShownStep = {
	readonly number: number;
	/** The instruction, which ends in `Free.` if it is. */
	readonly text: string;
	readonly purchase: string | null;
	/** What happens without the step, unless an answer, the table or an earlier step says it, and the other risks that it removes. */
	readonly why: string | null;
	/** The mark of `why`, where that is the only place of a risk that the verdict counts. */
	readonly tone?: Tone | undefined;
	readonly drawback: string | null;
};

type AfterSteps = NonNullable<Result['afterNeededSteps']>;

export type ShownSteps = {
	/** The risks that neither the table, an answer nor a step reports. */
	readonly otherRisks: readonly {readonly tone: Tone; readonly text: string}[];
	readonly needed: readonly ShownStep[];
	/** The blockers that have no step, what the design is after the needed steps, and what can be done without them. */
	readonly outcome: readonly string[];
	readonly recommended: readonly ShownStep[];
	/** Says that nothing more has to be bought, how much memory the failures leave, and what a witness would add. */
	readonly closing: readonly string[];
	/** Points to a free remedy for a part that fails with its links up. */
	readonly freeRemedy: string | null;
	/** An unsupported release, and what was not judged. */
	readonly limits: readonly string[];
};

export function shownSteps(result: Result): ShownSteps {
	const steps = result.nextSteps;
	const covered = new Set(steps.flatMap(({findings}) => findings));
	const withoutStep = listOpenFindings(result).filter(
		({id, waitsFor}) => !covered.has(id) && waitsFor === undefined,
	);
	const blockersLeft = withoutStep.filter(({state}) => state === 'blocks');
	const unreported = listUnreportedRisks(result);
	const removerOf = ({id}: Finding) => steps.find(({removes = []}) => removes.includes(id));
	const shown = steps.map(step =>
		shownStep(
			result,
			step,
			unreported.filter(risk => removerOf(risk) === step),
		),
	);
	// Round trips that miss 2 ms, or may, can still call for other servers or lines.
	const isLatencyOpen = ['no', 'unknown'].includes(result.answers.latency?.state ?? '');
	const isSettled = !isLatencyOpen && !isBlocked(result);
	const purchaseNote =
		isSettled &&
		result.named !== true &&
		steps.every(({isFree}) => isFree) &&
		closingText(
			result,
			countedRisks(result).filter(risk => removerOf(risk) === undefined),
		);
	return {
		otherRisks: unreported
			.filter(risk => removerOf(risk) === undefined)
			.map(risk => ({
				tone: findingTone(risk),
				text: afterAskedQuestion(risk.id, steps, result) ?? riskText(risk, result),
			})),
		needed: shown.filter((_, index) => steps[index]?.need === 'needed'),
		outcome: [
			...(blockersLeft.length > 0
				? blockersLeft.map(
						finding => `Ringproof knows no repair for this: ${mainText(finding, result)}`,
					)
				: describeOutcome(result)),
			...steps.flatMap(({need, workaround}) => (need === 'needed' ? (workaround ?? []) : [])),
		],
		recommended: shown.filter((_, index) => steps[index]?.need === 'recommended'),
		closing: [
			[purchaseNote, memoryText(result)].filter(Boolean).join(' '),
			witnessText(result) ?? '',
		].filter(Boolean),
		freeRemedy: pointToFreeRemedy(result),
		limits: result.named === true ? [] : describeLimits(result),
	};
}

const isBlocked = (result: Result): boolean =>
	listOpenFindings(result).some(({state}) => state === 'blocks');

function memoryText(result: Result): string | null {
	const {memoryLeft: left, named} = result;
	return left === undefined || left.bytes < 0 || named === true || isBlocked(result)
		? null
		: `After the worst failure, ${asName(left.node)} has ${formatGiB(left.bytes)} of RAM left.`;
}

/** A third site is never a recommended step, but the owner of two sites with equal votes has to hear of it. */
function witnessText({findings, consequences, nextSteps}: Result): string | null {
	const isLeft = ({id, waitsFor, accepted}: Finding): boolean =>
		waitsFor === undefined &&
		accepted?.by !== 'design' &&
		!nextSteps.some(step => step.kind === 'repair' && step.findings.includes(id));
	const sites = consequences.filter(({id}) => isOfKind(id, 'site'));
	const isTied = (row: Row): boolean =>
		row.cause === 'votes' &&
		losesQuorum(row) &&
		findings.some(
			finding => finding.cause === 'votes' && finding.failures.includes(row.id) && isLeft(finding),
		);
	// For sites that are too far apart, the advice is to split the cluster instead.
	const isTooSlow = findings.some(
		finding =>
			finding.id === 'ring-latency' && isOpenFinding(finding) && finding.unanswered !== true,
	);
	return !isTooSlow && sites.length === 2 && sites.every(isTied)
		? 'To keep quorum when a site fails, you would need a witness (QDevice) at a third site.'
		: null;
}

/** Names the tried remedy for parts that fail with their links up. It is no step, since no requirement asks for it. */
export function silentRemedyText(result: Result): string | null {
	const {silentRemedy: remedy} = result;
	const mended = listMendedRows(result);
	if (remedy === undefined || mended.length === 0) {
		return null;
	}
	const price = remedy.toBuy.length === 0 ? 'Free.' : `To buy: ${describePurchase(remedy)}.`;
	return withDrawback(`Optional, against ${nameSilentPart(mended)}: ${remedy.text} ${price}`, {
		drawback: remedy.drawback ?? undefined,
	});
}

/** The first screen points to that remedy only if it is free, and keeps quorum or all guests. */
function pointToFreeRemedy(result: Result): string | null {
	const mended = listMendedRows(result).filter(row => isSilentOutage(row, result.users.guests));
	return mended.length > 0 && result.silentRemedy?.toBuy.length === 0
		? `A free change helps against ${nameSilentPart(mended)}. The details have it.`
		: null;
}

const listMendedRows = ({silentRemedy, silentFailures}: Result) =>
	silentFailures.filter(({id}) => silentRemedy?.failures.includes(id) === true);

const nameSilentPart = (rows: Result['silentFailures']): string =>
	rows.some(({silent}) => silent.way === 'hung-switch') ? 'a hung switch' : 'a silent cable';

/** A missing answer can still call for a purchase, and so can a risk that no step removes. */
function closingText(result: Result, risksLeft: readonly Finding[]): string | null {
	const isOpen = hasUnknownAnswer(result);
	const awaitsOnlyRun = foundNoFlaw(result) && !result.findings.some(isGap);
	return (isOpen && !awaitsOnlyRun) || risksLeft.length > 0
		? null
		: `${isOpen ? 'By the forecast, you' : 'You'} need to buy nothing more.`;
}

/** Several risks can open with the same question. Returns what follows it if one of the steps asks it already, and otherwise `null`. */
function afterAskedQuestion(
	id: string | null,
	steps: readonly NextStep[],
	{checks}: Result,
): string | null {
	const questionOf = (checkId: string | null) =>
		checks.find(check => check.id === checkId && check.gist === undefined)?.question;
	const {text, rest = ''} = questionOf(id) ?? {};
	const isAsked = steps.some(
		step =>
			step.kind === 'question' &&
			!asksForRoundTrip(step) &&
			questionOf(step.reasonOf)?.text === text,
	);
	return isAsked && rest !== '' ? rest : null;
}

function shownStep(result: Result, step: NextStep, alsoRemoved: readonly Finding[]): ShownStep {
	const {text, toBuy, isFree, drawback, workaround, kind} = step;
	const index = result.nextSteps.indexOf(step);
	const earlier = result.nextSteps.slice(0, index);
	const isKnown = isReasonKnown(result, step, earlier);
	const reasons = [
		isKnown ? recallReason(result, step, earlier) : reasonAfter(step, earlier, result),
		assumptionText(step),
		step.need === 'recommended' && workaround,
		alsoRemoved.length > 0 &&
			`Also removes ${oneOrMany(alsoRemoved, 'this risk', `${alsoRemoved.length} risks`)}:`,
		...alsoRemoved.map(
			risk => afterAskedQuestion(risk.id, earlier, result) ?? riskText(risk, result),
		),
	];
	return {
		number: index + 1,
		text: isFree && kind === 'repair' ? `${text} Free.` : text,
		purchase: toBuy.length === 0 ? null : `To buy: ${describePurchase(step)}.`,
		why: reasons.filter(Boolean).join(' ') || null,
		tone: markRisk(result, isKnown ? null : step.reasonOf, alsoRemoved),
		drawback,
	};
}

/** The mark of a counted risk that only this step tells of: its reason, or one that it removes on the way. */
function markRisk(
	result: Result,
	reason: string | null,
	[alsoRemoved]: readonly Finding[],
): Tone | undefined {
	const risk =
		countedRisks(result).find(
			finding => finding.id === reason && !isReportedAbove(finding, result),
		) ?? alsoRemoved;
	return risk && findingTone(risk);
}

/** A risk that an earlier step adds has already been named as that step's drawback. */
function reasonAfter(step: NextStep, earlier: readonly NextStep[], result: Result): string {
	const adder = earlier.findIndex(({newRisks = []}) => newRisks.some(id => id === step.laterRisk));
	if (adder !== -1) {
		return `This is for the risk that step ${adder + 1} adds.`;
	}
	// This reason is about the design after the earlier steps, and would pass for the outcome of this one.
	if (step.laterRisk !== undefined) {
		return `Before this step: ${step.why}`;
	}
	return (
		(step.kind === 'advice' ? null : afterAskedQuestion(step.reasonOf, earlier, result)) ?? step.why
	);
}

/** The assumption behind a blocker is quoted beneath the answers. */
export function assumptionText({need, assumption}: NextStep): string | null {
	if (assumption === undefined) {
		return null;
	}
	const request = 'This step rests on an assumption, so confirm that first';
	return need === 'needed' ? `${request}.` : `${request}: ${assumption}`;
}

function isReasonKnown(result: Result, step: NextStep, earlier: readonly NextStep[]): boolean {
	const finding = result.findings.find(({id}) => id === step.reasonOf);
	if (isExplainedByLatency(result, step)) {
		return true;
	}
	if (finding === undefined) {
		return earlier.at(-1)?.why === step.why;
	}
	// Without its reason, a step that the owner may leave out would show only its drawback.
	const isOnlyDrawback =
		step.need === 'recommended' && step.drawback !== null && finding.failures.length === 0;
	return (
		earlier.some(earlierStep => earlierStep.reasonOf === finding.id) ||
		(isReportedAbove(finding, result) && !isOnlyDrawback)
	);
}

/** The answer on latency says why a ping is needed. For a mere gap, `isReportedAbove` decides, since that answer may be about something worse. */
const isExplainedByLatency = ({answers}: Result, step: NextStep): boolean =>
	asksForRoundTrip(step) && answers.latency?.mark !== 'pass' && step.reasonOf !== 'gap:latency';

/** Whether a step asks for the figure that the answer on latency lacks. */
export const asksForRoundTrip = ({kind, findings}: NextStep): boolean =>
	kind === 'question' && (hasCheck(findings, 'ring-latency') || findings.includes('gap:latency'));

/**
 * What stands for a reason that has been told above. A purchase always says what it is for, and so does the repair of one of several blockers.
 * A drawback does not stand alone beneath a step that the owner may leave out.
 */
function recallReason(result: Result, step: NextStep, earlier: readonly NextStep[]): string | null {
	const {kind, toBuy, need, drawback} = step;
	const first = earlier.findIndex(({why}) => why === step.why);
	const inFull = first === -1 ? step.why : `It completes step ${first + 1}.`;
	const isOneOfSeveral = need === 'needed' && kind === 'repair' && listBlockers(result).length > 1;
	const reason =
		toBuy.length === 0 && !isOneOfSeveral ? null : (benefitText(result, step) ?? inFull);
	if (kind === 'advice') {
		return [NOT_SIMULATED, reason].filter(Boolean).join(' ');
	}
	return reason ?? (need === 'recommended' && drawback !== null ? benefitText(result, step) : null);
}

function benefitText(
	result: Result,
	{findings, reasonOf, helpsIf, stillLost = []}: NextStep,
): string | null {
	// A step for a check, such as that of latency, is not bought for a failure that it changes on the way.
	if (result.findings.some(({id, failures}) => id === reasonOf && failures.length === 0)) {
		return null;
	}
	const failures =
		helpsIf ??
		result.findings.flatMap(finding =>
			findings.includes(finding.id) ? finding.failures.slice(0, 1) : [],
		);
	const {consequences: all} = result;
	const rows = all.filter(({id}) => failures.includes(id) && !stillLost.includes(id));
	// A cold start only repeats the loss of its node, and a cable that of its switch. The table has them.
	const parts = rows.filter(row => row.class !== 'cold-start');
	const larger = parts.filter(({id}) => !isOfKind(id, 'cable', 'daemon'));
	const [first, ...others] = rows;
	if (parts.length > 0) {
		return `It helps if ${partsText(larger.length > 0 ? larger : parts, all)} fails.`;
	}
	return first === undefined ? null : `It helps in a ${failuresText([first, ...others], all)}.`;
}

/** What the design is after the needed steps, and what can still take most guests then, in one paragraph. */
function describeOutcome(result: Result): readonly string[] {
	const after = result.afterNeededSteps;
	if (after === undefined) {
		return [];
	}
	const outages = describeOutagesLeft(after.blocker === null ? after.outagesLeft : []);
	return [[outcomeOf(after, result), ...outages].join(' ')];
}

function outcomeOf(after: AfterSteps, {engine}: Result): string {
	if (after.isUncertain === true) {
		return `That may not be enough, so prove it again: ${after.blocker}`;
	}
	if (after.blocker !== null) {
		return `That is not enough: ${after.blocker}`;
	}
	if (after.evidence === 'simulated') {
		const risks = after.risks === 0 ? '' : ', with risks to decide';
		return `Then it is ready${twoMsClause(after) ?? risks}.`;
	}
	const caveat =
		engine.kind === 'static' ? '' : ' The steps were only forecast, so prove it again.';
	return `Then it has no fatal flaw by the forecast${twoMsClause(after) ?? ''}.${caveat}`;
}

function twoMsClause(after: AfterSteps): string | null {
	if (after.missesTwoMs === true) {
		return `, but misses ${TARGET_RTT_MS} ms`;
	}
	return after.isLatencyUnknown === true ? `, but latency may exceed ${TARGET_RTT_MS} ms` : null;
}
