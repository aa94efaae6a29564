/** `corosync-cfgtool -n` and `-s` of corosync 3: which of knet's links work (corosync, tools/corosync-cfgtool.c). */
import type {Format} from '../facts.types.ts';
import type {ReportedLinkState} from '../state.types.ts';
import {blocksOf, factsIn, hasLines, writtenLines} from './_lines.ts';

const HEAD = /^\s*Local node ID (\d+)\b/;

/** `-n`: `nodeid: 2 reachable`, then `LINK: 0 udp (10.0.0.1->10.0.0.2) enabled connected mtu: 1397`. A dead link only lacks a word. */
const PEER = /^nodeid: (\d+) reachable/;
const LINK_OF_PEER = /^LINK: (\d+)\b.*\)(.*)$/;

/** `-s`: `LINK ID 0 udp`, then `nodeid: 2: connected`, or before 3.1 `nodeid 2: link enabled:1 link connected:1`. */
const LINK = /^LINK ID (\d+)/;
const PEER_OF_LINK = /^node(?:id)?:?\s+(\d+):\s+(.+)$/;

export const cfgtool: Format = {
	name: 'corosync-cfgtool',
	command: /^corosync-cfgtool -[ns]$/,
	starts: HEAD,
	isLike: hasLines(HEAD),
	keys: null,
	read: excerpt => {
		const state = blocksOf(writtenLines(excerpt), HEAD).flatMap(({groups: [local], body}) => {
			const linkOf = (
				peer: string | undefined,
				link: string | undefined,
				words: string,
			): ReportedLinkState | null =>
				peer === local
					? null
					: {
							kind: 'link',
							nodeids: [Number(local), Number(peer)],
							linkNumber: Number(link),
							isConnected: /(^|\s)connected(:1|\s|$)/.test(words),
						};
			return [
				...blocksOf(body, PEER).flatMap(({groups: [peer], body: lines}) =>
					factsIn(lines, LINK_OF_PEER, (link, words) => linkOf(peer, link, words)),
				),
				...blocksOf(body, LINK).flatMap(({groups: [link], body: lines}) =>
					factsIn(lines, PEER_OF_LINK, (peer, words) => linkOf(peer, link, words)),
				),
			];
		});
		return {state};
	},
};
