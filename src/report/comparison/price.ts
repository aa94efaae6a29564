/** What each of two designs costs, and which one costs less. A `TradeOff` has the second design's price minus the first's, for each currency. */
import {priceText} from '../../core/money.ts';
import {joined} from '../../core/text.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {describeStepsOnTop, pieceCount, type Total, totalTexts} from '../summary/order.ts';
import {keptPrice, type TradeOff} from '../summary/trade-off.ts';
import type {Comparison} from './comparison.types.ts';
import {otherSide} from './differing-findings.ts';

export const hasPrices = ({price, monthlyEur}: Total): boolean =>
	price.length > 0 || monthlyEur !== null;

/** A design's total, and what it leaves out. */
export function totalCell(
	total: Total,
	result: Result,
): {readonly text: string; readonly note: string} {
	const {amounts, gaps} = totalTexts(total);
	const steps =
		amounts === null
			? []
			: describeStepsOnTop({
					...result,
					nextSteps: result.nextSteps.filter(({need}) => need === 'needed'),
				});
	return {text: amounts ?? 'no prices entered', note: [...gaps, ...steps].join(' ')};
}

/** Says why the prices cannot be set against each other, or returns `null` if they can. */
function whyIncomparable({tradeOff, totals}: Comparison): string | null {
	if (tradeOff === undefined || totals === undefined) {
		return 'The prices are unknown.';
	}
	if (!totals.every(hasPrices)) {
		return totals.some(hasPrices) ? 'Only one of them has prices.' : 'Neither has prices.';
	}
	// A change that no price includes may only widen the difference.
	const signs = [...tradeOff.price.map(({amount}) => amount), tradeOff.monthlyEur].map(Math.sign);
	const {outdatedBy: first} = totals[0];
	const {outdatedBy: second} = totals[1];
	const units = Object.keys({...first, ...second});
	const shifts = units.map(unit => Math.sign((second[unit] ?? 0) - (first[unit] ?? 0)));
	if (shifts.some(shift => shift !== 0 && !signs.includes(shift))) {
		return 'The prices cannot be compared, since hardware has changed after it was priced.';
	}
	return tradeOff.price.some(price => tradeOff.price.some(other => price.amount * other.amount < 0))
		? 'The prices are in different currencies, which are not converted.'
		: null;
}

/** Returns the side that costs less to buy or to rent, and more in neither. */
export function cheaperSide(comparison: Comparison): 0 | 1 | null {
	const {price = [], monthlyEur = 0} = comparison.tradeOff ?? {};
	const amounts = [...price.map(({amount}) => amount), monthlyEur].filter(amount => amount !== 0);
	const signs = new Set(amounts.map(Math.sign));
	if (whyIncomparable(comparison) !== null || signs.size !== 1) {
		return null;
	}
	return signs.has(1) ? 0 : 1;
}

/** A total that lacks more prices than the other may only seem lower. */
export function isSurelyCheaper(comparison: Comparison, side: 0 | 1): boolean {
	const {totals} = comparison;
	return (
		totals !== undefined &&
		cheaperSide(comparison) === side &&
		totals[side].unpriced <= totals[otherSide(side)].unpriced
	);
}

type CostWords = {
	/** What the design costs more or less, worded to follow its name. */
	readonly clause: string | null;
	/** A sentence on what that leaves out. It has no count, since each total has its own. */
	readonly note: string | null;
};

export function costText(comparison: Comparison, side: 0 | 1): CostWords {
	const {tradeOff} = comparison;
	const reason = whyIncomparable(comparison);
	if (reason !== null || tradeOff === undefined) {
		return {clause: null, note: reason};
	}
	const amounts = joined(amountTexts(tradeOff, side));
	const [first, second] = (comparison.totals ?? []).map(({outdatedBy}) =>
		JSON.stringify(outdatedBy),
	);
	const kept = pieceCount(tradeOff.changed.filter(keptPrice).map(({after}) => after));
	const note =
		tradeOff.unpriced > kept || first !== second
			? 'Some parts that differ have no price.'
			: kept > 0
				? 'Some parts that differ have the same price in both.'
				: null;
	return {clause: amounts === '' && note !== null ? null : `costs ${amounts || 'the same'}`, note};
}

function amountTexts({price, monthlyEur}: TradeOff, side: 0 | 1): readonly string[] {
	const words = (amount: number, currency: string, period = ''): string =>
		`${priceText({amount: Math.abs(amount), currency})}${period} ${amount < 0 === (side === 1) ? 'less' : 'more'}`;
	return [
		...price.map(({amount, currency}) => words(amount, currency)),
		...(monthlyEur === 0 ? [] : [words(monthlyEur, 'EUR', ' a month')]),
	];
}
