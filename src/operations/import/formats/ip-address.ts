/** `ip -details address`: the interfaces as they run, each with lines of details below it. */
import {partition} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {Format, Interface, ReportedLacpState, Sourced} from '../facts.types.ts';
import {bondShape, emptyInterface, isGuestPort, loopbacksIn} from './_interface.ts';
import {
	allIn,
	type Block,
	blocksOf,
	groupIn,
	hasLines,
	sentencesFor,
	sourceLinesOf,
	wordAfter,
} from './_lines.ts';
import {isForwarding, NO_PARTNER, rateOfState, slowestRate} from './bonding.ts';

/** `5: eno1.100@eno1: <BROADCAST,UP> mtu 1500 qdisc noqueue master vmbr0 state UP` */
const HEAD = /^\d+: ([^\s:@]+)(?:@(\S+))?: <[^>]*> mtu (\d+)(.*)$/;

export const ipAddress: Format = {
	name: 'ip address',
	command: /^ip (-(?!br)\S+ )*a(ddr|ddress)?( show)?$/,
	starts: HEAD,
	restarts: lines => lines.flatMap((line, index) => (/^\s*1: lo:/.test(line) ? [index] : [])),
	identity: lines => lines.filter(line => line.includes('inet 127.0.0.1/')).map(() => 'lo'),
	isLike: hasLines(HEAD),
	keys: null,
	read: excerpt => {
		const blocks = blocksOf(sourceLinesOf(excerpt), HEAD).filter(
			({groups: [name = '']}) => !isGuestPort(name),
		);
		const byMaster = groupBy(blocks, ({groups: [, , , rest = '']}) => wordAfter(rest, 'master'));
		const portsOf = ({groups: [name = '']}: Block): readonly Block[] => byMaster.get(name) ?? [];
		const running = blocks.map(block => ({
			...interfaceOf(block),
			ports: portsOf(block).map(nameOf),
		}));
		return {
			running: running.filter(({name}) => name !== 'lo'),
			dropped: sentencesFor(
				excerpt,
				/^bond .* arp_interval ([1-9]\d*)/,
				interval =>
					`A bond monitors its links by ARP, every ${interval} ms. The design has it notice a lost link at once, whether its ARP targets answer or not.`,
			),
			lacp: blocks.flatMap(block => lacpOf(block, portsOf(block))),
			loopbacks: loopbacksIn(running),
		};
	},
};

const nameOf = ({groups: [name = '']}: Block): string => name;

const isDown = ({text}: Block): boolean => /^.*(NO-CARRIER| state DOWN)/.test(text);

function interfaceOf(block: Block): Interface {
	const {
		groups: [name = '', , mtu],
		body,
		text,
		from,
	} = block;
	return {
		...emptyInterface(name, from),
		...shapeOf(block),
		addresses: body.flatMap(line => {
			const [, address = '', flags = ''] =
				/^\s*inet6? (\S+).*? scope (?:global|site)\b(.*)$/.exec(
					line.text.replace(/ peer [^/]+/, ''),
				) ?? [];
			// Addresses that a router hands out to every NIC, of which nobody writes one down.
			return address.includes('/') && !/\b(mngtmpaddr|temporary)\b/.test(flags) ? address : [];
		}),
		mtu: Number(mtu),
		bus: groupIn(text, /\bparentbus (\S+)/),
		isDown: isDown(block),
		otherNames: allIn(text, /^altname (\S+)/gm),
	};
}

function lacpOf(bond: Block, ports: readonly Block[]): readonly Sourced<ReportedLacpState>[] {
	const aggregator = wordAfter(bond.text, 'ad_aggregator');
	if (aggregator === null) return [];
	const [used, idle] = partition(
		ports.filter(port => !isDown(port)),
		({text}) =>
			(wordAfter(text, 'ad_aggregator_id') ?? aggregator) === aggregator &&
			isForwarding(wordAfter(text, 'ad_actor_oper_port_state')),
	);
	const hasPartner = wordAfter(bond.text, 'ad_partner_mac') !== NO_PARTNER;
	const partnerStates = used.flatMap(
		({text}) => wordAfter(text, 'ad_partner_oper_port_state') ?? [],
	);
	const switchRate = hasPartner ? slowestRate(partnerStates.map(rateOfState)) : null;
	return [{bond: nameOf(bond), hasPartner, idle: idle.map(nameOf), switchRate, from: bond.from}];
}

/** The NIC names of a virtual machine or a lab, whose NICs are taps of the host. */
const NIC_NAME = /^(eth\d+|en[osp]\w+)$/;

/** Reads an interface's kind from the first word of its details, such as `bond` or `vlan`. A NIC's details have no such word. */
function shapeOf(block: Block): Partial<Interface> {
	const {
		groups: [name = '', of = null],
		text,
	} = block;
	const tag = groupIn(text, /^vlan protocol \S+ id (\d+)/m);
	if (tag !== null) return {kind: 'vlan', of, tag: Number(tag)};
	const bond = groupIn(text, /^(bond mode .*)/m);
	if (bond !== null) {
		const option = (key: string): string | null => wordAfter(bond, key);
		return bondShape({
			mode: option('mode'),
			lacpRate: option('lacp_rate'),
			miimon: option('miimon'),
			downdelay: option('downdelay'),
			arpInterval: option('arp_interval'),
			primary: option('primary'),
		});
	}
	if (/^bridge .*\bstp_state/m.test(text))
		return {kind: 'bridge', spanningTree: /\bstp_state 1\b/.test(text) ? 'stp' : null};
	const tunnel = groupIn(
		text,
		/^(wireguard|tun type tap|vxlan|gre|gretap|ip6gre|tun|geneve|ipip|sit)\b/m,
	);
	if (tunnel !== null && !NIC_NAME.test(name))
		return {
			kind: 'tunnel',
			tunnel: tunnel === 'wireguard' ? tunnel : tunnel === 'tun type tap' ? 'tap' : 'other',
		};
	return /^(openvswitch|dummy|veth|ifb|macvlan|vrf)\b/m.test(text) ? {} : shapeByName(block);
}

/** Guesses an interface's kind from its name and flags, for output without `-details`. */
function shapeByName({groups: [name = '', of], text}: Block): Partial<Interface> {
	const tag = groupIn(name, /(?:\.|^vlan)(\d+)$/);
	if (of !== undefined && tag !== null) return {kind: 'vlan', of, tag: Number(tag)};
	if (text.includes(',MASTER')) return {kind: 'bond'};
	if (/^(wg|tun|zt|tailscale)/.test(name))
		return {kind: 'tunnel', tunnel: name.startsWith('wg') ? 'wireguard' : 'other'};
	return {kind: /^(vm)?br/.test(name) ? 'bridge' : 'card'};
}
