/** Finds the servers without which the others cannot start after a power cut, from the quorum rules and from runs. */
import {coldStart} from '../../model/cluster/votequorum/forecast.ts';
import {quorumConfigOf} from '../../model/cluster/votequorum/section.ts';
import type {DeviceId} from '../../core/ids.ts';
import {followBeliefs} from '../../engines/interface/beliefs.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memoize} from '../../core/memoize.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {bootDeadlock} from './boot-order.ts';
import type {Cause, Loss} from './consequence.types.ts';
import type {ColdStartDetail} from './loss-detail.types.ts';

export type ColdStart = {
	/** The server that stays off, or `null` if all servers boot. */
	readonly missing: DeviceId | null;
	/** The cause if the start fails. `circular` means that a machine which the cluster needs is one of its own guests. */
	readonly cause: Cause;
	/** Why the forecast says that the others do not start, or `null` if it says that they do. */
	readonly forecast: ColdStartDetail | null;
	/** What a run showed, or `null` if no run tried this start. */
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
	const seen = runs.flatMap(run => readStartWithoutMember(cluster, run) ?? []);
	return cluster.members.map(({device, nodeid}) => {
		const others = cluster.members.map(member => member.nodeid).filter(other => other !== nodeid);
		const start = coldStart(config.config, {
			members: new Set(others),
			deviceCasts: cluster.qdevice !== null,
		});
		const withoutQuorum: ColdStartDetail = start.waitForAllPending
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

/** What the cluster loses in a cold start that fails. */
export const coldStartLoss = ({forecast, seen}: ColdStart): Loss => ({
	aspect: 'management',
	consequence: 'frozen',
	subject: 'cluster',
	excuse: 'none',
	detail: forecast ?? {kind: 'does-not-form'},
	lastsMs: null,
	evidence: seen?.run.evidence ?? 'static',
});

/** A start with enough votes can fail only in a run, where the nodes do not find each other. */
function findQuorumCause({quorate, totalVotes, quorumVotes}: ReturnType<typeof coldStart>): Cause {
	return quorate ? 'unstable' : totalVotes < quorumVotes ? 'votes' : 'wait-for-all';
}

const deadlocksOf = memoize((network: Network) => {
	const missing = [null, ...memberIds(network)];
	return new Map(missing.map(server => [server, bootDeadlock(network, server)]));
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

/** Reads a run that had no fault and left exactly one node off. Returns `null` for any other run. */
function readStartWithoutMember({members}: NonNullable<Network['cluster']>, run: ScenarioRun) {
	const {upToEnd: events, hasEnded} = aroundPhase(run.events, 'faults');
	if (!hasEnded || run.status !== 'completed' || events.some(({kind}) => kind === 'fault')) {
		return null;
	}
	const beliefs = [...followBeliefs(members.map(({device}) => device)).read(events)];
	const down = beliefs.filter(([, {state}]) => state !== 'running').map(([device]) => device);
	const [missing] = down;
	return missing === undefined || down.length > 1 || members.length < 3
		? null
		: {run, missing, isQuorate: beliefs.some(([, {quorum}]) => quorum === 'yes')};
}
