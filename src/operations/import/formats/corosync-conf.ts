/** Parses corosync.conf(5) of corosync 2 and 3. Its settings are interpreted later, when the whole cluster is known. */
import type {ConfigSection, Format, Option} from '../facts.types.ts';
import {hasLines} from './_lines.ts';
import {readSections} from './_sections.ts';

export const corosyncConfFormat: Format = {
	name: 'corosync.conf',
	command: /^cat \S*corosync\.conf$/,
	starts: /^(logging|totem|nodelist|quorum)\s*\{/,
	isLike: hasLines(/^\s*((totem|nodelist)\s*\{|ring0_addr:)/),
	keys: {
		of: excerpt => optionsIn(readSections(excerpt), ''),
		used: `totem.(cluster_name|config_version|transport=(udpu?|knet)|link_mode=(passive|active|rr)|rrp_mode|secauth|crypto_cipher)
			totem.(token(_coefficient|_retransmits_before_loss_const)?|consensus|(send_)?join|merge|knet_mtu)=[0-9]+
			totem.interface.((link|ring)number|bindnetaddr|mcast(addr|port)|member.memberaddr|knet_(link_priority|ping_(interval|timeout|precision)|pong_count)=[0-9]+)
			nodelist.node.(name|nodeid|quorum_votes=[0-9]+|ring[0-9]_addr)
			quorum.(provider|expected_votes=[0-9]+|two_node|wait_for_all|auto_tie_breaker(_node)?|last_man_standing(_window)?|allow_downscale)
			quorum.device.(model=net|votes=[0-9]+|net.(host|tls|(keep_active_partition_)?tie_breaker|algorithm=(ffsplit|lms)))`,
		irrelevant: `totem.(version|token_warning|crypto_*|key(file)?|ip_version|ip_dscp|cluster_uuid|clear_node_high_bit|threads|vsftype|nodeid)
			totem.(max_messages|window_size|knet_compression_*|block_unlisted_ips|netmtu=1500|interface.(ttl|knet_transport=udp))
			quorum.device.(timeout=10000|sync_timeout=30000|net.(port|force_ip_version)) (logging|system|qb|uidgid|service|amf|aisexec|event).*`,
	},
	read: excerpt => {
		const root = readSections(excerpt);
		return root.sections.length === 0 ? {} : {corosync: [root]};
	},
};

/** What stands outside all sections is prose around a paste. */
const optionsIn = ({entries, sections}: ConfigSection, path: string): readonly Option[] => [
	...(path === '' ? [] : [...entries].map(([key, entry]) => ({...entry, key: path + key}))),
	...sections.flatMap(section => optionsIn(section, `${path}${section.name}.`)),
];
