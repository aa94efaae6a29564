/** Names the servers and ports of a step as their owner would: `the Ceph port (ens1) of each node`. */
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {asName, joined} from '../../core/text.ts';
import {deviceOf, nicOf} from '../../model/edit/spec.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {portRole} from '../../model/workload/roles.ts';
import {type Lead, trunksAt} from './cabling/_cabling.ts';
import type {DesignAsWritten} from './_change.ts';
import {named, unique} from './_repair.ts';

type ServerPort = {readonly server: string; readonly nic: string};

/** `each node and backup1`, or the names if some node is not among them. */
export function serversText(network: Network, servers: readonly string[]): string {
	const nodes: readonly string[] = memberIds(network);
	const others = servers.filter(server => !nodes.includes(server));
	if (nodes.length < 2 || nodes.some(node => !servers.includes(node))) {
		return named(servers);
	}
	return joined(['each node', ...nameRanges(unique(others)).map(asName)]);
}

/** `the Ceph port (ens1) of each node`, or `eth0 of node2` where a server's ports all have one role. */
export function portsText(network: Network, ports: readonly ServerPort[]): string {
	const byNic = [...groupBy(ports, ({nic}) => nic)].map(([nic, own]) => {
		const role = tellingRole(network, own[0]);
		const servers = own.map(({server}) => server);
		return {
			what: role === null ? asName(nic) : `the ${role} port (${nic})`,
			whose: serversText(network, servers),
		};
	});
	return [...groupBy(byNic, ({whose}) => whose)]
		.map(([whose, own]) => `${joined(own.map(({what}) => what))} of ${whose}`)
		.join(', and ');
}

function tellingRole(network: Network, {server, nic}: ServerPort): string | null {
	const roles = new Map(
		network.devices
			.filter(({id}) => id === server)
			.flatMap(({id, ports}) =>
				ports.map(({name}) => [name, portRole(network, {device: id, port: name})]),
			),
	);
	const known = unique([...roles.values()]).filter(role => role !== null);
	return known.length > 1 ? (roles.get(nic) ?? null) : null;
}

/** The owner does not know the name of a switch that an earlier step adds. */
export function switchText({spec, original = spec}: DesignAsWritten, name: string): string {
	const added = Object.keys(spec.switches ?? {}).filter(
		one => !Object.hasOwn(original.switches ?? {}, one),
	);
	if (!added.includes(name)) {
		return asName(name);
	}
	const beside = trunksAt(spec, name).find(({far}) => !added.includes(far))?.far;
	const which = beside === undefined ? asName(name) : `beside ${asName(beside)}`;
	return added.length === 1 ? 'the new switch' : `the new switch ${which}`;
}

/** A cable that is plugged into another switch, and the words for that switch. */
type Move = {readonly lead: Lead; readonly target: string};

/** `Cable each node to both switches: move eno2 to switch2.` */
export function movesText(network: Network, moves: readonly Move[]): string {
	const ports = moves.map(({lead: {cable, far}, target}) => {
		const end = cable.ends.find(one => one !== far) ?? '';
		return {server: deviceOf(end), nic: nicOf(end), target};
	});
	const servers = unique(ports.map(({server}) => server));
	const parts = [...groupBy(ports, ({target}) => target)].map(([target, own]) => {
		const nics = unique(own.map(({nic}) => nic));
		const isOnAll = own.length === nics.length * servers.length;
		return `${isOnAll ? named(nics) : portsText(network, own)} to ${target}`;
	});
	return `Cable ${serversText(network, servers)} to both switches: move ${joined(parts)}.`;
}
