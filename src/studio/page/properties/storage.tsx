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
	type Options,
	optionsOf,
	SelectField,
	setAll,
	setOne,
	TextField,
} from './fields.tsx';
import {overText} from './network.tsx';

type Props = {readonly spec: DesignSpec};

const KINDS: Options = [
	['local', 'local disk'],
	['zfs', 'ZFS replication'],
	['ceph', 'Ceph'],
	['nfs', 'NFS on a NAS'],
	['iscsi', 'iSCSI on a SAN'],
	['gluster', 'Gluster'],
];

const storageOf = ({storage = 'local', replication}: ServiceSpec): string =>
	replication === undefined ? storage : 'zfs';

export function GuestStorage({spec, names}: Props & {readonly names: readonly string[]}) {
	const named = storeNames(spec).filter(name => name.includes(':'));
	const guests = names.flatMap(name => spec.services?.[name] ?? []);
	const replicated = names.filter(name => spec.services?.[name]?.replication !== undefined);
	return (
		<>
			<SelectField
				title="Guests’ disks"
				value={common(guests.map(storageOf))}
				options={[
					...KINDS.filter(([kind]) => !named.some(name => name.startsWith(`${kind}:`))),
					...optionsOf(named),
				]}
				toEdit={storage => ({kind: 'change-guests', names, to: {storage}})}
			/>
			{replicated.length > 0 && (
				<TextField
					title="Replicate every"
					placeholder="15min"
					value={common(replicated.map(name => spec.services?.[name]?.replication?.every))}
					toEdit={setAll(
						replicated.map(name => ['services', name, 'replication', 'every']),
						text => (/^\d+$/.test(text) ? `${text}min` : text.replaceAll(' ', '')),
					)}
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
					<Network spec={spec} storage={storage} />
					{storage === 'ceph' && <Ceph spec={spec} />}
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

function Network({spec, storage}: Props & {readonly storage: string}) {
	const path = ['stack', ...storage.replace(/^gluster:.*/, 'gluster').split(':'), 'over'];
	const over = path.reduce<unknown>(
		(holder, key) => (holder as Record<string, unknown>)[key],
		spec,
	);
	return (
		<SelectField
			title={`${storage === 'ceph' ? 'Ceph' : storage} over`}
			value={Array.isArray(over) ? over.map(overText).join(', ') : overText(over)}
			options={optionsOf(networksOf(spec))}
			toEdit={setOne(path)}
		/>
	);
}

function Ceph({spec: {stack}}: Props) {
	const {size = '', min_size: minSize = '', osds = {}} = stack.ceph ?? {};
	const hosts = Object.keys(osds).map(host => ['stack', 'ceph', 'osds', host]);
	return (
		<div class="trio">
			<TextField
				title="OSDs a node"
				isNumber
				value={common(Object.values(osds))}
				toEdit={setAll(hosts, asNumber)}
			/>
			<TextField
				title="size"
				isNumber
				placeholder={String(opened.value?.network.workload.ceph?.size ?? '')}
				value={String(size)}
				toEdit={setOne(['stack', 'ceph', 'size'], asNumber)}
			/>
			<TextField
				title="min_size"
				isNumber
				placeholder="default"
				value={String(minSize)}
				toEdit={setOne(['stack', 'ceph', 'min_size'], asNumber)}
			/>
		</div>
	);
}
