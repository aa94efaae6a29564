/** Groups files into machines. A machine is one report, the files of one folder, or the text after one host's prompt. */
import {uniq} from 'es-toolkit/array';
import {RingproofError} from '../../../core/errors.ts';
import {listed} from '../../../core/text.ts';
import type {MachineFacts, Unread} from '../facts.types.ts';
import {unknownKeys} from '../formats/_keys.ts';
import {baseName} from '../formats/_options.ts';
import {
	ANY_FAILURE,
	noteDropped,
	EVERYTHING,
	noteMinor,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {locator, type Located} from './paths.ts';
import {followSources, includedPath} from './sources.ts';
import {splitIntoPieces, type Input, type InputPiece, type Split} from './split.ts';

export type InputFile = {
	readonly name: string;
	readonly text: string;
	/** Why the file could not be read, as a sentence that names it. */
	readonly problem?: string;
};

/** An input file with a short `name` for comments, and the `path` that shows which machine it belongs to. */
type NamedFile = InputFile & {readonly path: string};

export type MachineFiles = {
	/** The report, or the folder of its files. */
	readonly source: string;
	readonly facts: MachineFacts;
};

type Collected = {
	readonly machines: readonly MachineFiles[];
	/** Lines that a reader met and does not know. */
	readonly unread: readonly Unread[];
	/** The files of an unknown format. */
	readonly unknownFiles: readonly string[];
	readonly usedFiles: readonly string[];
};

type Placed = InputPiece & {readonly folder: string};

export function collect(files: readonly NamedFile[], notes: Notes): Collected {
	const locate = locator(files.map(({path}) => path));
	const located = files.map(file => ({...file, ...locate(file.path)}));
	reportSkipped(located, notes);
	const unknownFiles: string[] = [];
	const placed = located
		.filter(({use, problem}) => use === 'read' && problem === undefined)
		.flatMap(({name, text, path, systemPath, machine}) => {
			const input = {name, text, path: systemPath ?? path, isInPlace: systemPath !== null};
			const {pieces, unknown} = splitOrReport(input, notes);
			if (pieces.length === 0) unknownFiles.push(name);
			for (const {word, from} of pieces.length === 0 ? [] : unknown) {
				noteMinor(
					notes,
					word === ''
						? `${name} has text of an unknown kind from line ${from.line}.`
						: `The output of \`${word}\` is of an unknown kind.`,
					from,
				);
			}
			return pieces.map(piece => ({...piece, folder: machine}));
		});
	const active = [...byMachine(placed)].map(([source, pieces]) => ({
		source,
		pieces: followSources(pieces, notes),
	}));
	const used = active.flatMap(({pieces}) => pieces);
	return {
		machines: active.map(({source, pieces}) => ({source, facts: factsOf(pieces)})),
		unread: used.flatMap(({format, excerpt}) => unknownKeys(format, excerpt)),
		unknownFiles,
		usedFiles: uniq(used.map(({excerpt}) => excerpt.file)),
	};
}

/** A file that cannot be read is reported, and the others are still imported. */
function splitOrReport(input: Input, notes: Notes): Split {
	try {
		return splitIntoPieces(input);
	} catch (error) {
		if (!(error instanceof RingproofError)) throw error;
		for (const {message, remedy = ''} of error.problems) {
			noteDropped(notes, `${message} It was not read. ${remedy}`, EVERYTHING);
		}
		return {pieces: [], unknown: []};
	}
}

function reportSkipped(files: readonly (NamedFile & Located)[], notes: Notes): void {
	const named = (wanted: Located['use']) => namesOf(files.filter(({use}) => use === wanted));
	const [backups, unsupported] = [named('backup'), named('unsupported')];
	const others = named('secret').length + named('irrelevant').length;
	if (backups.length > 0) noteMinor(notes, `Backups, not read: ${listed(backups)}.`);
	if (others > 0) noteMinor(notes, `Files that a design does not need, not read: ${others}.`);
	if (unsupported.length > 0) {
		noteDropped(
			notes,
			`There is no reader for ${listed(unsupported)}. Add these settings to the design by hand.`,
			ANY_FAILURE,
		);
	}
	for (const {problem} of files) {
		if (problem !== undefined) noteDropped(notes, problem, EVERYTHING);
	}
}

/** Groups files by machine. A folder is one machine, unless it has two files of one kind; then their names decide. */
function byMachine(pieces: readonly Placed[]): ReadonlyMap<string, readonly InputPiece[]> {
	const home = ({host, folder, excerpt}: Placed): string =>
		host === null ? folder : `${excerpt.file}/${host}`;
	const {crowded} = grouped(pieces, home);
	return grouped(pieces, piece =>
		crowded.has(home(piece)) && piece.host === null
			? `${piece.folder}/${labelOf(piece)}`
			: home(piece),
	).machines;
}

/** Groups pieces by key. A piece of a second machine starts a new group, and `crowded` then maps the key to the newest one. */
function grouped(pieces: readonly Placed[], keyOf: (piece: Placed) => string) {
	const machines = new Map<string, InputPiece[]>();
	const crowded = new Map<string, string>();
	for (const piece of pieces) {
		const key = keyOf(piece);
		if (isFromAnotherMachine(piece, machines.get(crowded.get(key) ?? key) ?? [])) {
			crowded.set(key, `${key}:${machines.size}`);
		}
		const source = crowded.get(key) ?? key;
		const sourcePieces = machines.get(source) ?? [];
		sourcePieces.push(piece);
		machines.set(source, sourcePieces);
	}
	return {machines, crowded};
}

function isFromAnotherMachine(piece: InputPiece, known: readonly InputPiece[]): boolean {
	const {format, excerpt} = piece;
	if (format.identity === undefined || includedPath(piece) !== null) return false;
	const identities = new Set(format.identity(excerpt.lines));
	return known.some(
		other =>
			other.format === format &&
			includedPath(other) === null &&
			format.identity?.(other.excerpt.lines).some(key => identities.has(key)) === true,
	);
}

const FILE_WORDS =
	/^(etc|network|interfaces?|hosts|hostname|corosync|ceph|frr|keepalived|netplan|lldp(ctl|cli)?|ethtool|ip|addr(ess)?|routes?|wg\d|conf|cfg|txt|json|ya?ml|log|out)$/i;

/** Guesses the machine from a file's name: `pve1` for `pve1-interfaces.txt`, `frr.conf.pve1` and `==> pve1/interfaces <==`. */
const labelOf = ({excerpt: {file, path, what}}: InputPiece): string =>
	(what.startsWith('cat ') && !path.startsWith('/etc/') ? path : baseName(file))
		.split(/[^A-Za-z0-9]+/)
		.filter(word => !FILE_WORDS.test(word))
		.join('-');

/** The facts of a machine without files. */
export const NO_FACTS: MachineFacts = {
	hostname: [],
	versions: [],
	configured: [],
	running: [],
	defaultRoutes: [],
	speeds: [],
	pings: [],
	multicast: [],
	hostRoutes: [],
	subnetRoutes: [],
	loopbacks: [],
	frr: [],
	fabrics: [],
	tunnels: [],
	tunnelScripts: [],
	tincHosts: [],
	vrrp: [],
	otherStanzas: [],
	notCopied: [],
	unplugged: [],

	haResources: [],
	haRules: [],
	neighbours: [],
	gluster: [],
	replication: [],
	backups: [],
	mappings: [],
	settings: [],
	drbd: [],
	lacp: [],
	bonds: [],
	cibs: [],
	state: [],
	inactiveStorages: [],
	storageSpace: [],
	processors: [],
	disabledStorages: [],
	workingCeph: [],
	otherCephServices: [],
	hosts: [],
	corosync: [],
	membership: [],
	resources: [],
	guests: [],
	haServices: [],
	storages: [],
	monitors: [],
	osds: [],
	pools: [],
	poolDefaults: [],
	cephRules: [],
	osdMemory: [],
	listedGuests: [],

	portals: [],
	dropped: [],
	defects: [],
	formats: [],
};

export const joinFacts = (parts: readonly Partial<MachineFacts>[]): MachineFacts =>
	Object.fromEntries(
		(Object.keys(NO_FACTS) as (keyof MachineFacts)[]).map(key => [
			key,
			parts.flatMap((facts): readonly unknown[] => facts[key] ?? []),
		]),
	) as unknown as MachineFacts;

function factsOf(pieces: readonly InputPiece[]): MachineFacts {
	const readings = pieces.map(({format, excerpt}) => format.read(excerpt));
	const host = pieces[0]?.host ?? null;
	const hostname = host === null || /^[\d.]+$/.test(host) ? [] : [host];
	const formats = uniq(pieces.map(({format}) => format.name));
	return joinFacts([...readings, {hostname, formats}]);
}
