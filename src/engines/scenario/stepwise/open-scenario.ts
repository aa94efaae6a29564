/** A scenario whose steps arrive one at a time, from a user's test or from the shell. The driver runs them as it runs a file's. */
import {EXIT, invalid, RingproofError} from '../../../core/errors.ts';
import {suggest} from '../../../core/nearest.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Engine} from '../../interface/engine.types.ts';
import type {Expectation} from '../../interface/expectation.types.ts';
import type {ProbeResult} from '../../interface/probe.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {spedUpNote} from '../../interface/sped-up.ts';
import {exitsOfTargets, lifeWords} from '../../readings/containers/container-life.ts';
import {awaitExpected} from '../await-expected.ts';
import {whyEngineCannotRun} from '../beyond-engine.ts';
import {checkOfJobs} from '../commands/plan-commands.ts';
import {openClusterFiles} from '../config/cluster-files.ts';
import {createDriver, type Driver, type TimeRules} from '../driver/driver.ts';
import {AT_ONCE, STEP_KINDS} from '../driver/step-kinds.ts';
import {BY_HAND, timeRules} from '../driver/time-rules.ts';
import {createLab, type ScenarioLab} from '../lab.ts';
import {faultsOfSteps, unlessFaultMissed, whyFaultWouldMiss} from '../missed-faults.ts';
import {type Patience, patienceFor} from '../patience.ts';
import {harmRules} from '../plan-tests.ts';
import type {PlannedStep} from '../plan.types.ts';
import type {Step} from '../scenario.types.ts';
import {type FaultList, openFaultList, type ActiveFault} from './fault-list.ts';
import {changingInTurn, type EngineInTurn} from './in-turn.ts';
import {type PlannedNextStep, planNext, readNext, type WrittenStep} from './plan-next.ts';
import {closedHistory, type RepairSpan} from './run-so-far.ts';
import {ofKind} from '../../../core/of-kind.ts';

export type OpenScenario = {
	readonly lab: ScenarioLab;
	readonly faults: Pick<FaultList, 'active' | 'ids'>;
	/** Resolves when the step is done. A fault with a duration is in force then, and ends by itself later. */
	readonly step: (written: WrittenStep) => Promise<DoneStep>;
	/** Ends the faults with these ids, and waits for their devices to boot, but not for the cluster. */
	readonly heal: (ids: readonly string[]) => Promise<void>;
	readonly patience: () => Patience;
	/** The expectations that still have to keep holding. */
	readonly watched: () => readonly Expectation[];
	/** Whether a later step can still be held against this expectation. */
	readonly isWatching: (expectation: Expectation) => boolean;
	/** Whether `finish` has anything to wait for. */
	readonly isUnfinished: () => boolean;
	/** Notes that the test has let time pass by its own means, which counts like a `wait` in a file. */
	readonly noteOwnWait: () => void;
	/** Notes that the test may break something by its own means. What follows is not held against a fault under which the cluster had settled. */
	readonly noteOwnAction: () => void;
	/** Watches until the cluster has settled, as the end of a file does. */
	readonly finish: () => Promise<void>;
	/** Returns what has happened so far, as a run that the checks can judge. If it `goesOn`, no watch ends with it. */
	readonly runSoFar: (options?: {readonly goesOn: boolean}) => Promise<ScenarioRun>;
};

type StartedFault = {
	readonly atStart: ActiveFault;
	/** Ends this fault alone. Nothing happens if it has ended already. */
	readonly heal: () => Promise<void>;
	/** Resolves when a fault with a duration is over, and at once for any other. */
	readonly over: () => Promise<void>;
};

export type DoneStep = {
	readonly fault?: StartedFault;
	readonly expectation?: Expectation;
	/** The results of the step's probes. */
	readonly results?: readonly ProbeResult[];
};

export type ScenarioOptions = {
	readonly network: Network;
	readonly seed: number;
	/** As in a scenario's file. */
	readonly failOnHarm?: boolean | undefined;
	/** Whether a person works on the lab. Nothing is judged then, so neither a stated boot time nor a fault's effect is awaited. */
	readonly isByHand?: boolean;
	/** Starts the cluster's daemons, and waits for them as long as the caller wants. */
	readonly bringUp: (lab: ScenarioLab, patience: Patience) => Promise<void>;
	/** This is called before a fault that cannot hit anything in this engine. It may throw to refuse the fault. */
	readonly onNoEffect: (reason: string) => void;
};

type State = ScenarioOptions & {
	readonly engine: EngineInTurn;
	readonly lab: ScenarioLab;
	readonly faults: FaultList;
	readonly rules: TimeRules;
	readonly driver: Driver;
	readonly steps: Step[];
	readonly planned: PlannedStep[];
	readonly expectations: Expectation[];
	patience: Patience;
	repair: (RepairSpan & {readonly hadSettled: boolean}) | null;
	/** How the repair began that is going on. */
	repairing: {readonly fromSeq: number; readonly hadSettled: boolean} | null;
	/** Why a fault could not be ended when its time was up. */
	failure: Error | null;
	isKeepingTime: boolean;
};

const NAME = 'own-test';
const TITLE = 'The steps of your test';

/** The engine is up, and has run nothing yet. */
export async function openScenario(given: Engine, options: ScenarioOptions): Promise<OpenScenario> {
	const engine = changingInTurn(given);
	const lab = createLab(engine, options.network);
	const patience = patienceFor(options.network, lab);
	engine.record({kind: 'scenario', scenario: NAME, state: 'begin'});
	engine.record({kind: 'phase', phase: 'bring-up', state: 'begin'});
	await options.bringUp(lab, patience);
	await engine.untilPathsWork?.();
	engine.record({kind: 'phase', phase: 'bring-up', state: 'end'});
	engine.record({kind: 'phase', phase: 'faults', state: 'begin'});
	const rules = options.isByHand === true ? BY_HAND : timeRules(lab, () => isJudged(state));
	const onStep = (step: PlannedStep): Promise<void> => noteRepair(state, step);
	const driver = createDriver({lab, rules, patience: () => state.patience, onStep});
	const state: State = {
		...options,
		engine,
		lab,
		faults: openFaultList(engine, lab),
		rules,
		driver,
		steps: [],
		planned: [],
		expectations: [],
		patience,
		repair: null,
		repairing: null,
		failure: null,
		isKeepingTime: false,
	};
	return {
		lab,
		faults: state.faults,
		step: written => takeStep(state, written).finally(() => keepTime(state)),
		heal: ids => healAndBoot(state, state.faults.keysOf(ids)),
		patience: () => state.patience,
		watched: driver.watch.open,
		isWatching: driver.watch.has,
		isUnfinished: () =>
			rules.ending(driver.watch).length > 0 || checkOfJobs(state.planned) !== undefined,
		noteOwnWait: () => {
			driver.watch.dropPaused();
			rules.noteOwnWait(driver.watch);
		},
		noteOwnAction: driver.watch.dropPaused,
		finish: () => finish(state),
		runSoFar: given => runSoFar(state, given?.goesOn === true),
	};
}

async function finish(state: State): Promise<void> {
	const {driver, lab, patience} = state;
	const sinceMs = await driver.finish();
	const jobs = checkOfJobs(state.planned);
	if (jobs !== undefined) {
		state.expectations.push(jobs);
		await awaitExpected(lab, jobs, {sinceMs, patience});
	}
}

/** Less time than this between two steps is no wait. It is a guess: longer than a garbage collection, or than reading a file. */
export const OWN_WAIT_MS_MIN = 250;

/** In a live lab the time also passes between the steps, so faults have to end then. One at its last moment stays for the next step. */
function keepTime(state: State): void {
	const {lab, engine} = state;
	lab.releaseAfter(OWN_WAIT_MS_MIN);
	const watchClock = async (): Promise<void> => {
		while (lab.temporary().length > 0) {
			await lab.pass(OWN_WAIT_MS_MIN);
		}
		state.isKeepingTime = false;
	};
	if (engine.kind === 'docker' && !state.isKeepingTime) {
		state.isKeepingTime = true;
		watchClock().catch((error: unknown) => (state.failure = error as Error));
	}
}

async function takeStep(state: State, written: WrittenStep): Promise<DoneStep> {
	if (state.failure !== null) {
		throw state.failure;
	}
	// A fault's id stays out of the schema, because the library has always taken any text there.
	const {id, ...anonymous} = written;
	const step = readNext('fault' in written ? anonymous : written, state.steps.length);
	if (step.kind === 'heal') {
		await healStep(state, step);
		return {};
	}
	const containers = state.engine.containers?.list() ?? [];
	const {planned, changes} = planNext(step, {
		...state,
		containers,
		earlier: earlierSteps(state, step),
	});
	const missed = whyFaultWouldMiss(state.network, faultsOfSteps([planned]));
	if (missed !== null) {
		throw new RingproofError(EXIT.inconclusive, [{code: 'no-answer', message: missed}]);
	}
	const reason = whyEngineCannotRun({steps: [planned]}, state) ?? deadTarget(planned, state.engine);
	if (reason !== null) {
		state.onNoEffect(reason);
	}
	state.steps.push(step);
	state.planned.push(planned);
	await prepareConfigFiles(state, changes);
	const timed = {...planned, ...fromNow(planned)};
	return timed.kind === 'fault'
		? {fault: await startFault(state, timed, {step, id})}
		: runOther(state, timed);
}

async function runOther(state: State, planned: PlannedStep): Promise<DoneStep> {
	const {driver, lab} = state;
	const results = await driver.take(
		planned.kind === 'ramp' ? withOwnIds(planned, state.steps.length) : planned,
	);
	if (lab.temporary().length === 0 && (await driver.hasReacted())) {
		await driver.watch.pause();
	}
	if (planned.kind !== 'expect') {
		return {results};
	}
	state.expectations.push(planned.expectation);
	return {results, expectation: planned.expectation};
}

/** Without a file, `at` counts from the call. */
const fromNow = ({atMs, afterMs}: Step | PlannedStep) => ({atMs: null, afterMs: atMs ?? afterMs});

async function startFault(
	state: State,
	planned: PlannedStep & {kind: 'fault'},
	{step, id: given}: {readonly step: Step; readonly id: unknown},
): Promise<StartedFault> {
	const {forMs} = planned;
	const {id, fault} = state.faults.add({
		step,
		fault: state.isByHand === true ? {...planned.fault, boots: []} : planned.fault,
		id: typeof given === 'string' ? given : undefined,
	});
	await state.driver.take({...planned, fault});
	const note = spedUpNote(state.lab.network, fault.effects);
	return {
		atStart: {
			id,
			fault: fault.fault,
			title: fault.title,
			ageMs: 0,
			leftMs: forMs,
			...(note !== null && {warning: `${note}.`}),
		},
		heal: () => healAndBoot(state, [fault.id]),
		over: () => (forMs === null ? Promise.resolve() : untilOver(state, fault.id, forMs)),
	};
}

/** A wait for a fault's end lasts this much longer than the fault, so that the agenda heals it within the wait. */
const END_MARGIN_MS = 1000;

async function untilOver({lab, engine}: State, key: string, forMs: number): Promise<void> {
	const hasEnded = {title: `the end of ${key}`, holds: () => !lab.isActive(key)};
	await lab.waitFor(hasEnded, forMs + END_MARGIN_MS);
	await lab.heal(key);
	await lab.awaitBoots();
	await engine.changesDone();
}

function deadTarget(planned: PlannedStep, {history}: Engine): string | null {
	const [exit] = planned.kind === 'fault' ? exitsOfTargets(planned.fault.effects, history()) : [];
	return exit === undefined ? null : `The fault hits nothing: ${lifeWords(exit)}.`;
}

/** The steps that a new one is planned with: `others` depends on the faults in force, `since` on the first expectation, and the timers on all edits. */
function earlierSteps({steps, faults, lab}: State, {kind}: Step): readonly Step[] {
	const hasRamp = lab.activeFaults().some(({ramp}) => ramp !== undefined);
	const ramps = hasRamp ? ofKind(steps, 'ramp').slice(-1) : [];
	const edits = ofKind(steps, 'config');
	const firstExpect = ofKind(steps, 'expect').slice(0, 1);
	const jobs = steps.filter(step => step.kind === 'run' && step.id !== null);
	return kind === 'expect'
		? [...faults.activeSteps(), ...ramps, ...jobs, ...firstExpect, ...edits]
		: edits;
}

async function prepareConfigFiles(
	state: State,
	changes: PlannedNextStep['changes'],
): Promise<void> {
	const {lab, network, engine} = state;
	if (changes !== undefined && network.cluster !== null) {
		const cluster = {...network.cluster, totem: changes.slowest};
		state.patience = patienceFor({...network, cluster}, lab);
		lab.files ??= await openClusterFiles(engine, network, changes.first);
	}
}

/** Two ramps of the same fault would otherwise be one on the timeline. */
const withOwnIds = (ramp: PlannedStep & {kind: 'ramp'}, number: number): PlannedStep => ({
	...ramp,
	faults: ramp.faults.map(fault => ({
		...fault,
		id: `${fault.id}@${number}`,
		ramp: `ramp@${number}`,
	})),
});

async function healStep(state: State, step: Step & {kind: 'heal'}): Promise<void> {
	const known = state.faults.ids();
	if (!known.includes(step.id)) {
		const message = `No earlier fault has the id "${step.id}".`;
		throw invalid('unknown-name', message, suggest(step.id, known, 'Ids'));
	}
	await healKeys(state, state.faults.keysOf([step.id]), fromNow(step));
}

async function healAndBoot(state: State, keys: readonly string[]): Promise<void> {
	await healKeys(state, keys.filter(state.lab.isActive), AT_ONCE);
	await state.lab.awaitBoots();
	await state.engine.changesDone();
}

async function healKeys(
	state: State,
	keys: readonly string[],
	delay: ReturnType<typeof fromNow>,
): Promise<void> {
	const {driver, engine, lab} = state;
	for (const [index, id] of keys.entries()) {
		await driver.take({kind: 'heal', id, ...(index === 0 ? delay : AT_ONCE)});
	}
	await engine.changesDone();
	if (state.repairing !== null && !lab.isBroken()) {
		state.repair = {...state.repairing, toSeq: engine.history().length};
	}
	state.repairing = null;
}

/** Remembers where the last faults ended, because the report counts the recovery from there. */
async function noteRepair(state: State, step: PlannedStep): Promise<void> {
	const {lab, engine, patience} = state;
	if (STEP_KINDS[step.kind].mayHarm) {
		state.repair = null;
	}
	if (step.kind !== 'heal') {
		state.repairing = null;
	} else if (lab.isActive(step.id) && state.repairing === null) {
		const hadSettled = await lab.isQuiet(patience);
		state.repairing = {hadSettled, fromSeq: engine.history().length};
	}
}

const hasChanged = ({steps}: State): boolean => steps.some(({kind}) => STEP_KINDS[kind].isChange);

const isJudged = ({expectations, failOnHarm}: State): boolean =>
	expectations.length > 0 || failOnHarm === true;

async function runSoFar(state: State, goesOn: boolean): Promise<ScenarioRun> {
	const {engine, lab, repair, expectations, seed, failOnHarm} = state;
	const hasSettled = repair?.hadSettled ?? (await lab.isQuiet(state.patience));
	const ending = goesOn ? [] : await state.driver.watch.ending();
	const nowMs = engine.nowMs();
	const test = {source: NAME, title: TITLE, seed, target: null};
	const run: ScenarioRun = {
		id: NAME,
		scenario: NAME,
		title: TITLE,
		tags: [],
		evidence: engine.evidence,
		status: 'completed',
		reason: null,
		durationMs: nowMs,
		expectations: expectations.map(planned => lab.reached.get(planned) ?? planned),
		...(isJudged(state) && {
			test: {...test, ...harmRules(failOnHarm), isOwn: true, isSkipped: false, isRepeated: false},
		}),
		...(hasChanged(state) && !hasSettled && {endedEarly: true}),
		events: closedHistory(
			[...engine.history(), ...ending.map(happening => ({...happening, seq: 0, atMs: nowMs}))],
			{scenario: NAME, nowMs, repair},
		),
	};
	return unlessFaultMissed(state.network, run, state.faults.all());
}
