/** Puts into English why users do not reach a guest. */
import {joined} from '../../../core/text.ts';
import type {UnreachedReason} from './users.ts';

type Words = {
	/** The reason as a clause about one guest. */
	readonly text: string;
	/** The same of several guests, in words that follow their names. */
	readonly plural: string;
};

type Kind = UnreachedReason['kind'];

type Wording<K extends Kind> = (
	reason: UnreachedReason & {readonly kind: K},
) => readonly [text: string, plural: string];

export function describeUnreached(reason: UnreachedReason): Words {
	const [text, plural] = (WORDINGS[reason.kind] as Wording<Kind>)(reason);
	return {text, plural};
}

const WORDINGS: {readonly [K in Kind]: Wording<K>} = {
	'server-down': ({server}) => [`${server} is down`, 'are down with their server'],
	'no-switch': ({server}) => [`${server} has no link to any switch`, 'have no link to any switch'],
	'no-link': ({port: {port, device}}) => [
		`${port} of ${device} has no link`,
		`are off the network, as ${port} has no link`,
	],
	'network-split': ({port: {port, device}}) => [
		`${port} of ${device} is cut off from the other nodes`,
		'may be unreachable, as their network is split',
	],
	'vlan-split': ({port: {port, device}}) => [
		`${port} of ${device} is cut off from the VLAN of the other nodes`,
		'are cut off from the VLAN of the other nodes',
	],
	'peer-link': ({server, member}) => [
		`the peer link to ${member} does not carry the VLAN of ${server}`,
		`are in a VLAN that the peer link to ${member} does not carry`,
	],
	'no-path': ({server, places}) => [
		`${server} cannot reach ${joined(places, 'or')}`,
		`cannot reach ${joined(places, 'or')}`,
	],
	'no-gateway': ({server, gateway}) => [
		`${server} cannot reach its gateway ${gateway}`,
		`cannot reach their gateway ${gateway}`,
	],
	'gateway-cut-off': ({router, holdsAddress, places}) => [
		`${router} ${holdsAddress ? 'holds its gateway’s address' : 'is its gateway'} and cannot reach ${joined(places, 'or')}`,
		`are behind ${router}, which cannot reach ${joined(places, 'or')}`,
	],
	'is-gateway'({machine, isDown}) {
		const state = isDown ? 'down' : 'cut off';
		return [`it is ${machine}, which is ${state}`, `are ${state}`];
	},
	'users-down': ({places}) => [
		`its users come through ${joined(places)}`,
		`are unreachable, as their users come through ${joined(places)}`,
	],
	'other-subnet': ({from, to, server}) => [
		`it keeps its address in ${from}, and ${server} is in the subnet ${to}`,
		`keep their addresses in ${from}, and run in the subnet ${to}`,
	],
	'runs-nowhere': () => ['it runs nowhere', 'run nowhere'],
	'no-answer': () => ['its packets get no answer', 'get no answer from their users'],
};
