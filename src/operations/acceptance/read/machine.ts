/** What a machine says of itself before anything is sent. */
import type {MachineFacts, Interface} from '../../import/facts.types.ts';
import {addressesOn} from '../../import/formats/_interface.ts';
import {allIn} from '../../import/formats/_lines.ts';
import {bonding} from '../../import/formats/bonding.ts';
import {ethtool} from '../../import/formats/ethtool.ts';
import {interfaces} from '../../import/formats/interfaces.ts';
import {ipAddress} from '../../import/formats/ip-address.ts';
import {lldp} from '../../import/formats/lldp.ts';
import {joinFacts} from '../../import/input/collect.ts';
import {parseAddress} from '../../../model/network/subnet.ts';
import {findNamed} from '../../import/named.ts';
import {COUNTER_LINES, forEachNic, type IpLink, linksIn} from './links.ts';
import {
	type CommandResults,
	excerptOf,
	outputOf,
	readAnswers,
	recordedCommand,
	script,
} from '../../collect/script.ts';

export type Machine = {
	/** The host, as it was given to `ssh`. */
	readonly host: string;
	/** The host name, without its domain. */
	readonly hostname: string;
	readonly facts: MachineFacts;
	readonly links: ReadonlyMap<string, IpLink>;
	/** Names that a file of systemd gives to a NIC. */
	readonly pinnedNames: readonly string[];
	readonly answers: CommandResults;
};

export const READ = {
	hostname: ['uname', '-n'],
	processors: ['grep', '-E', '^(processor|physical id|core id)', '/proc/cpuinfo'],
	memory: ['grep', 'MemTotal', '/proc/meminfo'],
	addresses: ['ip', '-details', 'address'],
	neighbours: ['lldpctl', '-f', 'json0'],
	chrony: ['chronyc', '-n', 'tracking'],
	timedatectl: ['timedatectl', 'show', '-p', 'NTPSynchronized'],
} as const;

/** This command prints only the lines that name interfaces, because others may hold a password. */
const CONFIGURED = String.raw`run grep -hsE '^\s*(iface|(bridge|bond)[-_]ports|(bond[-_])?slaves|ovs_(type|ports|bonds|bridge))\s' /etc/network/interfaces /etc/network/interfaces.d/*`;
const PINNED =
	'run grep -hs ^Name= /etc/systemd/network/*.link /usr/local/lib/systemd/network/*.link';

export const INVENTORY_SCRIPT = script([
	...Object.values(READ).map(recordedCommand),
	CONFIGURED,
	PINNED,
	forEachNic('ethtool'),
	'for bond in /proc/net/bonding/*; do [ -f "$bond" ] && run cat "$bond"; done',
	...COUNTER_LINES,
]);

export function readMachine(host: string, text: string): Machine {
	const answers = readAnswers(text);
	const readings = [...answers].flatMap(([command, {output}]) => {
		const format = command.includes('/etc/network/interfaces')
			? interfaces
			: [ipAddress, ethtool, bonding, lldp].find(candidate => candidate.command.test(command));
		return format?.read(excerptOf(command, output)) ?? [];
	});
	const pinned = [...answers].find(([command]) => command.includes('^Name='))?.[1].output ?? '';
	return {
		host,
		hostname: shortHostName(outputOf(answers, READ.hostname) ?? ''),
		facts: joinFacts(readings),
		links: linksIn(answers),
		pinnedNames: allIn(pinned, /^Name=(\S+)/gm),
		answers,
	};
}

/** Counts the cores and threads in /proc/cpuinfo. A thread without a `core id`, as on ARM, is a core. */
export function processorsOf({answers}: Machine): {cores: number; threads: number} | undefined {
	const threads = (outputOf(answers, READ.processors) ?? '')
		.split(/^(?=processor\s*:)/m)
		.filter(Boolean);
	const cores = new Set(threads.map(text => /physical id[^]*core id.*/.exec(text)?.[0] ?? text));
	return threads.length === 0 ? undefined : {cores: cores.size, threads: threads.length};
}

/** `pve1` for `PVE1.example.org`. An IP address is left as it is. */
export const shortHostName = (name: string): string =>
	/^[\d.]+$/.test(name) ? name : name.replace(/\..*/, '').toLowerCase();

export const interfaceNamed = ({facts}: Machine, name: string): Interface | undefined =>
	facts.running.find(iface => iface.name === name || iface.otherNames.includes(name));

const isSame = (prefixed: string, address: string): boolean =>
	parseAddress(prefixed)?.address === address;

export const holdersOf = ({facts}: Machine, address: string): readonly Interface[] =>
	facts.running.filter(({addresses}) => addresses.some(held => isSame(held, address)));

/** Finds an address's prefix length on any interface, the loopback too. */
export function prefixLengthOf({facts}: Machine, address: string): number | undefined {
	const all = [...addressesOn(facts.running), ...facts.loopbacks.map(({value}) => value)];
	return parseAddress(all.find(held => isSame(held, address)) ?? '')?.prefixLength;
}

export const hasAddress = (machine: Machine, address: string): boolean =>
	prefixLengthOf(machine, address) !== undefined;

/** The interface and all below it. The kernel does not show what belongs to Open vSwitch, so the file is asked for that. */
export function stackFrom(machine: Machine, top: string): readonly string[] {
	const stack = new Set([top]);
	for (const name of stack)
		for (const below of interfaceNamesBelow(machine, name)) stack.add(below);
	return [...stack];
}

export function interfaceNamesBelow(machine: Machine, name: string): readonly string[] {
	const running = interfaceNamed(machine, name);
	const iface = (running?.kind ?? null) === null ? configuredAs(machine, name) : running;
	const names = iface === undefined ? [] : iface.of === null ? iface.ports : [iface.of];
	return names.map(below => interfaceNamed(machine, below)?.name ?? below);
}

export const configuredAs = ({facts}: Machine, name: string): Interface | undefined =>
	findNamed(facts.configured, name);
