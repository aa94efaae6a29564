/** Lists what speaks for one design against the other. Both sides get the same questions, so the order of the two never changes the outcome. */
import {DATA_SAFETY_RULES} from '../../judge/compare/data-safety.ts';
import {stableJson} from '../../core/stable-json.ts';
import {capital, counted, joined, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {nameCulprit} from '../../judge/scoring/answers/statements/culprit.ts';
import {type Finding, isOfCheck, rowsOfFinding} from '../../judge/scoring/findings/read.ts';
import type {ReportInput} from '../report.types.ts';
import {groupFindingsByRepair, describeFinding} from '../sheet/decisions.ts';
import {kindText, plainPartText} from '../sheet/part-names.ts';
import {comparedDowntime} from '../summary/downtime.ts';
import {describeMerit} from './change-text.ts';
import type {ComparedPair, Comparison, FigureComparison, Side} from './comparison.types.ts';
import {
	avoidedFindings,
	EVER_PRESENT,
	haveOneLimit,
	isAccepted,
	listDrawbacks,
	otherSide,
} from './differing-findings.ts';
import {failureKindsOf} from './failure-kinds.ts';
import {describeMilder, isClearlyLess} from './milder-failure.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {needsRepair, staysDown} from '../../outcome/severity.ts';
import type {DesignChange} from '../../judge/compare/changes.ts';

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

/** Failure rates are rough, so a difference in yearly downtime is severe only if one is twice the other, and longer by this many minutes. */
const SEVERE_MINUTES = 30;

/** Lists a design's advantages by importance: flaws, data, risks, downtime, then speed. */
export function advantagesOf(compared: ComparedPair, side: 0 | 1): readonly Advantage[] {
	const {comparison, unaccepted: pair} = compared;
	const {figures, knowsUsers} = comparison;
	const other = otherSide(side);
	const avoided = avoidedFindings(compared, side);
	const ofFindings = (state: Finding['state']) =>
		findingAdvantage(
			compared,
			other,
			avoided.filter(finding => finding.state === state),
		);
	const isData = ({kind}: FigureComparison): boolean => kind === 'data-lost';
	const longest = ({ms}: FigureComparison): number => Math.max(ms[0] ?? 0, ms[1] ?? 0);
	// The failures on the users' path count only if both designs have one, or neither has.
	const haveSameScope = knowsUsers[0] === knowsUsers[1];
	const scope = !haveSameScope && knowsUsers[side] ? ['says how users reach the guests'] : [];
	const drawbacks = listDrawbacks(compared, other);
	const ofFailures: readonly Advantage[] = [
		...ofFindings('blocks'),
		...figures.filter(isData).flatMap(figure => figureAdvantage(figure, side)),
		...ofFindings('to-decide'),
	];
	const protections = drawbacks
		.filter(change => change.kind === 'protection')
		.filter(({status}) => status === 'fail');
	// Another kind of storage loses on both rules for data, and usually has a risk or a loss of data that says so already.
	const repeated = protections
		.filter(({protection}) => protection in DATA_SAFETY_RULES)
		.slice(ofFailures.some(({weight}) => weight === 'severe') ? 0 : 1);
	const weighty = [
		...ofFailures,
		...quorumAdvantage(pair, side, avoided),
		...(haveSameScope
			? [...survivalAdvantage(pair, side, avoided), ...downtimeAdvantage(comparison, side)]
			: []),
		...targetAdvantage(comparison, side),
		...scope.map(text => ({weight: 'scope' as const, text})),
		...protections
			.filter(change => !repeated.includes(change))
			.map(change => ({weight: 'severe' as const, text: describeMerit(change)})),
	];
	const hasOnlyMinor = weighty.every(({weight}) => weight === 'minor');
	return [
		...weighty,
		...(hasOnlyMinor && haveSameScope && haveSameRequirements(compared)
			? smallerMerit(drawbacks, [pair[side], pair[other]])
			: []),
		// A pause differs too much between two runs of one design to speak for either.
		...figures
			.filter(figure => !isData(figure) && figure.kind !== 'pause')
			.toSorted((a, b) => longest(b) - longest(a))
			.flatMap(figure => figureAdvantage(figure, side)),
	];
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
			weight: 'safer',
			text:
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

function targetAdvantage({latency}: Comparison, side: 0 | 1): readonly Advantage[] {
	const [belowTarget, other] = [latency[side]?.belowTarget, latency[otherSide(side)]?.belowTarget];
	const text = `${belowTarget === 'yes' ? 'stays' : 'probably stays'} below ${TARGET_RTT_MS} ms`;
	return other === 'no' && (belowTarget === 'yes' || belowTarget === 'probably')
		? [{weight: 'target', text}]
		: [];
}

/** `side` is that of the design which has these findings. */
function findingAdvantage(
	compared: ComparedPair,
	side: 0 | 1,
	findings: readonly Finding[],
): readonly Advantage[] {
	const design = compared.unaccepted[side];
	const known = findings.filter(({unanswered}) => unanswered !== true);
	const named = known.length > 0 ? known : findings;
	const [first] = named;
	if (first === undefined) {
		return [];
	}
	const lossOf = (finding: Finding): string | undefined => {
		const [row, ...others] = isOfCheck(finding) ? [] : rowsOfFinding(finding, design.result);
		return row && `the loss of ${nameParts([row, ...others], design)}`;
	};
	const nounFor = (group: readonly Finding[]): string =>
		nounOf(
			group,
			group.every(finding => isAccepted(compared, side, finding)),
		);
	const what = lossOf(first) ?? `“${first.title}”`;
	const details = groupFindingsByRepair(findings).map(([finding]) => {
		const loss = lossOf(finding);
		const words = loss === undefined ? describeFinding(finding, design.result) : `${loss}.`;
		return `Avoids ${nounFor([finding])} of the other: ${words}`;
	});
	const text = `avoids ${nounFor(named)} (${oneOrMany(named, '', 'such as ')}${what})`;
	return [{weight: 'severe', text, details}];
}

function nounOf(findings: readonly Finding[], areAccepted: boolean): string {
	const {state, unanswered} = findings[0] ?? {};
	const open = unanswered === true ? 'open question' : state === 'blocks' ? 'flaw' : 'risk';
	const noun = areAccepted ? 'accepted risk' : open;
	return findings.length === 1
		? `${/^[ao]/.test(noun) ? 'an' : 'a'} ${noun}`
		: counted(findings.length, noun);
}

/** Names all of these parts, so that none stands for its like. */
const nameParts = (rows: readonly [Row, ...Row[]], design: ReportInput): string =>
	rows.length === 1 || rows[0].class === 'cold-start'
		? plainPartText(rows[0], design)
		: nameCulprit(rows, design.result.consequences).name;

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
	const [worse, ...others] = other.result.consequences.filter(
		row => losesQuorum(row) && milder.some(({id}) => id === row.id),
	);
	return worse === undefined
		? []
		: [{weight: 'severe', text: `keeps quorum if ${nameParts([worse, ...others], other)} fails`}];
}

/** Guests have to run on some machine, so a design that has no such part has another in its place. */
const HOSTS: ReadonlySet<string> = new Set(['node', 'server']);

/** An outage that no avoided finding reports, such as one that the purpose allows, counts too: if this design survives it, or has no such part. */
function survivalAdvantage(
	pair: Side<ReportInput>,
	side: 0 | 1,
	avoided: readonly Finding[],
): readonly Advantage[] {
	const reported = new Set(avoided.flatMap(({failures}) => failures));
	const outages = failureKindsOf(pair).flatMap(({part, outcomes}) => {
		const {tone = 'pass', rows = []} = outcomes[otherSide(side)] ?? {};
		const isOutage = ['fail', 'risk', 'accepted'].includes(tone) && rows.some(needsRepair);
		return isOutage && !rows.some(({id}) => reported.has(id))
			? {part, tone, rows, own: outcomes[side]}
			: [];
	});
	const judged = new Set(pair[side].result.consequences.map(partName));
	const isLacking = (row: Row): boolean =>
		judged.size > 0 && [EVER_PRESENT, HOSTS, judged].every(parts => !parts.has(partName(row)));
	const claim = (verb: string, kinds: typeof outages, end: string): readonly Advantage[] => {
		const text = `${verb} the loss of ${joined(
			kinds.map(({part}) => part),
			'or',
		)}`;
		const details = [`${capital(text)}, ${end}.`];
		return kinds.length === 0 ? [] : [{weight: 'severe', text, details}];
	};
	return [
		...claim(
			'survives',
			outages.filter(({own}) => own?.tone === 'pass'),
			'which the other does not',
		),
		...claim(
			'avoids',
			outages.filter(({tone, rows}) => tone === 'accepted' && rows.every(isLacking)),
			'which the other allows',
		),
	];
}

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
