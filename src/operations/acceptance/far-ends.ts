/** What LLDP shows at the other end of a NIC's cable, named so that two devices never have one name. */
import {groupBy} from '../../core/group-by.ts';
import type {Neighbour} from '../import/facts.types.ts';
import type {Device, Network, Server} from '../../model/network/network.types.ts';
import {type Machine, shortHostName} from './read/machine.ts';

export type FarEnd = {
	readonly peer: string;
	readonly isToSwitch: boolean;
	readonly port: string | null;
	/** The design has a stack there, and the port's name does not tell which of its members this is. */
	readonly isAnyOfStack: boolean;
};

type Node = {readonly server: Server; readonly machine: Machine | null};

/** `Gi2/0/7`, `2/7`, `xe-2/0/7`: the first number is the member of the stack. */
const STACK_MEMBER = /^\D*(\d+)\/\D*\d/;

export function farEndFinder(network: Network, nodes: readonly Node[]) {
	const names = new Map<string, Device>([
		...network.devices.map(device => [device.id.toLowerCase(), device] as const),
		...nodes.flatMap(({server, machine}) => (machine ? [[machine.hostname, server] as const] : [])),
	]);
	const all = nodes.flatMap(({machine}) => machine?.facts.neighbours ?? []);
	const byName = groupBy(all, ({device}) => shortHostName(device));

	const farEndOf = ({device, chassis, port}: Neighbour, isStack: boolean): FarEnd => {
		const name = shortHostName(device);
		const known = names.get(name);
		if (known?.kind === 'server') {
			return {peer: known.id, isToSwitch: false, port: null, isAnyOfStack: false};
		}
		// New switches all have their maker's default name.
		const isShared = byName.get(name)?.some(other => other.chassis !== chassis) === true;
		const member = isStack ? STACK_MEMBER.exec(port ?? '')?.[1] : undefined;
		const parts = [
			known?.id ?? name,
			...(isShared ? [chassis] : []),
			...(member === undefined ? [] : [`member ${member}`]),
		];
		const isAnyOfStack = isStack && member === undefined;
		return {peer: parts.join(' '), isToSwitch: true, port, isAnyOfStack};
	};

	return ({machine}: Node, nic: string, designed: readonly Device[]): readonly FarEnd[] => {
		const ownMacs = [...(machine?.links.values() ?? [])].map(({mac}) => mac);
		const isStack = designed.some(peer => peer.kind === 'switch' && peer.union?.kind === 'stack');
		const ends = (machine?.facts.neighbours ?? [])
			// The firmware of some NICs speaks LLDP itself.
			.filter(
				neighbour =>
					neighbour.nic === nic &&
					(neighbour.chassis === null || !ownMacs.includes(neighbour.chassis)),
			)
			.map(neighbour => farEndOf(neighbour, isStack));
		// Some switches pass on the LLDP frames of their other ports.
		const switches = ends.filter(({isToSwitch}) => isToSwitch);
		const kept = switches.length > 0 ? switches : ends;
		return [...new Map(kept.map(end => [end.peer, end])).values()];
	};
}
