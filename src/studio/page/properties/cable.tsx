/** A cable or an uplink. */
import {parseDurationMs} from '../../../core/units.ts';
import {
	copyOf,
	deviceOfEnd,
	writtenDevices,
	writtenCablesAndUplinks,
} from '../../../model/edit/spec.ts';
import type {DrawnDesign} from '../store.ts';
import {
	EditButton,
	asNumber,
	KeyField,
	type Options,
	optionsOf,
	SelectField,
	setOne,
	setTo,
	TextField,
	withUnit,
} from './fields.tsx';
import type {CableSpec} from '../../../model/design/design.types.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';

const RATES = ['100Mbit', '1Gbit', '2.5Gbit', '10Gbit', '25Gbit', '40Gbit', '100Gbit'];

const MEDIUM_OPTIONS: Readonly<Record<'cables' | 'uplinks', Options>> = {
	cables: [
		['', 'Ethernet'],
		['usb', 'Ethernet on a USB NIC'],
		['thunderbolt', 'Thunderbolt'],
		['wifi', 'Wi-Fi'],
		['powerline', 'powerline'],
		['moca', 'MoCA'],
	],
	uplinks: [
		['', 'Ethernet, as in a data centre'],
		['ftth', 'fibre to the home'],
		['docsis', 'TV cable'],
		['dsl', 'DSL'],
		['mobile', 'mobile network'],
		['starlink', 'Starlink'],
	],
};

export function CableProperties({
	drawn: {spec},
	id,
}: {
	readonly drawn: DrawnDesign;
	readonly id: string;
}) {
	const line = writtenCablesAndUplinks(spec).find(({name}) => name === id);
	if (line === undefined) {
		return null;
	}
	const {section, ends} = line;
	const {oneWayDelay = ''} = spec[section]?.[id] ?? {};
	return (
		<>
			{([0, 1] as const).map(end => (
				<SelectField
					key={end}
					title={end === 0 ? 'From' : 'To'}
					value={deviceOfEnd(ends[end])}
					options={optionsOf(
						writtenDevices(spec).filter(name => name !== deviceOfEnd(ends[end === 0 ? 1 : 0])),
					)}
					toEdit={to => ({kind: 'move-cable', cable: id, end, to})}
				/>
			))}
			<KeyField
				title="Speed"
				options={optionsOf(RATES, 'not given')}
				path={[section, id, 'rate']}
			/>

			<KeyField
				title="Medium"
				usual="ethernet"
				options={MEDIUM_OPTIONS[section]}
				path={[section, id, 'medium']}
			/>
			{/* An uplink has no length: the places of the sites give the distance. */}
			{section === 'cables' && (
				<KeyField
					title="Length"
					placeholder="such as 40m or 12km"
					path={[section, id, 'length']}
					convert={withUnit('m')}
				/>
			)}

			<TextField
				title="One-way delay, ms"
				isNumber
				placeholder="default"
				value={String(parseDurationMs(oneWayDelay) ?? '')}
				toEdit={setOne(
					[section, id, 'oneWayDelay'],
					text => `${text.replace(',', '.').replace(/ ?ms$/, '')}ms`,
				)}
			/>
			<KeyField title="MTU" placeholder="default" path={[section, id, 'mtu']} convert={asNumber} />
			{section === 'cables' && <Vlans id={id} vlans={spec.cables?.[id]?.vlans} />}
			<div class="row">
				<EditButton title={`Remove ${id}`} edit={{kind: 'remove-cable', cable: id}} isRemoval />
			</div>
		</>
	);
}

function Vlans({id, vlans = {}}: {readonly id: string; readonly vlans: CableSpec['vlans']}) {
	// Without either key the port passes all frames, and with an empty mapping none.
	const write = (changed: object): StudioEdit => {
		const value = copyOf({...vlans, ...changed});
		const isEmpty = Object.keys(value).length === 0;
		return setTo(['cables', id, 'vlans'], isEmpty ? undefined : value);
	};
	const listOf = (text: string): unknown =>
		text === 'all' ? text : text.split(/[\s,]+/).map(asNumber);
	return (
		<>
			<TextField
				title="Untagged VLAN"
				isNumber
				placeholder="none"
				value={String(vlans.untagged ?? '')}
				toEdit={text => write({untagged: text === '' ? undefined : asNumber(text)})}
			/>
			<TextField
				title="Tagged VLANs"
				placeholder="such as 20, 30, or all"
				value={[vlans.tagged ?? []].flat().join(', ')}
				toEdit={text => write({tagged: text === '' ? undefined : listOf(text)})}
			/>
		</>
	);
}
