/** Lists what speaks for one design against the other. Both sides get the same questions, so the order of the two never changes the outcome. */
import {difference, sortBy, uniqBy, isSubset} from 'es-toolkit/array';
import {intersects} from '../../core/lists.ts';
import {hasId} from '../../core/named-items.ts';
import {DATA_SAFETY_RULES} from '../../judge/compare/data-safety.ts';
import {stableJson} from '../../core/stable-json.ts';
import {formatDurationMs} from '../../core/units.ts';
import {nameCulprit} from '../../judge/scoring/answers/statements/culprit.ts';
import {
	type Finding,
	isOfCheck,
	rowsOfFinding,
	isFatal,
	isBlocker,
} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {coveringFailureId} from '../../model/network/failure-ids.ts';
import {takesGuests} from '../../outcome/rows.ts';
import {FORMS} from '../../outcome/words/forms.ts';
import type {ReportInput} from '../report.types.ts';
import {kindText} from '../sheet/part-names.ts';
import {comparedDowntime, shownDowntime} from '../summary/downtime.ts';
import {describeRisk, describeWorstFailure} from '../summary/risk-words.ts';
import {describeMerit} from './change-text.ts';
import type {ComparedPair, Comparison, FigureComparison, Side} from './comparison.types.ts';
import {
	avoidedFindings,
	EVER_PRESENT,
	haveOneLimit,
	listDrawbacks,
	otherSide,
} from './differing-findings.ts';
import {failureKindsOf} from './failure-kinds.ts';
import {describeMilder, isClearlyLess} from './milder-failure.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {partName, withoutRedundantDaemons} from '../../outcome/words/failure-names.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {needsRepair, staysDown} from '../../outcome/severity.ts';
import type {DesignChange} from '../../judge/compare/changes.ts';

/**
 * The weights of an advantage, the gravest first. The other design has a `flaw` that blocks or puts data at risk, or risks an `outage` or slow round trips, and
 * somebody has to decide on that. `tolerated` is harm that its goal allows, such as data lost in a failover. A pipeline would reject it for something
 * `lesser`. Or it only lacks `speed`.
 */
export const WEIGHTS = ['flaw', 'outage', 'tolerated', 'lesser', 'speed'] as const;

export type Weight = (typeof WEIGHTS)[number];

/** `harm` is a clause on what happens with the other design. `merit` is worded to follow this design's name. */
export type Advantage = {readonly weight: Weight} & (
	| {readonly harm: string}
	| {readonly merit: string}
);

export const isMinor = ({weight}: {readonly weight: Weight}): boolean =>
	weight === 'lesser' || weight === 'speed';

/** Failure rates are rough, so a difference in yearly downtime counts only if one is twice the other, and longer by this many minutes. */
const DOWNTIME_MINUTES_MIN = 30;

/** Lists a design's advantages, the gravest first. */
export function advantagesOf(compared: ComparedPair, side: 0 | 1): readonly Advantage[] {
	const {comparison, unaccepted: pair} = compared;
	const {figures, knowsUsers} = comparison;
	const other = otherSide(side);
	const avoided = avoidedFindings(compared, side);
	const drawbacks = listDrawbacks(compared, other);
	// The failures on the users' path count only if both designs have one, or neither has.
	const haveSameScope = knowsUsers[0] === knowsUsers[1];
	const ofFailures: readonly Advantage[] = [
		...withoutEchoes(avoided, pair[other].result).map(finding => ({
			weight: weighFinding(finding, pair[other].result),
			harm: describeRisk(finding, pair[other].result),
		})),
		...figures.flatMap(figure => dataAdvantage(figure, side)),
		...quorumAdvantage(pair, side, avoided),
		...(haveSameScope ? survivalAdvantage(pair, side, avoided) : []),
	];
	const protections = drawbacks
		.filter(change => change.kind === 'protection')
		.filter(({status}) => status === 'fail');
	// Another kind of storage loses on both rules for data, and usually has a risk or a loss of data that says so already.
	const repeated = protections
		.filter(({protection}) => protection in DATA_SAFETY_RULES)
		.slice(ofFailures.some(({weight}) => weight !== 'lesser') ? 0 : 1);
	const ofSafety: readonly Advantage[] = [
		...ofFailures,
		...targetAdvantage(comparison, side, avoided),
		...difference(protections, repeated).map(({merit}) => ({weight: 'tolerated' as const, merit})),
		...(haveSameScope ? downtimeAdvantage(pair, side) : []),
	];
	const isLevel = ofSafety.length === 0 && haveSameScope && haveSameRequirements(compared);
	const all = [
		...ofSafety,
		...(isLevel ? smallerMerit(drawbacks, [pair[side], pair[other]]) : []),
		...sortBy(figures, [({ms}) => -Math.max(ms[0] ?? 0, ms[1] ?? 0)]).flatMap(figure =>
			speedAdvantage(figure, side),
		),
	];
	return sortBy(
		uniqBy(all, one => JSON.stringify(one)),
		[({weight}) => WEIGHTS.indexOf(weight)],
	);
}

/** A daemon's crash or a cold start says nothing new beside the loss of its server. */
function withoutEchoes(findings: readonly Finding[], result: Result): readonly Finding[] {
	const rows = withoutRedundantDaemons(findings.flatMap(finding => rowsOfFinding(finding, result)));
	const isEcho = (row: Row): boolean =>
		!rows.includes(row) || (row.class === 'cold-start' && hasId(rows, coveringFailureId(row.id)));
	return findings.filter(
		finding =>
			isOfCheck(finding) ||
			finding.failures.length === 0 ||
			!rowsOfFinding(finding, result).every(isEcho),
	);
}

/** An open question weighs as much as the flaw that it may hide, short of one that blocks. */
function weighFinding(finding: Finding, result: Result): Weight {
	if (isFatal(finding) || (finding.harm === 'data' && finding.unanswered !== true)) {
		return 'flaw';
	}
	const rows = isOfCheck(finding) ? [] : rowsOfFinding(finding, result);
	const isOutage = rows.some(row => takesGuests(row) || losesQuorum(row));
	const isOfRing = intersects(finding.questions, ['latency', 'quorum']);
	return isOutage || isOfRing || isBlocker(finding) || finding.harm === 'every-guest'
		? 'outage'
		: 'lesser';
}

/** If nothing more important speaks for a design, names one other point in which the other design would be a regression. Checks are the last choice. */
const smallerMerit = (
	drawbacks: readonly DesignChange[],
	designs: Side<ReportInput>,
): readonly Advantage[] =>
	drawbacks
		.filter(change => change.kind !== 'finding' && change.kind !== 'verdict')
		.filter(change => change.kind !== 'failure' || change.old !== undefined)
		// A design that is not asked a question does no better than one that has no answer yet.
		.filter(
			change =>
				change.kind !== 'check' || change.status === 'fail' || change.old?.status === 'pass',
		)
		.toSorted((a, b) => Number(a.kind === 'check') - Number(b.kind === 'check'))
		.slice(0, 1)
		.map(change => ({
			weight: 'lesser',
			merit:
				change.kind === 'failure' || change.kind === 'silent'
					? describeMilderKind(change, designs)
					: describeMerit(change),
		}));

/** A change is that of one part, which is often one of several like ones. So the merit is that of its whole kind. */
function describeMilderKind(
	{kind, row, old}: DesignChange<'failure' | 'silent'>,
	[own, other]: Side<ReportInput>,
): string {
	const part = kindText(row, other.network);
	if (kind === 'silent') {
		const merit = old === undefined ? 'loses less' : describeMilder([old], [row]);
		return `${merit} if ${part} fails with its links up`;
	}
	const ofKind = ({result}: ReportInput) =>
		result.consequences.filter(candidate => partName(candidate) === partName(row));
	return `${describeMilder(ofKind(own), ofKind(other))} if ${part} fails`;
}

/** Whether both designs have the same requirements. One that is asked less has fewer findings without being safer. */
function haveSameRequirements({comparison, unaccepted}: ComparedPair): boolean {
	const [first, second] = unaccepted.map(({network, result}) =>
		stableJson([network.requirements.survival, result.engine.evidence]),
	);
	return haveOneLimit(comparison) && first === second;
}

/** Covers a miss of 2 ms that is no finding, because the owner has set a limit. */
function targetAdvantage(
	{latency}: Comparison,
	side: 0 | 1,
	avoided: readonly Finding[],
): readonly Advantage[] {
	const [own, other] = [latency[side]?.belowTarget, latency[otherSide(side)]?.belowTarget];
	const isTold = avoided.some(({questions}) => questions.includes('latency'));
	return other === 'no' && (own === 'yes' || own === 'probably') && !isTold
		? [{weight: 'tolerated', harm: `round trips can exceed ${TARGET_RTT_MS} ms`}]
		: [];
}

/** A failure that harms guests in both designs is a finding of both, but it is milder in the one that keeps quorum. */
function quorumAdvantage(
	pair: Side<ReportInput>,
	side: 0 | 1,
	avoided: readonly Finding[],
): readonly Advantage[] {
	const {consequences} = pair[otherSide(side)].result;
	const reported = new Set(avoided.flatMap(({failures}) => failures));
	const milder = pair[side].result.consequences.filter(
		row => staysDown(row) && !losesQuorum(row) && !reported.has(row.id),
	);
	const [worse, ...others] = consequences.filter(row => losesQuorum(row) && hasId(milder, row.id));
	const when = worse && FORMS.culprit(nameCulprit([worse, ...others], consequences));
	return when === undefined
		? []
		: [{weight: 'tolerated', harm: `the cluster loses quorum ${when}`}];
}

/** Guests have to run on some machine, so a design that has no such part has another in its place. */
const HOSTS: ReadonlySet<string> = new Set(['node', 'server']);

/** An outage that no avoided finding reports, such as one that the purpose allows, counts too: if this design survives it, or has no such part. */
function survivalAdvantage(
	pair: Side<ReportInput>,
	side: 0 | 1,
	avoided: readonly Finding[],
): readonly Advantage[] {
	const other = otherSide(side);
	const reported = new Set(avoided.flatMap(({failures}) => failures));
	const judged = new Set(pair[side].result.consequences.map(partName));
	const isLacking = (row: Row): boolean =>
		judged.size > 0 && [EVER_PRESENT, HOSTS, judged].every(parts => !parts.has(partName(row)));
	const outages = failureKindsOf(pair).flatMap(({outcomes}) => {
		const {tone = 'pass', rows = []} = outcomes[other] ?? {};
		const isOutage = ['fail', 'risk', 'accepted'].includes(tone) && rows.some(needsRepair);
		const isAvoided =
			outcomes[side]?.tone === 'pass' || (tone === 'accepted' && rows.every(isLacking));
		return isOutage && isAvoided && !rows.some(({id}) => reported.has(id)) ? rows : [];
	});
	const harm = describeWorstFailure(outages, pair[other].result);
	return harm === null ? [] : [{weight: 'tolerated', harm}];
}

/** Compares the yearly downtimes, if both count the same failures. */
function downtimeAdvantage([first, second]: Side<ReportInput>, side: 0 | 1): readonly Advantage[] {
	const downtime = [shownDowntime(first.result), shownDowntime(second.result)] as const;
	const {minutes, texts, isWithoutRoom} = comparedDowntime(downtime);
	const other = otherSide(side);
	if (minutes === null) {
		return [];
	}
	const unrated = downtime[side]?.unrated ?? [];
	const isLess =
		minutes[other] >= Math.max(2 * minutes[side], minutes[side] + DOWNTIME_MINUTES_MIN);
	const what = `the forecast downtime${isWithoutRoom ? ', apart from outages of the whole site,' : ''}`;
	return isLess && isSubset(downtime[other]?.unrated ?? [], unrated)
		? [{weight: 'tolerated', harm: `${what} is ${texts[other]} a year instead of ${texts[side]}`}]
		: [];
}

/** The figures of both designs, if this one's is clearly the lower. A difference below a millisecond does not matter to a buyer. */
function lowerFigure({ms}: FigureComparison, side: 0 | 1) {
	const [own, other] = [ms[side], ms[otherSide(side)]];
	return own === null || other === null || !isClearlyLess(own, other) || other < 1
		? null
		: {isNone: own === 0, own: formatDurationMs(own), other: formatDurationMs(other)};
}

function dataAdvantage(figure: FigureComparison, side: 0 | 1): readonly Advantage[] {
	const lower = figure.kind === 'data-lost' ? lowerFigure(figure, side) : null;
	const instead = lower?.isNone === false ? ` instead of ${lower.own}` : '';
	return lower === null
		? []
		: [{weight: 'tolerated', harm: `a failover can lose ${lower.other} of data${instead}`}];
}

/** A pause differs too much between two runs of one design to speak for either. */
function speedAdvantage(figure: FigureComparison, side: 0 | 1): readonly Advantage[] {
	const {kind, subject} = figure;
	const lower = kind === 'transfer' || kind === 'round-trip' ? lowerFigure(figure, side) : null;
	const about = kind === 'round-trip' ? 'typically' : 'at least';
	return lower === null
		? []
		: [{weight: 'speed', harm: `${subject} is ${about} ${lower.other} instead of ${lower.own}`}];
}
