/** Networks and limits of migration, replication and backup, and the round trip that corosync has to keep under them. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import {networksOf, writtenNodes} from '../../../model/edit/spec.ts';
import {
	CheckField,
	FieldGroup,
	KeyField,
	optionsOf,
	SelectField,
	setTo,
	withUnit,
} from './fields.tsx';

type Props = {readonly spec: DesignSpec};

/** `500` and `500 Mbit/s` are rates too. */
const asRate = (text: string): string => withUnit('Mbit')(text).replace(/\/s$/, '');

/** No server can have this name. */
const NEW_SERVER = '+';

export function TrafficFields({spec}: Props) {
	const hasReplication = Object.values(spec.services ?? {}).some(
		({replication}) => replication !== undefined,
	);
	return (
		<FieldGroup title="Traffic">
			<Transfer spec={spec} kind="migration" title="Migration" />
			{hasReplication && <Transfer spec={spec} kind="replication" title="Replication" />}
			<Backup spec={spec} />
			<Limit kind="guests" title="Limit of a guest’s NIC" />
			<KeyField
				title="Data changed a day"
				placeholder="such as 5%"
				path={['traffic', 'changedPerDay']}
				convert={withUnit('%')}
			/>
			<KeyField
				title="Corosync round trip below"
				placeholder="such as 2ms"
				path={['requirements', 'maxRtt']}
				convert={withUnit('ms')}
			/>
		</FieldGroup>
	);
}

type Titled<Kind> = {readonly kind: Kind; readonly title: string};

function Transfer({spec, kind, title}: Props & Titled<'migration' | 'replication'>) {
	const usual = kind === 'migration' ? 'the management network' : 'the migration network';
	return (
		<>
			<KeyField
				title={`${title} over`}
				options={optionsOf(networksOf(spec), usual)}
				path={['traffic', kind, 'over']}
			/>
			<Limit kind={kind} title={`${title} limit`} />
		</>
	);
}

function Limit({kind, title}: Titled<'migration' | 'replication' | 'backup' | 'guests'>) {
	return (
		<KeyField
			title={title}
			placeholder="none, or Mbit/s"
			path={['traffic', kind, 'limit']}
			convert={asRate}
		/>
	);
}

function Backup({spec}: Props) {
	const backup = spec.traffic?.backup;
	const nodes = writtenNodes(spec);
	const servers = Object.keys(spec.servers).filter(
		name => !nodes.includes(name) && spec.servers[name]?.role !== 'firewall',
	);
	const set = (path: readonly string[], value: unknown): StudioEdit =>
		setTo(['traffic', 'backup', ...path], value);
	return (
		<>
			<SelectField
				title="Backup to"
				value={backup?.to ?? ''}
				options={[
					...optionsOf([...servers, ...nodes], 'no backup'),
					[NEW_SERVER, 'a new backup server'],
				]}
				toEdit={to =>
					to === NEW_SERVER
						? {kind: 'add-backup-server'}
						: to === ''
							? set([], undefined)
							: set(['to'], to)
				}
			/>
			{backup !== undefined && (
				<>
					<KeyField
						title="Backup every"
						placeholder="1d"
						path={['traffic', 'backup', 'every']}
						convert={withUnit('d')}
					/>
					<Limit kind="backup" title="Backup limit" />
					<CheckField
						title="Incremental backups"
						value={String(backup.incremental ?? false)}
						toEdit={isOn => set(['incremental'], isOn || undefined)}
					/>
				</>
			)}
		</>
	);
}
