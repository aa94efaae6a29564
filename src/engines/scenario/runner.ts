/**
 * Runs planned scenarios on one engine, one after the other in one lab.
 *
 *   bring-up   the members that the scenario wants run, and are one cluster if it wants all of them
 *   faults     the steps
 *   heal       every fault ends, every member runs
 *   settle     the cluster comes together again, within its own timers
 *
 * The caller learns when a run has not left the lab as it was, and can give the next plan to a fresh one. In a lab that goes on with
 * a cluster that is not healthy, its daemons and the tunnels beneath it start afresh.
 */
import {EXIT, RingproofError} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Composed} from '../interface/containers.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import type {Expectation} from '../interface/expectation.types.ts';
import type {RunPhase} from '../interface/history.types.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {situationAfter} from '../readings/situation.ts';
import {announceWaits} from './announce-waits.ts';
import {awaitExpected} from './await-expected.ts';
import {awaitRecovery} from './await-recovery.ts';
import {whyEngineCannotRun} from './beyond-engine.ts';
import {checkOfJobs} from './commands/plan-commands.ts';
import {openClusterFiles, restoreFiles} from './config/cluster-files.ts';
import {createDriver} from './driver/driver.ts';
import {STEP_KINDS} from './driver/step-kinds.ts';
import {timeRules} from './driver/time-rules.ts';
import {type ScenarioLab, createLab, listedMembers} from './lab.ts';
import {hasLostLink} from './lost-links.ts';
import {fellApartReason, leftDownReason, notUpReason, skippedReason} from './not-up.ts';
import {voteObserver} from './measurements.ts';
import {endedByMiss, faultsOfSteps, unlessFaultMissed, whyFaultWouldMiss} from './missed-faults.ts';
import {type Patience, patienceFor} from './patience.ts';
import type {PlannedRun, PlannedStep} from './plan.types.ts';
import {lastWrittenIndex} from './rehearsed-end.ts';
import {leavesTraces} from './spent-lab.ts';
import {warmUp} from './warm-up.ts';

export type RunnerOptions = {
	/** An engine that is already up. The runner leaves it up. */
	readonly engine: Engine;
	readonly network: Network;
	readonly onProgress?: (text: string) => void;
	/** Called with what the present scenario is waiting for. */
	readonly onWaiting?: (text: string) => void;
	/** Called after each scenario, so that what was found is kept when a later one fails. */
	readonly onRun?: (run: ScenarioRun) => void;
	/** Called after a scenario that has not left the lab as it was, before the next plan is taken. */
	readonly onSpent?: (() => void) | undefined;
	readonly signal?: AbortSignal;
};

/** A cluster is `cold` if no member runs, `healthy` if all run as one cluster, and `unclear` otherwise. */
type Condition = 'cold' | 'healthy' | 'unclear';

/** The number of failed cluster starts in a row after which the runner gives up. A single failure may be bad luck. */
export const FAILED_STARTS_MAX = 2;

type Session = {
	readonly lab: ScenarioLab;
	/** The timeouts, which follow from the longest timers of the current scenario. */
	patience: Patience;
	/** How long a cluster that has just formed is left alone. */
	readonly restMs: number;
	condition: Condition;
	failedStarts: number;
	/** What the last failed start lacked. Later runs may have stopped the cluster, so the lab no longer shows it. */
	skippedReason?: string;
	/** Whether to wait for the QDevice's vote. It is false if the QDevice did not vote even before the first fault. */
	awaitsDevice: boolean;
	/** The containers of the present run's compose file. */
	services?: Composed | undefined;
};

/** The exit codes of errors that end only one scenario, because it cannot run on this design or never settles. */
const SCENARIO_EXIT_CODES: ReadonlySet<number> = new Set([EXIT.invalidInput, EXIT.inconclusive]);

/**
 * Runs the plans in order. An error of the engine (exit code 69 or 70) is thrown, and `onRun` has then received the
 * finished runs.
 */
export async function runScenarios(
	plans: Iterable<PlannedRun> | AsyncIterable<PlannedRun>,
	options: RunnerOptions,
): Promise<readonly ScenarioRun[]> {
	const {engine, network, onRun, onProgress, onWaiting, onSpent, signal} = options;
	const session = openSession(engine, network);
	if (onWaiting !== undefined) {
		announceWaits(session.lab, onWaiting);
	}
	const runs: ScenarioRun[] = [];
	for await (const plan of plans) {
		signal?.throwIfAborted();
		onProgress?.(plan.title);
		const run = await runOne(plan, session, signal);
		runs.push(run);
		onRun?.(run);
		if (run.events.length > 0 && !isAsItWas(plan, run, session)) {
			onSpent?.();
		}
	}
	return runs;
}

/**
 * A user's container shares its node's network namespace, where its addresses, queues, firewall rules and sockets outlast it. A cluster that
 * does not form keeps its lab, which counts the failed starts.
 */
const isAsItWas = (plan: PlannedRun, {events}: ScenarioRun, session: Session): boolean =>
	(session.condition === 'healthy' || session.failedStarts > 0 || !session.lab.hasState) &&
	plan.compose === undefined &&
	!isEdited(session.lab) &&
	!leavesTraces(events);

export function openSession(engine: Engine, network: Network, restMs = 0): Session {
	const lab = createLab(engine, network);
	const patience = patienceFor(network, {movesGuests: lab.movesGuests});
	return {lab, patience, restMs, condition: 'cold', failedStarts: 0, awaitsDevice: true};
}

export async function runOne(
	plan: PlannedRun,
	session: Session,
	signal: AbortSignal | undefined,
): Promise<ScenarioRun> {
	const {engine, network} = session.lab;
	const notUp = plan.refusal === null ? nothingToBreak(plan, session) : null;
	const refusal = plan.refusal ?? notUp ?? whyEngineCannotRun(plan, session.lab);
	if (refusal !== null) {
		return {
			...outcomeOf(plan, session.lab, {status: 'not-applicable', reason: refusal, events: []}),
			...(notUp !== null && {skippedAsNotUp: true}),
		};
	}
	const faults = faultsOfSteps(plan.steps);
	const missed = whyFaultWouldMiss(network, faults);
	if (missed !== null) {
		return outcomeOf(plan, session.lab, {...endedByMiss(missed), events: []});
	}
	const firstEvent = engine.history().length;
	engine.record({kind: 'scenario', scenario: plan.id, state: 'begin'});
	const ending = await perform(plan, session, signal).catch((error: unknown) => {
		if (error instanceof RingproofError && SCENARIO_EXIT_CODES.has(error.exitCode)) {
			session.condition = 'unclear';
			return {reason: error.message};
		}
		throw error;
	});
	session.lab.observe(null);
	// Every run gets new containers and volumes.
	if (session.services !== undefined) {
		session.lab.announce('removing your services');
		await session.services.remove();
		session.services = undefined;
	}
	engine.record({kind: 'scenario', scenario: plan.id, state: 'end'});
	const events = engine.history().slice(firstEvent);
	const status = ending.reason === null ? 'completed' : 'failed';
	const run = outcomeOf(plan, session.lab, {status, ...ending, events});
	return unlessFaultMissed(withSlowestTimers(network, plan.changes), run, faults);
}

/** The network with the longest timers that a run's configuration ever has. */
const withSlowestTimers = (network: Network, changes: PlannedRun['changes']): Network =>
	changes === undefined || network.cluster === null
		? network
		: {...network, cluster: {...network.cluster, totem: changes.slowest}};

/** How a run ended. `reason` says why it could not be completed, and is `null` if it was. */
type Ending = Pick<ScenarioRun, 'reason' | 'endedEarly'>;

async function perform(
	plan: PlannedRun,
	session: Session,
	signal: AbortSignal | undefined,
): Promise<Ending> {
	const {lab} = session;
	// A boot takes real minutes in a live lab, so its proof leaves what follows to the simulator.
	lab.awaitsResetNodes = isJudged(plan) || lab.engine.kind === 'simulator';
	lab.timesRoundTrips = plan.timesRoundTrips;
	lab.lackedVoteMs = plannedExpectationsOf(plan).some(hasLinksDeadline) ? 0 : undefined;
	await lab.probe({kind: 'quorum'});
	lab.retellWorkload();
	const started = await inPhase(lab, 'bring-up', () => prepare(plan, session));
	const {patience} = session;
	// A cluster that did not form before the first fault will not form after the repair either.
	const mayBeHealthy = session.condition === 'healthy' || started.size < listedMembers(lab).length;
	const reason = whyNotBegin(plan, session);
	if (reason !== null) {
		session.condition = 'unclear';
		return {reason};
	}
	let endedEarly = false;
	// If the steps leave nothing to repair, the time for the recovery counts from their end.
	let unbrokenAtMs = Infinity;
	const rules = timeRules(lab);
	const driver = createDriver({lab, rules, patience: () => patience, started, signal});
	try {
		endedEarly = await inPhase(lab, 'faults', async () => {
			for (const [index, step] of plan.steps.entries()) {
				await driver.take(step);
				if (index === lastWrittenIndex(plan)) {
					lab.expectEnd(plan);
				}
			}
			const doneAtMs = await driver.finish();
			const hasSettled = await driver.hasReacted();
			unbrokenAtMs =
				lab.isBroken() || started.size < listedMembers(lab).length ? Infinity : doneAtMs;
			await lab.probe({kind: 'quorum'});
			return (
				!hasSettled &&
				!plan.steps.every(isHarmless) &&
				needsHealthyCluster(plan, lab) &&
				!isAllOff(lab)
			);
		});
	} finally {
		session.condition = 'unclear';
		lab.expectEnd(undefined);
		lab.observe(voteObserver(lab, []));
		await inPhase(lab, 'heal', async () => {
			// The repair does not bring back a node that was removed from the cluster.
			if (lab.files !== null) {
				await lab.engine.stopCluster(
					lab.members.filter(node => !listedMembers(lab).includes(node)),
				);
			}
			await lab.healAll();
		});
	}
	const repairedMs = Math.min(unbrokenAtMs, lab.engine.nowMs());
	await inPhase(lab, 'settle', async () => {
		await lab.awaitBoots();
		if (mayBeHealthy) {
			await settle(plan, session, started);
		}
		if (plan.expectAfterRepair !== undefined) {
			await awaitExpected(lab, plan.expectAfterRepair, {sinceMs: repairedMs, patience});
		}
		await checkServices(plan, session, repairedMs);
		await lab.probe({kind: 'quorum'});
	});
	return {reason: null, ...(endedEarly && {endedEarly})};
}

/** A run that does not begin in a healthy cluster is no evidence. This looks at the cluster as it is right before the first step. */
function whyNotBegin(plan: PlannedRun, {lab, condition, patience}: Session): string | null {
	const leftDown = leftDownReason(lab);
	if (leftDown !== null || !needsHealthyCluster(plan, lab)) {
		return leftDown;
	}
	if (condition !== 'healthy') {
		return notUpReason(lab, patience.formLimitMs);
	}
	return lab.isHealthy() ? null : fellApartReason(lab);
}

async function checkServices(plan: PlannedRun, session: Session, sinceMs: number): Promise<void> {
	const {lab, services, patience} = session;
	if (services !== undefined) {
		lab.announce('checking the health of your services');
		await services.checkHealth();
	}
	const jobs = checkOfJobs(plan.steps);
	if (jobs !== undefined) {
		await awaitExpected(lab, jobs, {sinceMs, patience});
	}
}

/** Starts the cluster and the user's services, and returns the members that run. */
async function prepare(plan: PlannedRun, session: Session): Promise<Set<DeviceId>> {
	const {lab} = session;
	const nodes = await bringUpCluster(plan, session);
	await lab.engine.untilPathsWork?.();
	if (plan.compose !== undefined) {
		lab.announce('starting your services');
	}
	session.services = plan.compose && (await lab.engine.containers?.compose(plan.compose));
	if (lab.engine.kind === 'docker' || hasEndedRun(lab)) {
		await awaitSteadyStart(plan, session, nodes);
	}
	return nodes;
}

const hasEndedRun = ({engine}: ScenarioLab): boolean =>
	engine.history().some(event => event.kind === 'scenario' && event.state !== 'begin');

/** A busy host or an earlier run may have upset the cluster since it formed. In a fresh simulator only the design can, and a wait would hide that. */
async function awaitSteadyStart(
	plan: PlannedRun,
	{lab, condition, patience}: Session,
	nodes: ReadonlySet<DeviceId>,
): Promise<void> {
	const needsWarmUp =
		lab.engine.kind === 'docker' && nodes.size > 1 && !plan.steps.every(isHarmless);
	await (needsWarmUp ? warmUp(lab) : null);
	if (condition === 'healthy' && needsHealthyCluster(plan, lab) && !lab.isHealthy()) {
		await lab.waitForHealthy(patience.formLimitMs);
		await (needsWarmUp ? warmUp(lab) : null);
	}
}

/** Whether a step breaks nothing, so that the cluster need not settle after it. Bulk traffic counts as harmless. */
const isHarmless = (step: PlannedStep): boolean =>
	!STEP_KINDS[step.kind].mayHarm || (step.kind === 'fault' && step.fault.fault === 'load');

const hasLinksDeadline = ({withinMs, claims}: Expectation): boolean =>
	withinMs !== null && claims.some(({kind}) => kind === 'links');

const isJudged = (plan: PlannedRun): boolean =>
	plan.test?.failsOnHarm === true || plannedExpectationsOf(plan).length > 0;

/** Whether all nodes are off, so that nothing can react any more. */
function isAllOff({members, network, engine}: ScenarioLab): boolean {
	const {idle} = situationAfter(network, engine.history());
	return members.length > 0 && members.every(member => idle.has(member));
}

/** Returns the members whose daemons were started. */
export async function bringUpCluster(plan: PlannedRun, session: Session): Promise<Set<DeviceId>> {
	const {lab} = session;
	const started = new Set(plan.startNodes);
	const hasItsFiles = lab.files?.shared === plan.changes?.first && !isEdited(lab);
	if (
		session.condition === 'healthy' &&
		hasItsFiles &&
		started.size === listedMembers(lab).length
	) {
		return started;
	}
	if (session.condition !== 'cold') {
		await lab.engine.stopCluster(lab.members);
		await renewTunnels(lab);
	}
	await writeFirstFiles(plan, session);
	await lab.engine.startCluster(plan.startNodes);
	session.condition = 'unclear';
	if (started.size === listedMembers(lab).length && lab.hasState) {
		await awaitForming(session);
	} else if (started.size > 0) {
		await lab.waitForQuiet(session.patience, session.patience.settleLimitMs);
	}
	return started;
}

async function awaitForming(session: Session): Promise<void> {
	const {lab} = session;
	const outcome = await lab.waitForHealthy(session.patience.formLimitMs);
	session.condition = outcome === 'met' ? 'healthy' : 'unclear';
	session.failedStarts = outcome === 'met' ? 0 : session.failedStarts + 1;
	lab.neverForms = session.failedStarts >= FAILED_STARTS_MAX;
	if (outcome === 'met') {
		await afterForming(session);
	} else {
		session.skippedReason = skippedReason(lab);
	}
}

/** Writes the configuration that the run starts from, which is the design's unless the scenario changes it. */
async function writeFirstFiles({changes}: PlannedRun, session: Session): Promise<void> {
	const {lab} = session;
	const {engine, network, files} = lab;
	if (changes !== undefined && network.cluster !== null) {
		session.patience = patienceFor(withSlowestTimers(network, changes), lab);
		lab.files = await openClusterFiles(engine, network, changes.first);
	} else if (files !== null) {
		session.patience = patienceFor(network, lab);
		await restoreFiles(files);
		lab.files = null;
	}
}

/** Whether corosync.conf has been edited on any node. If not, a reload or a restart changes nothing. */
const isEdited = ({files}: ScenarioLab): boolean =>
	[...(files?.local.values() ?? [])].some(({version}) => version > 1);

async function afterForming(session: Session): Promise<void> {
	const {lab, patience, restMs} = session;
	session.awaitsDevice &&= (await lab.waitForEveryVote(patience.everyVoteLimitMs)) === 'met';
	if (restMs > 0) {
		await lab.pass(restMs);
	}
}

async function settle(
	plan: PlannedRun,
	session: Session,
	started: ReadonlySet<DeviceId>,
): Promise<void> {
	const {lab, patience} = session;
	const missing = listedMembers(lab).filter(member => !started.has(member));
	if (missing.length > 0) {
		await lab.engine.startCluster(missing);
	}
	if (await awaitRecovery(plan, lab, patience)) {
		const quietMs = patience.healthyQuietMs;
		const quiet = await lab.waitForQuiet(
			{quietMs, quietMsOnceNoticed: quietMs, ignoresTimers: true},
			patience.settleLimitMs,
		);
		// This wait comes last, because a message that was in flight when the nodes joined can withdraw the vote for a
		// moment.
		const votes = session.awaitsDevice
			? await lab.waitForEveryVote(patience.everyVoteLimitMs)
			: 'met';
		const isWhole = lab.isHealthy() && lab.isAsDesigned() && !hasLostLink(lab.engine.history());
		session.condition = quiet === 'met' && votes === 'met' && isWhole ? 'healthy' : 'unclear';
	}
}

/** Restarts every tunnel's daemon, so that no stale session has to time out. */
async function renewTunnels({engine, network}: ScenarioLab): Promise<void> {
	const effects: readonly Effect[] = network.overlays.flatMap(({id, members}) =>
		members.map(({device}) => ({
			kind: 'daemon' as const,
			device,
			daemon: `overlay:${id}` as const,
			action: 'stop' as const,
		})),
	);
	if (effects.length > 0) {
		await engine.apply('renew-tunnels', effects);
		await engine.heal('renew-tunnels');
	}
}

async function inPhase<T>(
	{engine}: ScenarioLab,
	phase: RunPhase,
	work: () => Promise<T>,
): Promise<T> {
	engine.record({kind: 'phase', phase, state: 'begin'});
	try {
		return await work();
	} finally {
		engine.record({kind: 'phase', phase, state: 'end'});
	}
}

function nothingToBreak(plan: PlannedRun, session: Session): string | null {
	return session.failedStarts >= FAILED_STARTS_MAX && needsHealthyCluster(plan, session.lab)
		? (session.skippedReason ?? null)
		: null;
}

/** Whether a fault is meant to hit a healthy cluster, in which all members run. */
export function needsHealthyCluster(
	{startNodes, steps, changes}: PlannedRun,
	{members, hasState}: ScenarioLab,
): boolean {
	return (
		hasState &&
		startNodes.length === (changes?.first.nodes ?? members).length &&
		steps.some(({kind}) => STEP_KINDS[kind].needsCluster)
	);
}

function outcomeOf(
	plan: PlannedRun,
	{engine, reached}: ScenarioLab,
	outcome: Ending & Pick<ScenarioRun, 'status' | 'events' | 'hasMissedFault'>,
): ScenarioRun {
	const {events} = outcome;
	const durationMs = (events.at(-1)?.atMs ?? 0) - (events.at(0)?.atMs ?? 0);
	const {id, scenario, title, tags, standsFor = [], test} = plan;
	const head = {id, scenario, title, tags, standsFor, evidence: engine.evidence, durationMs};
	const expectations = plannedExpectationsOf(plan).map(planned => reached.get(planned) ?? planned);
	return {...head, expectations, ...(test && {test}), ...outcome};
}

export function plannedExpectationsOf({
	steps,
	expectAfterRepair,
}: PlannedRun): readonly Expectation[] {
	return [
		...steps.flatMap(step => (step.kind === 'expect' ? step.expectation : [])),
		...[expectAfterRepair, checkOfJobs(steps)].filter(expectation => expectation !== undefined),
	];
}
