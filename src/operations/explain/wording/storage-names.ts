/** What a storage or a path is called in a sentence. */
import type {LogEvent} from '../../../engines/logs/words/sign.types.ts';
import type {PathProtocol, StorageClient} from '../../../engines/logs/words/storage.ts';

type Phrase = (name: string) => string;

const PATHS: Partial<Record<string, string>> = {
	iscsi: 'iSCSI session',
	nvme: 'the connection to the NVMe controller',
	fc: 'the Fibre Channel port',
} satisfies Partial<Record<PathProtocol, string>>;

const LOST_STORAGE: ReadonlyMap<string | undefined, Phrase> = new Map<StorageClient, Phrase>([
	['nfs', server => `got no answer from the NFS server ${server}`],
	['nfs-timeout', server => `got no answer from the NFS server ${server}`],
	['smb', server => `got no answer from the SMB server ${server}`],
	['cephfs', daemon => `got no answer from CephFS (${daemon})`],
	['drbd', resource => `had no quorum for the DRBD resource ${resource}`],
	['multipath', map => `had no path to the storage ${map}`],
	['nvme', namespace => `had no path to the NVMe storage ${namespace}`],
	['proxmox', storage => `found the storage ${storage} offline`],
	['backup', storage => `could not reach the backup storage ${storage}`],
	['file-system', device => `stopped writing to the file system on ${device}`],
	['pool', pool => `suspended the ZFS pool ${pool}`],
]);

export const pathName = ({what = '', detail = ''}: LogEvent): string =>
	`${PATHS[detail] ?? 'the storage path'} ${what}`;

/** Describes a storage loss in a clause that follows the node's name, such as `lost iSCSI session 3`. */
export function lostStorageClause(sign: LogEvent): string {
	const {kind, what = '', detail} = sign;
	if (kind === 'connect-failed') {
		return `could not connect to ${what}${detail === undefined ? '' : ` (${detail})`}`;
	}
	return kind === 'storage-away'
		? (LOST_STORAGE.get(detail)?.(what) ?? `could not reach the storage ${what}`)
		: `lost ${pathName(sign)}`;
}
