/** The list of parts to buy, with one price field for each group of equal parts. */
import {joined} from '../../../core/text.ts';
import {priceText, sumUnpriced} from '../../../core/money.ts';
import {nameRanges} from '../../../core/name-ranges.ts';
import {orderOf} from '../../../report/summary/order.ts';
import {equalPieces, hardwareOf, priceOfPiece} from '../../../report/summary/hardware.ts';
import {changePriceEdit, priceEdit} from '../../edit/prices.ts';
import type {DrawnDesign} from '../store.ts';
import {common, TextField} from './fields.tsx';

/** A group with more names than this shows none. */
const NAMES_MAX = 4;

export function Prices({spec, network}: DrawnDesign) {
	const {prices = {}} = network;
	const kinds = equalPieces(network).map(pieces => ({
		pieces,
		// The field has only the amount, so that it can be edited.
		change: sumUnpriced(pieces.map(piece => priceOfPiece(network, piece).unpriced)),
		each: pieces.map(piece => {
			const {monthlyEur = null} = piece;
			const {price} = priceOfPiece(network, piece);
			return [
				...(price === null ? [] : [priceText(price)]),
				...(monthlyEur === null ? [] : [`${monthlyEur} EUR a month`]),
			].join(' + ');
		}),
	}));
	const {total} = orderOf(hardwareOf(network));
	const currency = Object.values(prices)[0]?.currency ?? 'EUR';
	return (
		<>
			<p class="hint">
				Enter the price of one piece. A number without a currency is in {currency}. For a rent,
				write <code>89 a month</code>.
			</p>
			<ul class="prices">
				{kinds.map(({pieces, change, each}) => {
					const [{item, name, specification = ''}] = pieces;
					const names = nameRanges(pieces.map(piece => piece.name));
					return (
						<li key={`${item} ${name}`}>
							<TextField
								title={`${pieces.length} × ${item}`}
								placeholder="no price"
								value={common(each)}
								toEdit={text => priceEdit(spec, pieces, {text, currency})}
							/>
							<p class="hint">
								{[names.length > NAMES_MAX ? '' : joined(names), specification]
									.filter(Boolean)
									.join(': ')}
							</p>
							{Object.entries(change).map(([unit, count]) => (
								<div key={unit} class="changed">
									<TextField
										title={`One ${unit.replace('× ', '')}`}
										placeholder="no price"
										value=""
										toEdit={text => changePriceEdit(prices, {pieces, unit}, {text, currency})}
									/>
									<p class="hint">
										Changed since this price, in all: {count < 0 ? '-' : '+'} {Math.abs(count)}{' '}
										{unit}. What you enter here goes into the price above.
									</p>
								</div>
							))}
						</li>
					);
				})}
			</ul>
			{total !== null && (
				<p role="status">
					<strong>{total}</strong>
				</p>
			)}
		</>
	);
}
