/** How large a design may be. Beyond these the engines would exhaust the machine long before they gave an answer. */
import {located, type Problem} from '../../core/errors.ts';
import type {DocumentPath, PlaceOf} from '../../core/places.ts';
import {valueAt} from '../../core/shape-problems.ts';
import {WRITTEN_KINDS} from './storage.ts';

/** corosync itself stops at 384 nodes (exec/totemsrp.c, PROCESSOR_COUNT_MAX); 50 are the most that were reported in use. */
export const DESIGN_LIMITS = {
	sites: 64,
	providers: 32,
	servers: 128,
	arrays: 16,
	/** The most controllers of one array. */
	controllers: 8,
	switches: 128,
	cables: 1024,
	uplinks: 512,
	overlays: 32,
	power: 64,
	sharedRisks: 128,
	extras: 64,
	addresses: 64,
	services: 1000,
	/** The most interfaces of one server. */
	interfaces: 128,
	routes: 64,
	volumes: 32,
	disks: 32,
} as const;

type Part = keyof typeof DESIGN_LIMITS;
type Counted = {readonly part: Part; readonly path: DocumentPath};

const OF_SERVER = ['interfaces', 'routes'] as const;

export const isOfServer = (part: string): boolean =>
	OF_SERVER.some(serverPart => serverPart === part);

/** Counts the entries of a design as it was written, whatever mistakes they have. */
export function limitProblems(design: unknown, placeOf: PlaceOf): readonly Problem[] {
	return counted(design).flatMap(({part, path}) => {
		const count = namesAt(design, path).length;
		const limit = DESIGN_LIMITS[part];
		if (count <= limit) {
			return [];
		}
		const place = placeOf(path, 'key');
		const owner = isOfServer(part)
			? `The server \`${String(path.at(-2))}\``
			: part === 'controllers'
				? `The array \`${String(path[1])}\``
				: 'The design';
		const problem: Problem = {
			code: 'too-many-entries',
			message: `${owner} has ${count} ${part === 'power' ? 'power feeds' : part}; at most ${limit} are taken.`,
			remedy: 'Split it into several designs.',
		};
		return located(problem, place);
	});
}

const TOP_LEVEL = [
	...(['sites', 'providers', 'servers', 'switches', 'cables', 'uplinks', 'overlays'] as const),
	...(['power', 'arrays', 'sharedRisks', 'extras', 'addresses', 'services'] as const),
];

function counted(design: unknown): readonly Counted[] {
	const below = (...path: DocumentPath) => namesAt(design, path).map(name => [...path, name]);
	const arrays = below('arrays');
	const machines = [...below('servers'), ...arrays.flatMap(path => below(...path, 'controllers'))];
	return [
		...TOP_LEVEL.map(part => ({part, path: [part]})),
		...machines.flatMap(path => OF_SERVER.map(part => ({part, path: [...path, part]}))),
		...arrays.map(path => ({part: 'controllers' as const, path: [...path, 'controllers']})),
		...Object.values(WRITTEN_KINDS).map(({path, noun}) => ({
			part: noun === 'volume' ? ('volumes' as const) : ('disks' as const),
			path: ['stack', ...path],
		})),
	];
}

function namesAt(design: unknown, path: DocumentPath): readonly string[] {
	const entries = valueAt(design, path);
	return typeof entries === 'object' && entries !== null ? Object.keys(entries) : [];
}
