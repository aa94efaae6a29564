/** Parses corosync.conf(5) of corosync 2 and 3. Its settings are interpreted later, when the whole cluster is known. */
import type {ConfigSection, Format, Unread} from '../facts.types.ts';
import {readSections} from './_sections.ts';

/** The known keys of each section: those that the design takes, that change no verdict, or that have their harmless default. */
const KNOWN = new Map([
	[
		'totem',
		/^(version|cluster_name|config_version|transport|token(_coefficient|_warning|_retransmits_before_loss_const)?|consensus|join|merge|send_join|knet_mtu|link_mode|rrp_mode|secauth|crypto_\w+|key(file)?|ip_version|ip_dscp|cluster_uuid|clear_node_high_bit|threads|vsftype|nodeid|max_messages|window_size|knet_compression_\w+|block_unlisted_ips)=|^netmtu=1500$/,
	],
	[
		'totem.interface',
		/^((link|ring)number|bindnetaddr|mcast(addr|port)|ttl|knet_(link_priority|ping_(interval|timeout|precision)|pong_count))=|^knet_transport=udp$/,
	],
	['totem.interface.member', /^memberaddr=/],
	['nodelist.node', /^(name|nodeid|quorum_votes|ring\d_addr)=/],
	[
		'quorum',
		/^(provider|expected_votes|two_node|wait_for_all|auto_tie_breaker(_node)?|last_man_standing(_window)?|allow_downscale)=/,
	],
	['quorum.device', /^(model=net|votes=\d+|timeout=10000|sync_timeout=30000)$/],
	[
		'quorum.device.net',
		/^(host|port|tls|tie_breaker|keep_active_partition_tie_breaker|force_ip_version)=|^algorithm=(ffsplit|lms)$/,
	],
]);

const IRRELEVANT = /^(logging|system|qb|uidgid|service|amf|aisexec|event|$)/;

export const corosyncConfFormat: Format = {
	name: 'corosync.conf',
	command: /^cat \S*corosync\.conf$/,
	starts: /^(logging|totem|nodelist|quorum)\s*\{/,
	isLike: lines => lines.some(line => /^\s*((totem|nodelist)\s*\{|ring0_addr:)/.test(line)),
	read: excerpt => {
		const value = readSections(excerpt);
		return value.sections.length === 0
			? {facts: {}}
			: {facts: {corosync: [{value, from: value.from}]}, unread: unknownIn(value, [])};
	},
};

function unknownIn(
	{entries, sections}: ConfigSection,
	names: readonly string[],
): readonly Unread[] {
	const path = names.join('.');
	return [
		...[...entries]
			.filter(
				([key, {value}]) =>
					!IRRELEVANT.test(path) && KNOWN.get(path)?.test(`${key}=${value}`) !== true,
			)
			.map(([key, {from}]) => ({word: `${path}.${key}`, from})),
		...sections.flatMap(section => unknownIn(section, [...names, section.name])),
	];
}
