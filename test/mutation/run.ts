/**
 * Whether the tests notice mistakes in the code that decides: builds small ones into the compiled code of each of the
 * parts in `parts.ts`, turns them on one at a time, and runs the tests that reach them.
 *
 * `npm run task mutation [-- --part delays] [--sample N|all] [--seed S] [--under src/judge/checks/_outcome] [--tests cluster] [--quick] [--width N] [--json]`
 *
 * A part's sample is drawn at random over all mistakes that could be made in it, each as likely as any other, so that its score is an
 * estimate for all of them. A mistake that no test reaches counts as unnoticed. `--quick` asks only the tests that `npm test` runs.
 */
import {availableParallelism} from 'node:os';
import {parseArgs} from 'node:util';
import {createPrng} from '../../src/core/prng.ts';
import {Judge, measureTests, type Outcome, type Tests} from './judging.ts';
import {PARTS, type Part} from './parts.ts';
import {describeMutant, plantAll, type PlantedMutant, type Planting} from './planting.ts';

type Judged = {readonly mutant: PlantedMutant; readonly outcome: Outcome};

const {values: options} = parseArgs({
	options: {
		part: {type: 'string', multiple: true, default: Object.keys(PARTS)},
		sample: {type: 'string'},
		seed: {type: 'string', default: '1'},
		under: {type: 'string', multiple: true, default: ['src']},
		tests: {type: 'string', multiple: true},
		width: {type: 'string', default: String(availableParallelism())},
		quick: {type: 'boolean', default: false},
		json: {type: 'boolean', default: false},
	},
});

/** The first so many of a shuffled list, or all. */
function sampleOf(mutants: readonly PlantedMutant[], {sampleCount}: Part): PlantedMutant[] {
	if (options.sample === 'all') {
		return [...mutants];
	}
	const prng = createPrng(Number(options.seed));
	return mutants
		.map(mutant => ({mutant, order: prng.next()}))
		.toSorted((a, b) => a.order - b.order)
		.slice(0, Number(options.sample ?? sampleCount))
		.map(({mutant}) => mutant);
}

async function judgeAll(
	queue: PlantedMutant[],
	planting: Planting,
	tests: Tests,
): Promise<readonly Judged[]> {
	const judged: Judged[] = [];
	const work = async (): Promise<void> => {
		const judge = new Judge(planting, tests);
		for (let mutant = queue.shift(); mutant !== undefined; mutant = queue.shift()) {
			const outcome = await judge.judge(mutant);
			judged.push({mutant, outcome});
			if (outcome !== 'noticed') {
				tell(`${outcome}: ${await describeMutant(mutant)}`);
			}
		}
		judge.close();
	};
	await Promise.all(Array.from({length: Number(options.width)}, work));
	return judged;
}

function tell(line: string): void {
	process.stderr.write(`${line}\n`);
}

function countOf(judged: readonly Judged[], wanted: Outcome): number {
	return judged.filter(({outcome}) => outcome === wanted).length;
}

function percentOf(judged: readonly Judged[]): number {
	return Math.round((1000 * countOf(judged, 'noticed')) / judged.length) / 10;
}

/** `src/model/cluster/totem/token.js` → `src/model/cluster/totem`. */
function folderOf({file}: PlantedMutant): string {
	return file.slice(0, file.lastIndexOf('/'));
}

function conclude(part: string, possible: number, judged: readonly Judged[]): void {
	const score = percentOf(judged);
	const metrics = {
		part,
		mutants_possible_count: possible,
		mutants_tried_count: judged.length,
		mutants_noticed_count: countOf(judged, 'noticed'),
		mutants_unnoticed_count: countOf(judged, 'unnoticed'),
		mutants_not_reached_count: countOf(judged, 'not reached'),
		mutation_score_percent: score,
	};
	const folders = [...new Set(judged.map(({mutant}) => folderOf(mutant)))].toSorted();
	for (const folder of folders) {
		const within = judged.filter(({mutant}) => folderOf(mutant) === folder);
		tell(`${folder}: ${countOf(within, 'noticed')} of ${within.length} (${percentOf(within)} %)`);
	}
	process.stdout.write(
		options.json
			? `${JSON.stringify(metrics)}\n`
			: `${part}: ${metrics.mutants_noticed_count} of ${judged.length} mistakes noticed (${score} %); ${possible} can be made.\n`,
	);
}

/** False where `--under` leaves nothing of the part. */
async function tryPart(name: string): Promise<boolean> {
	const part = PARTS[name];
	if (part === undefined) {
		throw new Error(`There is no part ${name}, only ${Object.keys(PARTS).join(', ')}.`);
	}
	await using planting = await plantAll(part.code);
	const wanted = planting.mutants.filter(({file}) =>
		options.under.some(start => file.startsWith(start)),
	);
	if (wanted.length === 0) {
		return false;
	}
	const tests = await measureTests(planting, options.tests ?? part.tests, {
		onlyQuick: options.quick,
	});
	tell(
		`${name}: ${tests.cheapestFirst.length} tests asked, not asked: ${tests.skipped.join('; ') || 'none'}`,
	);
	conclude(name, wanted.length, await judgeAll(sampleOf(wanted, part), planting, tests));
	return true;
}

const tried: boolean[] = [];
for (const name of options.part) {
	tried.push(await tryPart(name));
}
if (!tried.includes(true)) {
	throw new Error(`No part has code under ${options.under.join(' or ')}.`);
}
