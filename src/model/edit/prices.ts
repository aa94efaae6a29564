/** The prices of the parts that an edit adds. A copy has the price of its original, but `0 EUR` means that a part is owned already. */
import {parsePrice} from '../../core/money.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {drop} from './spec.ts';

const SECTIONS = [
	'servers',
	'switches',
	'arrays',
	'power',
	'sharedRisks',
	'cables',
	'uplinks',
] as const;

/** Runs an edit, and leaves each new part without a price that it has copied from an owned one. A part that is only renamed is not new. */
export function withNewPartsUnowned<Outcome>(spec: DesignSpec, edit: () => Outcome): Outcome {
	const before = SECTIONS.map(
		section => [section, new Set(Object.keys(spec[section] ?? {}))] as const,
	);
	const outcome = edit();
	for (const [section, names] of before) {
		const parts = Object.entries<{price?: string | undefined}>(spec[section] ?? {});
		for (const [name, part] of parts.length > names.size ? parts : []) {
			if (!names.has(name) && parsePrice(part.price ?? '')?.amount === 0) {
				drop(part, 'price');
			}
		}
	}
	return outcome;
}

/** The keys of a cable that only another cable changes. */
export const QUALITY_KEYS = ['rate', 'medium', 'loss', 'burstLoss', 'corrupt', 'jitter', 'reverse'];

const PRICE_KEYS = ['price', 'monthlyPriceEur'];

/** Lists the switches and lines that have a price. Equal parts at an equal price have the same `offer`. */
const listPricedParts = (spec: DesignSpec) =>
	(['switches', 'cables', 'uplinks'] as const).flatMap(section =>
		Object.entries<Readonly<Record<string, unknown>>>(spec[section] ?? {})
			.filter(([, part]) => PRICE_KEYS.some(key => part[key] !== undefined))
			.map(([name, part]) => ({
				id: `${section}.${name}`,
				part,
				offer: JSON.stringify([
					section,
					part['kind'] === 'unmanaged',
					...[...PRICE_KEYS, ...QUALITY_KEYS].map(key => part[key]),
				]),
			})),
	);

/** Runs an edit, and leaves a switch or line without a price if it is replaced by a better one, or is new and equals none that has this price. */
export function withBetterPartsUnpriced<Outcome>(spec: DesignSpec, edit: () => Outcome): Outcome {
	const oldOffers = new Map(listPricedParts(spec).map(({id, offer}) => [id, offer]));
	const knownOffers = new Set(oldOffers.values());
	const outcome = edit();
	for (const {id, part, offer} of listPricedParts(spec)) {
		if (!knownOffers.has(offer) || offer !== (oldOffers.get(id) ?? offer)) {
			PRICE_KEYS.forEach(key => drop(part, key));
		}
	}
	return outcome;
}
