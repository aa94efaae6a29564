/**
 * Live scenarios wait for timers most of their time, so that several labs fit on one machine:
 *
 *   lab 1        every scenario that runs alone,                then whatever is open
 *   lab 2        a scenario that only waits, if there is one,   then whatever is open
 *   labs 3 … n   one after the other, where the machine has room:    whatever is open
 */
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {measuresRoundTrips} from '../../engines/scenario/measuring.ts';
import {CUT_SCENARIOS} from '../../judge/scoring/in-lab/runs.ts';
import {explainDistrust} from '../../judge/scoring/trust.ts';
import {type ExpectedTimes, sharingOneLine, withShareDone} from './lab-progress.ts';
import {type PlannedWork, type Ran, runPlanned} from './run-planned.ts';

export type LabsRequest = {
	readonly work: PlannedWork;
	/** How many labs may run side by side. */
	readonly labs: number;
	readonly freshEngine: () => Promise<Engine>;
	/** How long each step is expected to take, for the progress bar. Without it, most scenarios count the same. */
	readonly expected?: ExpectedTimes | null;
	/** Whether one more lab fits beside those running, which may take seconds to find out. By default it always fits. */
	readonly hasRoom?: ((runningLabs: number) => Promise<boolean>) | undefined;
};

export type RanInLabs = Ran & {
	/** Whether the host was quiet apart from the parallel labs, so that measuring again alone would help. */
	readonly isWorthAgain: boolean;
};

/** How many scenarios must be waiting before another lab starts. With fewer, the running labs finish before it is up. */
const OPEN_SCENARIOS_MIN = 4;

/** Whether a run only waits, for minutes, until a keepalive times out. */
const isIdle = ({tags, refusal}: PlannedRun): boolean => refusal === null && tags.includes('idle');

/**
 * Whether a run needs the host to itself. Measured round trips would be skewed by other labs. And while two nodes lose only each other, corosync can
 * keep every processor busy for many seconds, which slows a lab beside it.
 */
export const runsAlone = (plan: PlannedRun): boolean =>
	measuresRoundTrips(plan) || plan.scenario === 'one-pair-apart';

const runnableCount = (plans: readonly PlannedRun[]): number =>
	plans.filter(({refusal}) => refusal === null).length;

/** Returns how many labs to use, which may be 0. A lab is worth its start only if it gets at least two scenarios, or a partition, which takes as long. */
export function labCountFor(plans: readonly PlannedRun[], labsMax: number): number {
	const shared = plans.filter(plan => !runsAlone(plan));
	const partitions = shared.filter(({tags}) => tags.includes('partition'));
	return Math.min(labsMax, Math.floor((runnableCount(shared) + runnableCount(partitions)) / 2));
}

/** Most cut cables change nothing that would have to be waited for. */
const cutsOneCable = ({scenario}: PlannedRun): boolean => scenario === 'cable-cut';

/** Puts the longest runs first, so that the labs end together. The suite lists them last. A cut that leads the plans keeps its place. */
function longestFirst(plans: readonly PlannedRun[]): PlannedRun[] {
	const leading = plans.slice(0, 1).filter(({scenario}) => CUT_SCENARIOS.includes(scenario));
	const others = plans.slice(leading.length).toReversed();
	return [...leading, ...others.sort((a, b) => Number(cutsOneCable(a)) - Number(cutsOneCable(b)))];
}

/** Runs the plans in parallel labs, and returns the runs in the plans' order. A lab that fails ends the others. */
export async function runInLabs(
	first: Engine,
	{work: planned, labs, freshEngine, hasRoom, expected}: LabsRequest,
): Promise<RanInLabs> {
	const {plans, network} = planned;
	const open = longestFirst(plans.filter(plan => !runsAlone(plan)));
	const count = labCountFor(plans, labs);
	const work = withShareDone(planned, Math.max(1, count), expected);
	if (count < 2) {
		return {...(await runPlanned(first, work)), isWorthAgain: false};
	}
	const runs: ScenarioRun[] = [];
	const failure = new AbortController();
	const shared = collectingIn(runs, work, failure.signal);
	const others: Promise<Ran>[] = [];
	let isMeasuring = true;
	const runLab = async (engine: Engine, queue: AsyncIterable<PlannedRun>): Promise<Ran> => {
		const onProgress = sharingOneLine(work, {
			runs,
			isMeasuring: () => isMeasuring,
			isFirst: engine === first,
		});
		try {
			return await runPlanned(engine, {...shared, queue, onProgress});
		} catch (error) {
			failure.abort(error);
			throw error;
		}
	};
	const startLab = (queue: AsyncIterable<PlannedRun>): void => {
		others.push(freshEngine().then(engine => runLab(engine, queue)));
	};
	const fits = async (otherCount: number): Promise<boolean> =>
		runnableCount(open) >= OPEN_SCENARIOS_MIN && (await hasRoom?.(otherCount + 1)) === true;
	const {queueOf, added} = createGrowingQueues({open, others, count, failure, fits, startLab});
	const measured = createLatch();
	const queues = queuesOf(plans, {open, measured, second: queueOf(1)});
	if (queues.idle !== null) {
		startLab(queues.idle.queue);
		// A lab that fails to start must not keep the first one waiting.
		others[0]?.catch(queues.idle.begun.release);
	}
	const firstQueue = queues.first(() => {
		isMeasuring = false;
		while (others.length < (hasRoom === undefined ? count - 1 : 1)) {
			startLab(queueOf(others.length + 1));
		}
	});
	const [ran] = await Promise.allSettled([runLab(first, firstQueue).finally(measured.release)]);
	await added();
	const ended = [ran, ...(await Promise.allSettled(others))];
	if (ran.status === 'rejected' || ended.some(({status}) => status === 'rejected')) {
		throw failure.signal.reason;
	}
	// Only a run that had the host to itself shows whether the host was quiet.
	const steady = runs.filter(({tags}) => tags.includes('steady'));
	return {
		...ran.value,
		runs: plans.flatMap(({id}) => runs.find(run => run.id === id) ?? []),
		isWorthAgain: steady.length > 0 && steady.every(run => explainDistrust(network, run) === null),
	};
}

type Growth = {
	readonly open: PlannedRun[];
	/** The labs beside the first. */
	readonly others: readonly unknown[];
	/** The largest number of labs in total. */
	readonly count: number;
	readonly failure: AbortController;
	readonly fits: (otherCount: number) => Promise<boolean>;
	readonly startLab: (queue: AsyncIterable<PlannedRun>) => void;
};

/** Gives the queues of the other labs by their number, from 1. Whenever the newest takes a scenario, one more lab may join. */
function createGrowingQueues({open, others, count, failure, fits, startLab}: Growth) {
	let adding = Promise.resolve();
	const addAfter = async (number: number): Promise<void> => {
		const isNewest = (): boolean => others.length === number && !failure.signal.aborted;
		if (isNewest() && (await fits(number)) && isNewest()) {
			startLab(queueOf(number + 1));
		}
	};
	const queueOf = (number: number): AsyncIterable<PlannedRun> =>
		takenFrom(open, () => {
			if (number < count - 1) {
				adding = adding
					.then(() => addAfter(number))
					.catch((error: unknown) => failure.abort(error));
			}
		});
	return {queueOf, added: (): Promise<void> => adding};
}

/** The work as each lab gets it: its runs join those of all labs, and it ends when another lab fails. */
function collectingIn(runs: ScenarioRun[], work: PlannedWork, failed: AbortSignal): PlannedWork {
	const {signal, onRun, onBroken} = work;
	return {
		...work,
		signal: AbortSignal.any([failed, ...(signal ? [signal] : [])]),
		onRun: run => {
			runs.push(run);
			onRun?.(run);
		},
		onBroken: async ({runs: here, why}) => {
			const known = new Set(runs.map(({id}) => id));
			await onBroken?.({runs: [...runs, ...here.filter(({id}) => !known.has(id))], why});
		},
	};
}

type Queues = {
	readonly first: (startOthers: () => void) => AsyncGenerator<PlannedRun>;
	readonly idle: {readonly queue: AsyncGenerator<PlannedRun>; readonly begun: Latch} | null;
};

type SharedPlans = {
	readonly open: PlannedRun[];
	readonly measured: Latch;
	/** The open plans that the second lab takes. */
	readonly second: AsyncIterable<PlannedRun>;
};

/** Builds the labs' queues. While round trips are measured, no other lab starts or runs, except one that only waits. */
function queuesOf(plans: readonly PlannedRun[], {open, measured, second}: SharedPlans): Queues {
	const index = open.findIndex(isIdle);
	const [idle] = index === -1 ? [] : open.splice(index, 1);
	const begun = createLatch();
	return {
		first: async function* (startOthers) {
			if (idle !== undefined) {
				await begun.released;
			}
			yield* plans.filter(runsAlone);
			measured.release();
			startOthers();
			yield* takenFrom(open);
		},
		idle:
			idle === undefined
				? null
				: {
						begun,
						queue: (async function* () {
							begun.release();
							yield idle;
							await measured.released;
							yield* second;
						})(),
					},
	};
}

/** Takes plans from a list that other labs also take from. */
async function* takenFrom(open: PlannedRun[], onTaken?: () => void): AsyncGenerator<PlannedRun> {
	for (let plan = open.shift(); plan !== undefined; plan = open.shift()) {
		if (plan.refusal === null) {
			onTaken?.();
		}
		yield await Promise.resolve(plan);
	}
}

/** A promise, `released`, that another part of the code resolves by calling `release`. */
type Latch = {readonly released: Promise<void>; readonly release: () => void};

function createLatch(): Latch {
	let release = (): void => undefined;
	const released = new Promise<void>(resolve => {
		release = resolve;
	});
	return {released, release};
}
