/** Joins the sentences that apply. The others are given as `false`, `null`, `undefined` or an empty text. */
import type {Ring} from '../../model/network/cluster.types.ts';

export const joinSentences = (...texts: readonly (string | false | null | undefined)[]): string =>
	texts.filter(Boolean).join(' ');

/** Such as `link 1 (eno2)`. */
export const nameLink = ({linkNumber, over}: Pick<Ring, 'linkNumber' | 'over'>): string =>
	`link ${linkNumber} (${over})`;

/** Such as `pve1 and pve2`. */
export const nameEnds = ({
	from,
	to,
}: Readonly<Record<'from' | 'to', {readonly device: string}>>): string =>
	`${from.device} and ${to.device}`;
