/** Reads the configuration of a virtual machine or container: `/etc/pve/qemu-server/100.conf`, `/etc/pve/lxc/101.conf`. */
import {sumBy} from 'es-toolkit/math';
import {uniq} from 'es-toolkit/array';
import {canonical} from '../addresses.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {
	Excerpt,
	Format,
	GuestConfig,
	GuestMigration,
	HeldVolume,
	Volume,
} from '../facts.types.ts';
import {GUEST_KEYS, mappedBy, needsItsNode, tiesOfSetting, VOLUME_KEY} from './_guest-keys.ts';
import {allIn, groupIn, hasLines, lineOptions, type SourceLine, writtenLines} from './_lines.ts';
import {countOf} from './_options.ts';

const FILE = /(?:^|\/)(qemu-server|lxc)\/(\d+)\.conf$/;

const LOOSE_FILE = /(\d{3,9})\.conf$/;

/** Matches the keys of disks, such as `scsi0`, `rootfs` or `mp0`. A CD drive has such a key too, but holds no data. */
const DISK = /^(?:(?:scsi|virtio|ide|sata|efidisk|tpmstate|mp)\d+|rootfs)$/;

export const guest: Format = {
	name: 'guest configuration',
	command: FILE,
	isLike: (lines, path) =>
		FILE.test(path) || (LOOSE_FILE.test(path) && hasLines(/^(memory|cores|rootfs): /)(lines)),
	keys: {
		...GUEST_KEYS,
		of: excerpt => {
			// Snapshots and pending changes follow in sections, and are not in force.
			const end = excerpt.lines.findIndex(line => line.trim().startsWith('['));
			return lineOptions(end === -1 ? excerpt : {...excerpt, lines: excerpt.lines.slice(0, end)});
		},
	},
	read: excerpt => ({guests: guestOf(excerpt)}),
};

function guestOf(excerpt: Excerpt): readonly GuestConfig[] {
	const id = LOOSE_FILE.exec(excerpt.path)?.[1];
	const lines = writtenLines(excerpt);
	const [first] = lines;
	const sections = sectionsOf(lines);
	const [{entries}] = sections;
	// A template never runs.
	if (id === undefined || first === undefined || entries.get('template') === '1') {
		return [];
	}
	const name = entries.get('name') ?? entries.get('hostname') ?? '';
	const place = placeOf(excerpt.path, entries);
	return [
		{
			id,
			name,
			from: first.from,
			lock: entries.get('lock') ?? null,
			...place,
			...sizesOf(entries),
			...networkOf(entries),
			volumes: [...entries]
				.filter(([key]) => !/^(unused\d+|vmstate)$/.test(key))
				.flatMap(volumesOf),
			migration: migrationOf(place.kind, sections),
		},
	];
}

function placeOf(
	path: string,
	entries: ReadonlyMap<string, string>,
): Pick<GuestConfig, 'kind' | 'node' | 'needsItsNode' | 'mapped'> {
	const kind = FILE.exec(path)?.[1] === 'lxc' || entries.has('rootfs') ? 'container' : 'vm';
	return {
		kind,
		node: /(?:^|\/)nodes\/([^/]+)\/(?:qemu-server|lxc)\//.exec(path)?.[1] ?? null,
		needsItsNode: [...entries].some(
			entry => mappedBy(entry).length === 0 && needsItsNode(kind, ...entry),
		),
		mapped: [...entries].flatMap(mappedBy),
	};
}

/** Returns a disk's storage. A device or folder of the host is local, unless it is marked as shared. */
const storageOf = (disk: string): string | undefined =>
	disk.startsWith('/') && !disk.includes('shared=1')
		? 'local'
		: /^([\w.-]+):/.exec(fileOf(disk))?.[1];

const fileOn = (storage: string | null, key: string): Volume => ({
	key,
	storage,
	kind: 'file',
	skipsReplication: false,
});

function volumesOf([key, value]: readonly [string, string]): readonly Volume[] {
	if (key === 'hookscript' || key === 'cicustom') {
		return allIn(value, /(?:^|=)([\w.-]+):snippets\//g).map(storage => fileOn(storage, key));
	}
	const isOfHost = fileOf(value).startsWith('/');
	const storage = isOfHost ? null : storageOf(value);
	if (!VOLUME_KEY.test(key) || storage === undefined || (isOfHost && value.includes('shared=1')))
		return [];
	const kind = value.includes('-cloudinit')
		? 'generated'
		: value.includes('media=cdrom') || key === 'cdrom'
			? 'file'
			: 'disk';
	return [{key, storage, kind, skipsReplication: /\breplicate=(0|no|off|false)\b/.test(value)}];
}

const valuesOf = (entries: ReadonlyMap<string, string>, keys: RegExp): readonly string[] =>
	[...entries].flatMap(([key, value]) => (keys.test(key) ? value : []));

function networkOf(entries: ReadonlyMap<string, string>): Pick<GuestConfig, 'nics' | 'addresses'> {
	return {
		nics: valuesOf(entries, /^net\d+$/).flatMap(value => {
			const [bridge, tag] = [groupIn(value, /\bbridge=([\w.-]+)/), groupIn(value, /\btag=(\d+)/)];
			return bridge === null ? [] : {bridge, tag: tag === null ? null : Number(tag)};
		}),
		addresses: valuesOf(entries, /^(net|ipconfig)\d+$/).flatMap(value =>
			allIn(value, /\bip6?=([\da-f.:]+)\//gi).flatMap(address => canonical(address) ?? []),
		),
	};
}

function sizesOf(
	entries: ReadonlyMap<string, string>,
): Pick<GuestConfig, 'cpuCores' | 'memoryMib' | 'diskGib' | 'storages'> {
	const disks = valuesOf(entries, DISK).filter(disk => !disk.includes('media=cdrom'));
	// A container, which has a `rootfs`, may use all of its node's CPUs unless it states `cores`.
	const defaultCores = entries.has('rootfs') ? NaN : 1;
	const cores = Number(entries.get('cores') ?? defaultCores) * Number(entries.get('sockets') ?? 1);
	// The default is 512 MiB, according to qm(1) and pct(1).
	const memoryMib = countOf(groupIn(entries.get('memory') ?? '512', /(\d+)/));
	return {
		cpuCores: countOf(cores),
		memoryMib,
		diskGib: sumBy(disks, sizeGib),
		storages: uniq(disks.flatMap(disk => storageOf(disk) ?? [])),
	};
}

type Section = {
	/** The section's name, which is empty for the current settings. */
	readonly name: string;
	readonly entries: Map<string, string>;
};

/** The current settings come first. Pending changes and snapshots follow in sections of their own, with the same keys. */
function sectionsOf(lines: readonly SourceLine[]): readonly [Section, ...Section[]] {
	let section: Section = {name: '', entries: new Map()};
	const sections: [Section, ...Section[]] = [section];
	for (const {text} of lines) {
		const [, key, value = ''] =
			/^([a-z][\w.-]*)(?::(?:\s+|$)|(?<=lxc\.\S+)\s*=)(.*)$/.exec(text) ?? [];
		if (text.startsWith('[')) {
			section = {name: text.slice(1, -1), entries: new Map()};
			sections.push(section);
		} else if (key !== undefined) {
			// A disk's URL may hold a password.
			section.entries.set(key, value.replaceAll(/:\/\/[^,]*|\s#.*/g, ''));
		}
	}
	return sections;
}

const isPending = ({name}: Section): boolean => /^(pve:)?pending$/i.test(name);

function migrationOf(
	kind: GuestConfig['kind'],
	[current, ...others]: readonly [Section, ...Section[]],
): GuestMigration {
	const snapshots = others.filter(
		section => !isPending(section) && !section.name.startsWith('special:'),
	);
	const pending = others.filter(isPending);
	const sections = [current, ...pending, ...snapshots];
	// A container restarts to move, and that applies its pending changes.
	const settings = [current, ...(kind === 'container' ? pending : [])].flatMap(({entries}) => [
		...entries,
	]);
	const held = sections.flatMap(section =>
		[...section.entries].flatMap(([key, value]) =>
			heldVolumesOf(key, value).map(volume => ({
				...volume,
				isAttached: section === current && !key.startsWith('unused'),
				isInSnapshot: snapshots.includes(section),
			})),
		),
	);
	return {
		ties: settings.flatMap(([key, value]) => tiesOfSetting(kind, key, value)),
		volumes: [...groupBy(held, ({storage, name}) => `${storage ?? ''}:${name}`).values()].map(
			same => ({...same[0], isInSnapshot: same.some(({isInSnapshot}) => isInSnapshot)}),
		),
		hasUnreadSnapshot: snapshots.length === 0 && current.entries.has('parent'),
		cpu: current.entries.get('cpu') ?? null,
	};
}

function heldVolumesOf(
	key: string,
	value: string,
): readonly Omit<HeldVolume, 'isAttached' | 'isInSnapshot'>[] {
	const file = fileOf(value);
	// `cdrom` is the drive of the node.
	const volumes: readonly Volume[] =
		file === 'cdrom' && VOLUME_KEY.test(key) ? [fileOn(null, key)] : volumesOf([key, value]);
	const [name, sizeBytes] = [file.replace(/^[\w.-]+:/, ''), sizeGib(value) * 2 ** 30];
	return volumes.map(volume => ({...volume, name, sizeBytes}));
}

/** The volume, device or folder is the option without a name, or `file` or `volume`. */
const fileOf = (disk: string): string =>
	/(?:^|,)(?:(?:file|volume)=([^,]*)|([^,=]+)(?=,|$))/.exec(disk)?.slice(1).join('') ?? '';

function sizeGib(disk: string): number {
	const [, digits = 0, unit = 'G'] = /\bsize=(\d+(?:\.\d+)?)([KMGT])?/.exec(disk) ?? [];
	return Number(digits) * 1024 ** ('KMGT'.indexOf(unit) - 2);
}
