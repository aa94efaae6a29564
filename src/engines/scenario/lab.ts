/** Wraps an engine with the waits that the runner needs. Every wait has a timeout. */
import type {DeviceId} from '../../core/ids.ts';
import {intersects} from '../../core/lists.ts';
import {type Belief, followBeliefs, isClusterHealthy} from '../interface/beliefs.ts';
import type {RunningCommand} from '../interface/containers.ts';
import type {Condition, Engine} from '../interface/engine.types.ts';
import type {Expectation} from '../interface/expectation.types.ts';
import {followGuestsByHand, type GuestsByHand} from '../readings/guests-by-hand.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import type {Probe, ProbeResult} from '../interface/probe.types.ts';
import {
	areGuestsHome,
	areGuestsSettled,
	followWorkload,
	isWorkloadHealthy,
	retell,
} from '../interface/workload-state.ts';
import {WAITED} from '../interface/stored-words.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {participants} from '../../model/workload/participants.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {type Agenda, createAgenda} from './agenda.ts';
import {watchWrites} from './blocked-writes.ts';
import type {ClusterFiles} from './config/cluster-files.ts';
import {watchMeshes} from './mesh-rest.ts';
import {type MigrationWaits, watchMigrations} from './migration-waits.ts';
import type {Quietness} from './patience.ts';
import {untilSettled, type QuietWait} from './quiet.ts';
import {type RehearsalWatch, watchRehearsal} from './rehearsed-end.ts';
import {watchBoots} from './timers/boots.ts';
import {watchTimers} from './timers/index.ts';
import {onNewEvents} from '../interface/events.ts';
import {hasResetLoop} from '../interface/resets.ts';

export type BackgroundJob = RunningCommand & {
	/** When its process existed. A busy Docker daemon takes seconds for that, in which the job has not been silent. */
	readonly startedAtMs: number;
};

export type ScenarioLab = Agenda & {
	readonly engine: Engine;
	readonly network: Network;
	readonly members: readonly DeviceId[];
	/** The changed configuration files, or `null` if every node has the design's corosync.conf. */
	files: ClusterFiles | null;
	/** Whether the cluster has settled only once the nodes that were reset have booted. */
	awaitsResetNodes: boolean;
	/** Lets the waits that follow end as soon as the run has gone as its rehearsal did. */
	readonly expectEnd: RehearsalWatch['expect'];
	readonly hasSeenEnough: RehearsalWatch['hasSeenEnough'];
	/** Whether the cluster has repeatedly failed to form without any fault, so that no tunnel's timer is worth waiting for. */
	neverForms: boolean;
	/** When a vote was last seen to be missing, or 0. It is not set unless the run follows the votes for a deadline of `links`. */
	lackedVoteMs?: number | undefined;
	/** Whether waits are used to time the round trips under each impairment. */
	timesRoundTrips?: true | undefined;
	/** The commands in the background, by their id and container. */
	readonly jobs: Map<string, BackgroundJob>;
	/** The planned expectations that have been reached, with `others` as it was then. */
	readonly reached: Map<Expectation, Expectation>;
	/** Tells a waiting user what the run is doing. */
	readonly announce: (text: string) => void;
	/** Whether the engine runs an HA manager, which moves guests and resets nodes. */
	readonly movesGuests: boolean;
	/** The stores that the engine does not run. */
	readonly unwatched: readonly string[];
	/** Whether there is anything whose state a fault could break: a cluster, storage, a moving address. */
	readonly hasState: boolean;
	/** Asks the engine and keeps the answer in the history. */
	readonly probe: (probe: Probe) => Promise<ProbeResult>;
	/** Records the current state of storage and addresses, so that a run's history is complete without earlier runs. */
	readonly retellWorkload: () => void;
	/** Whether all nodes are in one quorate membership with no reset under way, and storage, addresses and guests are healthy. */
	readonly isHealthy: () => boolean;
	/** Waits until that is so. Migrations and boots extend a limit that no user has written. */
	readonly waitForHealthy: (limitMs: number, isWritten?: boolean) => Promise<'met' | 'limit'>;
	/** The nodes that were reset in this scenario, and have not booted yet. */
	readonly bootingNodes: () => readonly DeviceId[];
	/** Whether the next scenario would find every guest where the design has it. */
	readonly isAsDesigned: () => boolean;
	/**
	 * Waits until every node counts the QDevice's vote, which arrives seconds after the others. Without a QDevice it
	 * returns at once.
	 */
	readonly waitForEveryVote: (limitMs: number) => Promise<'met' | 'limit'>;
	/** Waits until the timers have run out, nothing has happened for the quiet time, and no guest is waiting for a failover. */
	readonly waitForQuiet: (quietness: QuietWait, limitMs: number) => Promise<'met' | 'limit'>;
	readonly outlastMigrations: MigrationWaits['outlast'];
	/** Returns when the last timer that a fault has started runs out, or when it did. */
	readonly timersEndMs: () => number;
	/** Returns the time until then, which a wait has to add to a limit of its own. */
	readonly timersLeftMs: () => number;
	/** Tests the condition of `waitForQuiet` without waiting or recording anything. */
	readonly isQuiet: (quietness: Quietness) => Promise<boolean>;
};

/** The interval at which the nodes' votes are checked. The QDevice casts its vote every few seconds. */
const VOTES_RECHECK_MS = 500;

export function createLab(engine: Engine, network: Network): ScenarioLab {
	const members = memberIds(network);
	const beliefs = followBeliefs(members);
	const workload = followWorkload();
	const movesGuests = runsHaManager(engine, members);
	const unwatched = storesLeftOut(engine, network);
	const boots = watchBoots(network);
	const isAllHealthy = (history: readonly HistoryEvent[]): boolean =>
		isHealthyAfter(history, lab, {beliefs, workload, boots});
	const guestsAtRest = guestsRest(network, {movesGuests, workload, beliefs});
	const agenda = createAgenda(engine);
	const watches = watchesOf(engine, agenda, network);
	const timers = watchTimers(network, {movesGuests});
	const bootMs = (): number => (lab.awaitsResetNodes ? boots(engine.history()).dueMs : 0);
	const rehearsal = watchRehearsal(engine, network, bootMs);
	const timersEndMs = (): number => Math.max(timers(engine.history()), rehearsal.bootsEndMs());
	const isLooping = (): boolean =>
		boots(engine.history()).dueMs > 0 && hasResetLoop(engine.history());
	const migrations = watchMigrations(engine, agenda, workload);
	const quiet = {engine, agenda, guestsAtRest, migrations, timersEndMs, isLooping, ...watches};
	const waited = (condition: string, outcome: 'met' | 'limit'): 'met' | 'limit' => {
		engine.record({kind: 'waited', condition, outcome});
		return outcome;
	};
	const lab: ScenarioLab = {
		...agenda,
		files: null,
		awaitsResetNodes: true,
		expectEnd: rehearsal.expect,
		hasSeenEnough: rehearsal.hasSeenEnough,
		neverForms: false,
		jobs: new Map(),
		reached: new Map(),
		announce: () => undefined,
		engine,
		network,
		members,
		movesGuests,
		unwatched,
		hasState: participants(network).length > 0,
		probe: probe => recordProbe(engine, probe),
		retellWorkload: () =>
			retell(workload.read(engine.history())).forEach(happening => engine.record(happening)),
		isHealthy: () => isAllHealthy(engine.history()),
		waitForHealthy: async (limitMs, isWritten = false) => {
			const healthy = {title: healthyWaitTitle(lab), holds: isAllHealthy};
			const wait = () => waitBeyondBoots({engine, agenda, boots}, healthy, limitMs);
			const outcome = isWritten ? agenda.waitFor(healthy, limitMs) : migrations.outlast(wait);
			return waited(healthy.title, await outcome);
		},
		bootingNodes: () => boots(engine.history()).pending,
		isAsDesigned: () =>
			!movesGuests || areGuestsAsDesigned(network, workload.read(engine.history())),
		waitForEveryVote: async limitMs => {
			if ((network.cluster?.qdevice ?? null) === null) {
				return 'met';
			}
			return waited('every vote is counted', await untilEveryVoteCounts(lab, limitMs));
		},
		waitForQuiet: async (quietness, limitMs) =>
			waited(WAITED.settled, await rehearsal.untilSettled(quiet, quietness, limitMs)),
		outlastMigrations: migrations.outlast,
		timersEndMs,
		timersLeftMs: () => Math.max(0, timersEndMs() - engine.nowMs()),
		isQuiet: async quietness => (await untilSettled(quiet, quietness, 0)) === 'met',
	};
	return lab;
}

function isHealthyAfter(
	history: readonly HistoryEvent[],
	lab: ScenarioLab,
	{beliefs, workload, boots}: Omit<Followed, 'movesGuests'> & Pick<Booting, 'boots'>,
): boolean {
	const {engine, network, unwatched, movesGuests} = lab;
	return (
		engine.isResetComing?.() !== true &&
		// A node that is being reset still looks like a member until the lab has cut its power.
		!intersects(boots(history).pending, listedMembers(lab)) &&
		(network.cluster === null || isClusterHealthy(listedOnly(lab, beliefs.read(history)))) &&
		isWorkloadHealthy(network, workload.read(history), unwatched) &&
		(!movesGuests || areGuestsHome(network, workload.read(history)))
	);
}

async function recordProbe(engine: Engine, probe: Probe): Promise<ProbeResult> {
	const result = await engine.probe(probe);
	engine.record({kind: 'probe', result});
	return result;
}

/** A limit that no user has written counts from the last boot of a node that was reset. */
async function waitBeyondBoots(
	{engine, agenda, boots}: Booting,
	condition: Condition,
	limitMs: number,
): Promise<'met' | 'limit'> {
	const outcome = await agenda.waitFor(condition, limitMs);
	const {lastMs} = boots(engine.history());
	const leftMs = lastMs + limitMs - engine.nowMs();
	return outcome === 'limit' && lastMs > 0 && leftMs > 0
		? agenda.waitFor(condition, leftMs)
		: outcome;
}

type Booting = {
	readonly engine: Engine;
	readonly agenda: Agenda;
	readonly boots: ReturnType<typeof watchBoots>;
};

type Followed = {
	readonly movesGuests: boolean;
	readonly workload: ReturnType<typeof followWorkload>;
	readonly beliefs: ReturnType<typeof followBeliefs>;
};

function guestsRest(network: Network, {movesGuests, workload, beliefs}: Followed): Condition {
	const stoppedIn = followStopped(network);
	return {
		title: 'every guest runs where there is quorum',
		holds: history =>
			!movesGuests ||
			areGuestsSettled(
				network,
				{...workload.read(history), stopped: stoppedIn(history)},
				beliefs.read(history),
			),
	};
}

function areGuestsAsDesigned(
	network: Network,
	{holders}: Parameters<typeof areGuestsHome>[1],
): boolean {
	return movedGuests(network).every(
		({name, server}) => holders.get(`service:${name}`)?.has(server) === true,
	);
}

async function untilEveryVoteCounts(lab: ScenarioLab, limitMs: number): Promise<'met' | 'limit'> {
	const deadlineMs = lab.engine.nowMs() + limitMs;
	while (!(await countsEveryVote(lab))) {
		if (lab.engine.nowMs() >= deadlineMs) {
			return 'limit';
		}
		await lab.pass(VOTES_RECHECK_MS);
	}
	return 'met';
}

/** The members that the node list has at present. */
export const listedMembers = ({files, members}: ScenarioLab): readonly DeviceId[] =>
	files?.shared.nodes ?? members;

function listedOnly(
	{files}: ScenarioLab,
	beliefs: ReadonlyMap<DeviceId, Belief>,
): ReadonlyMap<DeviceId, Belief> {
	return files === null
		? beliefs
		: new Map([...beliefs].filter(([node]) => files.shared.nodes.includes(node)));
}

/** Returns a function that finds the guests that were stopped on purpose. Each call reads only the new events. */
function followStopped(
	network: Network,
): (history: readonly HistoryEvent[]) => GuestsByHand['stopped'] {
	const see = followGuestsByHand(network);
	let stopped: GuestsByHand['stopped'] = new Set();
	const catchUp = onNewEvents(event => ({stopped} = see(event)));
	return history => {
		catchUp(history);
		return stopped;
	};
}

const healthyWaitTitle = (lab: ScenarioLab): string =>
	lab.network.cluster === null
		? WAITED.workloadWhole
		: `${WAITED.allJoined} ${listedMembers(lab).length} members`;

/** Whether the engine runs an HA manager. Without one, the runner does not wait for guests. */
function runsHaManager({daemons}: Engine, members: readonly DeviceId[]): boolean {
	return members.some(member =>
		daemons(member).some(daemon => daemon === 'pve-ha-manager' || daemon === 'pacemaker'),
	);
}

/** Returns the stores that the live lab does not run, such as DRBD and SMB, so that nothing waits for them. */
function storesLeftOut({kind, daemons}: Engine, network: Network): readonly string[] {
	return sharedStores(network)
		.filter(({serverDaemons, clientDaemons}) =>
			[...serverDaemons, ...clientDaemons].some(
				({device, daemon}) => kind === 'docker' && !daemons(device).includes(daemon),
			),
		)
		.map(({name}) => name);
}

async function countsEveryVote(lab: ScenarioLab): Promise<boolean> {
	const result = await lab.engine.probe({kind: 'quorum'});
	return (
		result.kind === 'quorum' &&
		result.nodes
			.filter(({node}) => listedMembers(lab).includes(node))
			.every(({totalVotes, expectedVotes}) => totalVotes !== null && totalVotes === expectedVotes)
	);
}

const watchesOf = (engine: Engine, agenda: Agenda, network: Network) => ({
	awaitWrites: watchWrites(engine, agenda, network),
	usesMulticast: network.cluster?.transport === 'udp',
	meshes: watchMeshes(network),
});
