/** What OpenVPN's `up` and tinc's `tinc-up` run: the commands that give the tunnel's interface its place. */
import {sum} from 'es-toolkit/math';
import type {Format} from '../facts.types.ts';
import {groupIn, hasLines, optionOfLine, originOf, writtenLines} from './_lines.ts';
import {countOf} from './_options.ts';
import {subnetRoutesIn} from './routes.ts';

/** The interface, as both programs hand it to the script. */
const DEVICE = /["']?\$\{?(?:INTERFACE|dev|1)\}?["']?/g;

/** The patterns are for lines that have `$dev` in every such place. */
const ADDRESS = /^\s*ip (?:-\S+ )*a(?:ddr|ddress)? (?:add|replace) (\S+\/\d+).* dev \$dev/;
const IFCONFIG = /^\s*ifconfig \$dev (?:inet )?([\d.]+) netmask ([\d.]+)/;
const MTU = /\$dev.* mtu (\d+)/;
const BRIDGES = [
	/^\s*ip link set (?:dev )?\$dev.* master (\S+)/,
	/^\s*brctl addif (\S+) \$dev/,
	/^\s*ovs-vsctl .*\badd-port (\S+) \$dev/,
];

const commandsIn = (lines: readonly string[]): readonly string[] =>
	lines.map(line => line.replaceAll(DEVICE, '$$dev'));
const MULTICAST = /\b224\.0\.0\.0\/4\b/;

export const tunnelScript: Format = {
	name: 'tunnel script',
	command: /^cat \S*\/(tinc-up|\S*up\S*\.sh)$/,
	isLike: lines =>
		commandsIn(lines).some(line =>
			[ADDRESS, IFCONFIG, MTU, ...BRIDGES].some(pattern => pattern.test(line)),
		) ||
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
		const lines = commandsIn(excerpt.lines);
		const found = (pattern: RegExp) => lines.flatMap(line => groupIn(line, pattern) ?? []);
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

function ifconfigAddress(text: string): readonly string[] {
	const [, address, mask] = IFCONFIG.exec(text) ?? [];
	return address === undefined || mask === undefined ? [] : [`${address}/${maskBits(mask)}`];
}

/** `255.255.255.0` → 24. */
export const maskBits = (mask: string): number =>
	sum(mask.split('.').map(part => Number(part).toString(2).replaceAll('0', '').length));
