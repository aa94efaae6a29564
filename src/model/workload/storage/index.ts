/** The registry of storage kinds. */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import type {Workload} from '../../network/workload.types.ts';
import {ceph} from './ceph.ts';
import {drbd} from './drbd.ts';
import {gluster} from './gluster.ts';
import {hba} from './hba.ts';
import {iscsi} from './iscsi.ts';
import type {
	FullCopies,
	StorageAdapters,
	StorageConfigs,
	StorageKind,
	StorageKindName,
	Store,
} from './kind.ts';
import {nas} from './nas.ts';
import {nvme} from './nvme.ts';
import {replicated} from './replicated.ts';

type Registry = {readonly [Kind in StorageKindName]: StorageKind<StorageConfigs[Kind]>};

const KINDS: Registry = {ceph, gluster, iscsi, nvme, hba, nas, drbd, replicated};

/** The kinds of storage, in the order in which stores are listed and started. */
export const STORAGE_KINDS = Object.keys(KINDS) as readonly StorageKindName[];

/** Calls the adapter of each kind that the design uses, and returns their results. */
export function applyAdapters<Context, Result>(
	workload: Workload,
	adapters: StorageAdapters<Context, Result>,
	context: Context,
): readonly Result[] {
	const apply = <Kind extends StorageKindName>(name: Kind, kind: Registry[Kind]) => {
		const configs = kind.configs(workload);
		return configs.length === 0 ? [] : [adapters[name](configs, context)];
	};
	return STORAGE_KINDS.flatMap(name => apply(name, KINDS[name]));
}

export function sharedStores({workload}: Pick<Network, 'workload'>): readonly Store[] {
	return storesIn(workload);
}

export function findStore(network: Pick<Network, 'workload'>, name: string): Store | undefined {
	return sharedStores(network).find(store => store.name === name);
}

export function fullCopiesOf({workload}: Pick<Network, 'workload'>): readonly FullCopies[] {
	return STORAGE_KINDS.flatMap(name => {
		const {configs, fullCopies} = kindNamed(name);
		return configs(workload).flatMap(config => fullCopies?.(config, workload) ?? []);
	});
}

const storesIn = memoize((workload: Workload) =>
	STORAGE_KINDS.flatMap(name => {
		const {configs, store} = kindNamed(name);
		return configs(workload).flatMap(config => store?.(config, workload) ?? []);
	}),
);

function kindNamed<Kind extends StorageKindName>(name: Kind): StorageKind<StorageConfigs[Kind]> {
	return KINDS[name];
}
