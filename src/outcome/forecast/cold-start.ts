/** Finds the servers without which the others cannot start after a power cut, from the quorum rules and from runs. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import {followBeliefs} from '../../engines/interface/beliefs.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';
import {coldStart} from '../../model/cluster/votequorum/forecast.ts';
import {quorumConfigOf} from '../../model/cluster/votequorum/section.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {
	type GuestMachine,
	guestMachines,
	needsQuorumToStart,
} from '../../model/workload/guest-machines.ts';
import {isRunningAfter} from '../../model/workload/placement.ts';
import {failureFrom} from '../catalogue/small-parts.ts';
import {forecastSurvivingStates, type SurvivingState} from './surviving-states.ts';
import {fatesAfter} from './guests.ts';
import type {BootDeadlock, ColdStartCause} from '../cause.types.ts';
import type {RootCause} from '../causes.ts';
import {CLUSTER, UNTIL_REPAIR} from '../disruptions.ts';
import type {Outcome} from '../outcome.types.ts';
import {hasKind} from '../../core/of-kind.ts';

export type ColdStart = {
	/** The server that stays off, or `null` if all servers boot. */
	readonly missing: DeviceId | null;
	/** The cause if the start fails. `circular` means that a machine which the cluster needs is one of its own guests. */
	readonly cause: RootCause;
	/** Why the forecast says that the others do not start, or `null` if it says that they do. */
	readonly forecast: ColdStartCause | null;
	/** What a run showed, or `null` if no run tried this start. Where all servers boot, `isQuorate` says that every guest machine ran again. */
	readonly seen: {readonly run: ScenarioRun; readonly isQuorate: boolean} | null;
};

export function coldStarts(network: Network, runs: readonly ScenarioRun[]): readonly ColdStart[] {
	const {cluster} = network;
	const config = cluster === null ? null : quorumConfigOf(cluster);
	const deadlocks = deadlocksOf(network);
	const deadlockWithAll = deadlocks.get(null) ?? null;
	if (deadlockWithAll !== null) {
		return [
			{
				missing: null,
				cause: 'circular',
				forecast: deadlockWithAll,
				seen: findPowerCutRun(network, runs),
			},
		];
	}
	if (cluster === null || config?.ok !== true) {
		return [];
	}
	const seen = runs.flatMap(run => readStartWithoutMember(memberIds(network), run) ?? []);
	return cluster.members.map(({device, nodeid}) => {
		const others = cluster.members.map(member => member.nodeid).filter(other => other !== nodeid);
		const start = coldStart(config.config, {
			members: new Set(others),
			deviceCasts: cluster.qdevice !== null,
		});
		const withoutQuorum: ColdStartCause = start.waitForAllPending
			? {kind: 'waits-for-all'}
			: {kind: 'boots-with-too-few-votes', votes: start.totalVotes, needed: start.quorumVotes};
		const deadlock = start.quorate ? (deadlocks.get(device) ?? null) : null;
		// The scenario leaves the missing node's storage running, so its runs are evidence for quorum only.
		const relevantRuns = deadlock?.kind === 'guest-needs-store' ? [] : seen;
		return {
			missing: device,
			cause: deadlock === null ? findQuorumCause(start) : 'circular',
			forecast: start.quorate ? deadlock : withoutQuorum,
			seen: relevantRuns.find(({missing}) => missing === device) ?? null,
		};
	});
}

/** The outcome of a cold start that fails. */
export function coldStartOutcome(network: Network, {forecast, seen}: ColdStart): Outcome {
	const cause = forecast ?? ({kind: 'does-not-form'} as const);
	const common = {...UNTIL_REPAIR, evidence: seen?.run.evidence ?? 'static', cause};
	const ids = network.workload.services.map(({name}) => name);
	return {
		disruptions: [
			{...CLUSTER, state: 'without-quorum', ...common},
			...(ids.length === 0 ? [] : [{subject: 'guest', ids, state: 'down', ...common} as const]),
		],
		unseen: [],
	};
}

/** A start with enough votes can fail only in a run, where the nodes do not find each other. */
function findQuorumCause({
	quorate,
	totalVotes,
	quorumVotes,
}: ReturnType<typeof coldStart>): RootCause {
	return quorate ? 'unstable' : totalVotes < quorumVotes ? 'votes' : 'wait-for-all';
}

/** The deadlock of each cold start, by the node that stays off. The key `null` is the start in which all servers boot. */
const deadlocksOf = memoize((network: Network) => {
	const missing = [null, ...memberIds(network)];
	return new Map(missing.map(server => [server, findBootDeadlock(network, server)]));
});

/** Whether every machine that is a guest ran again after all nodes had lost power. */
function findPowerCutRun(network: Network, runs: readonly ScenarioRun[]): ColdStart['seen'] {
	const run = runs.find(({id, status}) => id === 'cold-start-all' && status === 'completed');
	const changes = run?.events.filter(event => event.kind === 'device') ?? [];
	const last = guestMachines(network).flatMap(
		({machine}) => changes.findLast(({device}) => device === machine) ?? [],
	);
	return run === undefined || last.length === 0
		? null
		: {run, isQuorate: last.every(({state}) => state === 'running')};
}

/** Reads a run that had no fault and left exactly one node off. Returns `null` for any other run, and in a cluster of fewer than three nodes. */
function readStartWithoutMember(members: readonly DeviceId[], run: ScenarioRun) {
	const {upToEnd: events, hasEnded} = aroundPhase(run.events, 'faults');
	if (!hasEnded || run.status !== 'completed' || hasKind(events, 'fault')) {
		return null;
	}
	const beliefs = [...followBeliefs(members).read(events)];
	const down = beliefs.filter(([, {state}]) => state !== 'running').map(([device]) => device);
	const [missing] = down;
	return missing === undefined || down.length > 1 || members.length < 3
		? null
		: {run, missing, isQuorate: beliefs.some(([, {quorum}]) => quorum === 'yes')};
}

/**
 * Finds a deadlock in a cold start in which `missing` does not boot. Machines that are guests start one after the other, each once its
 * host has quorum and its disk. Returns `null` if physical machines would do no better than the guests.
 */
function findBootDeadlock(network: Network, missing: DeviceId | null): BootDeadlock | null {
	const stateWithout = (off: readonly GuestMachine[]): SurvivingState | undefined => {
		const devices = [...off.map(({machine}) => machine), ...(missing === null ? [] : [missing])];
		const state = failureFrom({
			id: 'boot',
			kind: 'site',
			title: 'boot',
			damage: {devices},
			steps: [],
		});
		return forecastSurvivingStates(network, [state])?.after[0];
	};
	let off = guestMachines(network).filter(({machine}) => machine !== missing);
	while (off.length > 0) {
		const surviving = stateWithout(off);
		if (surviving === undefined) {
			return null;
		}
		const fates = fatesAfter(network, {surviving, removal: NOTHING_REMOVED}, new Set());
		const waiting = off.filter(
			guest => waitsForQuorum(network, guest, surviving) || !isRunningAfter(fates.get(guest)),
		);
		if (waiting.length === off.length) {
			return explainDeadlock(network, off, surviving);
		}
		off = waiting;
	}
	return null;
}

const waitsForQuorum = (
	network: Network,
	guest: GuestMachine,
	{powered, quorate}: SurvivingState,
): boolean =>
	powered.has(guest.server) &&
	needsQuorumToStart(network, guest) &&
	quorate?.has(guest.server) === false;

/** Finds what the stopped guest machines wait for. One that is merely lost with its host is no deadlock, unless quorum needs it. */
function explainDeadlock(
	network: Network,
	off: readonly GuestMachine[],
	surviving: SurvivingState,
): BootDeadlock | null {
	const machines = off.map(({machine}) => machine);
	const inquorate = off.find(guest => waitsForQuorum(network, guest, surviving));
	if (inquorate !== undefined) {
		const {server, machine: guest} = inquorate;
		return {kind: 'guest-needs-quorum', server, guest, machines};
	}
	if (surviving.quorate?.size === 0) {
		return {kind: 'voter-lost-with-host', machines};
	}
	const diskless = off.find(({server}) => surviving.powered.has(server));
	return diskless === undefined
		? null
		: {kind: 'guest-needs-store', guest: diskless.machine, store: diskless.storage, machines};
}
