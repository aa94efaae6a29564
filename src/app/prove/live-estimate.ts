/**
 * Estimates how long a live proof takes. A lab spends its time waiting for the daemons' timers, and the simulator has the
 * same timers. So the scenarios are rehearsed in the simulator, without the parts that no lab runs. That also shows where a test can end.
 */
import {partition, takeWhile} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {ifRefused} from '../../core/errors.ts';
import {maxOf} from '../../core/lists.ts';
import {labNetwork} from '../../engines/docker/lab-network.ts';
import {expectedTimingMs} from '../../engines/docker/probes/slowest-pairs.ts';
import {followBeliefs, isQuorate} from '../../engines/interface/beliefs.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import {isFaultStart} from '../../engines/interface/events.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';
import {runsAlone} from '../../engines/scenario/measuring.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {runScenarios} from '../../engines/scenario/runner.ts';
import {createSimulator, type Simulator} from '../../engines/simulator/simulator.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {readSplitBrains} from '../../outcome/history/lasting-harm.ts';
import {findRehearsedEnd} from './find-end.ts';
import {endsAtSplitBrain, showsSplitBrain} from './first-split-brain.ts';

/** The time that a lab needs on two cores besides the timers: to start containers and daemons, and to ask the nodes in each scenario. */
const START_MS = {lab: 4000, device: 600, store: 15_000};
const SCENARIO_OVERHEAD_MS = 1500;

type ExpectedRun = {
	/** From the start of a fresh lab to the run's first step. */
	readonly startMs: number;
	readonly runMs: number;
	/** Whether the next run needs a fresh lab. */
	readonly spendsLab: boolean;
} & Pick<PlannedRun, 'rehearsedEnd'>;

/** By the id of the plan. */
export type ExpectedTimes = ReadonlyMap<string, ExpectedRun>;

type Request = {
	readonly network: Network;
	readonly plans: readonly PlannedRun[];
	readonly seed: number;
};

/** Returns `null` where the simulator cannot run the design, or the user's services. */
export async function estimateLive(request: Request): Promise<ExpectedTimes | null> {
	return request.plans.some(({compose}) => compose !== undefined)
		? null
		: rehearse(request).catch(ifRefused(null));
}

export function freshRunMs(
	expected: ExpectedTimes | null | undefined,
	plan: PlannedRun | undefined,
): number {
	const {startMs = 0, runMs = 0} = expected?.get(plan?.id ?? '') ?? {};
	return startMs + runMs;
}

type Remaining = {
	/** The runs that have a lab. */
	readonly running: readonly {readonly leftMs: number; readonly isAlone: boolean}[];
	readonly open: readonly PlannedRun[];
	/** How many labs run side by side. */
	readonly labs: number;
};

/** The labs share the work evenly, unless one run is longer than a share. The runs that need the host to themselves follow. */
export function timeLeftMs(expected: ExpectedTimes, {running, open, labs}: Remaining): number {
	const waiting = open.map((plan, index) => {
		const {startMs = 0, runMs = 0, spendsLab = false} = expected.get(plan.id) ?? {};
		const isFresh = spendsLab || index < labs - running.length;
		return {leftMs: runMs + (isFresh ? startMs : 0), isAlone: runsAlone(plan)};
	});
	const [aloneMs = [], sharedMs = []] = partition([...running, ...waiting], run => run.isAlone).map(
		runs => runs.map(({leftMs}) => leftMs),
	);
	return Math.max(maxOf(sharedMs, 0), sum(sharedMs) / labs) + sum(aloneMs);
}

async function rehearse({network, plans, seed}: Request): Promise<ExpectedTimes> {
	const inLab = labNetwork(network);
	const expected = new Map<string, ExpectedRun>();
	let firstSplitMs = Infinity;
	for (const plan of plans.filter(({refusal}) => refusal === null)) {
		const inFull = await rehearseRun(inLab, plan, seed);
		const hasSplit =
			inFull !== undefined &&
			endsAtSplitBrain(plan) &&
			readSplitBrains(inLab, inFull.run).length > 0;
		const hasFailed: PlannedRun['hasFailed'] = engine => showsSplitBrain(inLab, plan, engine);
		const rehearsedEnd = inFull && findRehearsedEnd(inLab, plan, inFull.run);
		const rehearsal =
			rehearsedEnd || hasSplit
				? await rehearseRun(inLab, {...plan, rehearsedEnd, ...(hasSplit && {hasFailed})}, seed)
				: inFull;
		if (rehearsal !== undefined) {
			const {run, spendsLab} = rehearsal;
			const times = timesOf(inLab, run);
			expected.set(plan.id, {...times, spendsLab, rehearsedEnd});
			firstSplitMs = hasSplit ? Math.min(firstSplitMs, times.runMs) : firstSplitMs;
		}
	}
	for (const {id} of plans.filter(endsAtSplitBrain)) {
		const times = expected.get(id);
		if (times !== undefined) {
			expected.set(id, {...times, runMs: Math.min(times.runMs, firstSplitMs)});
		}
	}
	return expected;
}

async function rehearseRun(network: Network, plan: PlannedRun, seed: number) {
	const simulator = createSimulator({network, seed, onProgress: () => undefined});
	const engine = posingAsLab(simulator, network);
	await engine.up();
	let spendsLab = false;
	const onSpent = (): boolean => (spendsLab = true);
	const [run] = await runScenarios([plan], {engine, network, onSpent});
	return run === undefined || run.events.length === 0 ? undefined : {run, spendsLab};
}

function timesOf(network: Network, run: ScenarioRun): Pick<ExpectedRun, 'startMs' | 'runMs'> {
	const labStartMs =
		START_MS.lab +
		START_MS.device * network.devices.length +
		START_MS.store * sharedStores(network).length;
	const {before} = aroundPhase(run.events, 'faults');
	const bringUpMs = (before.at(-1)?.atMs ?? 0) - (before[0]?.atMs ?? 0);
	return {
		startMs: labStartMs + bringUpMs,
		runMs: run.durationMs - bringUpMs - sparedTimingMs(run) + SCENARIO_OVERHEAD_MS,
	};
}

/** The simulator times every pair in full. While no fault is active, the lab does that only for the slowest. */
function sparedTimingMs({events}: ScenarioRun): number {
	const idle = takeWhile(events, event => !isFaultStart(event));
	return sum(
		idle.map((event, index) => {
			if (event.kind !== 'probe' || event.result.kind !== 'rtt') {
				return 0;
			}
			const {pairs} = event.result;
			const before = idle
				.slice(0, index)
				.findLast(({kind}) => kind === 'probe' || kind === 'phase');
			const simulatedMs = event.atMs - (before?.atMs ?? event.atMs);
			return Math.max(0, simulatedMs - expectedTimingMs(pairs.length, pairs[0]?.sent ?? 0));
		}),
	);
}

/**
 * The runner waits longer in simulated time, which costs nothing, so the simulator poses as a live lab. That has no HA manager of
 * Proxmox VE whose guests would be awaited, but it does reset nodes.
 */
export function posingAsLab(simulator: Simulator, network: Network): Engine {
	const beliefs = followBeliefs(memberIds(network));
	const isResetComing = (): boolean =>
		[...simulator.resetsDueMs().keys()].some(
			node => !isQuorate(beliefs.read(simulator.history()).get(node)),
		);
	return {
		...simulator,
		kind: 'docker',
		...(haManagerOf(network) === 'pve-ha-manager' && {
			daemons: device => simulator.daemons(device).filter(daemon => daemon !== 'pve-ha-manager'),
			isHaAtWork: () => false,
			...(movedGuests(network).length > 0 && {isResetComing}),
		}),
	};
}
