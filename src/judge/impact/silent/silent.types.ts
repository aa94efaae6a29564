import type {Row} from '../consequence.types.ts';

/** What a cable or a switch costs if it fails with its links up. */
export type SilentCost = NonNullable<Row['silent']>;

export type SilentRemedy = SilentCost['remedies'][number];
