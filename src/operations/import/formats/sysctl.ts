/** sysctl.conf(5): whether a NIC answers ARP only for its own addresses. */
import type {Format} from '../facts.types.ts';
import {hasLines, lineOptions, settingsFor} from './_lines.ts';

const ARP_IGNORE = /^\s*-?net[./]ipv4[./]conf[./](?:all|\*)[./]arp_ignore\s*=\s*(\d+)/;

export const sysctl: Format = {
	name: 'sysctl.conf',
	command: /^cat \/etc\/sysctl(\.d\/\S+)?\.conf$/,
	isLike: hasLines(ARP_IGNORE),
	keys: {
		of: excerpt =>
			lineOptions(excerpt).map(option => ({
				...option,
				key: option.key.replace(/^-/, '').replaceAll('/', '.'),
			})),
		used: 'net.ipv4.conf.(all|\\x2a).arp_ignore',
		irrelevant: `(kernel|vm|fs|dev|user|debug|abi|sunrpc).* net.(core|bridge|netfilter|unix|nf_conntrack_max)* net.ipv4.conf.(default.arp_ignore|*.arp_ignore=0)
			net.ipv[46].(tcp_(?!retries2)|udp_|icmp_|igmp_|ipfrag_|ping_|neigh|route|ip_(forward|local_|nonlocal_bind|unprivileged))*
			net.ipv[46].conf.*.(rp_filter|accept_*|*_redirects|log_martians|promote_secondaries|*forwarding|autoconf|disable_ipv6|use_tempaddr|arp_(announce|notify))`,
	},
	read: excerpt => ({settings: settingsFor(excerpt, [['arp_ignore', ARP_IGNORE]])}),
};
