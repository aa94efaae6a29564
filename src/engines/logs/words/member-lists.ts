/**
 * corosync’s lists of members. A list continues on another line after 63 characters; every line but its last ends with a
 * backslash. (exec/vsf_quorum.c, log_view_list)
 */
import type {LogEvent} from './sign.types.ts';

/** Reads a member list. It returns `null` for any other message, and no events while the list continues. */
export type MemberListReader = (message: string) => readonly LogEvent[] | null;

/** Matches `[QUORUM] Members[3]: 1 2 3`, and the backslash of a list that continues. */
const LIST = /(?:^|\] +)(Sync members|Members)\[(\d+)\]:([ \d]*)(\\?)[\s\]`|"]*$/;

/** Creates a reader for the lists of one corosync process. */
export function memberLists(): MemberListReader {
	const linesSoFar: string[] = [];
	return message => {
		const [, title, count, list = '', goesOn] = LIST.exec(message) ?? [];
		if (title === undefined) {
			return null;
		}
		linesSoFar.push(list);
		if (goesOn !== '') {
			return [];
		}
		const nodes = numbersOf(linesSoFar.splice(0), Number(count));
		if (nodes.length < Number(count)) {
			// The line was shortened, so the missing nodes must not be taken to have left.
			return null;
		}
		return [{kind: title === 'Members' ? 'members' : 'ring-members', nodes}];
	};
}

/**
 * Joins the node ids of a wrapped list. An id that is cut off at a line's end is repeated in full on the next, and only the
 * count tells such a fragment from a real id.
 */
function numbersOf(lines: readonly string[], count: number): readonly number[] {
	const lists = lines.map(line => line.split(' ').filter(Boolean));
	const isCutOffId = (text: string, index: number): boolean =>
		lists[index + 1]?.[0]?.startsWith(text) === true;
	const withoutPieces =
		lists.flat().length === count
			? lists
			: lists.map((list, index) =>
					isCutOffId(list.at(-1) ?? '', index) ? list.slice(0, -1) : list,
				);
	return withoutPieces.flat().map(Number);
}
