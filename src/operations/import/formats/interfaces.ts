/** Reads interfaces(5), with the extensions of ifupdown2 and Open vSwitch. */
import {range} from 'es-toolkit/math';
import {uniq} from 'es-toolkit/array';
import {addressBits, isIpv6} from '../../../core/address-family.ts';
import {canonical, isAddress, isLoopback} from '../addresses.ts';
import type {Excerpt, Format, Interface, SourcedText} from '../facts.types.ts';
import {findNamed} from '../named.ts';
import {applyHooks} from './_hooks.ts';
import {bondModeName, emptyInterface, gatewaysOf, loopbacksIn} from './_interface.ts';
import {hasLines, readSourced} from './_lines.ts';
import {countOf} from './_options.ts';
import {filteredVlans, readPortVlans, withBridgeVlans} from './_port-vlans.ts';
import {
	carriedLines,
	ignoredOptions,
	isWireless,
	STANZA_KEYS,
	withheldLines,
} from './_stanza-options.ts';
import {stanzaTunnel} from './_stanza-tunnel.ts';
import {headOf, readStanzas, restarts, takeFrom, type Stanza, type TakeOption} from './_stanzas.ts';
import {hostRoute, subnetRoutesIn} from './routes.ts';
import {maskBits} from './tunnel-script.ts';

/** The most lines that are read. That is enough for 4094 VLANs with a bridge each. */
const LINES_MAX = 60_000;

export const interfaces: Format = {
	name: 'interfaces',
	command: /^cat \/etc\/network\/(?!if-)\S+$/,
	starts:
		/^(auto [\w.:-]+$|allow-(hotplug|ovs|vmbr\d+) |iface \S+|source(-directory)? \/etc\/network)/,
	unindented:
		/^(auto|source|mapping|rename|address|netmask|gateway|mtu|up|down|slaves|(allow|source|no|pre|post|bridge|bond|vlan|ovs|dns)[-_]\S+)\s/,
	restarts,
	identity: lines => lines.flatMap(line => headOf(line) ?? []),
	isLike: hasLines(/^\s*iface\s+\S/),
	keys: {
		...STANZA_KEYS,
		of(excerpt) {
			const {stanzas, others, hooks} = parsed(excerpt);
			return [...others, ...hooks.unread, ...[...stanzas.values()].flatMap(({options}) => options)];
		},
	},
	read: excerpt => {
		const {stanzas: byName, started, hooks} = parsed(excerpt);
		addToMasters(byName);
		const stanzas = [...byName.values()];
		// Proxmox VE writes this file again from its SDN configuration.
		const isGenerated = excerpt.path.endsWith('interfaces.d/sdn');
		const all = stanzas.map(stanza => ({
			...interfaceOf(stanza),
			...(!isGenerated && carriedLines(stanza, started.get(stanza.name))),
		}));
		const configured = withBridgeVlans(
			all.filter(({name}) => name !== 'lo'),
			byName,
		);
		const loopback = findNamed(all, 'lo')?.extraLines ?? [];
		return {
			configured,
			loopbacks: loopbacksIn(all).filter(({value}) => !isLoopback(value)),
			subnetRoutes: subnetRoutesIn(hooks.routes),
			hostRoutes: readSourced(hooks.routes, text => hostRoute(text.replace(/^ip \S+ \S+ /, ''))),
			tunnels: stanzas.flatMap(stanza => {
				const tunnel = stanzaTunnel(stanza.name, takeFrom(stanza));
				return tunnel === null ? [] : {...tunnel, from: stanza.from};
			}),
			otherStanzas: [
				...(loopback.length === 0 ? [] : [['iface lo inet loopback', ...loopback].join('\n\t')]),
				...excerpt.lines.flatMap(
					line => /^iface [\w.-]+ inet6 (?:auto|dhcp)$/.exec(line)?.[0] ?? [],
				),
			],
			...(!isGenerated && withheldLines(stanzas)),
			defects: [
				...filteredVlans(configured, byName),
				...notStarted(configured, started),
				...stanzas.flatMap(ignoredOptions),
			],
		};
	},
};

function parsed(excerpt: Excerpt) {
	const read = readStanzas({...excerpt, lines: excerpt.lines.slice(0, LINES_MAX)});
	return {...read, hooks: applyHooks(read.stanzas)};
}

/**
 * Reports interfaces that do not start at boot. ifupdown2 also starts the ports of a started interface. A paste
 * without any `auto` line is assumed to be shortened.
 */
function notStarted(
	all: readonly Interface[],
	started: ReadonlyMap<string, string>,
): readonly SourcedText[] {
	const names = new Set([...started.keys()].map(name => name.replace(/:.*/, '')));
	const below = new Set(all.flatMap(({ports, of}) => [...ports, of]));
	return all.some(({name}) => names.has(name))
		? all
				// An interface with another name may be an SDN network, which its own file starts.
				.filter(({name}) => /^(vmbr|br|bond|vlan|en|eth|nic)/.test(name))
				.filter(({name, addresses}) => addresses.length > 0 && !names.has(name) && !below.has(name))
				.map(({name, addresses, from}) => ({
					value: `${name} (${addresses.join(', ')}) has no \`auto\` line, so it stays down after a reboot. The design has it up.`,
					from,
				}))
		: [];
}

/** Adds each port that names its bond or bridge to that master's list of ports. */
function addToMasters(stanzas: ReadonlyMap<string, Stanza>): void {
	const lists = new Map([
		['bond-master', 'bond-slaves'],
		['ovs-bridge', 'ovs-ports'],
		['master', 'bridge-ports'],
	]);
	for (const {name, options} of stanzas.values()) {
		for (const {key, value, from} of options) {
			const list = lists.get(key === 'master' && value.startsWith('bond') ? 'bond-master' : key);
			if (list !== undefined)
				stanzas.get(value)?.options.push({key: list, value: name, from, text: ''});
		}
	}
}

function interfaceOf(stanza: Stanza): Interface {
	const {name, from} = stanza;
	const take = takeFrom(stanza);
	const written = addressesOf(stanza);

	const isDhcp = (take('iface') ?? '').includes(' inet dhcp');
	return {
		...emptyInterface(name, from),
		...shapeOf(name, take),
		addresses: uniq(written.flatMap(text => canonical(text) ?? [])),
		unknownAddress: written.find(text => !isAddress(text)) ?? (isDhcp ? 'dhcp' : null),
		...gatewaysOf(names(take('gateway'))),
		mtu: countOf(lastOf(take('mtu', 'ovs-mtu'))),
		vlans: readPortVlans(take),
		isWireless: isWireless(stanza) || null,
	};
}

/** Returns the last value of a setting. Hooks come last, so they override options. */
const lastOf = (values: string | null): string | null => values?.split('\n').at(-1) ?? null;

type Shape = {readonly name: string; readonly take: TakeOption; readonly ovs: Ovs};

/** An interface's Open vSwitch type and options, including those that `ovs-vsctl` sets. */
type Ovs = {readonly type: string | null; readonly options: string};

function shapeOf(name: string, take: TakeOption): Partial<Interface> {
	const ovs = {type: take('ovs-type'), options: take('ovs-options', 'ovs-extra') ?? ''};
	const shape = {name, take, ovs};
	const bridged = take('bridge-ports', 'ovs-ports');
	const bonded = take('bond-slaves', 'bond-ports', 'slaves', 'ovs-bonds');
	if (ovs.type === 'OVSBridge' || bridged !== null) {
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
	const isStp = switchOf(take('bridge-stp')) === true || /\bstp_enable=true/.test(ovs.options);
	const isRstp = /rstp_enable="?true/.test(ovs.options) || take('mstpctl-forcevers') === 'rstp';
	const priority =
		take('bridge-bridgeprio', 'mstpctl-treeprio') ?? /stp-priority=(\d+)/.exec(ovs.options)?.[1];
	const snoops = switchOf(take('bridge-mcsnoop'));
	return {
		kind: 'bridge',
		ports,
		priority: priority === undefined ? null : Number(priority),
		igmpSnooping: ovs.options.includes('mcast_snooping_enable=true') ? true : snoops,
		igmpQuerier: switchOf(take('bridge-mcquerier')),
		implementation: ovs.type === null ? null : 'openvswitch',
		spanningTree: isRstp ? 'rstp' : isStp ? 'stp' : null,
	};
}

const switchOf = (text: string | null): boolean | null =>
	text === null ? null : ['1', 'on', 'yes'].includes(lastOf(text) ?? '');

function bondOf({take, ovs}: Shape, ports: readonly string[]): Partial<Interface> {
	const usual = ovs.type === null ? 'balance-rr' : 'active-backup';
	const mode = lastOf(take('bond-mode')) ?? /bond_mode=(\S+)/.exec(ovs.options)?.[1] ?? usual;
	const rate = take('bond-lacp-rate');
	const isFast = rate === 'fast' || rate === '1' || ovs.options.includes('lacp-time=fast');
	// In a design, a rate is what makes balance-slb run LACP.
	const slbRate = /\blacp="?(active|passive)/.test(ovs.options) ? (isFast ? 'fast' : 'slow') : null;
	const lacpRate = mode === 'balance-slb' ? slbRate : isFast ? 'fast' : null;
	return {kind: 'bond', ports, mode: bondModeName(mode), lacpRate};
}

/** Recognizes a VLAN: `eno1.20`, `vlan20` with a raw device, or a tagged port of Open vSwitch. */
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
	uniq(
		(text ?? '').replaceAll(/\bglob (\S*?)(\d{1,2})-(\d{1,2})\b/g, globbed).split(/[\s,]+/),
	).filter(name => name !== '' && name !== 'none');

/** Expands ifupdown2's `glob eno1-4`. */
const globbed = (...[, stem = '', first, last]: string[]): string =>
	range(Number(first), Number(last) + 1)
		.map(number => `${stem}${number}`)
		.join(' ');

/** Returns a stanza's addresses with prefix lengths. A `netmask` applies to the addresses below the same `iface` line. */
function addressesOf({name, options}: Stanza): readonly string[] {
	const blocks = [{addresses: [] as string[], mask: ''}];
	for (const {key, value, text} of options) {
		if (key === 'iface' || text === '') blocks.push({addresses: [], mask: ''});
		const block = blocks.at(-1) ?? {addresses: [] as string[], mask: ''};
		if (key === 'netmask') block.mask = value;
		if (key === 'address')
			block.addresses.push(
				value
					.replace(/ ?\/ ?/, '/')
					.replace(/(?<=\d) .*/, '')
					.slice(0, 50),
			);
	}
	return blocks.flatMap(({addresses, mask}) =>
		addresses.map(text => {
			const [address = '', length = mask] = text.split('/');
			const usual = isIpv6(address) && name !== 'lo' ? 64 : addressBits(address);
			return `${address}/${/^255(\.\d+){3}$/.test(length) ? maskBits(length) : length || usual}`;
		}),
	);
}
