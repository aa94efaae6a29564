/** sysctl.conf(5): whether a NIC answers ARP only for its own addresses. */
import type {Format} from '../facts.types.ts';
import {settingsFor} from './_lines.ts';

const ARP_IGNORE = /^\s*-?net[./]ipv4[./]conf[./](?:all|\*)[./]arp_ignore\s*=\s*(\d+)/;

export const sysctl: Format = {
	name: 'sysctl.conf',
	command: /^cat \/etc\/sysctl(\.d\/\S+)?\.conf$/,
	isLike: lines => lines.some(line => ARP_IGNORE.test(line)),
	read: excerpt => ({facts: {settings: settingsFor(excerpt, [['arp_ignore', ARP_IGNORE]])}}),
};
