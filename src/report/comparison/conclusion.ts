/** What a comparison opens with: which design is the better one, and why. */
import {missesTwoMs} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ReportInput} from '../report.types.ts';
import {standingOf} from '../summary/findings.ts';
import {standingWords} from '../words.ts';
import type {Advantage} from './advantages.ts';
import type {ComparedPair, Comparison, Conclusion, Side} from './comparison.types.ts';
import {listDrawbacks, otherSide} from './differing-findings.ts';
import {cheaperSide, costText} from './price.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

export type RankedPair = ComparedPair &
	Pick<Conclusion, 'better'> & {readonly advantages: Side<readonly Advantage[]>};

export const NOT_COMPARED = 'Computing power and the speed of disks are not compared.';

/** How many advantages of each design are named. The rest of the comparison has the others. */
const NAMED_MAX = 2;

export function conclusionOf(ranked: RankedPair): Conclusion {
	const {comparison, pair, advantages, better} = ranked;
	const names = quotedNames(comparison);
	const [first, second] = [namedOf(advantages[0]), namedOf(advantages[1])];
	if (better === null) {
		const {clause, note} = costText(comparison, 1);
		const reasons = [
			claimText(names[0], first, null),
			claimText(names[1], second, clause),
			note,
			readinessText(pair, names, 0),
			goalsText(pair),
		];
		return {better, headline: tieText(comparison, advantages), reasons: prose(reasons)};
	}
	const [own, others] = better === 0 ? [first, second] : [second, first];
	const {clause, note} = costText(comparison, better);
	const isAsSafe =
		listDrawbacks(ranked, better).length === 0 &&
		comparison.verdict.every(one => one !== 'not-ready') &&
		advantages[better].every(({weight}) => weight === 'minor' || weight === 'target');
	const reasons = [
		claimText('It', isAsSafe ? ['is no less safe', ...own.slice(0, 1)] : own, clause),
		note,
		missesTwoMs(pair[better].result) ? null : missedTargetText(comparison, better),
		claimText('The other', others, null),
		readinessText(pair, ['The better one', 'the other'], better),
		goalsText(pair),
	];
	const price = cheaperSide(comparison) === otherSide(better) ? ', at a higher price' : '';
	const headline = `${names[better]} is the better one${price}`;
	return {better, headline, reasons: prose(reasons)};
}

/** No design is preferred in silence if it misses 2 ms within its owner's limit, or may miss it where the other does not. */
function missedTargetText({latency}: Comparison, better: 0 | 1): string | null {
	const [own, other] = [latency[better]?.belowTarget, latency[otherSide(better)]?.belowTarget];
	if (own === 'no') {
		return `${other === 'no' ? 'Neither stays' : 'But it does not stay'} below ${TARGET_RTT_MS} ms.`;
	}
	return own === 'unknown' && other === 'yes'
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

/** A small difference is not named in the same breath as a grave one. */
function namedOf(advantages: readonly Advantage[]): readonly string[] {
	const weighty = advantages.filter(({weight}) => weight !== 'minor');
	return (weighty.length > 0 ? weighty : advantages).slice(0, NAMED_MAX).map(({text}) => text);
}

function tieText({verdict}: Comparison, advantages: Side<readonly Advantage[]>): string {
	if (verdict.every(one => one === 'not-ready')) {
		return 'Neither is ready';
	}
	return advantages.every(({length}) => length > 0)
		? 'Neither is better in every respect'
		: 'Neither is clearly better';
}

/** `names` and the sentence begin with the side `lead`. */
function readinessText(pair: Side<ReportInput>, names: Side<string>, lead: 0 | 1): string | null {
	const [own, other] = [standingOf(pair[lead].result), standingOf(pair[otherSide(lead)].result)];
	const [one, two] = [own, other].map(
		standing => `${standing.isUntested ? 'has' : 'is'} ${standingWords(standing).toLowerCase()}`,
	);
	if (one !== two) {
		return `${names[0]} ${one}; ${names[1]} ${two}.`;
	}
	return own.verdict === 'not-ready' ? null : `Both have the verdict “${standingWords(own)}”.`;
}

/** A guessed purpose asks the same of a design as a stated one. The oldest results have none. */
export function haveOtherGoals(results: readonly Result[]): boolean {
	const [one, two] = results.map(({requirements}) => requirements?.purpose?.name);
	return one !== undefined && two !== undefined && one !== two;
}

const goalsText = (pair: Side<ReportInput>): string | null =>
	haveOtherGoals(pair.map(({result}) => result))
		? 'The goals differ, so the two verdicts do not apply the same requirements.'
		: null;

/** The designs' titles, or their files if they have the same title. */
function quotedNames(comparison: Comparison): Side<string> {
	const [one, two] = comparison.titles;
	return one === two ? namesOf(comparison) : [`“${one}”`, `“${two}”`];
}

/** The files' own names, where these tell them apart. */
export function namesOf({designs}: Comparison): readonly [string, string] {
	const [one = '', two = ''] = designs.map(path => path.split(/[/\\]/).at(-1));
	if (one !== two) {
		return [one, two];
	}
	return designs[0] === designs[1] ? [`${one} (first)`, `${two} (second)`] : designs;
}
