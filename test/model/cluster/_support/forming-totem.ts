/** One member of a ring of three on its way to the next ring, as far as a test needs it. */
import type {CommitToken, JoinMessage} from '../../../../src/model/cluster/totem/messages.ts';
import {receiveTotem} from '../../../../src/model/cluster/totem/totem.ts';
import {oneTotem, RING, SEQ, type OneTotem} from './one-totem.ts';

export const NOW_MS = 5000;
export const NEXT_RING = {representative: 1, seq: 12};

export const join = (from: number, changes: Partial<JoinMessage> = {}): JoinMessage => ({
	kind: 'join',
	from,
	leaving: false,
	proc: [1, 2, 3],
	failed: [],
	ringSeq: RING.seq,
	...changes,
});

export function hear(
	totem: OneTotem,
	...messages: readonly Parameters<typeof receiveTotem>[1][]
): void {
	for (const message of messages) {
		receiveTotem(totem.state, message, totem.at(NOW_MS));
	}
}

export const reportsOf = ({output}: OneTotem): readonly string[] =>
	output.reports.map(({kind}) => kind);

/** A member that looks for others after 3 has said goodbye. */
export function gathering(nodeid: number, options?: Parameters<typeof oneTotem>[1]): OneTotem {
	const totem = oneTotem(nodeid, options);
	hear(totem, join(3, {leaving: true, proc: [1, 2], failed: [3]}));
	totem.output.reports.length = 0;
	totem.output.multicast.length = 0;
	return totem;
}

export const entry = (changes: Partial<CommitToken['entries'][number]> = {}) => ({
	ring: RING,
	aru: SEQ,
	receivedAll: true,
	...changes,
});

export const commitToken = (
	entries: CommitToken['entries'],
	changes: Partial<CommitToken> = {},
): CommitToken => ({
	kind: 'commit-token',
	ring: NEXT_RING,
	tokenSeq: entries.length,
	index: entries.length,
	members: [1, 2],
	entries,
	...changes,
});

/** What a gathering member 2, with such counts of its own, makes of the first one's commit token. */
export function committed(
	first: Partial<CommitToken['entries'][number]>,
	local: {aru: number; high: number},
) {
	const totem = gathering(2);
	Object.assign(totem.state, {aru: local.aru, highSeqReceived: local.high});
	hear(totem, commitToken([entry(first)]));
	const [sent] = totem.output.unicast;
	return {
		totem,
		received: sent?.message.kind === 'commit-token' ? sent.message.entries : [],
		to: sent?.to,
	};
}

/** Member 2 once the commit token came round, with such counts before. */
export function recovering(entries = [entry(), entry()], local = {aru: SEQ, high: SEQ}): OneTotem {
	const {totem} = committed(entries[0] ?? {}, local);
	totem.output.unicast.length = 0;
	totem.output.reports.length = 0;
	hear(totem, commitToken(entries));
	return totem;
}

/** The token of the new ring, as it comes for the so many-th time. */
export const newToken = (totem: OneTotem, visit: number, changes: object = {}) =>
	totem.token({ring: NEXT_RING, seq: 0, aru: 0, tokenSeq: visit, ...changes});
