/**
 * systemd-networkd's `.network` and `.netdev` files (systemd.network(5), systemd.netdev(5)). A NIC's file names the bond or
 * bridge that it belongs to, so that each file says a part of several interfaces.
 */
import type {Excerpt, Format, Interface, Option} from '../facts.types.ts';
import {bondShape, emptyInterface} from './_interface.ts';
import {hasLines} from './_lines.ts';
import {countOf, firstOf, iniSections, optionValuesOf} from './_options.ts';

const NAME = /^[\w.-]+$/;

export const networkd: Format = {
	name: 'systemd-networkd',
	command: /^cat \/etc\/systemd\/network\/\S+\.(network|netdev)$/,
	isLike: lines => hasLines(/^\[NetDev\]/)(lines) || hasLines(/^\[Match\]/, /^\[Network\]/)(lines),
	keys: {
		// A file that matches no single name, such as `en*`, is not read, so its `[Match]` is unknown.
		of(excerpt) {
			const all = optionsIn(excerpt);
			const isNamed = NAME.test(firstOf(all, 'match.name') ?? '');
			return all.filter(({key}) => !(isNamed && key.startsWith('match.')));
		},
		used: `netdev.(name|kind) (netdev|link).mtubytes (network|address).address (network|route).gateway network.(bond|bridge|vlan|dhcp|primaryslave)
			vlan.id bridge.stp bond.(mode|lacptransmitrate|miimonitorsec|downdelaysec)`,
		irrelevant: `(dhcp|ipv6|wireguard)* bond.(transmithashpolicy|updelaysec) route.(metric|gatewayonlink)
			*[.](description|macaddress|dns*|domains|ntp|ipv6*|ip*forward*|linklocaladdressing|(emit)?lldp|required*|configurewithoutcarrier)`,
	},
	read: excerpt => {
		const options = optionsIn(excerpt);
		const name = firstOf(options, 'netdev.name') ?? firstOf(options, 'match.name') ?? '';
		const netdev = options.find(({key}) => key.startsWith('netdev.'));
		const first = netdev ?? options.find(({key}) => key.startsWith('match.'));
		if (first === undefined || !NAME.test(name)) return {};
		const blank = {
			...emptyInterface(name, first.from),
			mtu: countOf(firstOf(options, netdev ? 'netdev.mtubytes' : 'link.mtubytes')),
		};
		return {
			configured: netdev
				? [{...blank, ...deviceOf(options)}]
				: [{...blank, ...networkOf(options)}, ...ownersOf(blank, options)],
		};
	},
};

/** A key has its section before it. */
function optionsIn(excerpt: Excerpt): readonly Option[] {
	return iniSections(excerpt)
		.slice(1)
		.flatMap(({name, options}) =>
			options.map(option => ({...option, key: `${name.toLowerCase()}.${option.key}`})),
		);
}

/** A boolean of systemd.syntax(7). */
const isOn = (text: string | null): boolean => /^(yes|true|1|on)$/.test(text ?? '');

function deviceOf(options: readonly Option[]): Partial<Interface> {
	const option = (key: string): string | null => firstOf(options, key);
	const kind = option('netdev.kind');
	if (kind === 'bridge') return {kind, spanningTree: isOn(option('bridge.stp')) ? 'stp' : null};
	if (kind === 'vlan') return {kind, tag: countOf(option('vlan.id'))};
	if (kind !== 'bond') return {kind: 'tunnel', tunnel: kind === 'wireguard' ? kind : 'other'};
	return bondShape(
		{
			mode: option('bond.mode'),
			lacpRate: option('bond.lacptransmitrate'),
			// systemd.netdev(5): link monitoring is off by default.
			miimon: option('bond.miimonitorsec') ?? '0',
			downdelay: option('bond.downdelaysec'),
			arpInterval: option('bond.arpintervalsec'),
		},
		's',
	);
}

function networkOf(options: readonly Option[]): Partial<Interface> {
	return {
		addresses: optionValuesOf(options, 'network.address', 'address.address').filter(text =>
			text.includes('/'),
		),
		gateway:
			optionValuesOf(options, 'network.gateway', 'route.gateway').find(
				text => !text.startsWith('_'),
			) ?? null,
		unknownAddress: /^(yes|true|ipv4)$/.test(firstOf(options, 'network.dhcp') ?? '')
			? 'dhcp'
			: null,
	};
}

/** Returns the bond, the bridge and the VLANs that this interface's file puts on top of it. */
function ownersOf({name, from}: Interface, options: readonly Option[]): readonly Interface[] {
	const extraLines = isOn(firstOf(options, 'network.primaryslave')) ? [`bond-primary ${name}`] : [];
	return [
		...optionValuesOf(options, 'network.bond', 'network.bridge').map(owner => ({
			...emptyInterface(owner, from),
			ports: [name],
			extraLines,
		})),
		...optionValuesOf(options, 'network.vlan').map(vlan => ({
			...emptyInterface(vlan, from),
			of: name,
		})),
	];
}
