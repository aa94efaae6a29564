/** Runs `merge`. All parts must come from the same search, and together they must cover it. */
import {isDeepStrictEqual} from 'node:util';
import {bug, invalid} from '../../core/errors.ts';
import {
	isSameSearch,
	type SearchJournal,
	parseJournal,
} from '../../judge/explore/run/search-journal.ts';
import type {SearchPlan} from '../../judge/explore/run/search-plan.ts';
import {type TaskResult, taskKey} from '../../judge/explore/run/tasks.ts';
import {openDesign} from '../../app/design/design.ts';
import {requirePlan, search} from '../../app/explore/search.ts';
import {explorationExit} from './exploration-exit.ts';
import {buildDigest} from '../../core/files/own.ts';
import {readInput} from '../../core/files/read.ts';
import {requireWritable} from '../../core/files/write.ts';
import {interruptible} from '../interruption.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {createProgress} from '../text/progress.ts';
import {showProgress} from '../text/show-progress.ts';
import {shellLine} from '../../app/shell-line.ts';
import type {ExploreFlags} from './flags.types.ts';
import {printExploration} from './print-exploration.ts';
import type {Terminal} from '../text/terminal.ts';
import {startWorkers} from '../../workers/worker-pool.ts';
import type {PoolSetting} from '../../judge/explore/run/jobs.types.ts';

export type MergeFlags = Pick<ExploreFlags, 'confirm' | 'json' | 'out' | 'quiet' | 'verbose'>;

export async function mergeParts(
	files: readonly string[],
	{confirm, json = false, out, quiet = false, verbose = false}: MergeFlags,
	terminal: Terminal,
): Promise<number> {
	const startedAtMs = Date.now();
	const {head, answers, outdated} = await readParts(files);
	const {file, text} = head.design;
	const design = openDesign(text, file);
	const {options} = head;
	const plan = requirePlan(design, options);
	if (outdated.length === 0) {
		requireAll(plan, answers);
	} else {
		terminal.err(
			`${outdated.length} of ${files.length} parts are from another build of Ringproof, ` +
				'which may have judged differently. Their cases are run again.',
		);
	}
	await requireWritable(out);
	return interruptible(terminal, async guard => {
		const work = {
			options,
			workers: (setting: PoolSetting) => startWorkers(setting, null),
			onProgress: showProgress(createProgress(terminal, {quiet})),
		};
		const searched = await search(design, {...work, plan, known: answers});
		const {keepSearch} = await import('./keep-search.ts');
		const kept = await keepSearch({
			design,
			startedAtMs,
			out,
			guard,
			...work,
			...searched,
			durationMs: Date.now() - startedAtMs,
			versions: {ringproof: head.toolVersion},
			command: shellLine(['ringproof', 'merge', ...files]),
			isConfirmed: confirm === 'docker',
		});
		printExploration(kept, {terminal, json, verbose});
		return explorationExit(kept.exploration);
	});
}

type Parts = SearchJournal & {readonly outdated: readonly string[]};

async function readParts(files: readonly string[]): Promise<Parts> {
	const outdated: string[] = [];
	const answers = new Map<string, TaskResult>();
	let head: SearchJournal['head'] | undefined;
	for (const file of files) {
		const text = await readInput(file, 'part of a search', FILE_LIMITS.searchPart);
		const part = parseJournal(text, file, buildDigest());
		head ??= part.head;
		if (!isSameSearch(head, part.head)) {
			throw invalid(
				'other-search',
				`\`${file}\` belongs to a different search than \`${files[0] ?? ''}\`.`,
				'Parts belong together when design, options, seed and version of the tool are the same.',
			);
		}
		if (part.head.build !== buildDigest()) {
			outdated.push(file);
			continue;
		}
		for (const [key, answer] of part.answers) {
			const known = answers.get(key);
			if (known !== undefined && !isDeepStrictEqual(known, answer)) {
				throw invalid(
					'parts-disagree',
					`\`${file}\` has another answer than the parts before it to the case ${key}.`,
					'The same search always finds the same: one of the files was changed. Search again.',
				);
			}
			answers.set(key, answer);
		}
	}
	return {head: head ?? bug('Commander asks for one part at least.'), answers, outdated};
}

function requireAll({tasks}: SearchPlan, answers: ReadonlyMap<string, TaskResult>): void {
	const missing = tasks.filter(task => !answers.has(taskKey(task)));
	if (missing.length > 0) {
		throw invalid(
			'parts-missing',
			`${missing.length} of ${tasks.length} cases have no answer in these parts.`,
			'Name the files of all parts; a part that was interrupted resumes when you run its command again.',
		);
	}
}
