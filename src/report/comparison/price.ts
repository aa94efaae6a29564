/** What each of two designs costs, and which one costs less. A `TradeOff` has the second design's price minus the first's, for each currency. */
import {maxBy, uniq} from 'es-toolkit/array';
import {sum, sumBy} from 'es-toolkit/math';
import {isSameJson} from '../../core/merge-patch.ts';
import {priceText, sumsOf, type Price} from '../../core/money.ts';
import {joined} from '../../core/text.ts';
import type {ReportInput} from '../report.types.ts';
import type {HardwareItem} from '../summary/hardware.ts';
import {type Total, orderOf} from '../summary/order.ts';
import {describeUnpriced, countUnpriced, namePieces} from '../summary/unpriced.ts';
import type {ComparedPair, Side, Comparison} from './comparison.types.ts';
import {otherSide, SIDES} from './differing-findings.ts';

export const hasPrices = ({price, monthlyEur}: Total): boolean =>
	price.length > 0 || monthlyEur !== null;

/** A design's total, and what it leaves out. */
export function totalCell({result}: ReportInput): {readonly text: string; readonly note: string} {
	const items = result.hardware ?? [];
	const {amounts} = orderOf(items);
	return {
		text: amounts ?? 'no prices entered',
		note: amounts === null ? '' : (describeUnpriced(items) ?? ''),
	};
}

/** Hardware is usually written off over five years, so a rent counts for that long. */
const MONTHS = 60;

export type PriceGap = {
	/** It is `null` if both cost the same. */
	readonly cheaper: 0 | 1 | null;
	/** What the dearer design costs more, as a share of the lower price. */
	readonly share: number;
};

/** Returns `null` if nobody can tell which design costs less. */
export function priceGapOf(compared: ComparedPair): PriceGap | null {
	const {totals} = compared.comparison;
	if (totals === undefined || whyIncomparable(compared) !== null) {
		return null;
	}
	const costs = listCosts(totals);
	const differing = costs.filter(([first, second]) => first !== second);
	const [first = 0, second = 0] = maxBy(costs, sum) ?? [];
	const [one] = differing;
	return {
		cheaper: one === undefined ? null : one[0] < one[1] ? 0 : 1,
		share: first === second ? 0 : Math.abs(first - second) / Math.min(first, second),
	};
}

/** What both designs cost over five years, for each currency. */
function listCosts(totals: Side<Total>): readonly Side<number>[] {
	const [first = [], second = []] = totals.map(({price, monthlyEur}) =>
		sumsOf([...price, {amount: MONTHS * (monthlyEur ?? 0), currency: 'EUR'}]),
	);
	const amountIn = (prices: readonly Price[], currency: string): number =>
		prices.find(price => price.currency === currency)?.amount ?? 0;
	return uniq([...first, ...second].map(({currency}) => currency)).map(currency => [
		amountIn(first, currency),
		amountIn(second, currency),
	]);
}

/** Says why the prices cannot be set against each other, or returns `null` if they can. */
export function whyIncomparable(compared: ComparedPair): string | null {
	const {totals} = compared.comparison;
	if (totals?.every(hasPrices) !== true) {
		return totals?.some(hasPrices) === true
			? 'Only one of them has prices.'
			: 'Neither has prices.';
	}
	const lower = SIDES.filter(side =>
		listCosts(totals).some(costs => costs[side] < costs[otherSide(side)]),
	);
	const [cheaper, alsoCheaper] = lower;
	if (alsoCheaper !== undefined) {
		return 'The prices are in different currencies, which are not converted.';
	}
	if (cheaper === undefined) {
		return hasUnpricedDifference(compared.comparison)
			? 'The parts that differ have no price of their own.'
			: null;
	}
	return countUnpricedMachines(compared, cheaper) >
		countUnpricedMachines(compared, otherSide(cheaper))
		? 'Some of the servers or arrays have no price.'
		: null;
}

const hasUnpricedDifference = ({tradeOff, totals}: Comparison): boolean =>
	(tradeOff?.unpriced ?? 0) > 0 || !isSameJson(totals?.[0].outdatedBy, totals?.[1].outdatedBy);

const hardwareIn = ({pair}: ComparedPair, side: 0 | 1): readonly HardwareItem[] =>
	pair[side].result.hardware ?? [];

/** These make up most of a price, so a total that lacks more of them than the other says nothing. */
function countUnpricedMachines(compared: ComparedPair, side: 0 | 1): number {
	const machines = countUnpriced(hardwareIn(compared, side)).filter(([noun]) =>
		MACHINES.test(noun),
	);
	return sumBy(machines, ([, count]) => count);
}

const MACHINES = /^(?:(?:cluster )?node|storage (?:array|server)|array)$/;

/** Says what a design costs more or less than the other, to follow its name. Returns `null` if the prices cannot be compared. */
export function describeCost(compared: ComparedPair, side: 0 | 1): string | null {
	const {tradeOff} = compared.comparison;
	if (tradeOff === undefined || whyIncomparable(compared) !== null) {
		return null;
	}
	const isLess = (amount: number): boolean => amount < 0 === (side === 1);
	const words = ({amount, currency}: Price, period = ''): string =>
		`${priceText({amount: Math.abs(amount), currency})}${period} ${isLess(amount) ? 'less' : 'more'}`;
	const {price, monthlyEur} = tradeOff;
	const rent = monthlyEur === 0 ? [] : [words({amount: monthlyEur, currency: 'EUR'}, ' a month')];
	const isMixed = monthlyEur !== 0 && price.some(({amount}) => amount * monthlyEur < 0);
	const overall = priceGapOf(compared)?.cheaper === side ? 'less' : 'more';
	const amounts = joined([...price.map(one => words(one)), ...rent]) || 'the same';
	return `costs ${amounts}${isMixed ? `, which is ${overall} over five years` : ''}`;
}

/** Names what has no price in one design, beyond what has none in the other either. Patch cables decide no purchase. */
export function describeUnpricedExcess(compared: ComparedPair, side: 0 | 1): string | null {
	const [own = [], other = []] = [side, otherSide(side)].map(one =>
		countUnpriced(hardwareIn(compared, one)),
	);
	const excess = [...own]
		.map(([noun, count]) => [noun, count - (new Map(other).get(noun) ?? 0)] as const)
		.filter(([noun, count]) => count > 0 && noun !== 'cable');
	return excess.length === 0
		? null
		: joined(excess.map(([noun, count]) => namePieces(count, noun)));
}
