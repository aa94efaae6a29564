import {uniq} from 'es-toolkit/array';
import type {CableSpec, DesignSpec} from '../../../model/design/design.types.ts';
import {deviceOfEnd, nicOf} from '../../../model/edit/spec.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {isSwitch, leadsBeneath} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten, Repair} from '../_change.ts';
import {portsText} from '../_names.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listEntries, setKeys} from '../_sections.ts';
import {usesMulticast} from '../../checks/_network.ts';

/** Corrects settings that drop frames which the cluster needs: a VLAN that is missing from a port, or a filter or limit on multicast. */
export const passFrames: RepairKind = (design, {cause}) => [
	...missingVlans(design),
	...(cause === 'address-held-once' || cause === 'address-vs-tunnel' ? unicastVrrp(design) : []),
	...(cause === 'address-held-once' || usesMulticast(design.network) ? multicast(design) : []),
];

function missingVlans({spec, network}: DesignAsWritten): readonly Repair[] {
	const trunks = listEntries(spec.cables).filter(([, {ends}]) =>
		ends.every(end => isSwitch(spec, end)),
	);
	const lacksTag = ({vlans}: CableSpec, tag: number): boolean =>
		vlans !== undefined &&
		vlans.tagged !== 'all' &&
		vlans.untagged !== tag &&
		vlans.tagged?.includes(tag) !== true;
	const tagged = network.devices.flatMap(({id, ports}) =>
		ports.flatMap(({name, over}): readonly (PortRef & {tag: number})[] =>
			over?.kind === 'vlan' ? [{device: id, port: name, tag: over.tag}] : [],
		),
	);
	const wired = tagged.map(({tag, ...ref}) => ({tag, leads: leadsBeneath({spec, network}, ref)}));
	const missing = wired.flatMap(({tag, leads}) => {
		const farEndsOfTag = new Set(
			wired.flatMap(other => (other.tag === tag ? other.leads.map(({far}) => far) : [])),
		);
		const onward = trunks.filter(([, {ends}]) => ends.every(end => farEndsOfTag.has(end)));
		return [...leads, ...onward.map(([name, cable]) => ({name, cable}))]
			.filter(({cable}) => lacksTag(cable, tag))
			.map(({name}) => ({name, tag}));
	});
	const change = (draft: DesignSpec): void => {
		for (const {name, tag} of missing) {
			const vlans = draft.cables?.[name]?.vlans ?? {};
			vlans.tagged =
				vlans.tagged === 'all' ? 'all' : uniq([...(vlans.tagged ?? []), tag]).sort((a, b) => a - b);
		}
	};
	const ends = missing.map(({name}) => spec.cables?.[name]?.ends ?? []);
	const ports = uniq(ends.flat().filter(end => end.includes('.'))).map(end => ({
		server: deviceOfEnd(end),
		nic: nicOf(end),
	}));
	const switches = ends.filter(pair => pair.every(end => isSwitch(spec, end))).flat();
	const places = [
		...(ports.length === 0 ? [] : [`on the switches for ${portsText(network, ports)}`]),
		...(switches.length === 0 ? [] : [`between ${formatNamesBriefly(switches)}`]),
	];
	const title = `Allow VLAN ${formatNamesBriefly(missing.map(({tag}) => String(tag)))} ${places.join(', and ')}.`;
	return missing.length === 0 ? [] : [{id: 'pass-frames:vlans', title, change}];
}

function multicast({spec}: DesignAsWritten): readonly Repair[] {
	const switches = listEntries(spec.switches)
		.filter(
			([, settings]) =>
				settings.multicast === false || settings.stormControl?.multicast !== undefined,
		)
		.map(([name]) => name);
	const cables = listEntries(spec.cables)
		.filter(([, cable]) => cable.multicast === false)
		.map(([name]) => name);
	const change = (draft: DesignSpec): void => {
		for (const name of switches) {
			delete draft.switches?.[name]?.multicast;
			delete draft.switches?.[name]?.stormControl?.multicast;
		}
		cables.forEach(name => delete draft.cables?.[name]?.multicast);
	};
	const title = `Let ${formatNamesBriefly([...switches, ...cables])} forward multicast without a limit.`;
	return switches.length + cables.length === 0
		? []
		: [{id: 'pass-frames:multicast', title, change}];
}

function unicastVrrp({spec}: DesignAsWritten): readonly Repair[] {
	const names = listEntries(spec.addresses)
		.filter(([, {kind, unicast}]) => kind === 'keepalived' && unicast !== true)
		.map(([name]) => name);
	const change = (draft: DesignSpec): void =>
		names.forEach(name => setKeys(draft.addresses?.[name], {unicast: true}));
	const title = `Let keepalived advertise ${formatNamesBriefly(names)} by unicast (\`unicast_peer\`).`;
	return names.length === 0 ? [] : [{id: 'pass-frames:unicast', title, change}];
}
