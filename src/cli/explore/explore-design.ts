/** Runs `explore`: searches, and then builds the result, unless this is only one part of a search. */
import {formatExploreCommand} from '../../app/explore/explore.ts';
import {limitToSupported, requirePlan, search} from '../../app/explore/search.ts';
import {EXIT, usage} from '../../core/errors.ts';
import {startWorkers} from '../../workers/worker-pool.ts';
import type {StartWorkers} from '../../judge/explore/run/jobs.types.ts';
import type {SearchOptions} from '../../judge/explore/run/search-plan.ts';
import {
	parseShard,
	type Shard,
	shardFromEnvironment,
	SINGLE_SHARD,
} from '../../judge/explore/run/shard.ts';
import {removeFile, requireWritable} from '../../core/files/write.ts';
import type {ExploreFlags} from './flags.types.ts';
import {explorationExit} from './exploration-exit.ts';
import {interruptible} from '../interruption.ts';
import {toolVersion} from '../version.ts';
import {readDesign} from '../runs/read-design.ts';
import {openJournal} from './search-journal.ts';
import {createProgress, showReading} from '../text/progress.ts';
import {printExploration} from './print-exploration.ts';
import {showProgress} from '../text/show-progress.ts';
import type {Terminal} from '../text/terminal.ts';

export async function exploreDesign(
	file: string,
	flags: ExploreFlags,
	terminal: Terminal,
): Promise<number> {
	const {json = false, quiet = false, verbose = false, fresh = isPipeline(), out} = flags;
	if (flags.on !== undefined) {
		const {exploreOn} = await import('./explore-on.ts');
		return exploreOn(flags.on, {file, options: optionsOf(flags)}, {flags, terminal});
	}
	const shard = shardOf(flags.shard);
	const workers = flags.workers ?? null;
	const progress = createProgress(terminal, {quiet});
	const onProgress = showProgress(progress);
	const startedAtMs = Date.now();
	showReading(file, terminal, quiet);
	const design = await readDesign(file);
	await requireWritable(out);
	progress.begin('forecasting the failures');
	const options = await limitToSupported(design, optionsOf(flags), onProgress);
	const pool: StartWorkers = setting => startWorkers(setting, workers);
	return interruptible(terminal, async guard => {
		const version = await toolVersion();
		const beganAtMs = performance.now();
		// A design with nothing to explore is refused before a journal file is created for it.
		const plan = requirePlan(design, options, onProgress);
		const request = {design, options, shard, toolVersion: version, fresh, folder: out};
		const journal = await openJournal(request);
		if (journal.known.size > 0) {
			progress.note(`Resuming with ${journal.known.size} answers of an interrupted search.`);
		}
		const work = {options, workers: pool, onProgress};
		const searched = await search(design, {...work, ...journal, plan, shard});
		const durationMs = performance.now() - beganAtMs;
		if (shard.count > 1) {
			terminal.out(journal.file);
			return EXIT.ready;
		}
		// This module takes two seconds to load, and a single part of a search does not need it.
		const {keepSearch} = await import('./keep-search.ts');
		const kept = await keepSearch({
			design,
			startedAtMs,
			durationMs,
			out,
			guard,
			...work,
			...searched,
			versions: {ringproof: version},
			command: commandLine(file, flags),
			isConfirmed: flags.confirm === 'docker',
		});
		await removeFile(journal.file);
		printExploration(kept, {terminal, json, verbose});
		return explorationExit(kept.exploration);
	});
}

/** Whether this runs in CI, where a search starts afresh by default: the folder comes from a checkout, so a journal in it could hold false answers. */
const isPipeline = (): boolean => (process.env['CI'] ?? '') !== '';

function shardOf(text: string | undefined): Shard {
	if (text === undefined) {
		return SINGLE_SHARD;
	}
	const shard = text === 'auto' ? shardFromEnvironment(process.env) : parseShard(text);
	if (shard === undefined) {
		throw text === 'auto'
			? usage(
					'no-shard',
					'No environment variable specifies which part of the search is this machine’s.',
					'Set RINGPROOF_SHARD=2/8, or JOB_COMPLETION_INDEX with RINGPROOF_SHARDS; GitLab and Slurm set theirs.',
				)
			: usage(
					'invalid-shard',
					`\`${text}\` is not a valid part of a search.`,
					'Write `2/8` for the second of eight, or `auto`.',
				);
	}
	return shard;
}

function optionsOf({depth, simulate, random, seed}: ExploreFlags): SearchOptions {
	return {depth: Number(depth) as SearchOptions['depth'], simulate, schedules: random, seed};
}

function commandLine(file: string, flags: ExploreFlags): string {
	const line = formatExploreCommand(file, optionsOf(flags));
	return flags.confirm === undefined ? line : `${line} --confirm ${flags.confirm}`;
}
