/** What OpenVPN's `up` and tinc's `tinc-up` run: the commands that give the tunnel's interface its place. */
import {sum} from 'es-toolkit/math';
import type {Format} from '../facts.types.ts';
import {
	hasLines,
	optionOfLine,
	originOf,
	type SourceLine,
	sourceLinesOf,
	writtenLines,
} from './_lines.ts';
import {countOf} from './_options.ts';
import {subnetRoutesIn} from './routes.ts';

/** The interface, as both programs hand it to the script. */
const DEVICE = String.raw`["']?\$\{?(?:INTERFACE|dev|1)\}?["']?`;

const ADDRESS = new RegExp(
	String.raw`^\s*ip (?:-\S+ )*a(?:ddr|ddress)? (?:add|replace) (\S+/\d+).* dev ${DEVICE}`,
);
const IFCONFIG = new RegExp(String.raw`^\s*ifconfig ${DEVICE} (?:inet )?([\d.]+) netmask ([\d.]+)`);
const MTU = new RegExp(String.raw`${DEVICE}.* mtu (\d+)`);
const BRIDGES = [
	new RegExp(String.raw`^\s*ip link set (?:dev )?${DEVICE}.* master (\S+)`),
	new RegExp(String.raw`^\s*brctl addif (\S+) ${DEVICE}`),
	new RegExp(String.raw`^\s*ovs-vsctl .*\badd-port (\S+) ${DEVICE}`),
];
const MULTICAST = /\b224\.0\.0\.0\/4\b/;

export const tunnelScript: Format = {
	name: 'tunnel script',
	command: /^cat \S*\/(tinc-up|\S*up\S*\.sh)$/,
	isLike: lines =>
		lines.some(line => [ADDRESS, IFCONFIG, MTU, ...BRIDGES].some(pattern => pattern.test(line))) ||
		(lines[0]?.startsWith('#!') === true &&
			lines.some(line => MULTICAST.test(line) || /^ip route .* via /.test(line))),
	keys: {
		// A command counts by its program, and a line that sets a variable has none.
		of: excerpt =>
			writtenLines(excerpt)
				.filter(({text}) => !/^\w+=/.test(text))
				.map(({text, from}) => optionOfLine({text: text.replace(/^\/\S*\//, ''), from})),
		used: 'ip ifconfig route brctl ovs-vsctl',
		irrelevant:
			'set if then else fi test exit true sleep echo logger modprobe sysctl ethtool ip6?tables=(?!.+(DROP|REJECT)).+',
	},
	read: excerpt => {
		const lines = sourceLinesOf(excerpt);
		const found = (pattern: RegExp) => lines.flatMap(({text}) => pattern.exec(text)?.[1] ?? []);
		const script = {
			from: originOf(excerpt),
			path: excerpt.path,
			addresses: [...found(ADDRESS), ...lines.flatMap(ifconfigAddress)],
			mtu: countOf(found(MTU)[0]),
			bridge: BRIDGES.flatMap(found)[0] ?? null,
			routesMulticast: hasLines(MULTICAST)(excerpt.lines),
		};
		const subnetRoutes = subnetRoutesIn(writtenLines(excerpt));
		return {subnetRoutes, tunnelScripts: [script]};
	},
};

function ifconfigAddress({text}: SourceLine): readonly string[] {
	const [, address, mask] = IFCONFIG.exec(text) ?? [];
	return address === undefined || mask === undefined ? [] : [`${address}/${maskBits(mask)}`];
}

/** `255.255.255.0` → 24. */
export const maskBits = (mask: string): number =>
	sum(mask.split('.').map(part => Number(part).toString(2).replaceAll('0', '').length));
