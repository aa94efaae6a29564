/** A server, a switch or a provider's network. */
import {arrayWithController, machinePath, writtenMachines} from '../../../model/design/arrays.ts';
import type {DesignSpec, ServerSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import {writtenDevices, endsFrom, linesAt, matesOf, nicOf} from '../../../model/edit/spec.ts';
import {chosen} from '../visitor-actions.ts';
import type {DrawnDesign} from '../store.ts';
import {ArrayProperties} from './array.tsx';
import {ResourceFields} from './cluster.tsx';
import {
	EditButton,
	asNumber,
	CheckField,
	FieldGroup,
	KeyField,
	type Options,
	SelectField,
	setTo,
} from './fields.tsx';
import {Supplies} from './power.tsx';
import {SiteFields} from './site.tsx';
import {layCable} from '../work/cabling.ts';
import {Button} from '../button.tsx';

type Props = {readonly spec: DesignSpec; readonly id: string};

/** A QDevice and a firewall hold no guests, and have their own ways of being doubled. */
const isSized = ({role}: ServerSpec): boolean => role !== 'arbiter' && role !== 'firewall';

export function DeviceProperties({
	drawn: {spec, network},
	id,
}: {
	readonly drawn: DrawnDesign;
	readonly id: string;
}) {
	const server = spec.servers[id];
	const array = arrayWithController(spec, id);
	return (
		<>
			<SiteFields spec={spec} network={network} id={id} />
			{server !== undefined && <Server spec={spec} id={id} server={server} />}
			{array !== undefined && (
				<>
					<ArrayProperties spec={spec} name={array} />
					<Addresses spec={spec} id={id} />
				</>
			)}
			{Object.hasOwn(spec.switches ?? {}, id) && <Switch spec={spec} id={id} />}
			<Cables spec={spec} id={id} />
			{!Object.hasOwn(spec.providers ?? {}, id) && <Actions spec={spec} id={id} />}
		</>
	);
}

function Actions({spec, id}: Props) {
	const server = spec.servers[id];
	return (
		<div class="row">
			{server?.role === 'firewall' &&
				linesAt(spec, id).every(({section}) => section === 'cables') && (
					<EditButton title="Add uplink" edit={{kind: 'add-uplink', firewall: id}} />
				)}
			{server !== undefined && isSized(server) && (
				<EditButton title="Duplicate" edit={{kind: 'add-server', like: id}} />
			)}
			<EditButton title={`Remove ${id}`} edit={{kind: 'remove-device', id}} isRemoval />
		</div>
	);
}

function Server({spec, id, server}: Props & {readonly server: ServerSpec}) {
	const {ceph} = spec.stack;
	return (
		<>
			<Supplies spec={spec} path={['servers', id]} power={server.power} />
			{isSized(server) && <ResourceFields servers={[id]} />}
			<Addresses spec={spec} id={id} />
			{ceph !== undefined && server.role !== 'firewall' && (
				<FieldGroup title="Ceph">
					<KeyField
						title="OSDs"
						placeholder="none"
						path={['stack', 'ceph', 'osds', id]}
						convert={text => (text === '0' ? undefined : asNumber(text))}
					/>
					<CheckField
						title="Runs a monitor"
						value={String(ceph.monitors.includes(id))}
						toEdit={isOn =>
							setTo(
								['stack', 'ceph', 'monitors'],
								isOn ? [...ceph.monitors, id] : ceph.monitors.filter(name => name !== id),
							)
						}
					/>
				</FieldGroup>
			)}
		</>
	);
}

function Addresses({spec, id}: Props) {
	const addressed = Object.entries(writtenMachines(spec)[id]?.interfaces ?? {}).filter(
		([, {address}]) => address !== undefined,
	);
	return (
		<FieldGroup title="Addresses">
			{addressed.map(([port]) => (
				<KeyField
					key={port}
					title={port}
					path={[...machinePath(spec, id), 'interfaces', port, 'address']}
				/>
			))}
		</FieldGroup>
	);
}

function Switch({spec, id}: Props) {
	const {mlag, corosyncPriority = false} = spec.switches?.[id] ?? {};
	const [mate] = matesOf(spec, id);
	const pairs: Options = Object.keys(spec.switches ?? {})
		.filter(name => name !== id)
		.flatMap(name => [
			[`mlag ${name}`, `MLAG with ${name}`] as const,
			[`stack ${name}`, `stack with ${name}`] as const,
		]);
	const toPair = (choice: string): StudioEdit => {
		const [as, other] = choice.split(' ');
		return {
			kind: 'pair',
			id,
			partner: other === undefined ? null : {id: other, as: as === 'mlag' ? as : 'stack'},
		};
	};
	return (
		<>
			<Supplies spec={spec} path={['switches', id]} power={spec.switches?.[id]?.power} />
			<SelectField
				title="Pair"
				value={mate === undefined ? '' : `${mlag === undefined ? 'stack' : 'mlag'} ${mate}`}
				options={[['', 'none'], ...pairs]}
				toEdit={toPair}
			/>
			<KeyField
				title="Spanning tree"
				usual="none"
				options={[
					['', 'none'],
					['stp', 'STP'],
					['rstp', 'RSTP'],
				]}
				path={['switches', id, 'spanningTree']}
			/>
			<KeyField title="MTU" placeholder="1500" path={['switches', id, 'mtu']} convert={asNumber} />
			<CheckField
				title="Priority queue for corosync"
				value={String(corosyncPriority)}
				toEdit={isOn => setTo(['switches', id, 'corosyncPriority'], isOn || undefined)}
			/>
		</>
	);
}

function Cables({spec, id}: Props) {
	const choose = (name: string): void => {
		chosen.value = {kind: 'cable', id: name};
	};
	return (
		<FieldGroup title="Cables">
			<ul class="entries">
				{linesAt(spec, id).map(line => {
					const [near, far] = endsFrom(line, id);
					return (
						<li key={line.name}>
							<Button onClick={() => choose(line.name)}>
								{near === id ? '' : nicOf(near)} → {far} <span class="hint">{line.name}</span>
							</Button>
						</li>
					);
				})}
			</ul>
			<label class="field">
				<span>New cable to</span>
				<select
					value=""
					onChange={({currentTarget}) => {
						layCable([id, currentTarget.value]);
						currentTarget.value = '';
					}}
				>
					<option value="" disabled>
						…
					</option>
					{writtenDevices(spec)
						.filter(name => name !== id)
						.map(name => (
							<option key={name}>{name}</option>
						))}
				</select>
			</label>
		</FieldGroup>
	);
}
