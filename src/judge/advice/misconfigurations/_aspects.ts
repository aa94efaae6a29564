/**
 * The aspects in which one server's attachment to a network can differ from another's, such as the VLAN or the MTU. Each has a fix that makes
 * an endpoint match a model, which is the same attachment on a server that is taken to be correct.
 */
import {uniq} from 'es-toolkit/array';
import {minOf} from '../../../core/lists.ts';
import {asName, joined} from '../../../core/text.ts';
import type {CableSpec, InterfaceSpec} from '../../../model/design/design.types.ts';
import {nextAddress} from '../../../model/edit/addresses.ts';
import {copyOf, entryOf, applySetting} from '../../../model/edit/spec.ts';
import {portOf, segmentAt} from '../../../model/network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import {DEFAULT_VLAN} from '../../../model/network/vlan.ts';
import {tagOf} from '../../checks/_lost-frames.ts';
import {allowTag, type CabledNic} from '../cabling/_cabling.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {
	type EndpointAspect,
	farOf,
	type Fix,
	endpointInterfaceOf,
	nicNamesOf,
	type Endpoint,
	switchPlugs,
	describeEndpointPorts,
} from './_endpoint.ts';
import {directSwapAspect, rateAspect, swapAspect, switchAspect} from './_cable-aspects.ts';
import {deadEndAspect} from './_dead-end-aspect.ts';
import {findInterface, withoutPrefix} from '../_sections.ts';

/** The VLAN that the endpoint's frames are in behind this cable, or `null` if the switch drops them. */
function vlanBehind({design, end}: Endpoint, {cable: {vlans}}: CabledNic): number | null {
	const tag = tagOf(design.network, end);
	if (tag === 0) {
		return vlans === undefined ? DEFAULT_VLAN : (vlans.untagged ?? null);
	}
	return vlans === undefined || vlans.tagged === 'all' || vlans.tagged?.includes(tag) === true
		? tag
		: null;
}

/** The one VLAN that the endpoint is in. It is `null` if its cables disagree or drop its frames, and 0 if it has neither a tag nor a switch. */
function vlanOf(endpoint: Endpoint): number | null {
	const [vlan = tagOf(endpoint.design.network, endpoint.end), ...others] = uniq(
		switchPlugs(endpoint).map(plug => vlanBehind(endpoint, plug)),
	);
	return others.length === 0 ? vlan : null;
}

/** In each aspect's `valueOf`, `undefined` means that the endpoint is not compared, and the empty string that it is broken. `tagOf` is 0 without a tag. */
const vlan: EndpointAspect = {
	id: 'vlan',
	valueOf: endpoint => (vlanOf(endpoint) === 0 ? undefined : String(vlanOf(endpoint) ?? '')),
	fix(endpoint, model) {
		const wanted = vlanOf(model) ?? DEFAULT_VLAN;
		const tagged = endpoint.layers.find(({over}) => over?.kind === 'vlan');
		if (tagged?.over?.kind === 'vlan' && tagged.over.tag !== wanted) {
			return retag(endpoint, tagged.name, tagOf(model.design.network, model.end));
		}
		const wrong = switchPlugs(endpoint).filter(plug => vlanBehind(endpoint, plug) !== wanted);
		const [like] = switchPlugs(model);
		const hasSameTag =
			tagOf(endpoint.design.network, endpoint.end) === tagOf(endpoint.design.network, model.end);
		const minimal = tagged
			? {untagged: wrong[0]?.cable.vlans?.untagged, tagged: [wanted]}
			: {untagged: wanted};
		return wrong.length === 0
			? undefined
			: withVlans(endpoint, wrong, hasSameTag && like ? like.cable.vlans : minimal);
	},
};

/**
 * Gives a VLAN interface the model's tag. If the model sends no tag (0), there is no fix: the interface is on another network, and a new tag
 * would take its guests out of their VLAN.
 */
const retag = (endpoint: Endpoint, port: string, tag: number): Fix | undefined =>
	tag === 0
		? undefined
		: {
				words: `Give ${describeEndpointPorts(endpoint, [port])} the VLAN tag ${tag}`,
				ports: [port],
				change: draft => void (endpointInterfaceOf(draft, endpoint, port).tag = tag),
			};

type Vlans = NonNullable<CableSpec['vlans']>;

const tagsIn = ({tagged = []}: Vlans = {}): readonly number[] => (tagged === 'all' ? [] : tagged);

/**
 * Gives the switch ports of these plugs the VLANs of another port, and keeps their own tagged ones. If `vlans` is `undefined`, the ports pass
 * every VLAN.
 */
function withVlans(
	endpoint: Endpoint,
	plugs: readonly CabledNic[],
	vlans: CableSpec['vlans'],
): Fix {
	const {untagged} = vlans ?? {untagged: DEFAULT_VLAN};
	const presentVlans: Vlans = plugs[0]?.cable.vlans ?? {untagged: DEFAULT_VLAN};
	const ports = describeEndpointPorts(endpoint, nicNamesOf(plugs));
	const added = tagsIn(vlans).filter(tag => !tagsIn(presentVlans).includes(tag));
	const allowed = added.length === 0 ? 'every VLAN' : `VLAN ${joined(added.map(String))}`;
	const isMoved = untagged !== undefined && untagged !== presentVlans.untagged;
	const words = isMoved
		? `put ${ports} into VLAN ${untagged}${added.length === 0 ? '' : `, with ${allowed} tagged`}`
		: `allow ${allowed} for ${ports}`;
	return {
		words: `On ${formatNamesBriefly(plugs.map(farOf))}, ${words}`,
		ports: nicNamesOf(plugs),
		change(draft) {
			for (const {name, cable} of plugs) {
				applySetting(draft, {path: ['cables', name, 'vlans'], value: vlans && copyOf(vlans)});
				tagsIn(cable.vlans)
					.filter(tag => tag !== untagged)
					.forEach(tag => allowTag(draft, [name], tag));
			}
		},
	};
}

const subnetAt = ({design, end}: Endpoint): string | undefined =>
	portOf(design.network, end).addresses.map(subnetOf)[0];

/** The subnet, its prefix length or the gateway differs within one broadcast domain. */
const address: EndpointAspect = {
	id: 'address',
	valueOf: endpoint =>
		subnetAt(endpoint) === undefined
			? undefined
			: `${subnetAt(endpoint) ?? ''} ${endpoint.layers[0]?.gateway ?? ''}`,
	fix(endpoint, model) {
		const {spec, network} = endpoint.design;
		const [present, like] = [
			endpointInterfaceOf(spec, endpoint, endpoint.end.port),
			endpointInterfaceOf(spec, model, model.end.port),
		];
		const [subnet = '', port] = [
			subnetAt(model),
			describeEndpointPorts(endpoint, [endpoint.end.port]),
		];
		const isInside = subnet === subnetAt(endpoint);
		const segment = segmentAt(network, endpoint.end);
		if (segment !== segmentAt(network, model.end) || (isInside && like.gateway === undefined)) {
			return undefined;
		}
		const host = withoutPrefix(present.address ?? '');
		return {
			words: `Give ${port} ${isInside ? `the gateway ${like.gateway ?? ''}` : `an address in ${subnet}`}`,
			ports: [endpoint.end.port],
			change(draft) {
				const written = endpointInterfaceOf(draft, endpoint, endpoint.end.port);
				written.address = isInSubnet(host, subnet)
					? subnet.replace(/.*(?=\/)/, host)
					: nextAddress(draft, like.address ?? '');
				written.gateway = isInside || present.gateway !== undefined ? like.gateway : undefined;
			},
		};
	},
};

const mtuOf = ({layers, plugs}: Endpoint): number =>
	minOf([...layers.map(({mtuBytes}) => mtuBytes), ...plugs.flatMap(({cable}) => cable.mtu ?? [])]);

const mtu: EndpointAspect = {
	id: 'mtu',
	// The empty value marks an interface as broken: its MTU is larger than its own NICs or cables pass.
	valueOf: endpoint =>
		mtuOf(endpoint) === endpoint.layers[0]?.mtuBytes ? String(mtuOf(endpoint)) : '',
	fix(endpoint, model) {
		const bytes = mtuOf(model);
		const isRaised = bytes > mtuOf(endpoint);
		const ports = endpoint.layers
			.filter(({mtuBytes}, index) => (isRaised ? mtuBytes < bytes : index === 0))
			.map(({name}) => name);
		const plugs = endpoint.plugs.filter(({cable}) => (cable.mtu ?? bytes) < bytes);
		const parts = [
			...(ports.length === 0 ? [] : [`${formatNamesBriefly(ports)} of ${asName(endpoint.server)}`]),
			...(plugs.length === 0
				? []
				: [
						`the port that ${formatNamesBriefly(nicNamesOf(plugs))} of ${asName(endpoint.server)} is cabled to`,
					]),
		];
		return {
			words: `Set an MTU of ${bytes} on ${joined(parts)}`,
			ports: [...ports, ...nicNamesOf(plugs)],
			change(draft) {
				ports.forEach(port => (endpointInterfaceOf(draft, endpoint, port).mtu = bytes));
				plugs.forEach(({name}) => (entryOf(draft.cables, name).mtu = bytes));
			},
		};
	},
};

/**
 * The settings of a bond or bridge. Only the first of `keys` is compared, and all are copied. `usual` is the value that applies if the design
 * states none.
 */
const SETTINGS = [
	{
		id: 'mode',
		kind: 'bond',
		keys: ['mode', 'lacpRate', 'switchLacpRate'],
		words: 'the mode',
		usual: '',
	},
	{
		id: 'lacp',
		kind: 'bond',
		keys: ['lacpRate', 'switchLacpRate'],
		words: 'the LACP rate',
		usual: 'slow',
	},
	{id: 'miimon', kind: 'bond', keys: ['miimon'], words: '`miimon`', usual: 100},
	{id: 'downdelay', kind: 'bond', keys: ['downdelay'], words: '`downdelay`', usual: 0},
	{id: 'tree', kind: 'bridge', keys: ['spanningTree'], words: 'the spanning tree', usual: 'none'},
] as const;

type Setting = (typeof SETTINGS)[number];

function settingAspect({id, kind, keys, words, usual}: Setting): EndpointAspect {
	const layerOf = ({layers}: Endpoint) => layers.find(({over}) => over?.kind === kind)?.name;
	const writtenOf = (endpoint: Endpoint): InterfaceSpec | undefined =>
		findInterface(endpoint.design.spec, endpoint.server, layerOf(endpoint) ?? '');
	const valueOf = (endpoint: Endpoint) =>
		writtenOf(endpoint) && String(writtenOf(endpoint)?.[keys[0]] ?? usual);
	return {
		id,
		valueOf,
		fix(endpoint, model) {
			const port = layerOf(endpoint) ?? '';
			const isLacp = writtenOf(model)?.mode === '802.3ad' && id === 'mode';
			const lacp = isLacp ? ` (LACP, ${writtenOf(model)?.lacpRate ?? 'slow'} rate)` : '';
			const path = ['servers', endpoint.server, 'interfaces', port];
			return {
				words: `Set ${words} of ${describeEndpointPorts(endpoint, [port])} to ${valueOf(model) ?? ''}${lacp}`,
				ports: [port],
				change: draft =>
					keys.forEach(key =>
						applySetting(draft, {path: [...path, key], value: writtenOf(model)?.[key]}),
					),
			};
		},
	};
}

/** The order matters: of several corrections that remove a finding, the first is taken. */
export const ENDPOINT_ASPECTS: readonly EndpointAspect[] = [
	swapAspect,
	directSwapAspect,
	deadEndAspect,
	switchAspect,
	vlan,
	address,
	mtu,
	...SETTINGS.map(settingAspect),
	rateAspect,
];
