/** The wording that the terminal and the page share. */
import {oneOrMany} from '../../core/text.ts';
import type {AcceptanceCheck, ItemStatus} from './acceptance.types.ts';

export const MARKS: Readonly<Record<ItemStatus, string>> = {pass: '✓', fail: '✕', unmeasured: '?'};

/** `2 of 64 differ`. */
export function resultText({status, items}: AcceptanceCheck): string {
	const count = items.filter(item => item.status === status).length;
	if (status === 'pass') return 'matches';
	if (status === 'unmeasured') return `${count === items.length ? 'all' : count} unmeasured`;
	return `${count} of ${items.length} ${oneOrMany(count, 'differs', 'differ')}`;
}

/** `2026-12-26 06:05 UTC`. */
export const formatUtcMinute = (iso: string): string => `${iso.slice(0, 16).replace('T', ' ')} UTC`;
