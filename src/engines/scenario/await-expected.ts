/** Gives the cluster the time that an expectation allows, and marks the moment at which it is judged. */
import type {DeviceId} from '../../core/ids.ts';
import {hasKind} from '../../core/of-kind.ts';
import type {Claim, Expectation} from '../interface/expectation.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import type {ProbeResult} from '../interface/probe.types.ts';
import {WAITED} from '../interface/stored-words.ts';
import {describesOutage, isMomentary, isRunStep} from '../readings/claims.ts';
import {needsHaManager} from '../readings/left-out/gaps.ts';
import {followSituation} from '../readings/situation.ts';
import {HARM_MS} from '../readings/thresholds.ts';
import type {Temporary} from './agenda.ts';
import {awaitCommands} from './commands/await-commands.ts';
import {hasReactedTo} from './driver/watch.ts';
import type {ScenarioLab} from './lab.ts';
import {
	faultsToKeep,
	isAwaited,
	passLastMoment,
	passUnder,
	temporaryFaultsOf,
	untilInForce,
	withDeadline,
} from './last-moment.ts';
import {measureClaims, measuringMs, wouldMiss} from './measurements.ts';
import type {Patience} from './patience.ts';
import {isReset} from '../interface/resets.ts';
import {hasArrived} from './expected-state.ts';
import {firstResetMs} from './timers/watchdogs.ts';

type Waiting = {
	/** When the last step changed something. */
	readonly sinceMs: number;
	/** The same without flaps and slight impairments. */
	readonly steadySinceMs?: number | undefined;
	readonly patience: Patience;
	/** The `seq` at which the present turn began, if targets are taken in turn. */
	readonly turnSeq?: number | undefined;
};

/** An expectation whose step has been reached. */
type Awaited = Waiting & {
	readonly lab: ScenarioLab;
	readonly expectation: Expectation;
	/** The ids of the faults with a duration that are kept in force until the expectation is judged. */
	readonly kept: readonly string[];
};

/** Returns the results of the probes that the expectation needs. */
export async function awaitExpected(
	lab: ScenarioLab,
	planned: Expectation,
	waiting: Waiting,
): Promise<readonly ProbeResult[]> {
	const timed = withDeadline(lab, planned);
	const {claims, withinMs} = timed;
	const isOfCluster = claims.length === 0 || claims.some(({kind}) => kind !== 'command');
	const atStep = withOthersResolved(lab, timed);
	const about = temporaryFaultsOf(lab, atStep);
	const kept = faultsToKeep(lab, atStep);
	lab.keep(kept);
	if (isOfCluster && withinMs === null) {
		await awaitTemporary(lab, kept, temporary => temporary.isBoot);
	}
	const expectation = withOthersResolved(lab, timed);
	lab.reached.set(planned, expectation);
	const awaited = {...waiting, lab, expectation, kept};
	// The history shows afterwards when the cluster was in which state, but not what a command would have answered.
	await askCommands(awaited);
	const holds = whetherAllHold(lab, expectation);
	if (isOfCluster) {
		await (withinMs === null ? untilSettled(awaited, holds) : untilMet(awaited, {withinMs, holds}));
		await untilInForce(lab, kept);
	}
	recordMoment(awaited, about);
	const isLate = withinMs !== null && !holds(lab.engine.history());
	const results = await measureClaims(lab, expectation.claims);
	if (isLate) {
		await measureLateness(awaited, holds);
	}
	return results;
}

function recordMoment(awaited: Awaited, about: readonly string[]): void {
	const {lab, expectation, sinceMs} = awaited;
	const {moment, claims, withinMs} = expectation;
	const unended = lab.temporary().map(({fault}) => fault.id);
	// A step `run` and a job have their own time, which says nothing about a fault's.
	const hasOwnTime = claims.some(claim => claim.kind === 'command' && claim.way !== 'until-met');
	lab.engine.record({
		kind: 'expectation',
		moment,
		sinceMs,
		startSeq: startSeqOf(awaited),
		...(withinMs !== null && {deadlineMs: sinceMs + withinMs}),
		...(lab.lackedVoteMs !== undefined && {lackedVoteMs: lab.lackedVoteMs}),
		...(unended.length > 0 && {unended}),
		...(about.length > 0 && !hasOwnTime && {about}),
	});
}

/** Limits count from the first step or from the turn, or with `since` from the first expectation after that. */
function startSeqOf({lab, expectation, turnSeq}: Awaited): number {
	const history = lab.engine.history();
	const steps = history.findLast(
		event => event.kind === 'phase' && event.phase === 'faults' && event.state === 'begin',
	);
	const beginSeq = turnSeq ?? steps?.seq ?? 0;
	if (expectation.since === undefined) {
		return beginSeq;
	}
	const reached = new Map([...lab.reached.values()].map(earlier => [earlier.moment, earlier]));
	const first = history.find(
		event =>
			event.seq >= beginSeq &&
			event.kind === 'expectation' &&
			!isRunStep(reached.get(event.moment)),
	);
	return first?.seq ?? beginSeq;
}

async function askCommands(awaited: Awaited): Promise<void> {
	const {lab, expectation, sinceMs, patience, kept} = awaited;
	const ways = expectation.claims.flatMap(claim => (claim.kind === 'command' ? claim.way : []));
	if (ways.length === 0) {
		return;
	}
	const settle = async (faults: readonly string[]): Promise<void> => {
		await lab.waitForQuiet(
			{...patience, untilMs: lab.lastMomentMs(faults)},
			lab.timersLeftMs() + patience.settleLimitMs,
		);
	};
	const isAskedOnce = expectation.withinMs === null && ways.includes('until-met');
	if (isAskedOnce) {
		await untilInForce(lab, kept);
		await settle(kept);
		if (lab.activeFaults().length > 0) {
			// A service may notice a fault later than the cluster does.
			await passUnder(lab, kept, sinceMs + HARM_MS.noticed - lab.engine.nowMs());
		}
	} else if (!ways.includes('once')) {
		// A command that is repeated, or a job, may be waiting for the end of a fault.
		lab.keep([]);
		await lab.pass(0);
	}
	const isWatched = expectation.isAboutActiveFaults === true;
	await awaitCommands(lab, expectation, {
		sinceMs,
		beforeAskingAgain: async () => {
			if (isWatched && lab.untilLastEndMs() === 0) {
				await settle([]);
			}
		},
	});
	lab.keep(kept);
}

const withOthersResolved = (lab: ScenarioLab, planned: Expectation): Expectation => ({
	...planned,
	claims: planned.claims.flatMap(claim => withoutHit(lab, claim) ?? []),
});

/** Takes the nodes that an active fault hits out of `others`. Returns `null` if that leaves the claim about no node. */
function withoutHit(lab: ScenarioLab, {unlessHit, ...claim}: Claim): Claim | null {
	const isLeft = (node: DeviceId): boolean =>
		unlessHit?.includes(node) !== true || !lab.isHit(node);
	if (unlessHit === undefined) {
		return claim;
	}
	if (claim.kind === 'quorate') {
		return claim.nodes.some(isLeft) ? {...claim, nodes: claim.nodes.filter(isLeft)} : null;
	}
	if ('at' in claim && typeof claim.at !== 'string') {
		return claim.at.some(isLeft) ? {...claim, at: claim.at.filter(isLeft)} : null;
	}
	return claim;
}

/** Waits for some boots or faults to end, however long they take. */
async function awaitTemporary(
	lab: ScenarioLab,
	kept: readonly string[],
	isWanted: (temporary: Temporary) => boolean,
): Promise<void> {
	const awaited = lab
		.temporary()
		.filter(temporary => !kept.includes(temporary.fault.id) && isWanted(temporary));
	if (awaited.length > 0) {
		await passUnder(lab, kept, Math.max(...awaited.map(({leftMs}) => leftMs)));
	}
}

/**
 * Without `within`: waits until the cluster has settled, so that a passing state is not taken for the answer. A flap counts as down, so
 * its pause does not end the time that another change needs, or an outage that is expected.
 */
async function untilSettled(awaited: Awaited, holds: Holds): Promise<void> {
	const {lab, expectation, patience, kept, sinceMs, steadySinceMs} = awaited;
	const expectsOutage = expectation.claims.some(claim =>
		claim.kind === 'reset' ? claim.nodes.length > 0 : describesOutage(lab.network, claim),
	);
	const isReacting = async (): Promise<boolean> => {
		const changedMs = expectsOutage && !holds(lab.engine.history()) ? sinceMs : steadySinceMs;
		return changedMs !== undefined && !(await hasReactedTo(lab, {patience, changedMs}));
	};
	await awaitTemporary(lab, kept, temporary => isAwaited(lab, temporary, expectation));
	while (
		(await untilQuietUnder(awaited)) === 'limit' &&
		lab.comesAgain(kept) &&
		(await isReacting())
	) {
		await passLastMoment(lab, kept);
	}
}

/** Waits until the cluster has settled, but not beyond the next moment at which a kept fault ends or pauses. */
async function untilQuietUnder({
	lab,
	expectation,
	patience,
	kept,
}: Awaited): Promise<'met' | 'limit'> {
	const {claims} = expectation;
	await untilInForce(lab, kept);
	const untilMs = lab.lastMomentMs(kept) - measuringMs(lab, claims);
	const resets = whetherReset(expectation);
	if (Number.isFinite(untilMs) && !resets(lab.engine.history())) {
		await lab.waitFor(
			{title: 'the expected resets', holds: resets},
			Math.max(0, untilMs - lab.engine.nowMs()),
		);
	}
	// Ceph is quiet while it waits for a lost OSD, and that pause would pass for lost storage.
	const awaitsWrites = claims.some(claim => 'at' in claim);
	const awaitsWatchdogs = hasKind(claims, 'reset');
	const wait = {...patience, awaitsWrites, outlastsRetransmits: true, untilMs};
	const outcome = await lab.waitForQuiet(wait, patience.settleLimitMs);
	return awaitsWatchdogs && (await awaitEmulatedResets(lab, untilMs))
		? lab.waitForQuiet(wait, patience.settleLimitMs)
		: outcome;
}

/** A live lab counts as quiet while an emulated watchdog runs out, because that takes a real minute. Returns whether one was waited for. */
async function awaitEmulatedResets(lab: ScenarioLab, untilMs: number): Promise<boolean> {
	const {isResetComing, nowMs} = lab.engine;
	const limitMs = Math.min(firstResetMs(lab.network), untilMs - nowMs());
	if (isResetComing?.() !== true || limitMs <= 0) {
		return false;
	}
	await lab.waitFor({title: 'the watchdog', holds: () => !isResetComing()}, limitMs);
	return true;
}

type Holds = (history: readonly HistoryEvent[]) => boolean;

const EXPECTED = 'what the scenario expects';

/** A measurement that misses is repeated about this often until the deadline, with at least this pause. */
const RETRIES = {count: 30, pauseMsMin: 1000};

/** With `within`: waits until the cluster has settled in the expected state, or to the deadline. */
async function untilMet(
	{lab, expectation: {claims}, sinceMs, patience, kept}: Awaited,
	{withinMs, holds}: {readonly withinMs: number; readonly holds: Holds},
): Promise<void> {
	const {engine} = lab;
	const leftMs = (): number => sinceMs + withinMs - engine.nowMs();
	while (leftMs() > 0) {
		await untilInForce(lab, kept);
		const untilMs = lab.lastMomentMs(kept);
		await lab.waitForQuiet(
			{...patience, awaitsWrites: false, outlastsRetransmits: false, untilMs},
			leftMs(),
		);
		if (!holds(engine.history())) {
			const limitMs = Math.min(leftMs(), Math.ceil(untilMs - engine.nowMs()));
			if ((await lab.waitFor({title: EXPECTED, holds}, Math.max(0, limitMs))) === 'met') {
				continue;
			}
		} else if (leftMs() > 0 && (await wouldMiss(lab, claims))) {
			await passUnder(
				lab,
				kept,
				Math.min(leftMs(), Math.max(RETRIES.pauseMsMin, withinMs / RETRIES.count)),
			);
		} else {
			return;
		}
		// What is left of the limit may be less than the clock can advance.
		if (leftMs() < 1) {
			return;
		}
		if (engine.nowMs() >= untilMs) {
			await passLastMoment(lab, kept);
		}
	}
}

/** After a missed deadline the run goes on, to measure how long the recovery really takes. */
async function measureLateness({lab, patience}: Awaited, holds: Holds): Promise<void> {
	await lab.release();
	const limitMs = lab.temporaryMs() + lab.timersLeftMs() + patience.settleLimitMs;
	const outcome = await lab.outlastMigrations(() => lab.waitFor({title: EXPECTED, holds}, limitMs));
	lab.engine.record({kind: 'waited', condition: WAITED.ranOn, outcome});
}

/** Returns whether the nodes that are expected to be reset have been. Each call reads only the new events. */
function whetherReset({claims}: Expectation): Holds {
	const missing = new Set(claims.flatMap(claim => (claim.kind === 'reset' ? claim.nodes : [])));
	let next: number | undefined;
	return history => {
		next ??= history.findLastIndex(({kind}) => kind === 'scenario') + 1;
		history
			.slice(next)
			.filter(isReset)
			.forEach(({node}) => missing.delete(node));
		next = history.length;
		return missing.size === 0;
	};
}

function whetherAllHold(
	{engine, network, movesGuests, unwatched}: ScenarioLab,
	expectation: Expectation,
): Holds {
	const {claims} = expectation;
	const areReset = movesGuests || engine.isResetComing ? whetherReset(expectation) : () => true;
	const asked = claims
		.filter(isMomentary)
		.filter(claim => movesGuests || !needsHaManager(network, claim))
		.filter(claim => claim.kind !== 'storage' || !unwatched.includes(claim.name));
	const situation = followSituation(network);
	return history => {
		const now = situation.read(history);
		return areReset(history) && asked.every(claim => hasArrived(network, claim, now));
	};
}
