/** Classifies which nodes lost contact with which. That shows where a network broke, without any knowledge of its cables. */
import {difference, uniqBy} from 'es-toolkit/array';
import {type LoggedMember, memberNamesOf} from '../reading/nodelist.ts';
import {type Witness, findWitnesses} from './witnesses.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';

export type BreakExtent =
	/** The other nodes lost this node, and still reached each other. */
	| {readonly kind: 'one-node'; readonly node: string; readonly isSure: boolean}
	/** All nodes lost each other, so something that they share has failed. */
	| {readonly kind: 'everybody'}
	/** The two `nodes` lost each other, while those in `between` still reached both. */
	| {
			readonly kind: 'pair';
			readonly nodes: readonly [string, string];
			readonly between: readonly string[];
	  }
	/** The node `deaf` no longer heard the node `to`, which still heard it. */
	| {readonly kind: 'one-way'; readonly deaf: string; readonly to: string}
	/** The cluster split into groups whose nodes reached only each other. */
	| {readonly kind: 'sides'; readonly sides: readonly (readonly string[])[]}
	/** This node lost all others, and no other log shows whether they also lost each other. */
	| {readonly kind: 'one-log'; readonly node: string}
	| {readonly kind: 'unclear'};

/** Classifies the break, or returns `null` if no log shows that a node lost a peer. */
export function findBreakExtent(
	members: readonly LoggedMember[],
	observations: readonly Observation[],
	log: ClusterLog,
): BreakExtent | null {
	const {byLinks, byMemberships} = findWitnesses(members, observations, log);
	const links = classifyLosses(members, byLinks);
	// Links show who could not hear whom; memberships only whom corosync then left out.
	return links?.kind === 'pair' || links?.kind === 'one-way'
		? links
		: classifyLosses(members, byMemberships);
}

type Loss = {readonly from: LoggedMember; readonly to: LoggedMember};

function classifyLosses(
	members: readonly LoggedMember[],
	witnesses: readonly Witness[],
): BreakExtent | null {
	const losses = witnesses.flatMap(({member, lost}) => lost.map(to => ({from: member, to})));
	const [first] = losses;
	if (first === undefined) {
		return null;
	}
	const peerCount = members.length - 1;
	const alone = witnesses.filter(({lost}) => lost.length === peerCount && peerCount > 1);
	const [only, ...others] = alone;
	if (
		only !== undefined &&
		witnesses.every(witness => alone.includes(witness) || !witness.isComplete)
	) {
		// If the other logs are incomplete, they fit a fault at this node as well as a fault that hit all nodes.
		return others.length > 0 ? {kind: 'everybody'} : {kind: 'one-log', node: only.member.name};
	}
	const complete = witnesses.filter(({isComplete}) => isComplete);
	return (
		oneNode(members, losses, complete) ??
		onePair(members, losses, complete) ??
		sidesOf(members, losses, complete) ?? {kind: 'unclear'}
	);
}

function oneNode(
	members: readonly LoggedMember[],
	losses: readonly Loss[],
	complete: readonly Witness[],
): BreakExtent | null {
	// If two nodes lost each other, prefer the one that more nodes lost.
	const timesLost = (member: LoggedMember): number => losses.filter(({to}) => to === member).length;
	const node = members
		.toSorted((a, b) => timesLost(b) - timesLost(a))
		.find(
			candidate =>
				members.length > 2 &&
				timesLost(candidate) > 0 &&
				losses.every(({from, to}) => from === candidate || to === candidate) &&
				complete.every(({member, lost}) =>
					member === candidate
						? [0, members.length - 1].includes(lost.length)
						: lost.includes(candidate),
				),
		);
	return node === undefined
		? null
		: {kind: 'one-node', node: node.name, isSure: timesLost(node) > 1};
}

function onePair(
	members: readonly LoggedMember[],
	losses: readonly Loss[],
	complete: readonly Witness[],
): BreakExtent | null {
	const [first] = losses;
	if (
		first === undefined ||
		!losses.every(({from, to}) => [from, to].every(end => end === first.from || end === first.to))
	) {
		return null;
	}
	const {from, to} = first;
	const withCompleteLog = complete.map(({member}) => member);
	if (losses.length === 1 && withCompleteLog.includes(to)) {
		return {kind: 'one-way', deaf: from.name, to: to.name};
	}
	// If the logs of both are complete, they show that both still reached every other member.
	const between = (
		withCompleteLog.includes(from) && withCompleteLog.includes(to) ? members : withCompleteLog
	).filter(member => member !== from && member !== to);
	return members.length > 2 && between.length > 0
		? {kind: 'pair', nodes: [from.name, to.name], between: memberNamesOf(between)}
		: null;
}

/** Recognises a split into groups whose nodes reach each other and nobody else. */
function sidesOf(
	members: readonly LoggedMember[],
	losses: readonly Loss[],
	complete: readonly Witness[],
): BreakExtent | null {
	const sides = complete.map(({lost}) => memberNamesOf(difference(members, lost)));
	// The nodes that no complete log has on its side form one more side, if each of them logged the loss of a peer.
	const rest = members.filter(({name}) => !sides.some(side => side.includes(name)));
	if (rest.length > 0 && rest.every(member => losses.some(({from}) => from === member))) {
		sides.push(memberNamesOf(rest));
	}
	const distinct = uniqBy(sides, side => side.join(' '));
	const isCleanSplit =
		distinct.length > 1 &&
		distinct.flat().length === new Set(distinct.flat()).size &&
		!losses.some(({from, to}) =>
			distinct.some(side => side.includes(from.name) && side.includes(to.name)),
		);
	// Either of two nodes may be at fault.
	return isCleanSplit && members.length > 2 ? {kind: 'sides', sides: distinct} : null;
}
