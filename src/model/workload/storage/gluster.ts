/** A replicated Gluster volume: each client decides by the bricks that it reaches whether it may write. */
import {mayWrite} from '../../cluster/gluster/afr.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {GlusterVolume} from '../../network/workload.types.ts';
import {
	type Availability,
	placeDaemons,
	devicesOfEnds,
	guestsOn,
	type StorageKind,
	type StorageState,
	type Store,
} from './kind.ts';

const SPLIT_BRAIN: Store['splitBrain'] = {
	rule: 'Writes need a majority of the copies',
	risk: names =>
		`Each copy of ${names} accepts writes on its own, so both sides of a partition keep writing.`,
	remedy:
		'Add a third brick (an arbiter is enough), so that only a majority writes. ' +
		'With two bricks, `cluster.quorum-type auto` stops writes when the first brick is down.',
};

export const gluster: StorageKind<GlusterVolume> = {
	configs: workload => workload.gluster,
	fullCopies: ({name, bricks, arbiter}, workload) => ({
		guests: guestsOn(workload, `gluster:${name}`),
		servers: devicesOfEnds(arbiter ? bricks.slice(0, -1) : bricks),
	}),
	store(volume) {
		const {bricks, clients, pingTimeoutMs} = volume;
		const name = `gluster:${volume.name}` as const;
		const ends = [...bricks, ...clients];
		return {
			name,
			ends,
			dataHosts: devicesOfEnds(bricks),
			clients: devicesOfEnds(clients),
			networks: [ends],
			traffic: [{title: `the volume ${volume.name}`, froms: clients, tos: bricks}],
			serverDaemons: placeDaemons(devicesOfEnds(bricks), 'glusterd'),
			clientDaemons: placeDaemons(devicesOfEnds(clients), name),
			status: {nodes: devicesOfEnds(clients), members: () => bricks.length},
			voters: devicesOfEnds(bricks),
			arbiter: volume.arbiter ? bricks.at(-1)?.device : undefined,
			isReplicated: true,
			mayDiverge: mayBeWrittenApart(volume),
			splitBrain: SPLIT_BRAIN,
			whyOrderMatters: mayBeWrittenApart(volume)
				? 'copies of a volume remember which writes the others missed'
				: undefined,
			// A client logs that it has dropped a brick, and each step that follows.
			reactionMs: stallMsMax(pingTimeoutMs) + 10_000,
			silenceMs: Math.max(stallMsMax(pingTimeoutMs), 8000),
			memoryBytes: new Map(),
			availability({workload}) {
				const sets = replicaSetsOf(volume, workload);
				return state => availabilityOfAll(sets.map(set => availability(set, state)));
			},
		};
	},
};

/**
 * The longest wait for a silent brick. A client pings one `network.ping-timeout` after the last ping's answer, and waits as long again
 * for this one's (rpc/rpc-lib/src/rpc-clnt-ping.c).
 */
export const stallMsMax = (pingTimeoutMs: number): number => 2 * pingTimeoutMs;

/** The longest ping timeout that keeps a stall below the limit, in the whole seconds that Gluster takes. */
export const pingTimeoutSecondsBelow = (stallMs: number): number =>
	Math.max(1, Math.ceil(stallMs / stallMsMax(1000)) - 1);

/** Whether two disjoint sets of bricks can each satisfy the volume's quorum. */
export function mayBeWrittenApart({bricks, quorum}: GlusterVolume): boolean {
	const needed = quorum.type === 'fixed' ? quorum.count : 1;
	return quorum.type !== 'auto' && 2 * needed <= bricks.length;
}

/** A distributed volume spreads the shards of every disk over all its replica sets. */
const replicaSetsOf = (
	volume: GlusterVolume,
	{gluster}: {readonly gluster: readonly GlusterVolume[]},
): readonly GlusterVolume[] => [
	volume,
	...gluster.filter(({name}) => volume.distributedWith.includes(name)),
];

const availabilityOfAll = (sets: readonly Availability[]): Availability =>
	sets.reduce((all, {users, isSplit}) => ({
		users: all.users.filter(user => users.includes(user)),
		isSplit: all.isSplit || isSplit,
	}));

function availability(volume: GlusterVolume, state: StorageState): Availability {
	const bricks = devicesOfEnds(volume.bricks);
	const running = bricks.filter(brick => state.runs(brick, 'glusterd'));
	// With server quorum a glusterd stops its brick unless it sees more than half of the pool.
	const hasPool = (brick: DeviceId): boolean =>
		2 * running.filter(other => state.connected(brick, other)).length > bricks.length;
	const served = volume.serverQuorum ? running.filter(hasPool) : running;
	const writers = volume.clients
		.map(({device}) => ({
			device,
			reached: served
				.filter(brick => state.connected(device, brick))
				.map(brick => bricks.indexOf(brick)),
		}))
		.filter(({reached}) =>
			mayWrite(new Set(reached), {bricks: bricks.length, quorum: volume.quorum}),
		);
	return {
		users: devicesOfEnds(writers),
		isSplit: writers.some(writer =>
			writers.some(other => writer.reached.every(brick => !other.reached.includes(brick))),
		),
	};
}
