/** A design has one value where files may have one for each node, NIC or connection. */
import {
	ANY_FAILURE,
	formatOrigin,
	noteDropped,
	type Notes,
} from '../../model/draft/import-notes.ts';
import type {SourcedText} from './facts.types.ts';

/** Returns the first value, and reports another one as dropped. `what` names the setting at the start of a sentence. */
export function oneValue(
	what: string,
	[first, ...others]: readonly SourcedText[],
	notes: Notes,
): string | undefined {
	const other = others.find(({value}) => value !== first?.value);
	if (first !== undefined && other !== undefined) {
		noteDropped(
			notes,
			`${what} is ${first.value} in ${formatOrigin(first.from)}, and ${other.value} elsewhere. The design has the first.`,
			{from: other.from, ...ANY_FAILURE},
		);
	}
	return first?.value;
}
