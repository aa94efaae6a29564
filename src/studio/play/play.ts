/** Runs a cluster on an engine from its first formation on, and applies the visitor's clicks to it. */
import {restBeforeStepsMs} from '../../engines/scenario/warm-up.ts';
import {roundedToUs} from '../../core/units.ts';
import {watchRest} from '../../engines/scenario/rest.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {createLab} from '../../engines/scenario/lab.ts';
import {patienceFor} from '../../engines/scenario/patience.ts';
import {createSimulator} from '../../engines/simulator/simulator.ts';
import {type Click, isHeal} from './clicks.ts';
import type {Countdowns, WorkerReply} from './messages.types.ts';
import {WATCHDOG_CLIENT_MS, WATCHDOG_POLL_MS} from '../../model/cluster/ha/times.ts';

export type Play = {
	/** The time since the visitor first saw the cluster. Its formation lies before 0. */
	readonly nowMs: () => number;
	readonly pass: (durationMs: number) => Promise<void>;
	/** Breaks or repairs a part now. Throws the error that a scenario file with this step would get. */
	readonly act: (step: Click['step']) => Promise<Click>;
	/** Times count from the same moment as `nowMs`. */
	readonly eventsFrom: (seq: number) => readonly HistoryEvent[];
	/** Returns the update for a page that has seen all events before `seq`, and the earlier updates. */
	readonly newsFrom: (seq: number) => WorkerReply & {readonly kind: 'passed'};
};

/** `resetsDueMs` is optional, because the live lab's watchdogs cannot be inspected. */
export type PlayedEngine = Engine & {readonly resetsDueMs?: () => ReadonlyMap<DeviceId, number>};

/** Returns when the cluster has formed and its guests run, or when it has had time enough for that. */
export async function playOn(engine: PlayedEngine, network: Network, restMs = 0): Promise<Play> {
	const lab = createLab(engine, network);
	await engine.up();
	// Only within a scenario does the simulator record which ports of bonds and spanning trees forward.
	engine.record({kind: 'scenario', scenario: 'studio', state: 'begin'});
	if (lab.members.length > 0) {
		await engine.startCluster(lab.members);
	}
	const {formLimitMs, everyVoteLimitMs} = patienceFor(network, lab);
	// The clock starts where that of a test does, so that an exported test takes the same course.
	if (lab.hasState && (await lab.waitForHealthy(formLimitMs)) === 'met') {
		await lab.waitForEveryVote(everyVoteLimitMs);
		await lab.pass(restMs);
	}
	const [beganAtMs, formedCount] = [engine.nowMs(), engine.history().length];
	const nowMs = (): number => roundedToUs(engine.nowMs() - beganAtMs);
	const eventsFrom = (seq: number): readonly HistoryEvent[] =>
		engine
			.history()
			.slice(seq)
			.map((event, index) => ({
				...event,
				// The formation ends before a click at the time 0.
				atMs:
					seq + index < formedCount
						? event.atMs - beganAtMs - 1
						: Math.max(0, roundedToUs(event.atMs - beganAtMs)),
			}));
	const lookAtRest = watchRest(lab);
	const countdowns: Countdowns[] = [];
	let reported = '';
	const lookAtWatchdogs = (): void => {
		const resetsDueMs = [...(engine.resetsDueMs?.() ?? [])]
			.filter(([, atMs]) => atMs < engine.nowMs() + WATCHDOG_CLIENT_MS)
			.map(([device, atMs]) => [device, atMs - beganAtMs] as const);
		if (resetsDueMs.join() !== reported) {
			reported = resetsDueMs.join();
			countdowns.push({atMs: nowMs(), resetsDueMs});
		}
	};
	return {
		nowMs,
		pass: async durationMs => {
			const untilMs = roundedToUs(nowMs() + durationMs);
			while (nowMs() < untilMs) {
				// Looking at whole seconds gives the same history, whatever the steps in which time passes.
				const lookMs = WATCHDOG_POLL_MS * (Math.floor(nowMs() / WATCHDOG_POLL_MS) + 1);
				await lab.pass(Math.max(0, beganAtMs + Math.min(untilMs, lookMs) - engine.nowMs()));
				lookAtWatchdogs();
				if (nowMs() >= lookMs) {
					await lookAtRest();
				}
			}
		},
		act: async step => {
			// The scenario planner is large, and the page's first view does not need it.
			const {plannedClick} = await import('./planned-click.ts');
			// The time is read first: an orderly shutdown takes a while, and a replay has to start it at the same moment.
			const atMs = nowMs();
			if (isHeal(step)) {
				await lab.heal(step.heal);
			} else {
				const {fault, forMs} = plannedClick(network, step);
				await lab.start(fault, forMs);
			}
			return {atMs, step};
		},
		eventsFrom,
		newsFrom: seq => ({
			kind: 'passed',
			nowMs: nowMs(),
			events: eventsFrom(seq),
			countdowns: countdowns.splice(0),
		}),
	};
}

export type PlayOptions = {readonly network: Network; readonly seed: number};

export function openPlay({network, seed}: PlayOptions): Promise<Play> {
	return playOn(
		createSimulator({network, seed, onProgress: () => undefined}),
		network,
		restBeforeStepsMs(seed),
	);
}

export type Replay = {
	readonly clicks: readonly Click[];
	readonly untilMs: number;
	/** It is asked now and then. If it says no, the replay ends where it is. */
	readonly goesOn?: (() => Promise<boolean>) | undefined;
};

/** The simulated time between two such questions. */
const REPLAY_PIECE_MS = 300_000;

/** Replays the same clicks at the same times on a new cluster, up to a moment. This is how the page goes back in time. */
export async function repeatPlay(
	options: PlayOptions,
	{clicks, untilMs, goesOn}: Replay,
): Promise<Play> {
	const play = await openPlay(options);
	const end = {atMs: untilMs, step: null};
	for (const {atMs, step} of [...clicks.filter(click => click.atMs <= untilMs), end]) {
		while (atMs - play.nowMs() > REPLAY_PIECE_MS) {
			await play.pass(REPLAY_PIECE_MS);
			if ((await goesOn?.()) === false) {
				return play;
			}
		}
		await play.pass(Math.max(0, atMs - play.nowMs()));
		if (step !== null) {
			await play.act(step);
		}
	}
	return play;
}
