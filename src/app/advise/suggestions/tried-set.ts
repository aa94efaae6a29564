/**
 * Describes a candidate, which is a set of changes with its judgement, as `advise` reports it. `base` is the unchanged design. A candidate's `text` is
 * the design text that was simulated, so `text === null` means that only the forecast has judged it.
 */
import {formatCommand} from '../../../core/design-commands.ts';
import {maxOf} from '../../../core/lists.ts';
import {listPurchases} from '../../../judge/advice/_proposal.ts';
import {shoppingList, sumPurchases} from '../../../judge/advice/_purchase.ts';
import {whyNoRepair} from '../../../judge/advice/index.ts';
import {slowPathAdvice} from '../../../judge/checks/latency/_speed-advice.ts';
import {gistOf, isOfCheck, missesTwoMs} from '../../../judge/scoring/findings/read.ts';
import {shownRemedy} from '../../../judge/scoring/findings/untried.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {hardwareOf} from '../../../report/summary/hardware.ts';
import {countedRisks} from '../../../report/summary/risks.ts';
import {type TradeOff, tradeOffOf} from '../../../report/summary/trade-off.ts';
import type {RiskLeft, TriedSet, Unrepaired} from '../advice.types.ts';
import {findRepairHarm, describeRepairHarm} from '../effects/harm.ts';
import {findLostFailover} from '../effects/lost-failover.ts';
import {isVariantReady} from '../proofs/proofs.ts';
import type {Candidate} from './prove-repairs.ts';
import {listStillLost, describeStillLost} from '../effects/still-lost.ts';
import {awayTimes, downtimeBy, listRatedOutages} from '../../../judge/impact/yearly-downtime.ts';
import {recoversByItself, staysDown} from '../../../outcome/severity.ts';
import {isCheckId} from '../../../judge/checks/index.ts';
import {joinSentences} from '../../../judge/checks/_sentences.ts';
import {compareDowntime} from '../search/benefit.ts';
import {findById} from '../../../core/named-items.ts';

export function describeTriedSet(candidate: Candidate, base: Candidate): TriedSet {
	const {proposals, judgement, text} = candidate;
	const isOpen = (status: string | undefined): boolean => status === 'fail' || status === 'unknown';
	const listChangedChecks = (
		isWanted: (before: string | undefined, after: string) => boolean,
	): readonly string[] =>
		judgement.checks
			.filter(({id, status}) => isWanted(statusIn(base.judgement, id), status))
			.map(({id}) => id);
	return {
		changes: proposals.map(({id, title, costs, monthlyEur, weakens}) => ({
			id,
			title,
			costs,
			monthlyEur,
			weakens,
		})),
		verdict: judgement.verdict,
		...(missesTwoMs(judgement) && {missesTwoMs: true}),
		// The score that is shown is capped while latency or quorum is in doubt. The search compares the uncapped `judgement.score`.
		score: judgement.score,
		evidence: text === null ? 'static' : 'simulated',
		turns: isVariantReady(candidate) && !isVariantReady(base),
		// A forecast leaves the checks that need a run `unknown`, so that status counts as open only on a side that was simulated.
		mends: listChangedChecks(
			(before, after) =>
				after === 'pass' && (base.text === null ? before === 'fail' : isOpen(before)),
		),
		breaks: listChangedChecks((before, after) =>
			text === null ? after === 'fail' && before !== 'fail' : isOpen(after) && before === 'pass',
		),
		monthlyEur: proposals.reduce<number | null>(
			(sum, {monthlyEur}) => (sum === null || monthlyEur === null ? null : sum + monthlyEur),
			0,
		),
		tradeOff: repairTradeOff(candidate, base),
		...(text !== null && provenDrawbacks(candidate, base)),
		...listPurchases(proposals),
	};
}

function provenDrawbacks(candidate: Candidate, base: Candidate) {
	const {judgement} = candidate;
	const downtimeReason = whyDowntimeRises(base, candidate);
	const lost = findLostFailover(base.judgement, judgement);
	const left = describeStillLost(listStillLost(base.judgement, judgement), judgement);
	const harm = describeRepairHarm(
		findRepairHarm(base.judgement, judgement, lost?.rows ?? []),
		judgement,
	);
	return {
		...(downtimeReason !== undefined && {downtimeReason}),
		...(lost !== null && {lostFailover: lost.text}),
		...(left !== null && {stillLost: left}),
		...(harm !== null && {harm}),
	};
}

function repairTradeOff(candidate: Candidate, base: Candidate): TradeOff {
	const found = tradeOffOf(tradeOffSideOf(base), tradeOffSideOf(candidate));
	const purchase = sumPurchases(candidate.proposals.map(proposal => proposal.purchase));
	// `unpriced` counts the parts of unknown price. The hardware list lacks sites, and a purchase that changes no price counts as at least one.
	const unlisted = purchase.sites ?? 0;
	const isUncounted =
		found.price.length === 0 && found.monthlyEur === 0 && shoppingList(purchase).length > 0;
	return {...found, unpriced: Math.max(found.unpriced + unlisted, Number(isUncounted))};
}

const tradeOffSideOf = ({design, judgement: {yearlyDowntime, verdict}}: Candidate) => ({
	hardware: hardwareOf(design.network),
	yearlyDowntime,
	verdict,
});

const statusIn = ({checks}: Judgement, id: string): string | undefined =>
	findById(checks, id)?.status;

/** Returns the risks that remain, each with how to accept or answer it (`settlement`). A design that is not ready gets none, as its blockers come first. */
export function risksLeftIn(candidate: Candidate): readonly RiskLeft[] {
	const {judgement} = candidate;
	return (isVariantReady(candidate) ? countedRisks(judgement) : []).map(finding => {
		const {id, text, acceptance, unanswered, remedy} = finding;
		const answer = unanswered === true && remedy !== null ? shownRemedy(remedy) : null;
		return {
			id,
			text: isOfCheck(finding) ? gistOf(finding, judgement) : text,
			settlement:
				acceptance ??
				answer ??
				`It cannot be accepted. \`${formatCommand('prove', candidate.design.network)} --verbose\` says what helps.`,
		};
	});
}

/** Describes the blocking checks that still fail, or if none does, those without an answer. `tried` are sets that were made from this one. */
export function listUnrepaired(
	{design, judgement, problems}: Candidate,
	tried: readonly Candidate[] = [],
): readonly Unrepaired[] {
	const status = judgement.verdict === 'not-ready' ? 'fail' : 'unknown';
	return judgement.checks
		.filter(check => check.gate && check.status === status)
		.map(({id, reason, remedy}) => {
			const knownWhy = [
				...[id].filter(isCheckId),
				...problems.filter(({check}) => check === id).map(({cause}) => cause),
			]
				.map(whyNoRepair)
				.find(Boolean);
			const defaultWhy =
				status === 'fail'
					? 'None of Ringproof’s repairs for this fits the design.'
					: 'The check has no answer, so there is nothing to repair.';
			const pathAdvice =
				id === 'ring-latency' && status === 'fail' ? slowPathAdvice(design.network) : null;
			return {
				check: id,
				reason,
				why: pathAdvice ?? describeShortfall(tried, {id, reason}) ?? knownWhy ?? defaultWhy,
				remedy,
			};
		});
}

/** Describes the first simulated set that removes this reason, but fails the same gate for another one. */
function describeShortfall(
	tried: readonly Candidate[],
	gate: {readonly id: string; readonly reason: string},
): string | undefined {
	for (const {proposals, judgement} of tried.filter(({text}) => text !== null)) {
		const after = findById(judgement.checks, gate.id);
		if (after?.status === 'fail' && after.reason !== gate.reason) {
			const titles = proposals.map(({title}) => title).join(' ');
			return `${titles} This was simulated, and is not enough: ${after.reason}`;
		}
	}
	return undefined;
}

/** Explains a rise in yearly downtime by the failure whose cost has grown most. Returns `undefined` unless the figure that is shown has risen. */
function whyDowntimeRises(before: Candidate, after: Candidate): string | undefined {
	const {texts, minutes} = compareDowntime(before, after);
	if (minutes === null || minutes[1] <= minutes[0] || texts[0] === texts[1]) {
		return undefined;
	}
	const [earlier, now] = [listDowntimeCosts(before), listDowntimeCosts(after)];
	const growthOf = (id: string): number => worstMinutesOf(now, id) - worstMinutesOf(earlier, id);
	const [worst] = after.judgement.consequences
		.map(row => ({row, growth: growthOf(row.id)}))
		.filter(({growth}) => growth > 0)
		.toSorted((a, b) => b.growth - a.growth);
	if (worst === undefined) {
		return undefined;
	}
	const {id, title, reason} = worst.row;
	const old = findById(before.judgement.consequences, id);
	return joinSentences(
		`The downtime rises mainly because the loss of ${title} now has a worse impact${reason === null ? '' : `: ${reason}`}.`,
		old &&
			recoversByItself(old) &&
			staysDown(worst.row) &&
			'Without this change, the guests come back by themselves.',
	);
}

/** The downtime in minutes a year, with one entry for each guest and each failure that affects it. */
function listDowntimeCosts({design: {network}, judgement}: Candidate) {
	const outages = listRatedOutages(network, judgement.consequences);
	return [...awayTimes(network, outages).values()].flatMap(
		guestOutages => downtimeBy(guestOutages).causes,
	);
}

const worstMinutesOf = (costs: ReturnType<typeof listDowntimeCosts>, id: string): number =>
	maxOf(
		costs.filter(({failure}) => failure.id === id).map(({minutes}) => minutes),
		0,
	);
