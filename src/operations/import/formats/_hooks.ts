/** The commands of `up` and its like. What one sets becomes an option of the interface that it names; unknown ones are reported. */
import {partition} from 'es-toolkit/array';
import type {Unread} from '../facts.types.ts';
import type {SourceLine} from './_lines.ts';
import {KNOWN_COMMAND} from './_stanza-grammar.ts';
import {stanzaNamed, type Stanza} from './_stanzas.ts';
import {maskBits} from './tunnel-script.ts';

const LINK = String.raw`^ip l(?:ink)? s(?:et)? (?:dev )?(?<name>\S+)`;
const SYSFS = String.raw`^echo "?(?<value>\w+)"? ?> ?/sys/\S*/net/(?<name>[^/]+)`;

/** Without a `name`, the setting is of the hook's own interface. */
const SETTINGS: readonly (readonly [option: string, pattern: RegExp])[] = [
	['mtu', new RegExp(`${LINK}.* mtu (?<value>\\d+)`)],
	['mtu', /^ip l(?:ink)? set mtu (?<value>\d+) (?:dev )?(?<name>\S+)/],
	['mtu', /^ifconfig (?<name>\S+).* mtu (?<value>\d+)/],
	['mtu', /^ovs-vsctl set int\w* (?<name>\S+).* mtu_request=(?<value>\d+)/i],
	['mtu', new RegExp(`${SYSFS}/mtu`)],
	['address', /^ip a\w* (?:add|replace) (?<value>[\da-f.:/]+) (?:.* )?dev (?<name>\S+)/i],
	['gateway', /^ip r\w* (?:add|replace) default via (?<value>\S+)(?!.* table )(?: |$)/],
	['gateway', /^route add default gw (?<value>\S+)/],
	['master', new RegExp(`${LINK}.* master (?<value>\\S+)`)],
	['master', /^brctl addif (?<value>\S+) (?<name>\S+)/],
	['ovs-extra', /^ovs-vsctl (?:--\S* )*set (?:bridge|port) (?<name>\S+) (?<value>.+)/i],
	['bridge-stp', /^brctl stp (?<name>\S+) (?<value>\w+)/],
	['bridge-stp', new RegExp(`${LINK} type bridge.* stp_state (?<value>\\d)`)],
	['bridge-stp', new RegExp(`${SYSFS}/bridge/stp_state`)],
	['mstpctl-forcevers', /^mstpctl setforcevers (?<name>\S+) (?<value>\w+)/],
	['bridge-mcsnoop', new RegExp(`${SYSFS}/bridge/multicast_snooping`)],
	['bridge-mcquerier', new RegExp(`${SYSFS}/bridge/multicast_querier`)],
];

/** Offloads, NAT for guests, waiting: nothing that changes who reaches whom among the nodes. */
const IRRELEVANT = [
	/^(sleep|true|:|exit|logger|modprobe|sysctl|ifup)( |$)/,
	/^echo \S+ ?> ?\/proc\/sys\//,
	/^ethtool (-[KGCLA]|--(offload|features|set-\S+)|-s \S+ wol) /,
	/^ip6?tables (?!.*(IN|OUT)PUT.*(DROP|REJECT))/,
	/^(systemctl|service) .*\bfrr\b/,
	/^(ip l(ink)? set (dev )?|ifconfig )\S+ (up|promisc( on)?|txqueuelen \d+)$/,
];

const ROUTE = /^ip r\w* (add|replace) (?!.* table |blackhole|unreachable)/;

/** Adds the settings to the stanzas, and returns the commands that add routes. */
export function applyHooks(stanzas: Map<string, Stanza>): {
	readonly routes: readonly SourceLine[];
	readonly unread: readonly Unread[];
} {
	const commands = [...stanzas.values()].flatMap(({name, options}) =>
		options
			.filter(({key}) => /^((pre|post)-)?up$/.test(key))
			.flatMap(({key, value, from}) =>
				commandsOf(value, name).map((text, index) => ({name, key, text, from, index})),
			),
	);
	const others = commands.filter(({name, text, from}) => {
		const settings = settingsIn(text);
		for (const setting of settings)
			stanzaNamed(stanzas, setting.name ?? name, from).options.push({...setting, from, text: ''});
		return settings.length === 0 && !isIrrelevant(text);
	});
	const [routes, unknown] = partition(others, ({text}) => ROUTE.test(text));
	return {
		routes,
		unread: unknown.map(({key, text, from, index}) => ({
			word: `${key} ${programOf(text, index)}`.trim(),
			from,
		})),
	};
}

const isIrrelevant = (command: string): boolean =>
	IRRELEVANT.some(pattern => pattern.test(command));

/** What follows a `;` or `&` may be the rest of a password, so a later command is named only if it is known. */
const programOf = (command: string, index: number): string =>
	index === 0 || KNOWN_COMMAND.test(command)
		? (/^(ip [a-z]+\b|[\w.-]*)/.exec(command)?.[0] ?? '')
		: '';

export const hasOnlyKnownCommands = (line: string): boolean =>
	commandsIn(line).every(command => KNOWN_COMMAND.test(command));

/** Whether nothing in it changes who reaches whom. Of a line that a node has cut short, that is unknown. */
export const hasOnlyIrrelevantCommands = (line: string): boolean =>
	!line.endsWith('<removed>') && commandsOf(line, 'any').every(isIrrelevant);

/** Whether it only adds addresses or the gateway. An export writes those as options, and the command would then fail. */
export const onlyAddsAddresses = (line: string): boolean =>
	commandsOf(line, 'any').every(text =>
		settingsIn(text).some(({key}) => key === 'address' || key === 'gateway'),
	);

const settingsIn = (command: string) =>
	SETTINGS.flatMap(([key, pattern]) => {
		const {name, value} = pattern.exec(command)?.groups ?? {};
		return value === undefined || name?.includes('$') === true ? [] : [{key, name, value}];
	});

const commandsIn = (line: string): readonly string[] =>
	line
		.replaceAll(/ ?[12&]?> ?(\/dev\/null|&1)/g, '')
		.split(/[;&|()]+/)
		.map(command => command.trim())
		.filter(Boolean);

/** Returns a hook's commands in the spelling of ip(8), without the program's folder. */
const commandsOf = (line: string, name: string): readonly string[] =>
	commandsIn(line.replaceAll(/"?\$\{?IFACE\}?"?/g, () => name)).map(command =>
		command
			.replace(/^\/\S*\//, '')
			.replace(/^ip -[46] /, 'ip ')
			.replace(
				/^route add -(?:net|host) (\S+)(?: netmask (\S+))?(.*)/,
				(...[, to, mask, rest]: (string | undefined)[]) =>
					`ip route add ${to ?? ''}${mask === undefined ? '' : `/${maskBits(mask)}`}${(rest ?? '').replace(' gw ', ' via ')}`,
			),
	);
