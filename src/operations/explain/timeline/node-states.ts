/** Tracks the states of one node while the log lines are read in time order. */
import type {LoggedMember} from '../reading/nodelist.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';

/** `out`: its peers lost it, and whether it ran is not known. `starting`: it has not had quorum since it started. */
export type NodeStatus = 'unknown' | 'quorate' | 'no-quorum' | 'out' | 'down' | 'starting';

export type LoggedState = {
	readonly atMs: number;
	readonly status: NodeStatus;
	/** The node ids in its membership, or `null` if they are not known. */
	readonly members: readonly number[] | null;
	/** Whether the node was stopped on purpose. */
	readonly isOrderly: boolean;
};

export type TrackedNode = LoggedMember & {
	readonly states: LoggedState[];
	/** The memberships that this node logged itself. */
	readonly formed: readonly Observation[];
	/** The time at which this node's own log ends. */
	readonly untilMs: number;
};
/** The context of one pass over all log lines. */
export type Sweep = {readonly log: ClusterLog; readonly nodes: ReadonlyMap<string, TrackedNode>};
export type StateChange = Partial<Omit<LoggedState, 'atMs'>>;

export const UNKNOWN: LoggedState = {
	atMs: -Infinity,
	status: 'unknown',
	members: null,
	isOrderly: false,
};

/** Updates the nodes' states for one observation, which `node` logged. */
export type Follow = (node: TrackedNode, observation: Observation, sweep: Sweep) => void;

export const latestNodeState = ({states}: TrackedNode): LoggedState => states.at(-1) ?? UNKNOWN;
export const isAway = (status: NodeStatus): boolean => status !== 'quorate' && status !== 'unknown';

export function setNodeState(node: TrackedNode, atMs: number, change: StateChange): void {
	const before = latestNodeState(node);
	const next = {...before, isOrderly: false, ...change, atMs: Math.max(atMs, before.atMs)};
	if (next.status !== before.status || next.members?.join() !== before.members?.join()) {
		node.states.push(next);
	}
}
