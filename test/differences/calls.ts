/** Every command in every format, on all that is shipped and on the fixtures. */
import {existsSync, mkdirSync, readdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {edited, HARMFUL_EDITS, HARMLESS_EDITS, TARGET_BRANCH} from '../_support/pull-requests.ts';

/** The arguments of one command. `OUT` stands for an empty folder, whose files count as output. */
export type Call = readonly string[];

export const OUT = '{out}';

/** Stands for the folder of a run that the same build has saved of this design. */
const savedRun = (design: string): string => `{run:${design}}`;

export const SAVED_RUN = /\{run:(.+)\}/;

/** Where the inputs of comparisons are written. `--against` needs them below the working folder. */
export const INPUTS = 'build/differences';

const DESIGN_FOLDERS = [
	'topology',
	'test/fixtures/designs',
	'test/fixtures/mlag',
	'test/fixtures/impact',
	'test/fixtures/reality/flawed',
	'test/fixtures/reality/sound',
];
const SCENARIO_DESIGNS = ['topology/gallery/company-san.yaml', 'topology/openvpn-two-node.yaml'];
const SIMULATED = ['--engine', 'simulator', '--quiet', '--out', OUT];
const ONE_THREAD = ['--workers', '1', '--quiet'];

export function allCalls(): readonly Call[] {
	const designs = DESIGN_FOLDERS.flatMap(yamlIn);
	return [
		...designs.flatMap((design, at) => callsOnDesign(design, designs.at(at - 1) ?? design)),
		...yamlIn('scenarios').flatMap(scenario =>
			SCENARIO_DESIGNS.map(design => ['prove', design, '--scenario', scenario, ...SIMULATED]),
		),
		...['reports', 'configurations', 'audit', 'imports'].flatMap(fixturesIn).flatMap(callsOnFiles),
		...fixturesIn('logs').flatMap(logs => [
			...textAndJson('explain', logs),
			['explain', logs, '--html', `${OUT}/outage.html`],
		]),
		...Object.entries({...HARMFUL_EDITS, ...HARMLESS_EDITS}).flatMap(([name, edits]) =>
			callsOnEdit(`${INPUTS}/${name}.yaml`, edited(TARGET_BRANCH, ...edits)),
		),
		...['ceph', 'zfs', 'san'].map(kind => ['init', '--storage', kind, '-o', `${OUT}/cluster.yaml`]),
	];
}

/** A proof writes its reports in all formats into its folder. */
function callsOnDesign(design: string, other: string): readonly Call[] {
	return [
		...textAndJson('check', design),
		['prove', design, ...SIMULATED],
		['explore', design, '--depth', '1', ...ONE_THREAD, '--out', OUT],
		['explore', design, '--simulate', 'none', ...ONE_THREAD, '--out', OUT],
		...textAndJson('advise', design, ...ONE_THREAD),
		...textAndJson('compare', design, other, '--static'),
		['export', design, '--out', OUT],
		...[['--shutdown'], ['--rolling', 'nodes'], ['--rolling', 'switches'], [other]].flatMap(work =>
			['text', 'markdown', 'html', 'scenario', 'json'].map(format => [
				'plan',
				design,
				...work,
				'--no-simulate',
				'--format',
				format,
			]),
		),
	];
}

/** Writes the edited design, and a checkout of the target branch. */
function callsOnEdit(design: string, text: string): readonly Call[] {
	const [checkout, earlier] = [`${INPUTS}/main`, `${INPUTS}/main.yaml`];
	mkdirSync(join(checkout, INPUTS), {recursive: true});
	writeFileSync(design, text);
	[earlier, join(checkout, design)].forEach(file => writeFileSync(file, TARGET_BRANCH));
	const prove = ['prove', design, '--engine', 'simulator', '--out', OUT];
	return [
		[...prove, '--baseline', `${savedRun(earlier)}/result.json`],
		[...prove, '--against', checkout, '--scenario', 'node-crash', '--quiet'],
		...['terminal', 'markdown', 'json'].map(format => [
			'compare',
			savedRun(earlier),
			savedRun(design),
			'--format',
			format,
		]),
	];
}

function callsOnFiles(folder: string): readonly Call[] {
	const files = existsSync(join(folder, 'in')) ? join(folder, 'in') : folder;
	return [
		...textAndJson('import', files),
		...textAndJson('audit', 'topology/gallery/company.yaml', files),
	];
}

const textAndJson = (...call: Call): readonly Call[] => [call, [...call, '--json']];

const yamlIn = (folder: string): readonly string[] =>
	readdirSync(folder, {recursive: true, encoding: 'utf8'})
		.filter(name => name.endsWith('.yaml'))
		.map(name => join(folder, name))
		.sort();

const fixturesIn = (name: string): readonly string[] =>
	readdirSync(join('test/fixtures', name), {withFileTypes: true})
		.filter(entry => entry.isDirectory())
		.map(entry => join('test/fixtures', name, entry.name));
