/**
 * Runs planned scenarios in live labs. They wait for timers most of the time, so several labs fit on one machine:
 *
 *   lab 1   longest run ───────────────────────────────┐
 *   lab 2   next longest ──── reset   lab 4  next ─────┤
 *   lab 3   next ───── next ───── next ──   lab 5 ·····┴ round trips, alone
 *
 * A lab takes runs until one does not leave it as it was. Round trips are timed last, because their lab can then start while the others finish.
 * They do not wait for a lab that stays idle meanwhile.
 */
import {partition, sortBy} from 'es-toolkit/array';
import {hasProblem, RingproofError} from '../../core/errors.ts';
import {counted, listed} from '../../core/text.ts';
import {LAB_HAS_RUNS, LAB_TOO_LARGE} from '../../engines/docker/self-check/codes.ts';
import {stallOf} from '../../engines/interface/busyness.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {whyEngineCannotRun} from '../../engines/scenario/beyond-engine.ts';
import {runsAlone} from '../../engines/scenario/measuring.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {hasCertainFailure} from './certain-failure.ts';
import {followIdleLab, type IdleLab, untilAllIdle} from './idle-labs.ts';
import {joinedCaptures} from './joined-captures.ts';
import {followLabs, type LabBoard} from './lab-progress.ts';
import {type ExpectedTimes, freshRunMs} from './live-estimate.ts';
import {type PlannedWork, type Ran, runPlanned} from './run-planned.ts';

/** Watches the host for a moment, and says whether one more lab fits. `starting` counts those of the running labs that are not up yet. */
export type HasRoom = (labs: {
	readonly running: number;
	readonly starting: number;
}) => Promise<boolean>;

export type LabsRequest = {
	readonly work: PlannedWork;
	/** The most labs that run side by side. A single one takes the plans in their order. */
	readonly labs: number;
	readonly freshEngine: () => Promise<Engine>;
	/** How long each run is expected to take. Without it, the last plans count as the longest. */
	readonly expected?: ExpectedTimes | null;
	/** By default there is always room. */
	readonly hasRoom?: HasRoom | undefined;
	/** Whether the plans that have not begun are to be left out. */
	readonly isOver?: () => boolean;
};

type Schedule = LabsRequest & {
	/** The plans that no lab has taken. */
	readonly open: PlannedRun[];
	readonly runs: ScenarioRun[];
	/** The end of each lab that is starting, running or being removed. */
	readonly active: Set<Promise<void>>;
	/** All labs so far. */
	readonly started: IdleLab[];
	/** The ids of the runs that timed round trips beside an idle lab. */
	readonly timedBeside: string[];
	/** What the labs that have ended gave. */
	readonly ended: Ran[];
	readonly failure: AbortController;
	readonly board: LabBoard;
	readonly isAlone: (plan: PlannedRun | undefined) => boolean;
	/** The most labs from now on. */
	limit: number;
};

/** Returns the runs in the plans' order. A lab that fails ends the others, and all are removed before the error is thrown. */
export async function runInLabs(
	first: Engine,
	request: LabsRequest,
): Promise<Ran & Pick<Schedule, 'timedBeside'>> {
	const {plans, network} = request.work;
	const [runnable, refused] = partition(
		plans,
		plan => (plan.refusal ?? whyEngineCannotRun(plan, {engine: first, network})) === null,
	);
	const schedule = openSchedule(request, runnable);
	const {open, runs, active, ended, failure} = schedule;
	startLab(schedule, Promise.resolve(first), refused);
	while (active.size > 0 || hasOpen(schedule)) {
		if (!hasOpen(schedule) || active.size >= schedule.limit) {
			await Promise.race(active);
		} else if ((await fits(schedule)) && open.length > 0) {
			startLab(schedule, request.freshEngine());
		}
	}
	if (failure.signal.aborted) {
		throw withFinishedRuns(failure.signal.reason, schedule);
	}
	request.work.signal?.throwIfAborted();
	return {
		runs: plans.flatMap(({id}) => runs.find(run => run.id === id) ?? []),
		timedBeside: schedule.timedBeside,
		versions: ended[0]?.versions ?? {},
		captures: joinedCaptures(ended.flatMap(({captures}) => captures)),
	};
}

/**
 * Bulk traffic and a user's services load the host only once their lab is up, too late for any measurement.
 * Three labs with bulk traffic took 90 % of two cores.
 */
const HEAVY_LABS_MAX = 3;

const isHeavy = ({compose, steps}: PlannedRun): boolean =>
	compose !== undefined || steps.some(step => step.kind === 'fault' && step.fault.fault === 'load');

function openSchedule(request: LabsRequest, plans: PlannedRun[]): Schedule {
	const {labs, work, expected} = request;
	const isAlone: Schedule['isAlone'] = plan => labs > 1 && plan !== undefined && runsAlone(plan);
	const [alone, shared] = partition(plans, isAlone);
	const longestFirst = sortBy(shared.toReversed(), [plan => -freshRunMs(expected, plan)]);
	const open = labs > 1 ? [...longestFirst, ...alone] : plans;
	const failure = new AbortController();
	const signal = AbortSignal.any([failure.signal, ...(work.signal ? [work.signal] : [])]);
	return {
		...request,
		work: {...work, signal},
		open,
		runs: [],
		active: new Set(),
		started: [],
		timedBeside: [],
		ended: [],
		failure,
		board: followLabs(request, open),
		isAlone,
		limit: shared.filter(isHeavy).length > HEAVY_LABS_MAX ? Math.min(labs, HEAVY_LABS_MAX) : labs,
	};
}

const hasOpen = ({open, work, isOver}: Schedule): boolean =>
	open.length > 0 && work.signal?.aborted !== true && isOver?.() !== true;

async function fits(schedule: Schedule): Promise<boolean> {
	const {active, board, hasRoom} = schedule;
	const labs = {running: active.size, starting: board.countStarting()};
	const isRoomy = active.size === 0 || ((await hasRoom?.(labs)) ?? true);
	return isRoomy && hasOpen(schedule);
}

/** Starts a lab for the next plan. It also answers the plans that it cannot run, which takes no time. */
function startLab(
	schedule: Schedule,
	engine: Promise<Engine>,
	refused: readonly PlannedRun[] = [],
): void {
	const {open, runs, active, started, failure} = schedule;
	const plans = [...refused, ...open.splice(0, 1)];
	const [others, idle] = [[...started], followIdleLab()];
	const mayBeCrowded = schedule.limit > 1;
	const isCrowdedOut = (error: unknown): boolean =>
		hasProblem(error, LAB_TOO_LARGE) && mayBeCrowded && started.length > 1;
	started.push(idle);
	schedule.limit = schedule.isAlone(plans.at(-1)) ? 1 : schedule.limit;
	const isWatched = open.some(schedule.isAlone) && !schedule.work.plans.some(isHeavy);
	const end = runLab(schedule, isWatched ? engine.then(idle.watch) : engine, {
		plans,
		others,
		isCrowdedOut,
	})
		.catch((error: unknown) => {
			if (isCrowdedOut(error)) {
				schedule.limit = 1;
				open.unshift(...plans.filter(plan => runs.every(({id}) => id !== plan.id)));
				const text = 'A further lab is too large for this host. The rest runs in one.';
				schedule.work.onProgress({kind: 'note', text});
			} else {
				failure.abort(error);
			}
		})
		.finally(() => {
			active.delete(end);
			idle.end();
		});
	active.add(end);
}

/** The timing of round trips may take longer than its estimate. */
const TIMING_MARGIN_FACTOR = 2;

type LabStart = {
	/** The plans that the lab was started for. */
	readonly plans: readonly PlannedRun[];
	/** The labs that were started before it. */
	readonly others: readonly IdleLab[];
	/** Whether an error only says that the lab did not fit beside others. */
	readonly isCrowdedOut: (error: unknown) => boolean;
};

async function runLab(
	schedule: Schedule,
	engine: Promise<Engine>,
	{plans, others, isCrowdedOut}: LabStart,
): Promise<void> {
	const {work, open, runs, active, failure, isAlone} = schedule;
	const row = schedule.board.addLab(plans.at(-1));
	const isTiming = isAlone(plans.at(-1));
	const mayShare = (): boolean => !isAlone(open[0]) && active.size <= schedule.limit;
	const limitAtStart = schedule.limit;
	let isSpent = false;
	const awaitOthers = async (plan: PlannedRun | undefined): Promise<void> => {
		if (isTiming && plan !== undefined) {
			row.onProgress({kind: 'waiting', text: 'waiting for the other labs'});
			const {runMs = Infinity} = schedule.expected?.get(plan.id) ?? {};
			const isShared = await untilAllIdle(others, TIMING_MARGIN_FACTOR * runMs);
			schedule.timedBeside.push(...(isShared ? [plan.id] : []));
		}
	};
	async function* queue(): AsyncGenerator<PlannedRun> {
		await awaitOthers(plans.at(-1));
		yield* plans;
		while (!isSpent && hasOpen(schedule) && (isTiming || mayShare())) {
			const next = open.splice(0, 1).map(row.take);
			await awaitOthers(next[0]);
			yield* next;
		}
	}
	try {
		const ran = await runPlanned(await engine, {
			...work,
			queue: queue(),
			onProgress: row.onProgress,
			onSpent: () => (isSpent = true),
			onRun: run => {
				runs.push(run);
				work.onRun?.(run);
				// The labs may have stalled the host themselves, so the rest runs in fewer. One stall shows in all labs, and counts once.
				if (schedule.limit === limitAtStart && stallOf(work.network, run) !== null) {
					schedule.limit = Math.min(schedule.limit, Math.max(2, active.size - 1));
				}
			},
			onBroken: async ({runs: here, why}, error) => {
				if (!isCrowdedOut(error)) {
					failure.abort(error);
					await work.onBroken?.({runs: [...new Set([...runs, ...here])], why});
				}
			},
		});
		schedule.ended.push(ran);
	} finally {
		row.remove();
	}
}

/** Once a scenario has finished, the simulator may not answer in place of a lab that is too large: the lab may have found a flaw. */
function withFinishedRuns(error: unknown, {runs, work: {network}}: Schedule): unknown {
	const failed = runs.filter(run => hasCertainFailure(network, run));
	const finished = runs.filter(run => run.status === 'completed' || failed.includes(run));
	if (!hasProblem(error, LAB_TOO_LARGE) || finished.length === 0) {
		return error;
	}
	const failures =
		failed.length === 0 ? '' : `, and ${listed(failed.map(({id}) => id))} had failed`;
	const message = `${counted(finished.length, 'live scenario')} had finished by then${failures}.`;
	return new RingproofError(error.exitCode, [...error.problems, {code: LAB_HAS_RUNS, message}]);
}
