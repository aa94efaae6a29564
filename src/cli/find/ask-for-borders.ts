/** Runs `prove --find` and `what-if --find`. */
import {findBorders} from '../../app/find/find.ts';
import type {WhatIfFault} from '../../app/what-if/what-if.types.ts';
import {EXIT, usage} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {bordersText} from '../../report/borders.ts';
import type {ProveFlags} from '../options/flags.types.ts';
import {readDesign, withNotesShown} from '../runs/read-design.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import type {Terminal} from '../text/terminal.ts';

type Question = {
	readonly files: readonly string[];
	readonly path: string;
	readonly faults?: readonly WhatIfFault[];
};

export async function askForBorders(
	{files: [file = '', ...others], path, ...what}: Question,
	flags: Omit<ProveFlags, 'out'>,
	terminal: Terminal,
): Promise<number> {
	const {engine, seed, every, json = false, verbose = false, quiet = false} = flags;
	if (others.length > 0 || engine === 'docker' || engine === 'both') {
		throw usage(
			'conflicting-keys',
			'`--find` searches one design, in the simulator.',
			'Name one design and no engine. To confirm a border in a live lab, run its two values.',
		);
	}
	const design = withNotesShown(await readDesign(file, flags.maxRtt, flags.set), terminal);
	const onProgress = showProgress(
		createProgress(terminal, {quiet: quiet || !terminal.interactive}),
	);
	const found = await findBorders(design, path, {...what, seed, every, onProgress});
	const screen = {width: terminal.columns, colour: terminal.outColour, verbose};
	terminal.out(json ? stableJson(found, 2) : bordersText(found, screen));
	const hasAnswer = found.ranges.some(({effects: [worst]}) => worst?.isUndecided !== true);
	return hasAnswer ? EXIT.ready : EXIT.inconclusive;
}
