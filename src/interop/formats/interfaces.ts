/** interfaces(5), with what ifupdown2 and Open vSwitch add: stanzas of options, one interface each. */
import type {Excerpt, Format, Interface, Said, Unread} from '../facts.types.ts';
import type {HostRoute} from '../routing.types.ts';
import {bondMode, emptyInterface} from './_interface.ts';
import {portVlans, withBridgeVlans} from './_port-vlans.ts';
import {stanzaTunnel, TUNNEL_OPTIONS} from './_stanza-tunnel.ts';
import {hostRoute, subnetRoutesIn} from './routes.ts';
import {unread, wordsOf, writtenLines, type Line} from './_lines.ts';

export type Stanza = {
	readonly name: string;
	readonly from: Line['from'];
	readonly options: Map<string, Said<string>>;
};

/** Words that begin something other than an option of the interface above. */
const STANZA_WORDS =
	/^(auto|allow-\S+|mapping|source|source-directory|no-auto-down|no-scripts|rename|template|vlan)$/;

/** Options that say nothing about the network's shape. */
const SILENT_OPTIONS = new Set([
	...['netmask', 'broadcast', 'network', 'bridge-fd', 'bridge-vlan-aware', 'bridge-ageing'],
	...['bridge-maxwait', 'bridge-waitport', 'bridge-hello', 'bridge-maxage', 'bridge-hw'],
	...['vlan-protocol', 'ovs-mtu', 'pre-up', 'post-up', 'up', 'down', 'pre-down', 'post-down'],
	...['bond-miimon', 'bond-xmit-hash-policy', 'bond-primary', 'dns-nameservers', 'dns-search'],
	...[
		'hwaddress',
		'ovs-type',
		'ovs-bridge',
		'metric',
		'pointopoint',
		'bond-downdelay',
		'bond-updelay',
	],
]);

export const interfaces: Format = {
	name: 'interfaces',
	command: /^cat \/etc\/network\/interfaces(\.d\/\S+)?$/,
	isLike: lines => lines.some(line => /^iface \S+/.test(line)),
	read: excerpt => {
		const {stanzas: all, others} = readStanzas(excerpt);
		const stanzas = all.filter(({name}) => name !== 'lo');
		const used = stanzas.map(interfaceOf);
		return {
			facts: {
				configured: withBridgeVlans(
					used.map(({made}) => made),
					stanzas,
				),
				loopbacks: all
					.filter(({name}) => name === 'lo')
					.map(interfaceOf)
					.flatMap(({made: {addresses, from}}) => addresses.map(value => ({value, from})))
					.filter(({value}) => !/^(127\.|::1\/)/.test(value)),
				subnetRoutes: subnetRoutesIn(writtenLines(excerpt)),
				hostRoutes: stanzas.flatMap(routesAt),
				tunnels: stanzas.flatMap(({name, from, options}) => {
					const value = stanzaTunnel(name, key => options.get(key)?.value ?? null);
					return value === null ? [] : [{value, from}];
				}),
			},
			unread: [...others, ...used.flatMap(({rest}) => rest)],
		};
	},
};

function readStanzas(excerpt: Excerpt): {stanzas: readonly Stanza[]; others: readonly Unread[]} {
	const stanzas = new Map<string, Stanza>();
	const others: Unread[] = [];
	let current: Stanza | null = null;
	for (const line of writtenLines(excerpt)) {
		const [word = '', ...rest] = wordsOf(line.text);
		const value = rest.join(' ');
		if (word === 'iface') {
			// `vmbr0:1` is a second address of `vmbr0`.
			const name = (rest[0] ?? '').replace(/:\d+$/, '');
			current = stanzas.get(name) ?? {name, from: line.from, options: new Map()};
			stanzas.set(name, current);
		} else if (STANZA_WORDS.test(word)) {
			current = null;
			// Reports have what lies there right behind this file.
			if (word.startsWith('source') && !value.includes('interfaces.d')) others.push(unread(line));
		} else if (current === null) {
			others.push(unread(line));
		} else {
			addOption(current.options, word, {value, from: line.from});
		}
	}
	return {stanzas: [...stanzas.values()].filter(({name}) => name !== ''), others};
}

/** `up ip route add 10.15.15.2/32 dev eth1`, as ifupdown runs it. */
const routesAt = ({options}: Stanza): readonly Said<HostRoute>[] =>
	['up', 'post-up'].flatMap(key => {
		const said = options.get(key);
		return (said?.value ?? '').split('\n').flatMap(line => {
			const route = /\bip r(?:oute)? (?:add|replace) (.*)$/.exec(line)?.[1];
			const value = route === undefined ? null : hostRoute(route);
			return said === undefined || value === null ? [] : [{value, from: said.from}];
		});
	});

/** `bridge_ports` and `bridge-ports` are one; a second address or command is kept behind the first. */
function addOption(options: Map<string, Said<string>>, word: string, said: Said<string>): void {
	const key = word.replaceAll('_', '-');
	const before = options.get(key);
	options.set(
		key,
		before === undefined ? said : {...before, value: `${before.value}\n${said.value}`},
	);
}

function interfaceOf({name, from, options}: Stanza): {made: Interface; rest: readonly Unread[]} {
	const taken = new Set<string>();
	const take = (...keys: string[]): string | null => {
		keys.forEach(key => taken.add(key));
		return keys.map(key => options.get(key)?.value).find(value => value !== undefined) ?? null;
	};
	const mtu = Number(take('mtu', 'ovs-mtu'));
	const made: Interface = {
		...emptyInterface(name, from),
		...shapeOf(name, take),
		addresses: addressesOf(take('address'), options.get('netmask')?.value ?? ''),
		gateway: take('gateway')?.split('\n')[0] ?? null,
		mtu: Number.isInteger(mtu) && mtu > 0 ? mtu : null,
		vlans: portVlans(take),
	};
	TUNNEL_OPTIONS.forEach(key => taken.add(key));
	const rest = [...options].filter(([key]) => !taken.has(key) && !SILENT_OPTIONS.has(key));
	return {made, rest: rest.map(([key, said]) => ({word: key, from: said.from}))};
}

export type Take = (...keys: string[]) => string | null;

type Shape = {readonly name: string; readonly take: Take; readonly ovs: Ovs};

/** What Open vSwitch calls it, with its options and what is set with `ovs-vsctl` behind it. */
type Ovs = {readonly type: string | null; readonly options: string};

function shapeOf(name: string, take: Take): Partial<Interface> {
	const ovs = {type: take('ovs-type'), options: take('ovs-options', 'ovs-extra') ?? ''};
	const shape = {name, take, ovs};
	const bridged = take('bridge-ports', 'ovs-ports');
	const bonded = take('bond-slaves', 'slaves', 'ovs-bonds');
	if (ovs.type === 'OVSBridge' || (bridged !== null && ovs.type === null)) {
		return bridgeOf(shape, names(bridged));
	}
	if (ovs.type === 'OVSBond' || bonded !== null) {
		return bondOf(shape, names(bonded));
	}
	if (ovs.type === 'OVSTunnel' || take('vxlan-id') !== null) {
		return {kind: 'tunnel', tunnel: 'other'};
	}
	if (/^(wg|tun|tap|zt|tailscale)\w*$/.test(name)) {
		const tunnel = name.startsWith('wg') ? 'wireguard' : name.startsWith('tap') ? 'tap' : 'other';
		return {kind: 'tunnel', tunnel};
	}
	return vlanOf(shape);
}

function bridgeOf({take, ovs}: Shape, ports: readonly string[]): Partial<Interface> {
	const isStp =
		['on', 'yes'].includes(take('bridge-stp') ?? '') || /\bstp_enable=true/.test(ovs.options);
	const priority = take('bridge-bridgeprio') ?? /stp-priority=(\d+)/.exec(ovs.options)?.[1];
	const snoops = switchOf(take('bridge-mcsnoop'));
	return {
		...{kind: 'bridge', ports},
		priority: priority === undefined ? null : Number(priority),
		igmpSnooping: ovs.options.includes('mcast_snooping_enable=true') ? true : snoops,
		igmpQuerier: switchOf(take('bridge-mcquerier')),
		implementation: ovs.type === null ? null : 'openvswitch',
		spanningTree: ovs.options.includes('rstp_enable=true') ? 'rstp' : isStp ? 'stp' : null,
	};
}

const switchOf = (text: string | null): boolean | null =>
	text === null ? null : ['1', 'on', 'yes'].includes(text);

function bondOf({take, ovs}: Shape, ports: readonly string[]): Partial<Interface> {
	const mode = take('bond-mode') ?? /bond_mode=(\S+)/.exec(ovs.options)?.[1] ?? 'balance-rr';
	const rate = take('bond-lacp-rate');
	const isFast = rate === 'fast' || rate === '1' || ovs.options.includes('lacp-time=fast');
	return {kind: 'bond', ports, mode: bondMode(mode), lacpRate: isFast ? 'fast' : null};
}

/** `eno1.20`, `vlan20` with its device beside it, or a port of Open vSwitch with a tag. */
function vlanOf({name, take, ovs}: Shape): Partial<Interface> {
	const [, device] = /^(.+)\.\d+$/.exec(name) ?? [];
	const bridge = ovs.type === 'OVSIntPort' ? take('ovs-bridge') : null;
	const of = take('vlan-raw-device') ?? bridge ?? device;
	const tag = Number(take('vlan-id') ?? tagIn(ovs.options) ?? tagIn(name));
	if (of === undefined || !(tag >= 1)) {
		// Without a tag it is the bridge's own interface under another name.
		return bridge === null ? {} : {kind: 'vlan', of: bridge};
	}
	return {kind: 'vlan', of, tag};
}

const tagIn = (text: string): string | undefined => /(?:\btag=|\.|^vlan)(\d+)\b/.exec(text)?.[1];

const names = (text: string | null): readonly string[] =>
	(text ?? '').split(/\s+/).filter(name => name !== '' && name !== 'none');

/** `10.0.0.1/24`, or an address and a mask beside it. */
function addressesOf(text: string | null, netmasks: string): readonly string[] {
	const masks = netmasks.split('\n');
	return (text ?? '')
		.split('\n')
		.filter(address => address !== '')
		.map((address, index) =>
			address.includes('/')
				? address
				: `${address}/${prefixLength(masks[index] ?? masks[0] ?? '', address)}`,
		);
}

function prefixLength(mask: string, address: string): number {
	if (/^\d+$/.test(mask)) {
		return Number(mask);
	}
	const bits = mask
		.split('.')
		.map(part => Number(part).toString(2))
		.join('');
	const whole = address.includes(':') ? 64 : 32;
	return mask === '' ? whole : bits.replaceAll('0', '').length;
}
