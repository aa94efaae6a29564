/** Reads the bricks and options from `gluster volume info`. */
import type {Format, GlusterInfo, Sourced} from '../facts.types.ts';
import {type Block, blocksOf, factsIn, hasLines, lineOptions, writtenLines} from './_lines.ts';
import {optionMap} from './_options.ts';

const HEAD = /^Volume Name: +(\S+)/;
const OPTION = /^[a-z][\w-]*\.[\w.-]+$|^Thin-arbiter-path$/;

export const glusterInfo: Format = {
	name: 'gluster volume info',
	command: /^gluster v(ol|olume)? info\b/,
	isLike: hasLines(HEAD, /^Brick\d+: /),
	keys: {
		of: excerpt =>
			lineOptions(excerpt)
				.filter(({key}) => OPTION.test(key))
				.map(({key, value, from}) => ({
					key: key.toLowerCase(),
					value: value.replace(/\s+#.*/, ''),
					from,
				})),
		used: '(network.(ping|frame)-timeout|cluster.quorum-count)=[1-9][0-9]{0,5} cluster.(quorum-type=(none|auto|fixed)|server-quorum-type=(none|server))',
		// Caching, threads, access and logging, and the defaults of options that matter.
		irrelevant: `(performance|diagnostics|storage|nfs|user|auth|ssl|transport|changelog|geo-replication).* network.(remote-dio|inode-lru-limit)
			(client|server).(event-threads|ssl|allow-insecure|outstanding-rpc-limit) features.(shard|cache-invalidation|quota|inode-quota|bitrot|scrub|ctime|selinux)*
			cluster.(shd-|data-self-heal-algorithm|locking-scheme|eager-lock|granular-entry-heal|choose-local|lookup-|readdir-|read-hash-mode|brick-multiplex)*
			cluster.(enable-shared-storage|use-anonymous-inode|self-heal-daemon=(on|enable)|favorite-child-policy=none|server-quorum-ratio=51%?)`,
	},
	read: excerpt => ({gluster: blocksOf(writtenLines(excerpt), HEAD).map(volumeOf)}),
};

function volumeOf({groups: [name = ''], body, from}: Block): Sourced<GlusterInfo> {
	const fields = factsIn(body, /^([\w .-]+): +(.*?)(?:\s+#.*)?$/, (key, value) => ({key, value}));
	const options = optionMap(fields);
	return {
		name,
		type: options.get('Type') ?? '',
		...layoutOf(options.get('Number of Bricks') ?? ''),
		bricks: fields.flatMap(({key, value}) =>
			/^Brick\d+$/.test(key) ? value.replace(/:\/.*$/, '') : [],
		),
		options,
		from,
	};
}

/** Parses the number of bricks, which is `2 x 3 = 6`, `1 x (2 + 1) = 3` with an arbiter, or `3` without copies. */
function layoutOf(text: string): Pick<GlusterInfo, 'copies' | 'arbiter'> {
	const [, data, arbiters] = /^\d+ x \((\d+) \+ (\d+)\)/.exec(text) ?? [];
	return data === undefined
		? {copies: Number(/^\d+ x (\d+)/.exec(text)?.[1] ?? 1), arbiter: false}
		: {copies: Number(data) + Number(arbiters), arbiter: true};
}
