/** Describes the hardware that the second design adds, drops or changes. */
import {priceText} from '../../core/money.ts';
import type {HardwareItem} from '../summary/hardware.ts';
import {namesText} from '../summary/order.ts';
import type {TradeOff} from '../summary/trade-off.ts';

export function hardwareTexts({added, removed, changed}: TradeOff): readonly string[] {
	const pieces = (verb: string, item: HardwareItem): string => {
		const facts = factsOf(item)
			.slice(1)
			.filter(text => text !== '');
		return `${verb} ${item.names.length} × ${item.item}${facts.length === 0 ? '' : ` (${facts.join('; ')})`}`;
	};
	const differing = (item: HardwareItem, other: HardwareItem): string =>
		factsOf(item)
			.filter(text => text !== '' && !factsOf(other).includes(text))
			.join('; ') || 'not stated';
	return [
		...added.map(item => pieces('adds', item)),
		...removed.map(item => pieces('drops', item)),
		...changed.map(
			({before, after}) =>
				`${namesText(after.names)}: ${differing(before, after)} → ${differing(after, before)}`,
		),
	];
}

const factsOf = ({
	item,
	specification,
	ports,
	price,
	monthlyEur,
}: HardwareItem): readonly string[] => [
	item,
	specification,
	ports && `ports: ${ports}`,
	price === null ? '' : `${priceText(price)} each`,
	monthlyEur === null ? '' : `${priceText({amount: monthlyEur, currency: 'EUR'})} a month each`,
];
