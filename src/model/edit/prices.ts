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
