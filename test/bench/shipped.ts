/**
 * The time of `check` for each shipped design, as a multiple of the median. None should take more than four times the median.
 *
 *   npm run bench shipped    the five slowest; each time is the median of five whole processes
 */
import {spawnSync} from 'node:child_process';
import {readdirSync} from 'node:fs';
import {median} from '../engines/simulator/_support/lan.ts';

const ROUNDS = 5;
const LISTED = 5;

const designs = readdirSync('topology', {recursive: true, encoding: 'utf8'})
	.filter(name => name.endsWith('.yaml'))
	.map(name => ({file: `topology/${name}`, timesS: [] as number[]}));

// The designs take turns, so that a slow minute of the machine hits all of them.
for (let round = 0; round < ROUNDS; round++) {
	for (const {file, timesS} of designs) {
		timesS.push(secondsToCheck(file));
	}
}

const rows = designs.map(({file, timesS}) => ({file, seconds: median(timesS)}));
const medianS = median(rows.map(({seconds}) => seconds));
process.stdout.write(`The median of ${rows.length} designs is ${medianS.toFixed(2)} s.\n`);
for (const {file, seconds} of rows.toSorted((a, b) => b.seconds - a.seconds).slice(0, LISTED)) {
	process.stdout.write(
		`${seconds.toFixed(2)} s  ${(seconds / medianS).toFixed(1)} times  ${file}\n`,
	);
}

function secondsToCheck(file: string): number {
	const startedAtMs = performance.now();
	const {status, stderr} = spawnSync(process.execPath, ['build/src/cli/main.js', 'check', file]);
	if (status === null || status > 2) {
		throw new Error(`The check of ${file} came to no verdict:\n${stderr.toString()}`);
	}
	return (performance.now() - startedAtMs) / 1000;
}
