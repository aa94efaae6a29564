/** `node make-calls.js BUILT_CHECKOUT` makes every call with that build, and prints the outcomes. It needs a working folder, and so a process, of its own. */
import {execFileSync} from 'node:child_process';
import {
	cpSync,
	existsSync,
	mkdirSync,
	mkdtempSync,
	readdirSync,
	readFileSync,
	rmSync,
	writeFileSync,
} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import {parse} from 'yaml';
import type * as Ringproof from '../../../../src/app/index.ts';
import type {runCli} from '../../../../src/cli/run-cli.ts';
import {memoryTerminal} from '../../../_support/terminal.ts';
import {COMMAND_LINES, LIBRARY_CALLS} from './calls.ts';
import {comparable} from './comparable.ts';

const root = resolve(process.argv[2] ?? '.');
const load = (path: string): Promise<unknown> => import(pathToFileURL(join(root, path)).href);
const cli = (await load('build/src/cli/run-cli.js')) as {runCli: typeof runCli};
const library = (await load('build/src/app/index.js')) as typeof Ringproof;

const read = (file: string): string => readFileSync(file, 'utf8');

const folder = mkdtempSync(join(tmpdir(), 'ringproof-replay-'));
try {
	prepareInputs(resolve('test/fixtures'));
	const outcomes: Record<string, unknown> = {};
	for (const line of COMMAND_LINES) outcomes[line] = comparable(await runCommand(line));
	for (const [name, call] of Object.entries(LIBRARY_CALLS)) {
		outcomes[name] = comparable(await callFunction(call));
	}
	process.stdout.write(JSON.stringify(outcomes));
} finally {
	rmSync(folder, {recursive: true});
}

/** The designs are those that 0.11.0 shipped, because today's may change. */
function prepareInputs(fixtures: string): void {
	process.chdir(folder);
	execFileSync('tar', ['-xzf', join(fixtures, 'released/stored-ad4ad552.tar.gz')]);
	cpSync(join(fixtures, 'released/inputs'), '.', {recursive: true});
	for (const name of ['design.yaml', 'corosync.conf'])
		cpSync(join(fixtures, 'released', name), name);
	for (const name of ['reports', 'audit', 'logs'])
		cpSync(join(fixtures, name), name, {recursive: true});
	for (const [index, name] of readdirSync('journals-ad4ad552').sort().entries()) {
		cpSync(join('journals-ad4ad552', name), `journal-${index + 1}.ndjson`);
	}
	const office = read('office.yaml');
	const withoutHa = office.replace('highlyAvailable: true', 'highlyAvailable: false');
	const acceptance = `acceptRegressions: {'failure:server:pve1': A test machine., 'failure:cable:pve1-lan': The same.}\n`;
	writeFileSync('without-ha.yaml', withoutHa);
	writeFileSync('accepted.yaml', withoutHa + acceptance);
	writeFileSync('misspelt.yaml', office.replace('switches:', 'swiches:'));
	writeFileSync('pinged.yaml', office);
	mkdirSync('target-branch');
	writeFileSync('target-branch/office.yaml', withoutHa);
}

/** Returns the printed JSON, with the exit code and what was written as further fields. */
async function runCommand(line: string): Promise<object> {
	const [command = '', saveAs] = line.split(' > ');
	const args = command.split(' ');
	const {terminal, written} = memoryTerminal();
	const exitCode = await cli.runCli(args, terminal);
	if (saveAs !== undefined) writeFileSync(saveAs, written.out);
	const isData = args[0] !== 'schema' && written.out.startsWith('{');
	const design = /(?:-o|--apply) (\S+)/.exec(command)?.[1];
	return {
		...(isData && (JSON.parse(written.out) as object)),
		exitCode,
		errorCodes: written.err.match(/(?<=error\[)[a-z-]+/g) ?? [],
		...(design !== undefined &&
			existsSync(design) && {writtenDesign: parse(read(design)) as unknown}),
		...(args[0] === 'export' && {writtenFiles: exportedFiles(args.at(-1) ?? '')}),
	};
}

/** Returns the name of each file, and the settings in those that the cluster's own software reads. */
function exportedFiles(out: string): readonly object[] {
	const entries = readdirSync(out, {recursive: true, withFileTypes: true});
	return entries
		.filter(entry => entry.isFile())
		.map(entry => join(entry.parentPath, entry.name))
		.sort()
		.map(path => {
			const isSetting = /(?:\.conf|\.cfg|\.res|interfaces)$/.test(path);
			const lines = isSetting
				? read(path)
						.split('\n')
						.map(line => line.trim())
				: [];
			return {id: path.slice(out.length + 1), settings: lines.filter(line => /^[^#]/.test(line))};
		});
}

async function callFunction(call: (given: typeof Ringproof) => unknown): Promise<unknown> {
	try {
		return {...((await call(library)) as object), exitCode: 0};
	} catch (error) {
		if (!(error instanceof library.RingproofError)) throw error;
		return {exitCode: error.exitCode, problems: error.problems};
	}
}
