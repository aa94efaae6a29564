/** Networks and limits of migration, replication and backup, and the round trip that corosync has to keep under them. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import {networksOf, writtenNodes} from '../../../model/edit/spec.ts';
import {
	CheckField,
	FieldGroup,
	optionsOf,
	SelectField,
	setOne,
	setTo,
	TextField,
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
			<Limit spec={spec} kind="guests" title="Limit of a guest’s NIC" />
			<TextField
				title="Data changed a day"
				placeholder="such as 5%"
				value={spec.traffic?.changedPerDay ?? ''}
				toEdit={setOne(['traffic', 'changedPerDay'], withUnit('%'))}
			/>
			<TextField
				title="Corosync round trip below"
				placeholder="such as 2ms"
				value={spec.requirements?.maxRtt ?? ''}
				toEdit={setOne(['requirements', 'maxRtt'], withUnit('ms'))}
			/>
		</FieldGroup>
	);
}

type Titled<Kind> = Props & {readonly kind: Kind; readonly title: string};

function Transfer({spec, kind, title}: Titled<'migration' | 'replication'>) {
	const over = spec.traffic?.[kind]?.over ?? '';
	const usual = kind === 'migration' ? 'the management network' : 'the migration network';
	return (
		<>
			<SelectField
				title={`${title} over`}
				value={typeof over === 'string' ? over : undefined}
				options={[['', usual], ...optionsOf(networksOf(spec))]}
				toEdit={setOne(['traffic', kind, 'over'])}
			/>
			<Limit spec={spec} kind={kind} title={`${title} limit`} />
		</>
	);
}

function Limit({spec, kind, title}: Titled<'migration' | 'replication' | 'backup' | 'guests'>) {
	return (
		<TextField
			title={title}
			placeholder="none, or Mbit/s"
			value={spec.traffic?.[kind]?.limit ?? ''}
			toEdit={setOne(['traffic', kind, 'limit'], asRate)}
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
					['', 'no backup'],
					...optionsOf([...servers, ...nodes]),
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
					<TextField
						title="Backup every"
						placeholder="1d"
						value={backup.every ?? ''}
						toEdit={setOne(['traffic', 'backup', 'every'], withUnit('d'))}
					/>
					<Limit spec={spec} kind="backup" title="Backup limit" />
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
