/** Names the servers and ports of a step as their owner would: `the Ceph port (ens1) of each node`. */
import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {asName, joined} from '../../core/text.ts';
import {deviceOfEnd, nicOf} from '../../model/edit/spec.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {portRole} from '../../model/workload/roles.ts';
import {type Lead, trunksAt} from './cabling/_cabling.ts';
import type {DesignAsWritten} from './_change.ts';
import {formatNamesBriefly} from './_repair.ts';
import {hasKey} from './_sections.ts';

type ServerPort = {readonly server: string; readonly nic: string};

/** Returns a text such as `each node and backup1`, or lists the names if some node is not among the servers. */
export function serversText(network: Network, servers: readonly string[]): string {
	const nodes: readonly string[] = memberIds(network);
	const others = difference(servers, nodes);
	if (nodes.length < 2 || nodes.some(node => !servers.includes(node))) {
		return formatNamesBriefly(servers);
	}
	return joined(['each node', ...nameRanges(uniq(others)).map(asName)]);
}

/** Returns a text such as `the Ceph port (ens1) of each node`, or `eth0 of node2` if a server's ports all have the same role. */
export function portsText(network: Network, ports: readonly ServerPort[]): string {
	const byNic = [...groupBy(ports, ({nic}) => nic)].map(([nic, nicPorts]) => {
		const role = findDistinguishingRole(network, nicPorts[0]);
		const servers = nicPorts.map(({server}) => server);
		return {
			what: role === null ? asName(nic) : `the ${role} port (${nic})`,
			whose: serversText(network, servers),
		};
	});
	return [...groupBy(byNic, ({whose}) => whose)]
		.map(([whose, nics]) => `${joined(nics.map(({what}) => what))} of ${whose}`)
		.join(', and ');
}

/** Returns the role of a port, such as Ceph, or `null` if its server has no port with another role. */
function findDistinguishingRole(network: Network, {server, nic}: ServerPort): string | null {
	const roles = new Map(
		network.devices
			.filter(({id}) => id === server)
			.flatMap(({id, ports}) =>
				ports.map(({name}) => [name, portRole(network, {device: id, port: name})]),
			),
	);
	const known = uniq([...roles.values()]).filter(role => role !== null);
	return known.length > 1 ? (roles.get(nic) ?? null) : null;
}

/** Names a switch. One that an earlier step adds is called `the new switch`, because the owner does not know its name. */
export function switchText({spec, original = spec}: DesignAsWritten, name: string): string {
	const added = Object.keys(spec.switches ?? {}).filter(
		candidate => !hasKey(original.switches, candidate),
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

/** Returns a sentence such as `Cable each node to both switches: move eno2 to switch2.` */
export function movesText(network: Network, moves: readonly Move[]): string {
	const ports = moves.map(({lead: {cable, far}, target}) => {
		const end = cable.ends.find(cableEnd => cableEnd !== far) ?? '';
		return {server: deviceOfEnd(end), nic: nicOf(end), target};
	});
	const servers = uniq(ports.map(({server}) => server));
	const parts = [...groupBy(ports, ({target}) => target)].map(([target, targetPorts]) => {
		const nics = uniq(targetPorts.map(({nic}) => nic));
		const isOnAll = targetPorts.length === nics.length * servers.length;
		return `${isOnAll ? formatNamesBriefly(nics) : portsText(network, targetPorts)} to ${target}`;
	});
	return `Cable ${serversText(network, servers)} to both switches: move ${joined(parts)}.`;
}
