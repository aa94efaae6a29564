import {structuredPatch} from 'diff';

/** Lines that go (`-`) or come (`+`), with two lines of context and `…` for what is left out. */
export function lineDiff(before: string, after: string): readonly string[] {
	const [oldText, newText] = [`${before.trimEnd()}\n`, `${after.trimEnd()}\n`];
	const {hunks} = structuredPatch('', '', oldText, newText, '', '', {
		context: 2,
		stripTrailingCr: true,
	});
	const lineCount = oldText.split('\n').length - 1;
	return hunks.flatMap(({lines, oldStart, oldLines}) =>
		oldStart + oldLines <= lineCount ? [...lines, '…'] : lines,
	);
}
