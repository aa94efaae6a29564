/** Each node's own view of membership and quorum, computed from the history. The runner, the checks and the reports share it. */
import type {DeviceId} from '../../core/ids.ts';
import type {Happening, HistoryEvent} from './history.types.ts';
import type {QuorumState} from './probe.types.ts';
import {onNewEvents} from './events.ts';

/** The state and view of one node's corosync. `members` is empty while it is down or has no membership yet. */
export type Belief = {
	readonly state: 'running' | 'frozen' | 'down';
	/** A node is `counting` while it is in a new membership whose votes it has not counted yet. */
	readonly quorum: 'yes' | 'no' | 'counting';
	readonly members: readonly number[];
	/** It has no quorum until its next membership, whatever corosync reports. */
	readonly isStuck?: true;
};

export const DOWN: Belief = {state: 'down', quorum: 'no', members: []};

/** The one meaning of "quorate". A frozen node can do nothing with its quorum, and one that counts votes does not know yet. */
export const isQuorate = (belief: Belief | undefined): boolean =>
	belief?.state === 'running' && belief.quorum === 'yes';

/** Tracks each node's view of membership and quorum while a history grows. */
export function followBeliefs(nodes: readonly DeviceId[]): {
	/** Applies one event and returns the beliefs. */
	readonly see: (event: Happening) => ReadonlyMap<DeviceId, Belief>;
	/** Returns the beliefs at the end of the history. Each call reads only the new events. */
	readonly read: (history: readonly HistoryEvent[]) => ReadonlyMap<DeviceId, Belief>;
} {
	const beliefs = new Map(nodes.map(node => [node, DOWN]));

	const see = (event: Happening): ReadonlyMap<DeviceId, Belief> => {
		const about = beliefSubjectOf(event);
		if (about === null) {
			return beliefs;
		}
		for (const node of about === 'everybody' ? nodes : [about]) {
			const belief = beliefs.get(node);
			if (belief !== undefined) {
				beliefs.set(node, applyToBelief(belief, event, node));
			}
		}
		return beliefs;
	};
	const catchUp = onNewEvents(see);
	return {
		see,
		read: history => {
			catchUp(history);
			return beliefs;
		},
	};
}

/** Whether every node runs in one quorate membership of all of them. */
export function isClusterHealthy(beliefs: ReadonlyMap<DeviceId, Belief>): boolean {
	// This runs after every event, and the first node usually decides it, so the loop returns early.
	for (const belief of beliefs.values()) {
		if (!isQuorate(belief) || belief.members.length !== beliefs.size) {
			return false;
		}
	}
	return beliefs.size > 0;
}

/** The time since which the cluster has been healthy at the end of these events, or `null` if it is not. */
export function healthySinceMs(
	nodes: readonly DeviceId[],
	events: readonly HistoryEvent[],
): number | null {
	const {see} = followBeliefs(nodes);
	return events.reduce<number | null>(
		(sinceMs, event) => (isClusterHealthy(see(event)) ? (sinceMs ?? event.atMs) : null),
		null,
	);
}

/** The node whose belief an event may change, or `null` for none. */
export function beliefSubjectOf(event: Happening): DeviceId | 'everybody' | null {
	if (event.kind === 'probe') {
		return event.result.kind === 'quorum' ? 'everybody' : null;
	}
	return event.kind === 'device' ? event.device : 'node' in event ? event.node : null;
}

/** Returns the node's belief after an event. It returns the same object if the event does not concern the node. */
export function applyToBelief(belief: Belief, event: Happening, node: DeviceId): Belief {
	if (event.kind === 'probe') {
		return event.result.kind === 'quorum' ? afterProbe(belief, event.result.nodes, node) : belief;
	}
	if (event.kind === 'device') {
		return event.device === node ? afterDevice(belief, event.state) : belief;
	}
	return 'node' in event && event.node === node ? afterNodeEvent(belief, event) : belief;
}

function afterNodeEvent(belief: Belief, event: Happening): Belief {
	if (event.kind === 'daemon') {
		return event.daemon === 'corosync' ? afterDaemon(belief, event.state) : belief;
	}
	if (event.kind === 'membership') {
		return {state: 'running', quorum: 'counting', members: event.members};
	}
	if (event.kind === 'quorum') {
		return event.isStuck === true || belief.isStuck === true
			? {...belief, state: 'running', quorum: 'no', isStuck: true}
			: {...belief, state: 'running', quorum: event.quorate ? 'yes' : 'no'};
	}
	return belief;
}

type DeviceState = Extract<Happening, {kind: 'device'}>['state'];
type DaemonState = Extract<Happening, {kind: 'daemon'}>['state'];

function afterDevice(belief: Belief, state: DeviceState): Belief {
	if (state === 'frozen') {
		return belief.state === 'down' ? belief : {...belief, state: 'frozen'};
	}
	if (state === 'running') {
		// A thawed device still believes what it believed; a booted one has to start corosync first.
		return belief.state === 'frozen' ? {...belief, state: 'running'} : belief;
	}
	return DOWN;
}

function afterDaemon(belief: Belief, state: DaemonState): Belief {
	switch (state) {
		case 'started':
		case 'ready': {
			return belief.state === 'running' ? belief : {...DOWN, state: 'running'};
		}
		case 'frozen': {
			return {...belief, state: 'frozen'};
		}
		case 'thawed': {
			return {...belief, state: 'running'};
		}
		case 'stopped':
		case 'killed':
		case 'exited': {
			return DOWN;
		}
	}
}

/**
 * Updates a belief from the output of corosync-quorumtool. The output is ignored for a frozen node, which cannot
 * answer. It is also ignored while a node counts votes or is stuck, because the tool then repeats the previous membership's
 * quorum.
 */
function afterProbe(belief: Belief, nodes: readonly QuorumState[], node: DeviceId): Belief {
	const state = nodes.find(candidate => candidate.node === node);
	if (state === undefined || belief.state === 'frozen') {
		return belief;
	}
	if (!state.running) {
		return DOWN;
	}
	const isStale =
		state.quorate &&
		sameBelief(belief, {state: 'running', quorum: 'counting', members: state.members});
	return isStale || belief.isStuck === true
		? belief
		: {state: 'running', quorum: state.quorate ? 'yes' : 'no', members: state.members};
}

export function sameBelief(a: Belief, b: Belief): boolean {
	return (
		a === b ||
		(a.state === b.state &&
			a.quorum === b.quorum &&
			a.members.length === b.members.length &&
			a.members.every((member, index) => member === b.members[index]))
	);
}

/** A lost token counts, because a new membership always follows it. */
export const breaksMembership = ({kind}: HistoryEvent): boolean =>
	kind === 'token-lost' || kind === 'membership';
