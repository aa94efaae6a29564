/** `iscsiadm -m session` and multipath.conf(5): the paths to a SAN, and what happens when they fail. */
import {hostWithoutPort} from '../addresses.ts';
import type {Excerpt, Format, ClusterSetting} from '../facts.types.ts';
import {wordsOf, writtenLines} from './_lines.ts';

/** `tcp: [1] 10.0.0.50:3260,1 iqn.2024-01.org.example:array (non-flash)` */
const SESSION = /^\w+: \[\d+\] (\S+),\d+ (\S+)/;

export const iscsiSessions: Format = {
	name: 'iscsiadm -m session',
	command: /^iscsiadm (-m|--mode) session$/,
	isLike: lines => lines.some(line => SESSION.test(line)),
	read: excerpt => ({
		facts: {
			portals: writtenLines(excerpt).flatMap(({text, from}) => {
				const [, portal, target = ''] = SESSION.exec(text) ?? [];
				return portal === undefined ? [] : [{value: {host: hostWithoutPort(portal), target}, from}];
			}),
		},
	}),
};

const TIMERS = ['no_path_retry', 'polling_interval', 'fast_io_fail_tmo'] as const;

/** The first that has a value decides (libmultipath/propsel.c). multipath's built-in table of arrays comes before `defaults`. */
const SECTIONS = ['multipaths', 'overrides', 'devices', 'defaults'];

/** Reads multipath.conf. The keys that are not read only choose devices and balance the load. */
export const multipathConfFormat: Format = {
	name: 'multipath.conf',
	command: /^cat (\S*\/)?multipath\.conf$/,
	isLike: lines =>
		lines.some(line => /^\s*(no_path_retry|path_grouping_policy|user_friendly_names)\s/.test(line)),
	read: excerpt => {
		const all = valuesIn(excerpt).toSorted((a, b) => a.rank - b.rank);
		const settings = TIMERS.flatMap((key): readonly ClusterSetting[] => {
			const [first, ...others] = all.filter(setting => setting.key === key);
			if (first === undefined) return [];
			const {value, from, rank} = first;
			// No file says which of several arrays or disks is this storage.
			const isForAll = SECTIONS[rank] === 'overrides';
			const hasRival = others.some(other => other.rank === rank && other.value !== value);
			const isUncertain =
				!isForAll && (hasRival || SECTIONS[rank % SECTIONS.length] === 'defaults');
			return [{key, value, from, isUncertain}];
		});
		return {facts: {settings}};
	},
};

/** Returns each value with its `rank` in `SECTIONS`. `queue_if_no_path` ranks behind them all: it counts only without any `no_path_retry`. */
function valuesIn(excerpt: Excerpt): readonly (ClusterSetting & {readonly rank: number})[] {
	let rank = SECTIONS.indexOf('defaults');
	return writtenLines(excerpt).flatMap(({text, from}) => {
		const words = wordsOf(text.replace(/[#!].*/, '').replaceAll(/["{}]/g, ' '));
		return words.flatMap((word, index) => {
			rank = SECTIONS.includes(word) ? SECTIONS.indexOf(word) : rank;
			return word === 'queue_if_no_path'
				? {key: 'no_path_retry' as const, value: 'queue', from, rank: rank + SECTIONS.length}
				: TIMERS.filter(key => key === word).map(key => ({
						key,
						value: words[index + 1] ?? '',
						from,
						rank,
					}));
		});
	});
}
