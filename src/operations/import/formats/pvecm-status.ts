/** Reads the current members from `pvecm status`, `pvecm nodes` or `corosync-quorumtool`. */
import {sum} from 'es-toolkit/math';
import type {Format} from '../facts.types.ts';
import type {VotesState} from '../state.types.ts';
import {factsIn, fieldOf, hasLines, writtenLines} from './_lines.ts';

/** Matches a member's line, such as `0x00000001 1 A,V,NMW 10.0.0.1 (local)`. The third column appears only with a QDevice. */
const MEMBER = /^(0x[\da-f]+|\d+)\s+(\d{1,3})\s+(?:(NR|N?A,N?V,N?MW)\s+)?(\S+)(?: \(local\))?$/;

const TITLE = /^(Cluster|Quorum|Votequorum|Membership) information$/;

export const pvecmStatus: Format = {
	name: 'pvecm status',
	command: /^(pvecm (status|nodes)|corosync-quorumtool( -\w+)*)$/,
	starts: TITLE,
	isLike: hasLines(TITLE),
	keys: null,
	read: excerpt => {
		const lines = writtenLines(excerpt);
		const text = lines.map(line => line.text).join('\n');
		const field = (key: string): string | null => fieldOf(text, key);
		const rows = factsIn(lines, MEMBER, (...[id, votes, flags, host = '']) =>
			Number(id) === 0
				? null
				: {
						nodeid: Number(id),
						votes: Number(votes),
						host,
						hasDeviceVote: flags?.startsWith('A,V,') ?? null,
					},
		);
		// A paste may list them twice, by name and by address.
		const byAddressLast = rows.toSorted(
			(a, b) => Number(isNoName(a.host)) - Number(isNoName(b.host)),
		);
		const members = [...new Map(byAddressLast.map(row => [row.nodeid, row])).values()];
		const [expected, total] = [field('Expected votes'), field('Total votes')];
		const from = members[0]?.from;
		if (from === undefined) return {};
		const membership = {
			from,
			members: members.map(member => ({
				...member,
				name:
					rows.find(({nodeid, host}) => nodeid === member.nodeid && !isNoName(host))?.host ?? null,
			})),
			name: field('Name'),
			transport: field('Transport'),
			expectedVotes: Number(expected),
			deviceVotes: deviceVotesIn(
				text,
				Number(expected ?? Infinity) - sum(members.map(({votes}) => votes)),
			),
			flags: (field('Flags') ?? '').split(' '),
		};
		const missing = `The cluster has ${Number(total)} of its ${Number(expected)} votes: a node or the QDevice is down.`;
		return {
			membership: [membership],
			state: votesIn(field).map(votes => ({...votes, members, from})),
			defects: total !== null && Number(total) < Number(expected) ? [{value: missing, from}] : [],
		};
	},
};

/** The QDevice's row has the votes that it casts, and `(votes 1)` if it has others. Without that row, no `spare` expected vote means none. */
function deviceVotesIn(text: string, spare: number): number | null {
	const [, cast, own = cast] =
		/^(?:0x)?0+[ \t]+(\d+)[ \t]+Qdevice(?: \(votes (\d+)\))?/m.exec(text) ?? [];
	if (own !== undefined) return Number(own);
	return spare === 0 && !/^Flags:.*LastManStanding/m.test(text) ? 0 : null;
}

/** A masked address, such as `x.x.0.1`, is no name either. */
const isNoName = (host: string): boolean => /^\d|:|\.(\d+|x+)$/i.test(host);

/** Reads the votes, which a bare list of members lacks. Without quorum the line is `Quorum: 2 Activity blocked`. */
function votesIn(field: (key: string) => string | null): readonly Omit<VotesState, 'members'>[] {
	const figure = (key: string): number => Number.parseInt(field(key) ?? '', 10);
	const [expected, total, needed] = [
		// Quorum is calculated from the highest expected votes of any member.
		Math.max(figure('Expected votes'), figure('Highest expected') || 0),
		figure('Total votes'),
		figure('Quorum'),
	];

	const isQuorate =
		(field('Quorate') ?? '').startsWith('Yes') || /\bQuorate\b/.test(field('Flags') ?? '');
	return Number.isNaN(expected + total + needed)
		? []
		: [{kind: 'votes', expected, total, needed, isQuorate}];
}
