/** What becomes of each option of interfaces(5): the design models it, or carries its line for the export, or it is unknown. */
import {partition} from 'es-toolkit/array';
import type {Interface, MachineFacts, SourcedText} from '../facts.types.ts';
import {hasOnlyIrrelevantCommands, hasOnlyKnownCommands, onlyAddsAddresses} from './_hooks.ts';
import {isKnownKey} from './_keys.ts';
import {KNOWN_COLUMN, KNOWN_OPTION} from './_stanza-grammar.ts';
import {TUNNEL_OPTIONS} from './_stanza-tunnel.ts';
import {HOOK, type StanzaOption, type Stanza} from './_stanzas.ts';

/** The export writes these from the design. */
const MODELLED =
	/^(iface|address|netmask|broadcast|network|gateway|mtu|slaves|master|vlan-(id|raw-device)|bond-(slaves|ports|master|mode|lacp-rate)|bridge-(ports|stp|bridgeprio|mcsnoop|mcquerier)|ovs-(type|bridge|ports|bonds|mtu))$/;

export const STANZA_KEYS = {
	used: `${MODELLED.source.slice(1, -1)} ${TUNNEL_OPTIONS.join(' ')} ((pre|post)-)?(up|down) ovs-(options|extra) mstpctl-(forcevers|treeprio)
		bridge-(vlan-aware|vids|pvid|access|allow-untagged) bond-(miimon|primary(-reselect)?|downdelay)`,
	// The design copies these, and asks about those that may change a failover.
	irrelevant: `bridge-(fd|ageing|maxwait|waitport|hello|maxage|hw|learning|disable-mac-learning|(uni|multi)cast-flood|arp-nd-suppress)
		bond-(xmit-hash-policy|updelay|use-carrier|num-*|lacp-bypass-allow|min-links=[01]) vlan-protocol link-(type|autoneg|duplex|speed|fec)
		dns-* hwaddress metric pointopoint scope alias accept-ra autoconf privext dad-* ip6?-forward arp-accept ipv6-addrgen
		offload-* *-offload rx-vlan-filter ethernet-wol hardware-* wpa-* wireless-*`,
};

/** Reports each further `ovs_options` of an interface, which ifupdown2 does not read (addons/openvswitch_port.py). */
export const ignoredOptions = ({name, options}: Stanza): readonly SourcedText[] =>
	options
		.filter(({key}) => key === 'ovs-options')
		.slice(1)
		.map(({from}) => ({
			value: `${name} has a second \`ovs_options\` line, which ifupdown2 ignores. The design has it in effect, and an export joins the two.`,
			from,
		}));

/** wpa_supplicant also logs wired ports in (IEEE 802.1X), so on an Ethernet NIC's name only the options of a radio count. */
export function isWireless({name, options}: Stanza): boolean {
	const has = (pattern: RegExp): boolean =>
		options.some(({key, value}) => pattern.test(`${key} ${value}`));
	const isWired = has(/^wpa-driver (wired|macsec)/);
	return (
		!isWired &&
		has(/^(en|eth|nic)/.test(name) ? /^(wireless-|wpa-(e?ssid|psk|roam) )/ : /^(wireless|wpa)-/)
	);
}

/** Unknown options are carried too where they are of a family of ifupdown2. Anything else may be prose. */
const isOption = (option: StanzaOption): boolean =>
	option.text !== '' &&
	(isKnownKey(STANZA_KEYS, option) ||
		/^(bridge|bond|vlan|vxlan|vrf|ovs|mstpctl|link|address|tunnel)\b/.test(option.key));

/** Returns the line without what may be a credential, or `null` if nothing is left. Half a command would do something else. */
function copyOf({key, value, text}: StanzaOption): string | null {
	if (!/^[ -~]{0,2000}[^\\]$/.test(text)) return null;
	if (HOOK.test(key)) return hasOnlyKnownCommands(value) ? text : null;
	if (!/^ovs-(extra|(tunnel-)?options)$/.test(key)) return KNOWN_OPTION.test(text) ? text : null;
	const words = text.match(/(?:"[^"]*"|'[^']*'|\$\([^)]*\)|\S)+/g) ?? [];
	const kept = words
		.filter(word => word !== '<removed>' && (!word.includes('=') || KNOWN_COLUMN.test(word)))
		.join(' ');
	// `set` is an error without a column.
	return KNOWN_OPTION.test(kept) && !/ set \S+ \S+( --|$)/.test(kept) ? kept : null;
}

/** Reports the lines that are not copied whole. They count as dropped, unless they are known to have no effect on a verdict. */
export function withheldLines(
	stanzas: readonly Stanza[],
): Pick<MachineFacts, 'dropped' | 'notCopied'> {
	const lines = stanzas.flatMap(({name, options}) =>
		options
			.filter(option => isOption(option) && copyOf(option) !== option.text)
			.map(option => ({...option, name})),
	);
	const [harmless, others] = partition(lines, ({key, value}) =>
		HOOK.test(key) ? hasOnlyIrrelevantCommands(value) : key === 'alias',
	);
	const noteOf = (line: (typeof lines)[number]): SourcedText => ({
		value: `${copyOf(line) === null ? 'A' : 'Part of a'} \`${line.key}\` line of ${line.name} may hold a credential and is not copied. An export will lack it.`,
		from: line.from,
	});
	return {dropped: others.map(noteOf), notCopied: harmless.map(noteOf)};
}

/** Returns the lines that the export writes back. `start` is `auto` or `allow-hotplug`, if the interface has such a line. */
export function carriedLines(
	{name, options}: Stanza,
	start: string | undefined,
): Pick<Interface, 'extraLines' | 'stanza'> {
	const copied = options.filter(isOption).flatMap(option => {
		const text = copyOf(option);
		return text === null ? [] : {...option, text};
	});
	const isExtra = ({key, value}: StanzaOption): boolean =>
		!MODELLED.test(key) &&
		!(HOOK.test(key) && onlyAddsAddresses(value)) &&
		!/^(bridge-fd 0|bond-miimon 100)$/.test(`${key} ${value}`);
	const lines = copied.map(({key, text}) => (key === 'iface' ? text : `\t${text}`));
	return {
		extraLines: copied.filter(isExtra).map(({text}) => text),
		stanza:
			lines[0]?.startsWith('iface') === true
				? [...(start === undefined ? [] : [`${start} ${name}`]), ...lines].join('\n')
				: null,
	};
}
