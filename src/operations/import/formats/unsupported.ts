/** Files that affect a cluster and have no reader. They are recognised so that the design records their absence. */
import {ANY_FAILURE} from '../../../model/draft/import-notes.ts';
import type {Format} from '../facts.types.ts';
import {hasLines, originOf} from './_lines.ts';

const KINDS: readonly (readonly [RegExp, what: string, remedy: string])[] = [
	[
		/^(primitive \S+ |Stonith Devices:)/,
		'The output of pcs or crm',
		'Give the output of `cibadmin --query` instead.',
	],
	[/^\s*step choose(leaf)? /, 'A CRUSH map', 'Write `stack.ceph.failure_domain` by hand.'],
	[
		/^(\[connection\]$|BOOTPROTO=)/,
		'A NetworkManager or ifcfg profile',
		'Write `interfaces` by hand.',
	],
];

export const unsupported: Format = {
	name: 'a format without a reader',
	command: /^(pcs config|crm configure show)$/,
	isLike: lines => KINDS.some(([pattern]) => hasLines(pattern)(lines)),
	keys: null,
	read: excerpt => ({
		dropped: KINDS.filter(([pattern]) => hasLines(pattern)(excerpt.lines)).map(
			([, kind, remedy]) => ({
				value: `${kind} is among the files, and there is no reader for it. ${remedy}`,
				from: originOf(excerpt),
				...ANY_FAILURE,
			}),
		),
	}),
};
