/** Whether a storage is local to each node or shared between them. */
import type {MachineFacts} from './facts.types.ts';
import {findNamed} from './named.ts';

/** Says whether a store is local or shared. Without storage.cfg, only the installer's names are known: `local`, `local-lvm`, `local-zfs`. */
export function storageScope(
	name: string,
	{storages}: Pick<MachineFacts, 'storages'>,
): 'local' | 'shared' | 'unknown' {
	const storage = findNamed(storages, name);
	if (storage === undefined) {
		return name.startsWith('local') ? 'local' : 'unknown';
	}
	return storage.isShared ? 'shared' : 'local';
}
