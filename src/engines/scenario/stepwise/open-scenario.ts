/** A scenario whose steps arrive one at a time, from a user's test or from the shell. They run as the steps of a file do. */
import {invalidInput} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {suggest} from '../../../core/nearest.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Engine} from '../../interface/engine.types.ts';
import type {Expectation} from '../../interface/expectation.types.ts';
import type {ProbeResult} from '../../interface/probe.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {exitsOfTargets, lifeWords} from '../../outcome/containers/container-life.ts';
import {beyondEngine} from '../beyond-engine.ts';
import {catchUp, openClusterFiles} from '../config/cluster-files.ts';
import {createLab, type ScenarioLab} from '../lab.ts';
import {type Patience, patienceFor} from '../patience.ts';
import {harmRules} from '../plan-tests.ts';
import type {PlannedFault, PlannedStep} from '../plan.types.ts';
import type {Step} from '../scenario.types.ts';
import {runStep} from '../steps.ts';
import {limitsRoundTrips, REACT, SETTLE, trackUnshown, type Unshown} from '../time-to-show.ts';
import {createWatch, hasReactedTo, type Watch} from '../watch.ts';
import {type FaultList, openFaultList, type StartedFault} from './fault-list.ts';
import {changingInTurn, type EngineInTurn} from './in-turn.ts';
import {type NextStep, planNext, readNext, type WrittenStep} from './plan-next.ts';
import {closedHistory, type Repair} from './run-so-far.ts';

export type OpenScenario = {
	readonly lab: ScenarioLab;
	readonly faults: Pick<FaultList, 'active' | 'ids'>;
	/** Resolves when the step is done. A fault with a duration is in force then, and ends by itself later. */
	readonly step: (written: WrittenStep) => Promise<DoneStep>;
	/** Ends all faults, without waiting for the cluster. */
	readonly healAll: () => Promise<void>;
	readonly patience: () => Patience;
	/** Whether the expectations since the last change still have to keep holding. */
	readonly isWatching: () => boolean;
	/** Whether the test is judged, and its last change has had no time to show. */
	readonly endsTooSoon: () => boolean;
	/** Notes that the test has let time pass by its own means, which counts like a `wait` in a file. */
	readonly noteOwnWait: () => void;
	/** Watches until the cluster has settled, as the end of a file does. */
	readonly finish: () => Promise<void>;
	/** Returns what has happened so far, as a run that the checks can judge. */
	readonly runSoFar: () => Promise<ScenarioRun>;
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
	readonly watch: Watch;
	readonly steps: Step[];
	readonly expectations: Expectation[];
	readonly unshown: Unshown;
	/** The last value of the ramp that has just ended. */
	rampValue: PlannedFault | undefined;
	patience: Patience;
	/** When a step other than a fault last changed something. */
	changedMs: number;
	repair: (Repair & {readonly hadSettled: boolean}) | null;
	/** Why a fault could not be ended when its time was up. */
	failure: Error | null;
};

const NAME = 'own-test';
const TITLE = 'The steps of your test';

/** The engine is up, and has run nothing yet. */
export async function openScenario(given: Engine, options: ScenarioOptions): Promise<OpenScenario> {
	const engine = changingInTurn(given);
	const lab = createLab(engine, options.network);
	const state: State = {
		...options,
		engine,
		lab,
		faults: openFaultList(engine, lab),
		watch: createWatch(lab, () => hasReacted(state)),
		steps: [],
		expectations: [],
		unshown: trackUnshown(),
		rampValue: undefined,
		patience: patienceFor(options.network, lab),
		changedMs: 0,
		repair: null,
		failure: null,
	};
	engine.record({kind: 'scenario', scenario: NAME, state: 'begin'});
	engine.record({kind: 'phase', phase: 'bring-up', state: 'begin'});
	await options.bringUp(lab, state.patience);
	engine.record({kind: 'phase', phase: 'bring-up', state: 'end'});
	engine.record({kind: 'phase', phase: 'faults', state: 'begin'});
	state.changedMs = engine.nowMs();
	return {
		lab,
		faults: state.faults,
		step: written => takeStep(state, written),
		healAll: () => repairing(state, state.faults.ids(), lab.healAll),
		patience: () => state.patience,
		isWatching: () => state.watch.isOpen() || state.watch.hasFinalLimits(),
		endsTooSoon: () => isJudged(state) && state.unshown.hasAny(),
		noteOwnWait: () => {
			state.unshown.clear();
			state.rampValue = undefined;
		},
		finish: async () => {
			await runOther(state, state.watch.hasFinalLimits() ? SETTLE : REACT);
			await state.watch.finish();
		},
		runSoFar: () => runSoFar(state),
	};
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
	const reason = beyondEngine({steps: [planned]}, state) ?? deadTarget(planned, state.engine);
	if (reason !== null) {
		state.onNoEffect(reason);
	}
	state.steps.push(step);
	await prepare(state, {planned, changes});
	await state.watch.see(planned);
	if (!['wait', 'probe', 'expect', 'job'].includes(planned.kind)) {
		state.repair = null;
	}
	if (planned.kind === 'fault') {
		return {fault: await startFault(state, planned, {step, id})};
	}
	const done = await runKeepingRamp(state, planned);
	state.unshown.see(planned);
	return done;
}

async function startFault(
	state: State,
	planned: PlannedStep & {kind: 'fault'},
	{step, id: given}: {readonly step: Step; readonly id: unknown},
): Promise<StartedFault> {
	const chosen = typeof given === 'string' ? given : undefined;
	const own = state.isByHand === true ? {...planned.fault, boots: []} : planned.fault;
	const fault = await state.faults.start({...planned, fault: own, step, id: chosen});
	fault.over.catch((error: unknown) => (state.failure = error as Error));
	const {id} = fault.atStart;
	state.unshown.see({...planned, fault: {...own, id}});
	state.rampValue = undefined;
	const heal = async (): Promise<void> => {
		if (state.faults.active().some(active => active.id === id)) {
			await beforeHeal(state, [id]);
		}
		await fault.heal();
	};
	return {...fault, heal};
}

/** A ramp cannot know the step that follows it. So its last value is applied again for a limit on round trips. */
async function runKeepingRamp(state: State, planned: PlannedStep): Promise<DoneStep> {
	const {lab, rampValue, steps} = state;
	if (rampValue === undefined || !limitsRoundTrips(planned)) {
		const done = await runOther(state, planned);
		state.rampValue = planned.kind === 'ramp' ? planned.faults.at(-1) : undefined;
		return done;
	}
	state.rampValue = undefined;
	const id = `${rampValue.id}@${steps.length}`;
	await lab.start({...rampValue, id, ramp: id}, null);
	try {
		return await runOther(state, planned);
	} finally {
		await lab.heal(id);
	}
}

function deadTarget(planned: PlannedStep, {history}: Engine): string | null {
	const [exit] = planned.kind === 'fault' ? exitsOfTargets(planned.fault.effects, history()) : [];
	return exit === undefined ? null : `The fault hits nothing: ${lifeWords(exit)}.`;
}

/** `others` depends on the faults in force, `since` on the first expectation, and the timers on all edits. */
function earlierSteps({steps, faults}: State, {kind}: Step): readonly Step[] {
	const edits = steps.filter(step => step.kind === 'config');
	const firstExpect = steps.filter(step => step.kind === 'expect').slice(0, 1);
	const jobs = steps.filter(step => step.kind === 'run' && step.id !== null);
	return kind === 'expect' ? [...faults.activeSteps(), ...jobs, ...firstExpect, ...edits] : edits;
}

async function prepare(state: State, {planned, changes}: NextStep): Promise<void> {
	const {lab, network, engine} = state;
	await passDelay(state, planned);
	if (changes !== undefined && network.cluster !== null) {
		const cluster = {...network.cluster, totem: changes.slowest};
		state.patience = patienceFor({...network, cluster}, lab);
		lab.files ??= await openClusterFiles(engine, network, changes.first);
	}
	if (lab.files !== null) {
		await catchUp(lab.files);
	}
}

async function passDelay(
	{lab, unshown}: State,
	{atMs, afterMs}: Step | PlannedStep,
): Promise<void> {
	if ((atMs ?? afterMs) > 0) {
		await lab.pass(atMs ?? afterMs);
		unshown.clear();
	}
}

function lastChangeMs({engine, changedMs}: State): number {
	return Math.max(changedMs, engine.history().findLast(({kind}) => kind === 'fault')?.atMs ?? 0);
}

const hasChanged = ({steps}: State): boolean =>
	steps.some(({kind}) => !['wait', 'probe', 'expect', 'run'].includes(kind));

const hasReacted = async (state: State): Promise<boolean> =>
	!hasChanged(state) ||
	hasReactedTo(state.lab, {patience: state.patience, changedMs: lastChangeMs(state)});

async function runOther(state: State, planned: PlannedStep): Promise<DoneStep> {
	const {lab, engine, patience} = state;
	const changedMs = lastChangeMs(state);
	if (['cluster', 'config', 'corosync'].includes(planned.kind)) {
		state.changedMs = engine.nowMs();
	}
	const step = planned.kind === 'ramp' ? withOwnIds(planned, state.steps.length) : planned;
	const results: ProbeResult[] = [];
	const probe: ScenarioLab['probe'] = async asked => {
		const result = await engine.probe(asked);
		engine.record({kind: 'probe', result});
		results.push(result);
	};
	const context = {patience, changedMs, started: new Set<DeviceId>(), signal: undefined};
	await runStep(step, {...context, lab: {...lab, probe}});
	if (planned.kind !== 'expect') {
		return {results};
	}
	state.expectations.push(planned.expectation);
	// A test can also break things by its own means, so what a settled cluster does later is not held against this fault.
	if (state.watch.isOpen() && (await hasReacted(state))) {
		await state.watch.end();
	}
	return {results, expectation: planned.expectation};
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
		throw invalidInput([{code: 'unknown-name', message, remedy: suggest(step.id, known, 'Ids')}]);
	}
	await passDelay(state, step);
	await repairing(state, [step.id], () => state.faults.heal(step.id));
}

/** Lets the faults show if they have had no time, and ends the watch. */
async function beforeHeal(state: State, ids: readonly string[]): Promise<void> {
	state.rampValue = undefined;
	if (state.unshown.heal(ids) && state.isByHand !== true) {
		await runOther(state, REACT);
	}
	await state.watch.end();
}

/** Remembers where the last fault ended, because the report counts the recovery from there. */
async function repairing(
	state: State,
	ids: readonly string[],
	heal: () => Promise<void>,
): Promise<void> {
	const {lab, engine, patience} = state;
	await beforeHeal(state, ids);
	const wasBroken = lab.isBroken();
	const hadSettled = await lab.isQuiet(patience);
	const fromSeq = engine.history().length;
	await heal();
	await lab.awaitBoots();
	await engine.changesDone();
	if (wasBroken && !lab.isBroken()) {
		state.repair = {fromSeq, toSeq: engine.history().length, hadSettled};
	}
}

const isJudged = ({expectations, failOnHarm}: State): boolean =>
	expectations.length > 0 || failOnHarm === true;

async function runSoFar(state: State): Promise<ScenarioRun> {
	const {engine, lab, repair, expectations, seed, failOnHarm} = state;
	const hasSettled = repair?.hadSettled ?? (await lab.isQuiet(state.patience));
	const ending = await state.watch.ending();
	const nowMs = engine.nowMs();
	const test = {source: NAME, title: TITLE, seed, target: null};
	return {
		id: NAME,
		scenario: NAME,
		title: TITLE,
		tags: [],
		evidence: engine.evidence,
		status: 'completed',
		reason: null,
		durationMs: nowMs,
		expectations: [...expectations],
		...(isJudged(state) && {
			test: {...test, ...harmRules(failOnHarm), isSkipped: false, isRepeated: false},
		}),
		...(hasChanged(state) && !hasSettled && {endedEarly: true}),
		events: closedHistory(
			[...engine.history(), ...ending.map(one => ({...one, seq: 0, atMs: nowMs}))],
			{scenario: NAME, nowMs, repair},
		),
	};
}
