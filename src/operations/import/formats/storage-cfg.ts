/** Reads Proxmox VE's storage.cfg: where each storage is, and which nodes reach it. */
import {without} from '../../../core/sets.ts';
import {hostsIn} from '../addresses.ts';
import type {Format, StorageEntry} from '../facts.types.ts';
import {configEntries, isSet, unknownKeys, type ConfigEntry} from './_section-config.ts';

const HEAD =
	/^(dir|lvm|lvmthin|rbd|cephfs|zfspool|zfs|btrfs|nfs|cifs|pbs|iscsi|iscsidirect|nvmeof|glusterfs|drbd): [A-Za-z]\S*$/;

const USED =
	'server|portal|monhost|volume|target|base|content|shared|nodes|disable|options|pool|data-pool';

/** These keys affect no verdict: they say where on the storage the data lies, in which format, and how to log in. */
const IRRELEVANT =
	'path|export|share|subdir|namespace|vgname|thinpool|mountpoint|is_mountpoint|mkdir|create-\\S+|content-dirs|format|' +
	'preallocation|sparse|blocksize|nocow|krbd|fuse|fs-name|saferemove\\S*|tagged_only|' +
	'snapshot-as-volume-chain|maxfiles|prune-backups|max-protected-backups|bwlimit|username|password|domain|' +
	'smbversion|keyring|port|iscsiprovider|nowritecache|lio_tpg|comstar_\\w+|zfs-base-path|server2|transport|comment';

const KNOWN = new RegExp(`^(${USED}|${IRRELEVANT})$`);

export const storageCfg: Format = {
	name: 'storage.cfg',
	command: /^cat (\S*\/)?storage\.cfg$/,
	starts: HEAD,
	unindented: /^[a-z]+: \S+$/,
	isLike: lines => lines.some(line => HEAD.test(line)),
	read: excerpt => {
		const all = configEntries(excerpt).filter(isStorage);
		const entries = all.filter(({options}) => !isSet(options, 'disable'));
		const forGuests = entries.filter(holdsGuests);
		return {
			facts: {
				storages: entries.map(entry => ({value: storageOf(entry), from: entry.from})),
				disabledStorages: without(all, entries).map(({name}) => name),
				dropped: forGuests
					.filter(
						({type, options}) => type === 'nfs' && /\bsoft/.test(options.get('options') ?? ''),
					)
					.map(({name, from}) => ({
						value: `The NFS storage ${name} is mounted \`soft\`, so writes fail during an outage; the design assumes \`hard\`.`,
						from,
					})),
			},
			unread: unknownKeys(forGuests, KNOWN),
		};
	},
};

/** Whether an entry is a storage, possibly of a plugin's type. Other `key: value` lines after a pasted file may be passwords. */
const isStorage = ({type, name, options}: ConfigEntry): boolean =>
	HEAD.test(`${type}: ${name}`) || options.has('content') || options.has('shared');

const holdsGuests = ({type, options}: ConfigEntry): boolean =>
	type !== 'pbs' && /\b(images|rootdir)\b/.test(options.get('content') ?? 'images');

function storageOf(entry: ConfigEntry): StorageEntry {
	const {type, name, options} = entry;
	const option = (key: string): string | null => options.get(key) ?? null;
	return {
		type,
		name,
		volume: option('volume'),
		pool: type === 'rbd' ? (option('pool') ?? 'rbd') : null,
		dataPool: option('data-pool'),
		servers: hostsIn(option('server') ?? option('portal') ?? option('monhost') ?? ''),
		target: option('target'),
		base: option('base')?.replace(/:.*/, '') ?? null,
		nodes: option('nodes')?.split(/[\s,;]+/) ?? null,
		isShared: options.has('shared')
			? isSet(options, 'shared')
			: !/^(dir|lvm|lvmthin|zfspool|btrfs)$/.test(type),
		holdsGuests: holdsGuests(entry),
	};
}
