import {signal} from '@preact/signals';

/** What the last action did, or why it did nothing. */
export const message = signal<{readonly text: string; readonly isError: boolean} | null>(null);

export function complain(text: string): void {
	message.value = {text, isError: true};
}
