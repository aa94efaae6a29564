/** Holds the nodes’ beliefs against `quorate`, which is about one membership and not about a disruption. */
import {type Belief, isQuorate} from '../interface/beliefs.ts';
import type {DeviceId} from '../../core/ids.ts';
import {difference, isSubset} from 'es-toolkit/array';
import {disjointGroups} from '../interface/quorum-time.ts';
import {formatNameList} from './words.ts';
import {memoize} from '../../core/memoize.ts';
import {oneOrMany} from '../../core/text.ts';

/** Says what the nodes believe instead, or returns `null` if exactly these have quorum together. */
export function quorumInstead(
	wanted: readonly DeviceId[],
	beliefs: ReadonlyMap<DeviceId, Belief>,
): string | null {
	const quorate = [...beliefs].filter(([, belief]) => isQuorate(belief));
	const nodes = quorate.map(([node]) => node);
	const [first, ...further] = new Set(quorate.map(([, {members}]) => idsOf(members)));

	if (further.length > 0 && disjointGroups(quorate.map(([, belief]) => belief)).length > 1) {
		return `${formatNameList(nodes)} have quorum in separate partitions`;
	}
	if (nodes.length !== wanted.length || !isSubset(wanted, nodes)) {
		return nodes.length === 0
			? 'no node has quorum'
			: `${formatNameList(nodes)} ${oneOrMany(nodes, 'is', 'are')} quorate, but ${differenceOf(nodes, wanted)}`;
	}
	// A membership that still lists a dead or unreachable node has not noticed the fault yet.
	const joined = [...beliefs.values()].filter(
		({state, members}) => state === 'running' && idsOf(members) === first,
	);
	return further.length === 0 && joined.length === (quorate[0]?.[1].members.length ?? 0)
		? null
		: 'corosync has not noticed yet who is gone';
}

function differenceOf(quorate: readonly DeviceId[], wanted: readonly DeviceId[]): string {
	const missing = difference(wanted, quorate);
	return missing.length > 0
		? `${formatNameList(missing)} ${oneOrMany(missing, 'is', 'are')} not`
		: `${formatNameList(difference(quorate, wanted))} should not be`;
}

const idsOf = memoize((members: readonly number[]): string =>
	members.toSorted((a, b) => a - b).join(' '),
);
