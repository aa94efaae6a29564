/**
 * The first screen of every shipped design and of every realistic test design, in one file. Whoever changes a check, a repair or
 * a sentence sees in its difference what readers get.
 */
import {readdir} from 'node:fs/promises';
import {check} from '../../src/app/check/check.ts';
import {readInput} from '../../src/core/files/read.ts';
import {CHECKS} from '../../src/judge/checks/index.ts';
import {listOpenFindings} from '../../src/judge/scoring/findings/read.ts';
import {terminalSummary} from '../../src/report/terminal.ts';

const FOLDERS = [
	'topology',
	'topology/gallery',
	'test/fixtures/reality/sound',
	'test/fixtures/reality/flawed',
	'test/fixtures/reality/owners',
];

const HEADING =
	'The first screen of `ringproof check` for each design. `npm run generate` writes this file.';

export const SCREENS = {path: 'reports/screens.txt', render: screensText};

async function designFiles(): Promise<readonly string[]> {
	const lists = FOLDERS.map(async folder =>
		(await readdir(folder))
			.filter(name => name.endsWith('.yaml'))
			.sort()
			.map(name => `${folder}/${name}`),
	);
	return (await Promise.all(lists)).flat();
}

async function screensText(): Promise<string> {
	const screens: string[] = [];
	const shown = new Set<string>();
	for (const file of await designFiles()) {
		const {result} = check(await readInput(file, 'design'), {file});
		listOpenFindings(result).forEach(({checks}) => checks.forEach(id => shown.add(id)));
		screens.push(
			`==== ${file}\n${terminalSummary(result, {width: 80, colour: false, reportPath: null})}`,
		);
	}
	const unseen = CHECKS.flatMap(({id}) => (shown.has(id) ? [] : `  ${id}\n`));
	return [
		`${HEADING}\n`,
		...screens,
		`==== Checks that are a blocker or a risk in none of these\n\n${unseen.join('')}`,
	].join('\n');
}
