/** `ceph mon dump`: the monitors with their addresses, and how they elect. */
import type {Format} from '../facts.types.ts';
import {factsIn, hasLines, sentencesFor, writtenLines} from './_lines.ts';
import {canonical, hostsIn} from '../addresses.ts';

/** `0: [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] mon.a`, in newer releases with its place behind it. */
const MONITOR = /^\d+: (\S+) mon\.([^\s;]+)/;

export const cephMonmap: Format = {
	name: 'ceph mon dump',
	command: /^ceph mon dump\b/,
	isLike: hasLines(/^min_mon_release /),
	keys: null,
	read: excerpt => {
		const lines = writtenLines(excerpt);
		return {
			dropped: sentencesFor(
				excerpt,
				/^tiebreaker_mon (\S+)/,
				name =>
					`Ceph runs in stretch mode. Give the servers their \`site\`, and set \`tiebreaker_mon: ${name}\`.`,
			),
			monitors: factsIn(lines, MONITOR, (address, name) => ({
				name,
				address: canonical(hostsIn(address)[0] ?? ''),
			})),
			cephRules: lines.some(({text}) => text === 'election_strategy: 3')
				? [{election_strategy: 'connectivity'}]
				: [],
		};
	},
};
