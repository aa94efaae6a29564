/** Explores every single failure and every pair, and searches random schedules for violations. */
import {workAlone} from '../../judge/explore/run/alone.ts';
import type {SearchOptions} from '../../judge/explore/run/search-plan.ts';
import {type Clock, platformClock} from '../clock.ts';
import {shellLine} from '../shell-line.ts';
import type {Explored} from './conclude-search.ts';
import {type DesignSource, openDesign} from '../design/design.ts';
import {limitToSupported, search} from './search.ts';
import type {WorkOptions} from '../work-options.types.ts';

export type ExploreOptions = Partial<SearchOptions> &
	WorkOptions & {
		readonly clock?: Clock;
		readonly signal?: AbortSignal;
	};

/** @throws RingproofError with every mistake of the text, or for a design without anything to lose (65) */
export async function explore(
	source: DesignSource,
	options: ExploreOptions = {},
): Promise<Explored> {
	const {depth = 2, simulate = 'timed', schedules = 0, seed = 1} = options;
	const {workers = workAlone, clock = platformClock, signal} = options;
	const {onProgress = () => undefined} = options;
	const startedAtMs = clock();
	const design = openDesign(source, options.file);
	const wanted = {depth, simulate, schedules, seed};
	const possible = await limitToSupported(design, wanted, onProgress);
	const found = await search(design, {options: possible, workers, signal, onProgress});
	// This module is large and only needed here, so it is imported late.
	const {concludeSearch} = await import('./conclude-search.ts');
	return concludeSearch({
		design,
		options: possible,
		...found,
		startedAtMs,
		durationMs: clock() - startedAtMs,
		versions: {},
		command: formatExploreCommand(design.file, wanted),
		folder: '.',
		workers,
		onProgress,
	});
}

export function formatExploreCommand(
	file: string,
	{depth, simulate, schedules, seed}: SearchOptions,
): string {
	const words = ['ringproof', 'explore', file, '--depth', String(depth), '--simulate', simulate];
	const random = schedules === 0 ? [] : ['--random', String(schedules)];
	return shellLine([...words, ...random, '--seed', String(seed)]);
}
