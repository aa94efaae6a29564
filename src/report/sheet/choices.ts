/** The risks that are left to the buyer, each with its boxes to tick. */
import {compact} from 'es-toolkit/array';
import type {Choice} from '../../judge/scoring/choices.ts';
import {priceText} from '../../core/money.ts';
import {joined} from '../../core/text.ts';
import {list, text, aside} from '../document/blocks.ts';
import type {List, Blocks} from '../document/document.types.ts';

/** The boxes are offered only on a page whose signature approves them. */
export const choiceList = (choices: readonly Choice[], canTick: boolean): List =>
	list(
		choices
			.filter(({kind}) => kind !== 'question')
			.map(choice => ({
				tone: 'risk',
				label: canTick ? 'To decide' : 'A risk',
				text: `${choice.texts.join('. Also, ')}.`,
				details: canTick ? optionBlocks(choice) : [],
			})),
	);

function optionBlocks({kind, fix}: Choice): Blocks {
	const options = [
		kind === 'risk' && 'Accept this',
		fix === undefined ? 'Have it fixed first' : `${fix.summary}, ${describePrice(fix)}`,
	];
	return [
		text(tickBoxes(compact(options))),
		{...aside(fix?.drawback), label: 'Drawback of the fix'},
	];
}

/** The wide spaces keep the options apart on a page. */
const tickBoxes = (options: readonly string[]): string =>
	options.map(option => `☐\u00A0${option}`).join('\u2003\u2003');

function describePrice({
	isFree,
	toBuy,
	price,
	monthlyEur,
	lacksPrices,
}: NonNullable<Choice['fix']>): string {
	const amounts = [
		...price.filter(({amount}) => amount > 0).map(priceText),
		...(monthlyEur > 0 ? [`${priceText({amount: monthlyEur, currency: 'EUR'})} a month`] : []),
	];
	if (amounts.length > 0) {
		return `${lacksPrices ? 'at least ' : ''}${joined(amounts)}`;
	}
	return isFree ? 'free' : toBuy.length === 0 ? 'not priced' : `not priced (${joined(toBuy)})`;
}
