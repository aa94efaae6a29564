/** What a bridge passes at its ports, as ifupdown2 and Open vSwitch write it. */
import {range} from 'es-toolkit/math';
import type {PortVlans} from '../../../model/network/layer2.types.ts';
import type {Interface, SourcedText} from '../facts.types.ts';
import {isAddressed} from './_interface.ts';
import {groupIn} from './_lines.ts';
import {takeFrom, type Stanza, type TakeOption} from './_stanzas.ts';
import {tagOutside} from '../../../model/network/vlan.ts';

/** Reads the VLANs of the port's own stanza. */
export function readPortVlans(take: TakeOption): PortVlans | null {
	const access = take('bridge-access');
	const [pvid, vids] = [take('bridge-pvid'), take('bridge-vids')];
	const untagged = take('bridge-allow-untagged') !== 'no';
	if (access !== null) {
		return {untagged: Number(access), tagged: []};
	}
	if (take('bridge-ports', 'ovs-ports') !== null) {
		// A bridge’s own stanza: these hold for its ports.
		return null;
	}
	if (pvid !== null || vids !== null) {
		return {untagged: untagged ? Number(pvid ?? 1) : null, tagged: vlanList(vids ?? '')};
	}
	return take('ovs-type') === 'OVSIntPort' ? null : ovsVlans(take('ovs-options') ?? '');
}

/** ovs-vswitchd.conf.db(5), table Port: a tag alone is an access port, one with trunks is the trunk's native VLAN. */
function ovsVlans(options: string): PortVlans | null {
	const [tag, trunks] = [groupIn(options, /\btag=(\d+)/), groupIn(options, /\btrunks=([\d,]+)/)];
	if ((tag ?? trunks) === null) return null;
	const isTrunk = options.includes('vlan_mode=native');
	return {
		untagged: tag === null ? null : Number(tag),
		tagged: trunks === null ? (isTrunk ? 'all' : []) : trunks.split(',').map(Number),
	};
}

/** Parses a list such as `10 20-29`. From 4000 VLANs on, as in `2-4094`, it counts as all of them. */
function vlanList(text: string): PortVlans['tagged'] {
	const tags = text.split(/[\s,]+/).flatMap(part => {
		const [, first, last = first] = /^(\d{1,4})(?:-(\d{1,4}))?$/.exec(part) ?? [];
		return first === undefined ? [] : range(Number(first), Number(last) + 1);
	});
	return tags.length >= 4000 ? 'all' : tags;
}

/** What a VLAN-aware bridge sets for ports that set nothing themselves; `null`: it is not VLAN-aware. */
function defaultsOf(stanza: Stanza | undefined): PortVlans | null {
	const take = takeFrom(stanza);
	return /^(yes|on|1)$/.test(take('bridge-vlan-aware') ?? '')
		? {
				untagged: Number(take('bridge-pvid') ?? 1),
				tagged: vlanList(take('bridge-vids') ?? '2-4094'),
			}
		: null;
}

/**
 * The address of a VLAN-aware bridge is in its untagged VLAN. In a design it is in none, and only unfiltered ports reach it. So
 * ports of such a bridge stay unfiltered, and `filteredVlans` reports what the filter would have shown.
 */
export function withBridgeVlans(
	interfaces: readonly Interface[],
	stanzas: ReadonlyMap<string, Stanza>,
): readonly Interface[] {
	const bridges = new Map(
		interfaces.flatMap(iface => iface.ports.map(port => [port, iface] as const)),
	);
	const withVlan1 = new Set(interfaces.filter(({tag}) => tag === 1).map(({of}) => of));
	return interfaces.map(iface => {
		if (iface.kind === 'bridge' && iface.implementation === null)
			return {...iface, isVlanAware: defaultsOf(stanzas.get(iface.name)) !== null};
		const bridge = bridges.get(iface.name);
		const defaults = defaultsOf(stanzas.get(bridge?.name ?? ''));
		if (bridge === undefined || defaults === null) return iface;
		const vlans = iface.vlans ?? defaults;
		const hasAddress = isAddressed(bridge) || bridge.unknownAddress !== null;
		const isUnfiltered = hasAddress
			? !hasOwnPvid(stanzas.get(iface.name))
			: passesAll(iface.vlans, defaults) && !withVlan1.has(bridge.name);
		return {...iface, vlans: isUnfiltered ? null : vlans};
	});
}

const hasOwnPvid = (stanza: Stanza | undefined): boolean =>
	takeFrom(stanza)('bridge-pvid', 'bridge-access', 'bridge-allow-untagged') !== null;

const passesAll = (vlansOfPort: PortVlans | null, {untagged, tagged}: PortVlans): boolean =>
	vlansOfPort === null && untagged === 1 && tagged === 'all';

/** Reports each VLAN interface with an address whose tag its VLAN-aware bridge does not pass. */
export const filteredVlans = (
	interfaces: readonly Interface[],
	stanzas: ReadonlyMap<string, Stanza>,
): readonly SourcedText[] =>
	interfaces.flatMap(({name, of, tag, addresses, from}) => {
		const vlans = of === null || addresses.length === 0 ? null : defaultsOf(stanzas.get(of));
		return tag === null || tagOutside(vlans, tag) !== null
			? []
			: [
					{
						value: `${name} (${addresses.join(', ')}) is in VLAN ${tag}, which \`bridge-vids\` of its bridge does not pass.`,
						from,
					},
				];
	});
