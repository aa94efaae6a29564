/**
 * Rented servers: the hoster's private network on eth0, and the public one. Corosync has a link on each; for `redundant`, the public
 * one runs in a tunnel. With `vpn`, that tunnel may be the only private network, as it always is between several hosters.
 * A node has one bridge for its guests: vmbr0 on the public network, or vmbr1 on the private one.
 */
import type {Notes} from './import-notes.ts';
import type {Answers} from './answers.types.ts';
import {withRentedSites} from './distance.ts';
import {hosterOf, privatePort, privateRate, publicProviderOf} from './hosters.ts';
import {
	type DraftMachine,
	hasNetworkStorage,
	isTunnelOnly,
	draftMachines,
	draftRoleOf,
} from './machines.ts';
import {speedsText} from './port-plan.ts';
import {readPorts} from './ports.ts';
import {SLOW_RATE} from './rates.ts';
import {guestAccess, hasPublicSubnet} from './rented-guests.ts';
import {TUNNEL, tunnelOver, withTunnel} from './tunnel.ts';
import type {DraftWiring} from './wiring.types.ts';

export function rentedWiring(answers: Answers, notes: Notes): DraftWiring {
	const hoster = hosterOf(answers);
	const hasPrivate = !isTunnelOnly(answers);
	const port = hasPublicSubnet(answers) ? 'vmbr1' : privatePort(hoster);
	notes.questions.push(
		{
			weight: hoster.isGuess ? 3 : 1,
			text: hoster.question,
			path: ['providers', hasPrivate ? 'private' : publicProviderOf({name: 'node1'}, answers)],
		},
		{
			weight: 1,
			text: 'Which public addresses and gateways do the servers have? Those in 198.18.0.0/15 are placeholders; a /32 may have its gateway outside.',
			path: ['servers'],
		},
	);
	const machines = draftMachines(answers);
	const servers = Object.fromEntries(
		machines.map(machine => [
			machine.name,
			{...draftRoleOf(machine, answers), interfaces: interfacesOf(machine, answers)},
		]),
	);
	const uplinks = Object.fromEntries(
		machines.flatMap(machine => Object.entries(uplinksOf(machine, answers))),
	);
	const providers = {
		...(hasPrivate && {private: hoster.provider}),
		...Object.fromEntries(
			machines.map(machine => [publicProviderOf(machine, answers), {preset: 'routed'} as const]),
		),
	} as const;
	const wiring = withRentedSites(
		{
			providers,
			servers,
			uplinks,
			links: [port],
			forStorage: [port],
			forArbitersStorage: privatePort(hoster),
			access: guestAccess(answers, notes),
		},
		answers,
	);
	const outside = hasPublicSubnet(answers) ? publicNic(answers) : 'vmbr0';
	const linksWith = (other: string): readonly string[] =>
		isPublicQuieter(answers) ? [other, port] : [port, other];
	if (answers.vpn !== undefined) {
		return withTunnel(wiring, answers, {underlay: outside, beside: hasPrivate ? port : outside});
	}
	return answers.network === 'single'
		? {...wiring, links: linksWith(outside)}
		: {...wiring, overlays: {[TUNNEL]: tunnelOver(outside, answers)}, links: linksWith(TUNNEL)};
}

/** Says what a node's ports are for. */
export function rentedPortsText(answers: Answers): string {
	const inside = speedsText([{rate: privateRate(answers)}]);
	if (isTunnelOnly(answers)) {
		return `${inside} to the public network, which carries the tunnel`;
	}
	return hosterOf(answers).sharesNic
		? `${inside} for both the public and the private network`
		: `${speedsText([{rate: publicRate(answers) ?? SLOW_RATE}])} to the public network; ${inside} to the private one`;
}

/** Of two ports, the slower is the public one. */
const publicRate = ({ports}: Answers): string | undefined => readPorts(ports)?.rates?.[0];

const isOnPrivateNet = ({kind, usesStorageNetwork}: DraftMachine): boolean =>
	kind === 'node' || usesStorageNetwork;

const publicNic = (answers: Answers): string => (hosterOf(answers).sharesNic ? 'eth0' : 'eth1');

function interfacesOf(
	machine: DraftMachine,
	answers: Answers,
): DraftWiring['servers'][string]['interfaces'] {
	const {kind, host} = machine;
	const hoster = hosterOf(answers);
	const {vlan, prefixLength} = hoster;
	const nic = publicNic(answers);
	const outside = {address: `198.18.${host}.2/${prefixLength}`, gateway: `198.18.${host}.1`};
	const inside = {address: `10.1.0.${host}/24`};
	const port = privatePort(hoster);
	const tagged = {...(vlan !== null && {kind: 'vlan' as const, of: 'eth0', ...vlan})};
	if (kind === 'node' && hasPublicSubnet(answers)) {
		const mtu = vlan?.mtu !== undefined && {mtu: vlan.mtu};
		const vmbr1 = {kind: 'bridge' as const, ports: [port], ...mtu, ...inside};
		return {eth0: {}, [port]: tagged, [nic]: outside, vmbr1};
	}
	return {
		...(isOnPrivateNet(machine) &&
			!isTunnelOnly(answers) && {eth0: {}, [port]: {...tagged, ...inside}}),
		...(['arbiter', 'backup'].includes(kind) && {[nic]: outside}),
		...(kind === 'node' && {[nic]: {}, vmbr0: {kind: 'bridge', ports: [nic], ...outside}}),
	};
}

function uplinksOf(machine: DraftMachine, answers: Answers): NonNullable<DraftWiring['uplinks']> {
	const {name, kind, usesStorageNetwork} = machine;
	const hoster = hosterOf(answers);
	const hasRate = isOnPrivateNet(machine) && (usesStorageNetwork || answers.rate !== undefined);
	const speed = hasRate && {rate: privateRate(answers)};
	const ownRate = kind === 'node' ? publicRate(answers) : undefined;
	return {
		...(isOnPrivateNet(machine) &&
			!isTunnelOnly(answers) && {
				[`${name}-private`]: {from: `${name}.${privatePort(hoster)}`, to: 'private', ...speed},
			}),
		...(kind !== 'controller' && {
			[`${name}-public`]: {
				from: `${name}.${publicNic(answers)}`,
				to: publicProviderOf(machine, answers),
				...(hoster.sharesNic ? speed : ownRate !== undefined && {rate: ownRate}),
			},
		}),
	};
}

/** Storage fills the private network, and cannot be limited. A public one on another NIC is then quieter. */
const isPublicQuieter = (answers: Answers): boolean =>
	!hosterOf(answers).sharesNic && hasNetworkStorage(answers);
