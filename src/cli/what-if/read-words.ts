/** Reads the words of `ringproof what-if`: a design, and faults with `and` or `then` between them. */
import type {WhatIfFault} from '../../app/what-if/what-if.types.ts';
import {FOLDERS_DESIGN} from '../../core/design-commands.ts';
import {usage} from '../../core/errors.ts';
import {readPathKind} from '../../core/files/read.ts';
import {faultStep} from '../labs/fault-step.ts';

export const JOINING_WORDS = ['and', 'then'];

/** No fault has a dot or a slash in its name. */
export async function splitOffDesign(
	words: readonly string[],
): Promise<{readonly file: string; readonly rest: readonly string[]}> {
	const [first = '', ...rest] = words;
	const isFile = /[./\\]/.test(first) || (first !== '' && (await readPathKind(first)) === 'file');
	return isFile ? {file: first, rest} : {file: FOLDERS_DESIGN, rest: words};
}

/** @throws RingproofError (64) where a fault or its target is missing */
export function readFaults(words: readonly string[], whenSettled = false): readonly WhatIfFault[] {
	const end = words.findIndex(word => JOINING_WORDS.includes(word));
	const [fault, ...rest] = end === -1 ? words : words.slice(0, end);
	if (fault === undefined) {
		throw usage(
			'missing-fault',
			'A fault is missing.',
			'Write FAULT TARGET, such as `node-kill node:NAME`, with `and` or `then` between two faults.',
		);
	}
	const step = {...faultStep(fault, rest), fault, ...(whenSettled && {whenSettled})};
	return [step, ...(end === -1 ? [] : readFaults(words.slice(end + 1), words[end] === 'then'))];
}
