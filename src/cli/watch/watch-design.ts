/** Runs `watch`: starts a lab and shows it on a screen, as lines, or as the history's JSON. */
import {setTimeout as sleep} from 'node:timers/promises';
import {EXIT} from '../../core/errors.ts';
import {stableJson} from '../../core/stable-json.ts';
import {visibleText} from '../../report/markup.ts';
import {type ChosenEngines, engineOf, onChosenEngines} from '../engines.ts';
import {type Guard, interruptible} from '../interruption.ts';
import {createProgress} from '../text/progress.ts';
import {readDesign} from '../runs/read-design.ts';
import type {Terminal} from '../text/terminal.ts';
import {type Key, watchLab, type WatchLabOptions} from './lab.ts';
import {openWatchScreen, type WatchScreen} from './screen.ts';
import {findWatchedPart, listWatchedParts} from './watched-parts.ts';
import {watchLines} from './view.ts';
import {clockText, happeningWords} from './words.ts';

export type WatchFlags = {
	readonly engine: 'auto' | 'docker' | 'simulator';
	readonly seed: number;
	readonly break?: readonly string[];
	/** How long to watch, in milliseconds. */
	readonly for?: number;
	readonly json?: boolean;
};

/** How long `watch` runs without a terminal, where nobody can press a key to end it. */
const UNATTENDED_MS = 60_000;

export async function watchDesign(
	file: string,
	flags: WatchFlags,
	terminal: Terminal,
): Promise<number> {
	const {network} = await readDesign(file);
	const parts = listWatchedParts(network);
	const broken = (flags.break ?? []).map(word => findWatchedPart(parts, word));
	const {stdin, stdout} = process;
	const onScreen = stdin.isTTY && stdout.isTTY && flags.json !== true;
	const progress = createProgress(terminal, {quiet: false});
	const watchOn = async (
		{kinds: [kind = 'simulator'], notes}: ChosenEngines,
		guard: Guard,
	): Promise<number> => {
		notes.forEach(progress.note);
		const {seed} = flags;
		const engine = await engineOf(kind, guard)({network, seed, onProgress: progress.waiting});
		if (kind === 'simulator') {
			guard.onInterrupt(engine.down);
		}
		try {
			progress.begin(`lab of ${network.name}`);
			await engine.up();
			progress.end();
			using screen = onScreen ? openWatchScreen() : null;
			// On a screen the simulator runs in real time. In a pipeline it runs as fast as it can.
			const needsPacing = engine.kind === 'simulator' && onScreen;
			await watchLab(engine, {
				network,
				broken,
				forMs: flags.for ?? (onScreen ? null : UNATTENDED_MS),
				...outlets(screen, {terminal, json: flags.json === true}),
				pace: async durationMs => {
					if (needsPacing) {
						await sleep(durationMs);
					}
				},
				signal: guard.signal,
			});
		} finally {
			await engine.down();
		}
		return EXIT.ready;
	};
	return interruptible(terminal, guard =>
		onChosenEngines(
			{choice: flags.engine, network, guard, progress, isDefaultSuite: false},
			chosen => watchOn(chosen, guard),
		),
	);
}

/** Connects the lab's state and events to the screen, or to standard output if there is no screen. */
function outlets(
	screen: WatchScreen | null,
	{terminal, json}: {readonly terminal: Terminal; readonly json: boolean},
): Pick<WatchLabOptions, 'keys' | 'show' | 'onEvent'> {
	if (screen !== null) {
		return {
			keys: screen.keys,
			show: watched =>
				screen.draw(watchLines(watched, {...screen.size(), colour: terminal.outColour})),
			onEvent: () => undefined,
		};
	}
	return {
		keys: (): readonly Key[] => [],
		onEvent: event => {
			const words = json ? stableJson(event) : happeningWords(event);
			if (words !== null) {
				terminal.out(json ? words : visibleText(`${clockText(event.atMs)}  ${words}`));
			}
		},
	};
}
