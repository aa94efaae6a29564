/** Reads Proxmox VE's storage.cfg: where each storage is, and which nodes reach it. */
import {difference} from 'es-toolkit/array';
import {hostsIn} from '../addresses.ts';
import type {Format, StorageEntry} from '../facts.types.ts';
import {namesOf} from '../named.ts';
import {hasLines} from './_lines.ts';
import {configEntries, isSet, type ConfigEntry} from './_section-config.ts';

const HEAD =
	/^(dir|lvm|lvmthin|rbd|cephfs|zfspool|zfs|btrfs|nfs|cifs|pbs|iscsi|iscsidirect|nvmeof|glusterfs|drbd): [A-Za-z]\S*$/;

export const storageCfg: Format = {
	name: 'storage.cfg',
	command: /^cat (\S*\/)?storage\.cfg$/,
	starts: HEAD,
	unindented: /^[a-z]+: \S+$/,
	isLike: hasLines(HEAD),
	keys: {
		of: excerpt =>
			configEntries(excerpt)
				.filter(entry => isStorage(entry) && !isSet(entry.options, 'disable'))
				.flatMap(({written}) => written),
		used: 'server portal monhost volume target base content shared nodes disable options pool data-pool',
		// They say where on the storage the data lies, in which format, and how to log in.
		irrelevant: `path export share subdir namespace datastore vgname thinpool mountpoint is_mountpoint mkdir create-* content-dirs format
			preallocation sparse blocksize nocow krbd fuse fs-name saferemove* tagged_only snapshot-as-volume-chain maxfiles prune-backups
			max-protected-backups bwlimit username password domain smbversion keyring port fingerprint encryption-key master-pubkey
			skip-cert-verification iscsiprovider nowritecache lio_tpg comstar_* zfs-base-path server2 transport comment`,
	},
	read: excerpt => {
		const all = configEntries(excerpt).filter(isStorage);
		const entries = all.filter(({options}) => !isSet(options, 'disable'));
		return {
			storages: entries.map(entry => ({...storageOf(entry), from: entry.from})),
			disabledStorages: namesOf(difference(all, entries)),
			dropped: entries
				.filter(holdsGuests)
				.filter(({type, options}) => type === 'nfs' && /\bsoft/.test(options.get('options') ?? ''))
				.map(({name, from}) => ({
					value: `The NFS storage ${name} is mounted \`soft\`, so writes fail during an outage; the design assumes \`hard\`.`,
					from,
				})),
		};
	},
};

/** Whether an entry is a storage, possibly of a plugin's type. Other `key: value` lines after a pasted file may be passwords. */
const isStorage = ({type, name, options}: ConfigEntry): boolean =>
	HEAD.test(`${type}: ${name}`) || options.has('content') || options.has('shared');

/** Any content that is not known to be something else counts as guests' disks, such as `images`, `rootdir`, `vm-vol` and `ct-vol`. */
const holdsGuests = ({type, options}: ConfigEntry): boolean =>
	type !== 'pbs' &&
	(options.get('content') ?? 'images')
		.split(/[\s,;]+/)
		.some(content => !/^(iso|vztmpl|backup|snippets|import|none|)$/.test(content));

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
