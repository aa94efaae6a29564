/** Finds the peers that each node lost, from its own log. A log that begins late or ends early does not show that the node kept the rest. */
import type {LoggedMember} from '../reading/nodelist.ts';
import type {Observation, BootSpan} from '../reading/observation.types.ts';
import {type ClusterLog, bootsOf} from '../reading/cluster-log.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {earliestMs, groupByNode, isKind, latestMs, onlyKind} from '../reading/lines.ts';

export type Witness = {
	readonly member: LoggedMember;
	readonly lost: readonly LoggedMember[];
	/** Whether the log shows that the node kept all its other peers. */
	readonly isComplete: boolean;
};

/** A witness is a node whose log has corosync's lines. `byLinks` uses only its lost links, and `byMemberships` its memberships if it logged any. */
type Witnesses = {
	readonly byLinks: readonly Witness[];
	readonly byMemberships: readonly Witness[];
};

const isOfCorosync = isKind('membership', 'link-down');
/** kronosnet has given up on the links of one break before corosync misses the token. */
const AFTER_THE_LINKS: ReadonlySet<LogEventKind> = new Set([
	'token-late',
	'token-lost',
	'membership',
]);
/** kronosnet gives up on each link separately, within one ping interval. */
const LINKS_APART_MS = 1000;

export function findWitnesses(
	members: readonly LoggedMember[],
	observations: readonly Observation[],
	log: ClusterLog,
): Witnesses {
	const down = onlyKind(observations, 'link-down');
	const linkCount = new Set(down.map(({link}) => link)).size;
	const byNode = groupByNode(observations);
	const isFormed = observations.some(({left = []}) => left.length > 0);
	const [byLinks, byMemberships] = [new Array<Witness>(), new Array<Witness>()];
	for (const member of members) {
		const nodeLines = byNode.get(member.name) ?? [];
		if (!nodeLines.some(isOfCorosync)) {
			continue;
		}
		const peers = members.filter(peer => peer !== member);
		const ownDown = onlyKind(nodeLines, 'link-down');
		const links = {
			member,
			lost: peers.filter(peer => linkCount > 0 && linksTo(peer, ownDown) === linkCount),
			isComplete: coversLinks(nodeLines, {
				bootSpans: bootsOf(log, member.name),
				breakMs: down[0]?.atMs ?? Infinity,
			}),
		};
		const rings = nodeLines.filter(line => line.kind === 'membership' && !isStart(line, member));
		const lost = peers.filter(peer => rings.some(ring => isWithout(ring, peer)));
		byLinks.push(links);
		byMemberships.push(isFormed && rings.length > 0 ? {member, lost, isComplete: true} : links);
	}
	return {byLinks, byMemberships};
}

/** Whether a node’s log begins in time for the first lost link, and goes on beyond the last. */
function coversLinks(
	nodeLines: readonly Observation[],
	{bootSpans, breakMs}: {readonly bootSpans: readonly BootSpan[]; readonly breakMs: number},
): boolean {
	const firstMs = nodeLines.find(isKind('link-down'))?.atMs;
	const beginMs = earliestMs(bootSpans);
	if (firstMs === undefined) {
		return beginMs < breakMs;
	}
	return (
		latestMs(bootSpans) > firstMs + LINKS_APART_MS ||
		nodeLines.some(({kind, atMs}) => AFTER_THE_LINKS.has(kind) && atMs >= firstMs)
	);
}

const linksTo = ({nodeid}: LoggedMember, down: readonly Observation[]): number =>
	new Set(down.filter(({nodes = []}) => nodes.includes(nodeid)).map(({link}) => link)).size;

const isStart = ({joined = []}: Observation, {nodeid}: LoggedMember): boolean =>
	joined.includes(nodeid);

/** Whether a membership has lost the peer. An excerpt may end before the line with the ring id and those who left; its list of members then decides. */
const isWithout = ({nodes, left = [], ring}: Observation, {nodeid}: LoggedMember): boolean =>
	left.includes(nodeid) || (ring === undefined && nodes?.includes(nodeid) === false);
