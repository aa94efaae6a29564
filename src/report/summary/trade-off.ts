/** What a change costs to buy, beside what it does to the guests' downtime. For `compare` and for repairs. */
import {counted, joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {type Price, priceText, sumsOf, times} from '../../core/money.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {comparedDowntime, downtimeNotes, shownDowntime} from './downtime.ts';
import {type HardwareItem, isItem} from './hardware.ts';
import {isQuote, isUnpriced, linePrice, lineRent, pieceCount, sumHardwarePrices} from './order.ts';
import type {YearlyDowntime} from '../../judge/impact/yearly-downtime.ts';

type Side = {
	readonly hardware: readonly HardwareItem[];
	readonly yearlyDowntime?: YearlyDowntime | undefined;
	readonly verdict?: Result['verdict'];
};

export type TradeOff = {
	readonly added: readonly HardwareItem[];
	readonly removed: readonly HardwareItem[];
	/** Pieces that keep their name, and have other sizes, ports or prices. */
	readonly changed: readonly {readonly before: HardwareItem; readonly after: HardwareItem}[];
	/** The second design's price minus the first's, for each currency that differs. */
	readonly price: readonly Price[];
	readonly monthlyEur: number;
	/** How many of the differing parts lack the prices needed to compute a difference. */
	readonly unpriced: number;
	/** Whether either side states any price. */
	readonly hasPrices: boolean;
	/** The yearly downtime of both designs. It is `null` for one that has no guests, or does not work as built. */
	readonly downtime: readonly [first: YearlyDowntime | null, second: YearlyDowntime | null];
};

export function tradeOffOf(first: Side, second: Side): TradeOff {
	const [before, after] = [piecesByName(first), piecesByName(second)];
	const pairs = [...after].flatMap(([name, piece]) => {
		const earlier = before.get(name);
		return earlier === undefined || kindOf(earlier) === kindOf(piece)
			? []
			: {before: earlier, after: piece};
	});
	const onlyIn = (pieces: typeof before, other: typeof before): readonly HardwareItem[] =>
		[...pieces].flatMap(([name, piece]) => (other.has(name) ? [] : piece));
	const [onlyBefore, onlyAfter] = [onlyIn(before, after), onlyIn(after, before)];
	const [added, removed] = [surplus(onlyAfter, onlyBefore), surplus(onlyBefore, onlyAfter)];
	const changed = [
		...groupBy(pairs, pair => kindOf(pair.before) + kindOf(pair.after)).values(),
	].map(same => ({
		before: merged(
			same.map(pair => pair.before),
			same[0].before,
		),
		after: merged(
			same.map(pair => pair.after),
			same[0].after,
		),
	}));
	// A larger server at its old price has not been priced, and a price that only one side states is no difference.
	const isPriced = (pair: (typeof changed)[number]): boolean =>
		!isUnpriced(pair.before) &&
		!isUnpriced(pair.after) &&
		pricesOf(pair.before) !== pricesOf(pair.after);
	const priced = changed.filter(isPriced);
	const difference = (priceOf: (item: HardwareItem) => Price | null): readonly Price[] =>
		sumsOf([
			...[...added, ...priced.map(pair => pair.after)].flatMap(item => priceOf(item) ?? []),
			...[...removed, ...priced.map(pair => pair.before)]
				.flatMap(item => priceOf(item) ?? [])
				.map(price => times(price, -1)),
		]).filter(({amount}) => amount !== 0);
	return {
		added,
		removed,
		changed,
		price: difference(linePrice),
		monthlyEur: difference(lineRent)[0]?.amount ?? 0,
		unpriced: pieceCount([
			...[...added, ...removed].filter(isUnpriced),
			...changed.filter(pair => !isPriced(pair)).map(pair => pair.after),
		]),
		hasPrices: ![...first.hardware, ...second.hardware].every(isUnpriced),
		downtime: [shownDowntime(first), shownDowntime(second)],
	};
}

/** Compares two designs that are priced separately. Where one has a quote, their totals give the difference, and not their parts. */
export function tradeOffOfOffers(first: Side, second: Side): TradeOff {
	const byParts = tradeOffOf(first, second);
	if (![...first.hardware, ...second.hardware].some(isQuote)) {
		return byParts;
	}
	const [firstTotal, secondTotal] = [
		sumHardwarePrices(first.hardware),
		sumHardwarePrices(second.hardware),
	];
	const price = sumsOf([...secondTotal.price, ...firstTotal.price.map(total => times(total, -1))]);
	const difference = price.filter(({amount}) => amount !== 0);
	// One quote on two sets of hardware was not given for both.
	const {added, removed, changed} = byParts;
	const unquoted =
		difference.length > 0 ? [] : [...added, ...removed, ...changed.map(pair => pair.after)];
	return {
		...byParts,
		price: difference,
		unpriced: firstTotal.unpriced + secondTotal.unpriced + pieceCount(unquoted),
	};
}

/** A switch's ports are not compared, because one more cable only takes a free port there. A server needs a NIC for it. */
const isSwitch = ({item}: HardwareItem): boolean => isItem('switch', item);

/** Indexes the parts by kind and name, since a cable and a device may share a name. */
function piecesByName({hardware}: Side): ReadonlyMap<string, HardwareItem> {
	return new Map(
		hardware
			.filter(line => !isQuote(line))
			.flatMap(line =>
				line.names.map(name => [
					`${line.ports === '' ? line.item : 'device'} ${name}`,
					{...line, names: [name], ports: isSwitch(line) ? '' : line.ports},
				]),
			),
	);
}

const pricesOf = ({price, monthlyEur}: HardwareItem): string =>
	JSON.stringify([price?.amount, price?.currency, monthlyEur]);

const kindOf = (piece: HardwareItem): string =>
	JSON.stringify([piece.item, piece.specification, piece.ports, pricesOf(piece)]);

const merged = (pieces: readonly HardwareItem[], like: HardwareItem): HardwareItem => ({
	...like,
	names: pieces.flatMap(({names}) => names),
});

/** The pieces that `others` has no equal of: a part that was only renamed is no purchase. */
function surplus(
	pieces: readonly HardwareItem[],
	others: readonly HardwareItem[],
): readonly HardwareItem[] {
	const available = groupBy(others, kindOf);
	return [...groupBy(pieces, kindOf)]
		.map(([kind, same]) => merged(same.slice(available.get(kind)?.length ?? 0), same[0]))
		.filter(({names}) => names.length > 0);
}

/** Formats a price difference, such as `+3,050 EUR, not counting 4 parts without a price`. */
export function priceChangeText({price, monthlyEur, unpriced}: TradeOff): string {
	const signed = (difference: Price): string =>
		`${difference.amount < 0 ? '−' : '+'}${priceText({...difference, amount: Math.abs(difference.amount)})}`;
	const amounts = [
		...price.map(signed),
		...(monthlyEur === 0 ? [] : [`${signed({amount: monthlyEur, currency: 'EUR'})} a month`]),
	];
	if (amounts.length === 0) {
		return unpriced === 0
			? 'the same'
			: `unknown, with no price for the ${unpriced === 1 ? 'part that differs' : `${unpriced} parts that differ`}`;
	}
	return (
		joined(amounts) +
		(unpriced === 0 ? '' : `, not counting ${counted(unpriced, 'part')} without a price`)
	);
}

/** The sentences about a repair's trade-off, which stand beneath its purchases. */
export function repairTradeOffTexts(tradeOff: TradeOff | undefined): readonly string[] {
	if (tradeOff === undefined) {
		return [];
	}
	const [first, second] = tradeOff.downtime;
	const {label, texts} = comparedDowntime(tradeOff.downtime);
	const figures = `${label}: ${texts.join(' → ')}.`;
	return [
		...(tradeOff.hasPrices ? [`Price: ${priceChangeText(tradeOff)}`] : []),
		...(first === null || second === null
			? []
			: [[figures, ...downtimeNotes(tradeOff.downtime)].join(' ')]),
	];
}
