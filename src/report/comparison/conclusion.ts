/** What a comparison opens with: which design is the better one, and why. */
import {missesTwoMs} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ReportInput} from '../report.types.ts';
import {verdictFactsOf} from '../summary/findings.ts';
import {describeVerdict} from '../words.ts';
import type {Advantage} from './advantages.ts';
import type {ComparedPair, Comparison, Conclusion, Side} from './comparison.types.ts';
import {listDrawbacks, otherSide} from './differing-findings.ts';
import {describeDecidingGuesses} from './caveats.ts';
import {describeChoiceAfterSteps} from './needed-steps.ts';
import type {Need} from './needs.ts';
import {cheaperSide, costText} from './price.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

export type RankedPair = ComparedPair &
	Pick<Conclusion, 'better'> & {
		readonly advantages: Side<readonly Advantage[]>;
		/** What each design does beyond the other. */
		readonly needs: Side<readonly Need[]>;
	};

export const NOT_COMPARED = 'Computing power and the speed of disks are not compared.';

/** How many advantages of each design are named. The rest of the comparison has the others. */
const NAMED_MAX = 2;

export function conclusionOf(ranked: RankedPair): Conclusion {
	const {comparison, pair, advantages, needs, better} = ranked;
	const names = quotedNames(comparison);
	const [first, second] = [namedOf(advantages[0]), namedOf(advantages[1])];
	if (better === null) {
		return {better, headline: tieText(ranked), reasons: explainTie(ranked)};
	}
	const [winner, others] = better === 0 ? [first, second] : [second, first];
	const {clause, note} = costText(comparison, better);
	const isAsSafe =
		listDrawbacks(ranked, better).length === 0 &&
		comparison.verdict.every(verdict => verdict !== 'not-ready') &&
		advantages[better].every(({weight}) => weight === 'minor' || weight === 'target');
	const reasons = [
		claimText('It', textsOf(needs[better]), null),
		claimText(
			'It',
			isAsSafe
				? ['is no less safe in the failures that were judged', ...winner.slice(0, 1)]
				: winner,
			clause,
		),
		note,
		missesTwoMs(pair[better].result) ? null : missedTargetText(comparison, better),
		claimText('The other', [...textsOf(needs[otherSide(better)]), ...others], null),
		readinessText(pair, ['The better one', 'the other'], better),
		describeDecidingGuesses(pair[better]) === ''
			? null
			: 'The better one’s verdict may rest on a guess.',
		goalsText(pair),
	];
	const price = cheaperSide(comparison) === otherSide(better) ? ', at a higher price' : '';
	const doesMore = haveOtherJobs(needs) && needs[otherSide(better)].length === 0;
	const job = doesMore ? ' and does a bigger job' : '';
	const headline = `${names[better]} is the better one${job}${price}`;
	return {better, headline, reasons: prose(reasons)};
}

/** Different jobs come first, or else what is ready or will be. A trade is one advantage against another, and the lists below have the rest. */
function explainTie({comparison, pair, advantages, needs}: RankedPair): string {
	const names = quotedNames(comparison);
	const [first, second] = [namedOf(advantages[0]), namedOf(advantages[1])];
	const {clause, note} = costText(comparison, 1);
	const isTrade = first.length + needs[0].length > 0 && second.length + needs[1].length > 0;
	const count = isTrade || haveOtherJobs(needs) ? 1 : NAMED_MAX;
	const claims = prose([
		claimText(names[0], [...textsOf(needs[0]), ...first.slice(0, count)], null),
		claimText(names[1], [...textsOf(needs[1]), ...second.slice(0, count)], clause),
	]);
	const choice = describeChoiceAfterSteps(pair, names);
	const trade = isTrade ? 'The trade: ' : '';
	const readiness = readinessText(pair, names, 0);
	if (haveOtherJobs(needs)) {
		return prose([trade + claims, note, readiness, choice, goalsText(pair)]);
	}
	const lead = choice === null ? trade : 'Without the steps: ';
	const rest = [choice, claims === '' ? null : lead + claims, note];
	const hasFlaw = comparison.verdict.includes('not-ready');
	return prose([...(hasFlaw ? [readiness, ...rest] : [...rest, readiness]), goalsText(pair)]);
}

/** Warns that the better design misses 2 ms although it meets its owner's limit, or that it may miss 2 ms where the other does not. */
function missedTargetText({latency}: Comparison, better: 0 | 1): string | null {
	const [winner, other] = [latency[better]?.belowTarget, latency[otherSide(better)]?.belowTarget];
	if (winner === 'no') {
		return `${other === 'no' ? 'Neither stays' : 'But it does not stay'} below ${TARGET_RTT_MS} ms.`;
	}
	return winner === 'unknown' && other === 'yes'
		? `But it is unknown whether it stays below ${TARGET_RTT_MS} ms.`
		: null;
}

const prose = (sentences: readonly (string | null)[]): string =>
	sentences.filter(Boolean).join(' ');

/** What a design offers and what it costs, or `null` if there is nothing to say of either. */
function claimText(name: string, offers: readonly string[], cost: string | null): string | null {
	const claims = [offers.join(', and '), cost].filter(Boolean);
	return claims.length === 0 ? null : `${name} ${claims.join('. It ')}.`;
}

/** Chooses the advantages to name. A small difference is not named together with a severe one. */
function namedOf(advantages: readonly Advantage[]): readonly string[] {
	const weighty = advantages.filter(({weight}) => weight !== 'minor');
	return (weighty.length > 0 ? weighty : advantages).slice(0, NAMED_MAX).map(({text}) => text);
}

const haveOtherJobs = (needs: RankedPair['needs']): boolean =>
	needs.flat().some(({isSlight}) => isSlight !== true);

const textsOf = (needs: readonly Need[]): readonly string[] => needs.map(({text}) => text);

function tieText({comparison: {verdict}, advantages, needs}: RankedPair): string {
	if (verdict.every(sideVerdict => sideVerdict === 'not-ready')) {
		return `Neither is ready${haveOtherJobs(needs) ? ', and they do different jobs' : ''}`;
	}
	if (haveOtherJobs(needs)) {
		return 'The two do different jobs';
	}
	return advantages.every(({length}) => length > 0)
		? 'Neither is better in every respect'
		: 'Neither is clearly better';
}

/** Compares the verdicts. The sentence begins with the side `lead`, whose name comes first in `names`. */
function readinessText(pair: Side<ReportInput>, names: Side<string>, lead: 0 | 1): string | null {
	const [leader, other] = [
		verdictFactsOf(pair[lead].result),
		verdictFactsOf(pair[otherSide(lead)].result),
	];
	const [first, second] = [leader, other].map(
		facts => `${facts.isUntested ? 'has' : 'is'} ${describeVerdict(facts).toLowerCase()}`,
	);
	if (first !== second) {
		return `${names[0]} ${first}; ${names[1]} ${second}.`;
	}
	return leader.verdict === 'not-ready'
		? null
		: `Both have the verdict “${describeVerdict(leader)}”.`;
}

/** Whether the designs were judged for different purposes, guessed or stated. The oldest results have none. */
export function haveOtherGoals(results: readonly Result[]): boolean {
	const [first, second] = results.map(({requirements}) => requirements.purpose?.name);
	return first !== undefined && second !== undefined && first !== second;
}

const goalsText = (pair: Side<ReportInput>): string | null =>
	haveOtherGoals(pair.map(({result}) => result))
		? 'The goals differ, so the two verdicts do not apply the same requirements.'
		: null;

/** The designs' titles, or their files if they have the same title. */
function quotedNames(comparison: Comparison): Side<string> {
	const [firstTitle, secondTitle] = comparison.titles;
	return firstTitle === secondTitle
		? distinctFileNames(comparison)
		: [`“${firstTitle}”`, `“${secondTitle}”`];
}

/** The files' names without their folders, if those tell the two designs apart. */
export function distinctFileNames({designs}: Comparison): readonly [string, string] {
	const [first = '', second = ''] = designs.map(path => path.split(/[/\\]/).at(-1));
	if (first !== second) {
		return [first, second];
	}
	return designs[0] === designs[1] ? [`${first} (first)`, `${second} (second)`] : designs;
}
