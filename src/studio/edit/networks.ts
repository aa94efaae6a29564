/** Lists the networks on the switches that a new cable can join. */
import {groupBy} from '../../core/group-by.ts';
import type {
	CableSpec,
	DesignSpec,
	InterfaceSpec,
	ServerSpec,
} from '../../model/design/design.types.ts';
import {withControllersAsServers} from '../../model/edit/arrays.ts';
import {copyOf, endsFrom, linesAt} from '../../model/edit/spec.ts';
import {parseAddress, subnetOf} from '../../model/network/subnet.ts';

/** One NIC beneath an address. */
type Attachment = {
	readonly server: string;
	readonly nic: string;
	readonly subnet: string;
	readonly address: string;
	readonly mtu: number | undefined;
	/** The tag of the VLAN interface between the address and the NIC. */
	readonly tag: number | undefined;
	/** The switch and the cable to it, or `null` if the NIC has no cable. */
	readonly lead: {readonly to: string; readonly cable: CableSpec} | null;
};

export type CableChoice = {
	readonly subnet: string;
	/** `join`: a new address. `plug`: the server has one, on a NIC without a cable. `bond`: a second cable for it. */
	readonly way: 'join' | 'plug' | 'bond';
	/** What the new cable is modelled on: the server's own, or else one at that switch. */
	readonly like: Attachment;
};

export type NewCableEnds = {readonly server: string; readonly to: string};

/** Returns at most one choice for each subnet. The ports of an array's controller are paths of their own, and are never bonded. */
function choicesIn(
	spec: DesignSpec,
	{server, to}: NewCableEnds,
	isController: boolean,
): readonly CableChoice[] {
	const all = Object.keys(spec.servers).flatMap(name => attachmentsOf(spec, name));
	return [...groupBy(all, ({subnet}) => subnet)].flatMap(
		([subnet, found]): readonly CableChoice[] => {
			const onServer = found.filter(entry => entry.server === server);
			const peer =
				found.find(({lead}) => lead?.to === to) ?? found.findLast(({lead}) => lead !== null);
			const uncabled = onServer.find(({lead}) => lead === null);
			if (uncabled !== undefined) {
				return [{subnet, way: 'plug', like: {...uncabled, lead: peer?.lead ?? null}}];
			}
			if (onServer[0] !== undefined && !isController) {
				return [{subnet, way: 'bond', like: onServer[0]}];
			}
			return peer === undefined ? [] : [{subnet, way: 'join', like: peer}];
		},
	);
}

/** Lists the networks that a new cable can be for, those that the server already has first. */
export function cableChoices(written: DesignSpec, ends: NewCableEnds): readonly CableChoice[] {
	const {services: _, ...hardware} = written;
	const spec: DesignSpec = copyOf(hardware);
	const isController = !Object.hasOwn(spec.servers, ends.server);
	const choices = withControllersAsServers(spec, () => choicesIn(spec, ends, isController));
	return choices.toSorted((a, b) => Number(a.way === 'join') - Number(b.way === 'join'));
}

/** Lists a server's networks, without the NICs whose cable leads to a provider or to another server. */
function attachmentsOf(spec: DesignSpec, server: string): readonly Attachment[] {
	const {interfaces = {}} = spec.servers[server] ?? {};
	const lines = linesAt(spec, server);
	return Object.entries(interfaces).flatMap(([name, {address = ''}]) => {
		const parsed = parseAddress(address);
		if (parsed === null) {
			return [];
		}
		return nicsOf(interfaces, name).flatMap(({nic, mtu, tag}): readonly Attachment[] => {
			const line = lines.find(({ends}) => ends.includes(`${server}.${nic}`));
			const common = {server, nic, mtu, tag, address, subnet: subnetOf(parsed)};
			if (line === undefined) {
				return [{...common, lead: null}];
			}
			const [, to] = endsFrom(line, server);
			const cable = spec.cables?.[line.name];
			return cable !== undefined && Object.hasOwn(spec.switches ?? {}, to)
				? [{...common, lead: {to, cable}}]
				: [];
		});
	});
}

function nicsOf(
	interfaces: ServerSpec['interfaces'],
	name: string,
): readonly Pick<Attachment, 'nic' | 'mtu' | 'tag'>[] {
	const present: InterfaceSpec | undefined = interfaces[name];
	const {kind = 'card', of, ports = [], tag, mtu} = present ?? {};
	if (kind === 'card') {
		return present === undefined ? [] : [{nic: name, mtu, tag: undefined}];
	}
	return (of === undefined ? ports : [of])
		.flatMap(port => nicsOf(interfaces, port))
		.map(below => ({nic: below.nic, mtu: mtu ?? below.mtu, tag: tag ?? below.tag}));
}
