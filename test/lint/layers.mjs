/** Which file may import what: the one source of truth; docs/architecture.md explains it. */
import {readFileSync} from 'node:fs';
import {isBuiltin} from 'node:module';

/** Everything that the use cases in src/app put together. */
const BELOW_APP = [
	'core',
	'files',
	'overlays',
	'design',
	'network',
	'cluster',
	'engine',
	'simulator',
	'docker',
	'faults',
	'outcome',
	'scenario',
	'workload',
	'impact',
	'checks',
	'scoring',
	'explore',
	'advice',
	'report',
	'interop',
	'logs',
	'diagnosis',
	'plan',
	'acceptance',
];

/** What each layer may import besides itself. */
const MAY_IMPORT = {
	core: [],
	files: ['core'],
	overlays: ['core'],
	design: ['core', 'overlays'],
	network: ['core', 'overlays', 'design'],
	cluster: ['core'],
	engine: ['core', 'network', 'workload'],
	simulator: ['core', 'network', 'cluster', 'overlays', 'engine', 'workload'],
	logs: ['core', 'overlays'],
	docker: ['core', 'files', 'logs', 'network', 'overlays', 'engine', 'workload'],
	faults: ['core', 'overlays', 'network', 'workload', 'engine'],
	outcome: ['core', 'network', 'workload', 'engine'],
	scenario: ['core', 'network', 'cluster', 'workload', 'engine', 'outcome', 'faults'],
	workload: ['core', 'design', 'network', 'cluster'],
	impact: ['core', 'overlays', 'design', 'network', 'cluster', 'engine', 'outcome', 'workload'],
	checks: ['core', 'overlays', 'network', 'cluster', 'engine', 'outcome', 'workload', 'impact'],
	scoring: ['core', 'design', 'network', 'engine', 'outcome', 'impact', 'checks'],
	explore: [
		'core',
		'files',
		'network',
		'cluster',
		'workload',
		'simulator',
		'engine',
		'outcome',
		'scenario',
		'impact',
		'checks',
		'scoring',
	],
	report: [
		'core',
		'design',
		'network',
		'workload',
		'engine',
		'outcome',
		'impact',
		'checks',
		'scoring',
		'diagnosis',
	],
	advice: ['core', 'overlays', 'design', 'network', 'workload', 'impact'],
	interop: ['core', 'design', 'network', 'overlays', 'workload'],
	diagnosis: [
		'core',
		'logs',
		'cluster',
		'engine',
		'network',
		'simulator',
		'scenario',
		'outcome',
		'faults',
	],
	plan: [
		'core',
		'design',
		'network',
		'cluster',
		'workload',
		'engine',
		'simulator',
		'outcome',
		'faults',
		'scenario',
		'impact',
		'scoring',
		'report',
		'interop',
	],
	acceptance: ['core', 'network', 'workload', 'checks', 'report', 'interop'],
	studio: [...BELOW_APP, 'app'],
	app: [...BELOW_APP],
	cli: [...BELOW_APP, 'app', 'studio'],
	docs: [...BELOW_APP, 'app', 'studio', 'cli'],
};

/** Layers that decide: what they know comes in through arguments, so that a result can be repeated. */
const PURE = [
	'(core|design|network|cluster|overlays|engine|workload|impact|simulator|faults|outcome|scenario|checks|scoring|report|advice|interop|logs|diagnosis|plan|acceptance)/',
	'explore/(?!run/(worker-pool|worker|search-journal)\\.)',
	'app/(?!node\\.)',
	'studio/(edit|page|play|story)/',
].join('|');

/** Folders that hold one file a variant, and the file or prefix that siblings may share. */
const REGISTRIES = ['faults', 'checks', 'overlays', 'advice'];

const {devDependencies} = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url)));

const rule = (message, from, to) => ({message, from, to});

/** Imports that are forbidden: from a file like `from`, to what `to` says of a path or of a package's name. */
const FORBIDDEN = [
	...Object.entries(MAY_IMPORT).map(([layer, lower]) => {
		const allowed = new RegExp(`^src/(${[layer, ...lower].join('|')})/`);
		return rule(
			`src/${layer} may import only: ${lower.join(', ') || 'nothing'}.`,
			new RegExp(`^src/(?!design/edit/)${layer}/`),
			target => target.startsWith('src/') && !allowed.test(target),
		);
	}),
	rule(
		'The edits of a design may import only: core, overlays, design, network.',
		/^src\/design\/edit\//,
		target => /^src\/(?!(core|overlays|design|network)\/)/.test(target),
	),
	rule(
		'A design is loaded and compiled without its edits, which import the network.',
		/^src\/(design\/(?!edit\/)|network\/)/,
		target => target.startsWith('src/design/edit/'),
	),
	rule(
		'A layer that decides gets its data through arguments; files, sockets and processes belong to docker and cli. What decides also runs in a page.',
		new RegExp(`^src/(${PURE})`),
		isBuiltin,
	),
	rule(
		'Files are read and written through src/files, which follows no planted link and reads no device; only the lab’s own private folder is opened elsewhere.',
		/^src\/(?!files\/|docker\/(run-directory|panel\/captures)\.ts)/,
		target => /^(node:)?fs(\/promises)?$/.test(target),
	),
	...REGISTRIES.map(folder => {
		const sibling = new RegExp(`^src/${folder}/(?!_|[a-z-]+/_)(?!.*\\.types\\.ts$)`);
		return rule(
			`A file in src/${folder} is one variant: what two of them share lives in a file that starts with an underscore, or in the contract (*.types.ts).`,
			new RegExp(`^src/${folder}/(?!index|_|[a-z-]+/_)`),
			target => sibling.test(target),
		);
	}),
	rule('The tool runs without its tests.', /^src\//, target => target.startsWith('test/')),
	rule(
		'What the tool needs at run time is a dependency. The page is bundled with what it is made of.',
		/^src\/(?!studio\/page\/)/,
		(target, isType) => !isType && packageOf(target) in devDependencies,
	),
];

function packageOf(target) {
	return target.split('/', target.startsWith('@') ? 2 : 1).join('/');
}

/**
 * What is wrong with an import.
 *
 * @param {string} file from the root of the repository
 * @param {string} target the imported file from that root, or the package as it is written
 * @param {boolean} isType whether only types are imported
 * @returns {readonly string[]}
 */
export function brokenRules(file, target, isType) {
	return FORBIDDEN.filter(({from, to}) => from.test(file) && to(target, isType)).map(
		({message}) => message,
	);
}
