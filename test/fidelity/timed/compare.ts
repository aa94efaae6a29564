/**
 * `npm run task fidelity` with `--tunnels`, `--storage` or `--stretched`: runs each draw in the lab, and then grades the simulator's
 * times against the lab's.
 */
import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {createDockerEngine} from '../../../src/engines/docker/engine.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {inLanes} from '../_support/lanes.ts';
import type {Options} from '../_support/options.ts';
import {type Grade, gradeOf, timesText} from './grade.ts';
import type {Length, Subject, TimedDraw, Times} from './timed.types.ts';
import {runDraw, simulatedTimes, timesIn} from './trial.ts';

type Graded = TimedDraw & {
	readonly index: number;
	readonly grade: Grade | 'did not run';
	readonly details: string;
	readonly lab?: Times;
};

/** Prints a line for each draw and their sum, and returns whether all agree. */
export async function compareTimes(
	subject: Subject,
	length: Length,
	options: Options,
): Promise<boolean> {
	const measured = await inLanes(options, async index => {
		const drawn = subject.draw(length, options.seed, index);
		const name = `${subject.name}-${length}-${options.seed}-${index}`;
		const folder = options.keep === null ? null : join(options.keep, name);
		const run = await inLab(drawn, folder).catch((error: unknown) => String(error));
		process.stderr.write(`${index} has ended in the lab\n`);
		return {index, drawn, run};
	});
	// A simulation keeps this process from reading the labs' logs, so none runs beside them.
	const graded: Graded[] = [];
	for (const {index, drawn, run} of measured) {
		graded.push({...drawn, index, ...(await grade(subject, drawn, run))});
	}
	process.stdout.write(`${options.json ? JSON.stringify(graded) : textOf(graded)}\n`);
	return graded.length > 0 && graded.every(one => one.grade === 'agrees');
}

/** A run that the folder already has is not repeated, so a change to the simulator is graded within seconds. */
async function inLab(drawn: TimedDraw, folder: string | null): Promise<ScenarioRun> {
	if (folder === null) return runDraw(drawn, createDockerEngine, 1);
	const inputs = Object.entries({'design.yaml': drawn.designText, 'test.yaml': drawn.scenarioText});
	const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
	if (existsSync(join(folder, 'lab.json')) && inputs.every(([name, text]) => read(name) === text)) {
		return JSON.parse(read('lab.json')) as ScenarioRun;
	}
	const run = await runDraw(drawn, createDockerEngine, 1);
	mkdirSync(folder, {recursive: true});
	for (const [name, text] of inputs) writeFileSync(join(folder, name), text);
	writeFileSync(join(folder, 'lab.json'), JSON.stringify(run));
	return run;
}

async function grade(
	subject: Subject,
	drawn: TimedDraw,
	run: ScenarioRun | string,
): Promise<Pick<Graded, 'grade' | 'details' | 'lab'>> {
	if (typeof run === 'string') return {grade: 'did not run', details: `in the lab: ${run}`};
	try {
		const lab = timesIn(subject, drawn, run);
		const seeds = await simulatedTimes(subject, drawn);
		return {grade: gradeOf(lab, seeds), details: timesText(lab, seeds) || 'no harm', lab};
	} catch (error) {
		return {grade: 'did not run', details: String(error)};
	}
}

function textOf(graded: readonly Graded[]): string {
	const count = (wanted: Graded['grade']): number =>
		graded.filter(one => one.grade === wanted).length;
	return [
		...graded.map(one => `${one.index} ${one.grade}: ${one.title}: ${one.details}`),
		`${count('agrees')} of ${graded.length} agree. The simulator is too hopeful in ${count('too hopeful')} ` +
			`and too gloomy in ${count('too gloomy')}, and ${count('did not run')} did not run.`,
	].join('\n');
}
