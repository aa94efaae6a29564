/** Lists what speaks for one design against the other. Both sides get the same questions, so the order of the two never changes the outcome. */
import {stableJson} from '../../core/stable-json.ts';
import {counted, joined} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {losesQuorum, staysDown} from '../../judge/impact/index.ts';
import type {DesignChange} from '../../judge/scoring/changes/change.types.ts';
import {type Finding, isOfCheck} from '../../judge/scoring/findings/read.ts';
import type {ReportInput} from '../report.types.ts';
import {groupFindingsByRepair, describeFinding} from '../sheet/decisions.ts';
import {plainPartText} from '../sheet/part-names.ts';
import {comparedDowntime} from '../summary/downtime.ts';
import {describeMerit} from './change-text.ts';
import type {ComparedPair, Comparison, FigureComparison, Side} from './comparison.types.ts';
import {avoidedFindings, haveOneLimit, listDrawbacks, otherSide} from './differing-findings.ts';
import {failureKindsOf} from './failure-kinds.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

export type Advantage = {
	/**
	 * `severe`: it concerns outages or lost data. `scope`: the design describes more than the other, which makes it neither better
	 * nor worse. `target`: only this design stays below 2 ms. `safer`: a pipeline would reject the other for it. `minor`: it is faster.
	 */
	readonly weight: 'severe' | 'scope' | 'target' | 'safer' | 'minor';
	/** Worded to follow the design's name. */
	readonly text: string;
	/** Sentences in place of `text`, where there is room for them. */
	readonly details?: readonly string[];
	readonly isFigure?: true;
};

/** The smallest ratio that counts as a difference. The models cannot resolve smaller ones. */
const RATIO_MIN = 1.2;

/** Failure rates are rough, so a difference in yearly downtime is severe only if one is twice the other, and longer by this many minutes. */
const SEVERE_MINUTES = 30;

/** Lists a design's advantages by importance: flaws, data, risks, downtime, then speed. */
export function advantagesOf(compared: ComparedPair, side: 0 | 1): readonly Advantage[] {
	const {comparison, pair} = compared;
	const {figures, guests, knowsUsers} = comparison;
	const other = otherSide(side);
	const [guestCount, others] = [guests[side] ?? 0, guests[other] ?? Infinity];
	const avoided = avoidedFindings(compared, side);
	const ofFindings = (state: Finding['state']) =>
		findingAdvantage(
			avoided.filter(finding => finding.state === state),
			pair[other],
		);
	const isData = ({kind}: FigureComparison): boolean => kind === 'data-lost';
	const longest = ({ms}: FigureComparison): number => Math.max(ms[0] ?? 0, ms[1] ?? 0);
	// The failures on the users' path count only if both designs have one, or neither has.
	const haveSameScope = knowsUsers[0] === knowsUsers[1];
	const scope = [
		guestCount > others && `runs ${counted(guestCount, 'guest')} instead of ${others}`,
		!haveSameScope && knowsUsers[side] && 'says how users reach the guests',
	].filter(text => text !== false);
	const drawbacks = listDrawbacks(compared, other);
	const weighty = [
		...ofFindings('blocks'),
		...figures.filter(isData).flatMap(figure => figureAdvantage(figure, side)),
		...ofFindings('to-decide'),
		...quorumAdvantage(pair, side, avoided),
		...(haveSameScope
			? [...survivalAdvantage(pair, side), ...downtimeAdvantage(comparison, side)]
			: []),
		...targetAdvantage(comparison, side),
		...scope.map(text => ({weight: 'scope' as const, text})),
		...drawbacks
			.filter(change => change.kind === 'protection')
			.filter(({status}) => status === 'fail')
			.map(change => ({weight: 'severe' as const, text: describeMerit(change)})),
	];
	const hasOnlyMinor = weighty.every(({weight}) => weight === 'minor');
	return [
		...weighty,
		...(hasOnlyMinor && haveSameScope && haveSameRequirements(compared)
			? smallerMerit(drawbacks)
			: []),
		// A pause differs too much between two runs of one design to speak for either.
		...figures
			.filter(figure => !isData(figure) && figure.kind !== 'pause')
			.toSorted((a, b) => longest(b) - longest(a))
			.flatMap(figure => figureAdvantage(figure, side)),
	];
}

/** If nothing more important speaks for a design, names one other point in which the other design would be a regression. Checks are the last choice. */
const smallerMerit = (drawbacks: readonly DesignChange[]): readonly Advantage[] =>
	drawbacks
		.filter(
			change => change.kind !== 'finding' && change.kind !== 'answer' && change.kind !== 'verdict',
		)
		.filter(change => change.kind !== 'failure' || change.old !== undefined)
		.toSorted((a, b) => Number(a.kind === 'check') - Number(b.kind === 'check'))
		.slice(0, 1)
		.map(change => ({weight: 'safer', text: describeMerit(change)}));

/** Whether both designs have the same requirements. One that is asked less, or accepts more, has fewer findings without being safer. */
function haveSameRequirements({comparison, pair}: ComparedPair): boolean {
	const [first, second] = pair.map(({network, result}) =>
		stableJson([network.requirements.survival, result.engine.evidence]),
	);
	return haveOneLimit(comparison) && first === second;
}

function targetAdvantage({latency}: Comparison, side: 0 | 1): readonly Advantage[] {
	const [belowTarget, other] = [latency[side]?.belowTarget, latency[otherSide(side)]?.belowTarget];
	const text = `${belowTarget === 'yes' ? 'stays' : 'probably stays'} below ${TARGET_RTT_MS} ms`;
	return other === 'no' && (belowTarget === 'yes' || belowTarget === 'probably')
		? [{weight: 'target', text}]
		: [];
}

function findingAdvantage(findings: readonly Finding[], other: ReportInput): readonly Advantage[] {
	const known = findings.filter(({unanswered}) => unanswered !== true);
	const [first] = known.length > 0 ? known : findings;
	if (first === undefined) {
		return [];
	}
	const {length} = known.length > 0 ? known : findings;
	const worst = other.result.consequences.find(({id}) => id === first.failures[0]);
	const what =
		isOfCheck(first) || worst === undefined
			? `“${first.title}”`
			: `the loss of ${plainPartText(worst, other)}`;
	const which =
		length === 1 ? `${nounOf(first, 1)} (${what})` : `${nounOf(first, length)} (such as ${what})`;
	const details = groupFindingsByRepair(findings).map(
		([finding]) =>
			`Avoids ${nounOf(finding, 1)} of the other: ${describeFinding(finding, other.result)}`,
	);
	return [{weight: 'severe', text: `avoids ${which}`, details}];
}

function nounOf({state, unanswered}: Finding, count: number): string {
	const noun = unanswered === true ? 'open question' : state === 'blocks' ? 'flaw' : 'risk';
	return count === 1 ? `${unanswered === true ? 'an' : 'a'} ${noun}` : counted(count, noun);
}

/** A failure that harms guests in both designs is a finding of both, but it is milder in the one that keeps quorum. */
function quorumAdvantage(
	pair: Side<ReportInput>,
	side: 0 | 1,
	avoided: readonly Finding[],
): readonly Advantage[] {
	const other = pair[otherSide(side)];
	const reported = new Set(avoided.flatMap(({failures}) => failures));
	const milder = pair[side].result.consequences.filter(
		row => staysDown(row) && !losesQuorum(row) && !reported.has(row.id),
	);
	const worse = other.result.consequences.find(
		row => losesQuorum(row) && milder.some(({id}) => id === row.id),
	);
	return worse === undefined
		? []
		: [{weight: 'severe', text: `keeps quorum if ${plainPartText(worse, other)} fails`}];
}

/** An accepted risk is no finding, but a design that survives it is still the better one. */
function survivalAdvantage(pair: Side<ReportInput>, side: 0 | 1): readonly Advantage[] {
	const parts = failureKindsOf(pair)
		.filter(
			({outcomes}) =>
				outcomes[side]?.tone === 'pass' && outcomes[otherSide(side)]?.tone === 'accepted',
		)
		.map(({part}) => part);
	const text = `survives the loss of ${joined(parts, 'or')}`;
	const details = [`Survives the loss of ${joined(parts, 'or')}, which the other does not.`];
	return parts.length === 0 ? [] : [{weight: 'severe', text, details}];
}

const isClearlyLess = (value: number, other: number): boolean => other > RATIO_MIN * value;

/** Compares the yearly downtimes, if both count the same failures. */
function downtimeAdvantage({tradeOff}: Comparison, side: 0 | 1): readonly Advantage[] {
	const {downtime = [null, null]} = tradeOff ?? {};
	const {minutes, texts, isWithoutRoom} = comparedDowntime(downtime);
	const other = otherSide(side);
	if (minutes === null) {
		return [];
	}
	const [sideMinutes, others] = [minutes[side], minutes[other]];
	const unrated = new Set(downtime[other]?.unrated);
	const omitsNoMore = (downtime[side]?.unrated ?? []).every(part => unrated.has(part));
	if (!omitsNoMore || others - sideMinutes < 1 || !isClearlyLess(sideMinutes, others)) {
		return [];
	}
	const what = `the expected yearly downtime${isWithoutRoom ? ', apart from the room’s,' : ''}`;
	return [
		{
			weight:
				others >= Math.max(2 * sideMinutes, sideMinutes + SEVERE_MINUTES) ? 'severe' : 'minor',
			text: `cuts ${what} from ${texts[other]} to ${texts[side]}`,
			isFigure: true,
		},
	];
}

function figureAdvantage({kind, subject, ms}: FigureComparison, side: 0 | 1): readonly Advantage[] {
	const [sideMs, other] = [ms[side], ms[otherSide(side)]];
	// A difference between round trips below a millisecond does not matter to a buyer.
	if (sideMs === null || other === null || !isClearlyLess(sideMs, other) || other < 1) {
		return [];
	}
	const [from, to] = [formatDurationMs(other), formatDurationMs(sideMs)];
	if (kind !== 'data-lost') {
		const typically = kind === 'round-trip' ? 'typically ' : '';
		const text = `${typically}cuts ${subject} from ${from} to ${to}`;
		return [{weight: 'minor', text, isFigure: true}];
	}
	const text =
		sideMs === 0
			? `loses no data in a failover instead of up to ${from}`
			: `cuts ${subject} from ${from} to ${to}`;
	return [{weight: 'severe', text}];
}
