/** Works out the cluster's nodes by name and node id, including those whose log is missing. */
import {uniq} from 'es-toolkit/array';
import {maxOf} from '../../../core/lists.ts';
import type {QuorumConfig} from '../../../model/cluster/votequorum/config.types.ts';
import type {MergedLog, Observation} from './observation.types.ts';
import {isKind, namesIn, nodesIn, onlyKind} from './lines.ts';

export type LoggedMember = {
	readonly name: string;
	readonly nodeid: number;
	readonly hasLog: boolean;
	/** Whether the member's log has lines of corosync. */
	readonly isWitness: boolean;
};

export type Nodelist = {
	/** The members, in the order of their node ids. */
	readonly members: readonly LoggedMember[];
	/** How many corosync links the logs mention. */
	readonly linkCount: number;
	/** The votes and their rules, where a design gives them. */
	readonly quorum?: QuorumConfig;
};

/** What one node’s lines say about its own node id. */
type Clues = {
	/** The ids that this node logs as those of its peers. */
	readonly others: Set<number>;
	/** The ids that were in every membership that the node logged, or `null` if none is known. */
	ownIds: ReadonlySet<number> | null;
};

export function inferNodelist(merged: MergedLog, given = new Map<string, number>()): Nodelist {
	const {observations, bootSpans, peerNames} = merged;
	const nodesWithLog = new Set(nodesIn([...observations, ...bootSpans]));
	const nodeids = new Map([
		...[...peerNames].flatMap(([id, name]) =>
			nodesWithLog.has(name) ? [[name, id] as const] : [],
		),
		...merged.nodeids,
	]);
	const allIds = new Set([...peerNames.keys(), ...nodeids.values(), ...given.values()]);
	const clues = new Map<string, Clues>();
	let linkCount = 1;
	for (const observation of observations) {
		idsIn(observation).forEach(id => allIds.add(id));
		linkCount = Math.max(linkCount, (observation.link ?? 0) + 1);
		if (isOfMember(observation)) {
			const known = clues.get(observation.node) ?? {others: new Set(), ownIds: null};
			clues.set(observation.node, known);
			takeClue(known, observation);
		}
	}
	const ids = assign(clues, new Map([...nodeids, ...given]), allIds);
	const members = [...withSilent(ids, allIds, merged)].map(([name, nodeid]) => ({
		name,
		nodeid,
		hasLog: nodesWithLog.has(name),
		isWitness: clues.has(name),
	}));
	return {members: members.toSorted((a, b) => a.nodeid - b.nodeid), linkCount};
}

/** Adds the members that have no corosync lines of their own. */
function withSilent(
	ids: ReadonlyMap<string, number>,
	allIds: ReadonlySet<number>,
	{observations, bootSpans, peerNames}: MergedLog,
): ReadonlyMap<string, number> {
	const nodesWithLog = new Set(nodesIn(bootSpans));
	const taken = new Set(ids.values());
	const silentIds = [...allIds].filter(id => !taken.has(id));
	const candidateNames = uniq([...nodesWithLog, ...namesOf(observations)]);
	const left = new Set(observations.flatMap(line => [...(line.left ?? []), ...leftSilently(line)]));
	const groups = [silentIds, silentIds.filter(id => left.has(id))];
	const all = new Map(ids);
	let isAllNamed = true;
	for (const id of silentIds) {
		const name =
			peerNames.get(id) ??
			guessed(
				id,
				candidateNames.filter(candidate => !all.has(candidate)),
				groups,
			);
		isAllNamed &&= name !== undefined;
		all.set(name === undefined || all.has(name) ? `node-${id}` : name, id);
	}
	// Without corosync’s lines no node id is known, and members are those that run or are named by cluster daemons, or else by DRBD.
	const daemons = bootSpans.filter(
		({sources}) => sources.has('corosync') || sources.has('cluster') || sources.has('ha'),
	);
	const rest =
		daemons.length + all.size === 0
			? [...nodesWithLog, ...namesIn(onlyKind(observations, 'replica-lost'))]
			: [...nodesIn(daemons), ...namesOf(observations)];
	for (const name of isAllNamed ? rest : []) {
		all.set(name, all.get(name) ?? maxOf(all.values(), 0) + 1);
	}
	return all;
}

const isNaming = isKind(
	'fencing',
	'fenced',
	'recovered',
	'peer-lost',
	'peer-back',
	'resource-failed',
);

/** Collects the node names in lines about fencing or moving guests, since a log may have no corosync lines. */
const namesOf = (observations: readonly Observation[]): readonly string[] =>
	namesIn(observations.filter(isNaming));

const leftSilently = ({kind, nodes = []}: Observation): readonly number[] =>
	kind === 'went-silent' ? nodes : [];

/**
 * Guesses a node id's name. A single unassigned name goes to the only unnamed node, or the only unnamed one that was lost.
 * Otherwise `pve3` is taken to be node 3.
 */
const guessed = (
	nodeid: number,
	candidateNames: readonly string[],
	groups: readonly (readonly number[])[],
): string | undefined =>
	candidateNames.length === 1 && groups.some(group => group.length === 1 && group[0] === nodeid)
		? candidateNames[0]
		: candidateNames.find(name => Number(/\d+$/.exec(name)?.[0]) === nodeid);

const idsIn = ({nodes = [], joined = [], left = []}: Observation): readonly number[] => [
	...nodes,
	...joined,
	...left,
];

/** These lines show that their writer is a node. The files may include other logs, such as a switch's. */
const isOfMember = isKind(
	'membership',
	'members',
	'ring-members',
	'went-silent',
	'link-down',
	'link-up',
	'token-lost',
	'token-late',
	'retransmit',
	'quorum',
	'quorum-lost',
);

function takeClue(clues: Clues, {kind, nodes = [], left = []}: Observation): void {
	if (['link-down', 'link-up', 'went-silent', 'membership'].includes(kind)) {
		(kind === 'membership' ? left : nodes).forEach(id => clues.others.add(id));
	} else if ((kind === 'members' || kind === 'ring-members') && nodes.length > 0) {
		const {ownIds} = clues;
		const common = nodes.filter(id => ownIds?.has(id) ?? true);
		// A node that was set up again has another id.
		clues.ownIds = new Set(common.length > 0 ? common : nodes);
	}
}

/** Gives each node that has clues an id: the known one, else the only possible one, the number in its name, any possible one, or a new one. */
function assign(
	clues: ReadonlyMap<string, Clues>,
	known: ReadonlyMap<string, number>,
	allIds: ReadonlySet<number>,
): ReadonlyMap<string, number> {
	// A node that was renamed or replaced leaves two names with one id: the later one keeps it.
	const ids = new Map(
		[...new Map([...known].map(([name, id]) => [id, name]))].map(([id, name]) => [name, id]),
	);
	const possible = (name: string): readonly number[] => {
		const {others = new Set<number>(), ownIds = null} = clues.get(name) ?? {};
		const taken = new Set(ids.values());
		return [...(ownIds ?? allIds)].filter(id => !others.has(id) && !taken.has(id));
	};
	const unassigned = [...clues.keys()].filter(name => !ids.has(name)).sort();
	const settle = (choose: (name: string) => number | undefined): void => {
		for (let again = true; again;) {
			again = false;
			for (const name of unassigned.filter(candidate => !ids.has(candidate))) {
				const id = choose(name);
				if (id !== undefined) {
					ids.set(name, id);
					again = true;
				}
			}
		}
	};
	settle(name => (possible(name).length === 1 ? possible(name)[0] : undefined));
	// A name such as `pve3` almost always belongs to node 3.
	settle(name => possible(name).find(id => id === Number(/\d+$/.exec(name)?.[0])));
	settle(name => possible(name)[0]);
	settle(() => maxOf([...allIds, ...ids.values()], 0) + 1);
	return ids;
}

export const nodeidsIn = (members: readonly {readonly nodeid: number}[]): readonly number[] =>
	members.map(({nodeid}) => nodeid);

export const memberNamesOf = (members: readonly {readonly name: string}[]): string[] =>
	members.map(({name}) => name);
