/**
 * The time of a what-if as a share of that of other commands, each as a whole process.
 *
 *   npm run bench what-if                 the medians of three runs of each, taken in turn
 *   npm run bench what-if -- --pairs 9
 */
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {bug} from '../../src/core/errors.ts';
import {companyDesign} from '../_support/company-design.ts';
import {runCommand} from './_support/run-command.ts';

const {values: options} = parseArgs({options: {pairs: {type: 'string', default: '3'}}});

const CASES = [
	{
		name: 'the README’s design',
		design:
			/^# cluster\.yaml\n[^`]*/m.exec(readFileSync('README.md', 'utf8'))?.[0] ??
			bug('The README has no design'),
		node: 'pve1',
		other: ['check'],
		goal: 1.5,
	},
	{
		name: '16 nodes with 300 guests',
		design: companyDesign(16, 300),
		node: 'node1',
		other: ['prove', '--engine', 'simulator'],
		goal: 0.25,
	},
];

const median = (values: readonly number[]): number =>
	values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? NaN;

const scratch = mkdtempSync(join(tmpdir(), 'ringproof-what-if-'));
const secondsOf = async (words: readonly string[]): Promise<number> =>
	(await runCommand(words, {checkout: '.', cwd: scratch, limitS: 600}))?.wallS ?? NaN;
try {
	for (const {name, design, node, other, goal} of CASES) {
		writeFileSync(join(scratch, 'cluster.yaml'), design);
		const [asked, others]: [number[], number[]] = [[], []];
		for (let pair = 0; pair < Number(options.pairs); pair++) {
			asked.push(await secondsOf(['what-if', 'node-kill', node]));
			others.push(await secondsOf(other));
		}
		const ratio = median(asked) / median(others);
		const times = `what-if ${median(asked).toFixed(2)} s, ${other[0]} ${median(others).toFixed(2)} s`;
		process.stdout.write(`${name}: ${times}, ratio ${ratio.toFixed(2)} (goal: at most ${goal})\n`);
		process.exitCode = ratio <= goal ? process.exitCode : 1;
	}
} finally {
	rmSync(scratch, {recursive: true, force: true});
}
