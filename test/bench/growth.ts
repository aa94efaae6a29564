/**
 * What a larger cluster costs: whole commands for Ceph on an MLAG pair, this build beside an old one.
 *
 *   npm run bench growth                            four sizes; builds the old revision first
 *   npm run bench growth -- --old ../released       another revision, the folder of a built checkout, or `none`
 *   npm run bench growth -- --sizes 8x150,16x300    nodes x guests
 *   npm run bench growth -- --sizes 40x800,50x800 --old none    the second should take at most twice the CPU time of the first
 *   npm run bench growth -- --command explore       check, prove (in the simulator), explore, advise or plan (rolling); default prove
 *   npm run bench growth -- --pairs 5               the means of so many runs of each build, taken in turn
 *   npm run bench growth -- --plain                 servers without bonds, on two independent switches
 *   npm run bench growth -- --flawed                guests that need twice the memory, so that `prove` also simulates a repair
 *   npm run bench growth -- --limit 600             seconds that one command may take; default 300
 */
import {mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {availableParallelism, cpus, tmpdir} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {companyDesign} from '../_support/company-design.ts';
import {LAST_RELEASE} from '../released/_support/releases.ts';
import {builtFolder} from './_support/built-folder.ts';
import {exponentOf} from './_support/growth.ts';
import {runCommand, type Figures} from './_support/run-command.ts';

const {values: options} = parseArgs({
	options: {
		sizes: {type: 'string', default: '5x80,5x800,16x300,32x1000'},
		old: {type: 'string', default: LAST_RELEASE},
		command: {type: 'string', default: 'prove'},
		pairs: {type: 'string', default: '1'},
		plain: {type: 'boolean', default: false},
		flawed: {type: 'boolean', default: false},
		limit: {type: 'string', default: '300'},
	},
});

type Size = {readonly nodes: number; readonly guests: number};
type Row = Size & {readonly build: string; readonly figures: Figures | null};

const scratch = mkdtempSync(join(tmpdir(), 'ringproof-growth-'));
try {
	const builds = Object.entries({
		new: '.',
		...(options.old !== 'none' && {old: builtFolder(options.old)}),
	});
	const rows: Row[] = [];
	print(
		`${availableParallelism()} cores, ${cpus()[0]?.model ?? 'unknown processor'}, Node.js ${process.versions.node}`,
	);
	print('nodes', 'guests', 'build', 'wall s', 'CPU s', 'MiB', 'silent s', 'CPU/new');
	for (const size of options.sizes.split(',')) {
		const [nodes = 3, guests = 1] = size.split('x').map(Number);
		const first = rows.length;
		const runs = builds.map((): (Figures | null)[] => []);
		for (let pair = 0; pair < Number(options.pairs); pair++) {
			for (const [index, [, folder]] of builds.entries()) {
				runs[index]?.push(await measure(folder, {nodes, guests}));
			}
		}
		for (const [index, [build]] of builds.entries()) {
			const figures = meansOf(runs[index] ?? []);
			rows.push({nodes, guests, build, figures});
			print(nodes, guests, build, ...cellsOf(figures, rows[first]?.figures ?? null));
		}
	}
	for (const [build] of builds) {
		printExponents(rows.filter(row => row.build === build && row.figures !== null));
	}
} finally {
	rmSync(scratch, {recursive: true, force: true});
}

function print(...cells: readonly (string | number)[]): void {
	process.stdout.write(`${cells.map(cell => String(cell).padStart(9)).join('')}\n`);
}

/** `null` if a run was not done within the limit. */
function meansOf(runs: readonly (Figures | null)[]): Figures | null {
	const mean = (key: keyof Figures): number =>
		runs.reduce((sum, run) => sum + (run?.[key] ?? NaN), 0) / runs.length;
	return runs.includes(null)
		? null
		: {
				wallS: mean('wallS'),
				cpuS: mean('cpuS'),
				memoryMiB: mean('memoryMiB'),
				silentS: mean('silentS'),
			};
}

function cellsOf(figures: Figures | null, reference: Figures | null): readonly string[] {
	if (figures === null) {
		return [`> ${options.limit}`];
	}
	const {wallS, cpuS, memoryMiB, silentS} = figures;
	return [
		...[wallS, cpuS, memoryMiB, silentS].map(figure => figure.toFixed(1)),
		(cpuS / (reference?.cpuS ?? NaN)).toFixed(2),
	];
}

/** Of processor time, from the first size to each other: 1 is linear. */
function printExponents([first, ...others]: readonly Row[]): void {
	for (const row of others) {
		const by = row.nodes === first?.nodes ? 'guests' : 'nodes';
		const points = [first ?? row, row].map(one => ({
			size: one[by],
			cost: one.figures?.cpuS ?? NaN,
		}));
		print(
			`${row.build}: exponent ${exponentOf(points).toFixed(2)} from ${points[0]?.size ?? 0} to ${row[by]} ${by}`,
		);
	}
}

/** The same cluster with Ceph on one NIC, and without the MLAG pair. */
function plainDesign(nodes: number, guests: number): string {
	return companyDesign(nodes, guests, 0)
		.replaceAll(/eth2: \{\}\n.*\n.*bond0: .*(address: .*)/g, 'eth2: {$1')
		.replaceAll(/^.*-ceph2: .*\n/gm, '')
		.replaceAll('mlag: core', '')
		.replace('over: bond0', 'over: eth2');
}

/** `null`: not done within the limit. */
async function measure(folder: string, {nodes, guests}: Size): Promise<Figures | null> {
	const design = (options.plain ? plainDesign : companyDesign)(nodes, guests);
	writeFileSync(
		join(scratch, 'company.yaml'),
		options.flawed ? design.replaceAll('memory: 8GB', 'memory: 16GB') : design,
	);
	const words = [
		options.command,
		'company.yaml',
		...(options.command === 'prove' ? ['--engine', 'simulator'] : []),
		...(options.command === 'plan' ? ['--rolling', 'nodes'] : []),
	];
	return runCommand(words, {checkout: folder, cwd: scratch, limitS: Number(options.limit)});
}
