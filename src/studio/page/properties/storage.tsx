/** Where guests have their disks, and the settings of shared storage. */
import type {DesignSpec, ServiceSpec} from '../../../model/design/design.types.ts';
import {networksOf} from '../../../model/edit/spec.ts';
import {storeNames} from '../../../model/design/storage.ts';
import {opened} from '../store.ts';
import {
	EditButton,
	asNumber,
	common,
	FieldGroup,
	KeyField,
	type Options,
	optionsOf,
	SelectField,
	withUnit,
} from './fields.tsx';

type Props = {readonly spec: DesignSpec};

const STORAGE_KINDS: Options = [
	['local', 'local disk'],
	['zfs', 'ZFS replication'],
	['ceph', 'Ceph'],
	['nfs', 'NFS on a NAS'],
	['iscsi', 'iSCSI on a SAN'],
	['gluster', 'Gluster'],
	['none', 'no disk'],
];

/** The guest's value in the list of storage. A replicated guest has local disks in the design, and is shown as `zfs`. */
const storageOf = ({storage = 'local', replication}: ServiceSpec): string =>
	replication === undefined ? storage : 'zfs';

export function GuestStorage({spec, names}: Props & {readonly names: readonly string[]}) {
	// All stores but Ceph are named `KIND:NAME`. A kind is offered only while the design has no store of it, and choosing it adds one.
	const namedStores = storeNames(spec).filter(name => name.includes(':'));
	const guests = names.flatMap(name => spec.services?.[name] ?? []);
	const replicated = names.filter(name => spec.services?.[name]?.replication !== undefined);
	return (
		<>
			<SelectField
				title="Guests’ disks"
				value={common(guests.map(storageOf))}
				options={[
					...STORAGE_KINDS.filter(
						([kind]) => !namedStores.some(name => name.startsWith(`${kind}:`)),
					),
					...optionsOf(namedStores),
				]}
				toEdit={storage => ({kind: 'change-guests', names, to: {storage}})}
			/>
			{replicated.length > 0 && (
				<KeyField
					title="Replicate every"
					placeholder="15min"
					paths={replicated.map(name => ['services', name, 'replication', 'every'])}
					convert={withUnit('min')}
				/>
			)}
		</>
	);
}

export function StorageFields({spec}: Props) {
	const names = Object.keys(spec.services ?? {});
	const used = Object.values(spec.services ?? {}).map(storageOf);
	return (
		<FieldGroup title="Storage">
			{names.length === 0 ? (
				<p class="hint">Add guests first, under Guests.</p>
			) : (
				<GuestStorage spec={spec} names={names} />
			)}
			{storeNames(spec).map(storage => (
				<div key={storage}>
					<StorageNetwork spec={spec} storage={storage} />
					{storage === 'ceph' && <CephFields spec={spec} />}
					{!used.includes(storage) && (
						<EditButton
							title={`Remove ${storage}`}
							edit={{kind: 'remove-storage', storage}}
							isRemoval
						/>
					)}
				</div>
			))}
		</FieldGroup>
	);
}

/** The network that a store runs over. It is at `stack.KIND.NAME.over`, but Ceph and Gluster have only one, at `stack.KIND.over`. */
function StorageNetwork({spec, storage}: Props & {readonly storage: string}) {
	const path = ['stack', ...storage.replace(/^gluster:.*/, 'gluster').split(':'), 'over'];
	return (
		<KeyField
			title={`${storage === 'ceph' ? 'Ceph' : storage} over`}
			options={optionsOf(networksOf(spec))}
			path={path}
		/>
	);
}

function CephFields({spec: {stack}}: Props) {
	const osdCountPaths = Object.keys(stack.ceph?.osds ?? {}).map(host => [
		'stack',
		'ceph',
		'osds',
		host,
	]);
	return (
		<div class="trio">
			<KeyField title="OSDs a node" paths={osdCountPaths} convert={asNumber} />
			<KeyField
				title="size"
				placeholder={String(opened.value?.network.workload.ceph?.size ?? '')}
				path={['stack', 'ceph', 'size']}
				convert={asNumber}
			/>
			<KeyField
				title="min_size"
				placeholder="default"
				path={['stack', 'ceph', 'min_size']}
				convert={asNumber}
			/>
		</div>
	);
}
