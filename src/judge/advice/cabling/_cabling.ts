/** Follows the cables of a design as written, and edits the spanning tree and the VLANs on them. */
import {uniq} from 'es-toolkit/array';
import type {CableSpec, DesignSpec} from '../../../model/design/design.types.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {createUnion} from '../../../model/network/compile/union.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf, portKey, namesBelow} from '../../../model/network/queries/lookup.ts';
import type {DesignAsWritten} from '../_change.ts';
import {corosyncLinks, endsOfLinks} from '../../checks/_network.ts';
import {hasKey, listEntries} from '../_sections.ts';

export {siteOf} from '../../../model/edit/routes.ts';

/** A cable, seen from one of its ends. `far` is the other end: a switch such as `switch1`, or a NIC such as `node2.eth1`. */
export type Lead = {readonly name: string; readonly cable: CableSpec; readonly far: string};

export function leadsAt(spec: DesignSpec, end: string): readonly Lead[] {
	return listEntries(spec.cables)
		.filter(([, {ends}]) => ends.includes(end))
		.map(([name, cable]) => ({name, cable, far: cable.ends.find(other => other !== end) ?? end}));
}

/** A NIC with its cable. */
export type CabledNic = Lead & {readonly server: string; readonly nic: string};

export const plugsOf = (spec: DesignSpec, server: string): readonly CabledNic[] =>
	Object.keys(spec.servers[server]?.interfaces ?? {}).flatMap(nic =>
		leadsAt(spec, `${server}.${nic}`).map(lead => ({...lead, server, nic})),
	);

export const isSwitch = (spec: DesignSpec, name: string): boolean => hasKey(spec.switches, name);

export const trunksAt = (spec: DesignSpec, name: string): readonly Lead[] =>
	leadsAt(spec, name).filter(({far}) => isSwitch(spec, far));

/** Returns the last of several cables between two switches, or `undefined` if they have only one. */
export const findMovableLine = (
	spec: DesignSpec,
	[name, far]: readonly [string, string],
): Lead | undefined =>
	leadsAt(spec, name)
		.filter(lead => lead.far === far)
		.slice(1)
		.at(-1);

/** Returns the NICs that carry an interface's frames, through any bridges, bonds, VLANs and tunnels. */
export function nicsBeneath(network: Network, ref: PortRef): readonly PortRef[] {
	const {ports, serverPorts, overlays} = lookupOf(network);
	const port = ports.get(portKey(ref));
	if (port === undefined) {
		return [];
	}
	const {over, overlay, cable} = port;
	if (overlay !== null) {
		const member = overlays.get(overlay)?.members.find(({device}) => device === ref.device);
		const below = serverPorts.get(member?.underlayAddress ?? '');
		return below === undefined || below.port === ref.port
			? []
			: nicsBeneath(network, below).filter(nic => nic.port !== ref.port);
	}
	if (over === null) {
		return cable === null ? [] : [{device: ref.device, port: ref.port}];
	}
	// A bridge with several ports does not count the NICs beneath those that are tunnels.
	return namesBelow(over)
		.filter(
			name =>
				over.kind !== 'bridge' ||
				over.ports.length === 1 ||
				ports.get(`${ref.device}.${name}`)?.overlay === null,
		)
		.flatMap(name => nicsBeneath(network, {device: ref.device, port: name}));
}

/** Returns the NICs beneath several interfaces, each as `server.nic`. */
export const nicKeysBeneath = (network: Network, ends: readonly PortRef[]): readonly string[] =>
	ends.flatMap(end => nicsBeneath(network, end)).map(portKey);

/** The cables beneath an interface. */
export const leadsBeneath = ({spec, network}: DesignAsWritten, port: PortRef): readonly Lead[] =>
	nicsBeneath(network, port).flatMap(nic => leadsAt(spec, portKey(nic)));

/** The switches that these interfaces are plugged into. */
export function switchesBeneath(
	design: DesignAsWritten,
	ports: readonly PortRef[],
): readonly string[] {
	const ends = ports.flatMap(port => leadsBeneath(design, port)).map(({far}) => far);
	return uniq(ends).filter(end => isSwitch(design.spec, end));
}

export const corosyncSwitches = (design: DesignAsWritten): readonly string[] =>
	switchesBeneath(design, endsOfLinks(corosyncLinks(design.network)));

/** Returns a function that maps each switch to its group of connected switches. Only the trunks that `isUp` accepts count. */
export function switchIslands(
	spec: DesignSpec,
	isUp: (name: string, cable: CableSpec) => boolean = () => true,
) {
	const union = createUnion();
	for (const [name, cable] of listEntries(spec.cables)) {
		const [first = '', second = ''] = cable.ends;
		if (isSwitch(spec, first) && isSwitch(spec, second) && isUp(name, cable)) {
			union.join(first, second);
		}
	}
	return union.find;
}

/** Enables RSTP on this switch and on all that are connected to it. Unmanaged switches only forward its frames. */
export function enableSpanningTree(draft: DesignSpec, at: string): void {
	const islandOf = switchIslands(draft);
	for (const [name, settings] of listEntries(draft.switches)) {
		if (islandOf(name) === islandOf(at) && settings.kind !== 'unmanaged') {
			settings.spanningTree = 'rstp';
		}
	}
}

const FIRST_VLAN = 11;

/** Returns VLAN ids that the design does not use. */
export function findFreeVlans({devices}: Network, count: number): readonly number[] {
	const taken = new Set(
		devices
			.flatMap(({ports}) => ports)
			.flatMap(({over, vlans}) => [
				over?.kind === 'vlan' ? over.tag : null,
				vlans?.untagged,
				...(vlans === null || vlans.tagged === 'all' ? [] : vlans.tagged),
			]),
	);
	return Array.from({length: taken.size + count}, (_, index) => FIRST_VLAN + index)
		.filter(vlan => !taken.has(vlan))
		.slice(0, count);
}

/** Adds a tagged VLAN to those of these cables that list their VLANs. */
export function allowTag(draft: DesignSpec, cables: readonly string[], tag: number): void {
	for (const {vlans} of cables.map(name => entryOf(draft.cables, name))) {
		if (vlans !== undefined && vlans.tagged !== 'all') {
			vlans.tagged = uniq([...(vlans.tagged ?? []), tag]);
		}
	}
}
