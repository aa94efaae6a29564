/** One cluster on the page: what was clicked so far, and what an incident that is played will still do to it. */
import type {Network} from '../../model/network/network.types.ts';
import {type Click, withoutUndone} from './clicks.ts';
import type {WorkerReply} from './messages.types.ts';
import {repeatPlay, type Replay} from './play.ts';

export type Run = {
	readonly nowMs: () => number;
	/** Returns the clicks, in the order of their times. */
	readonly clicks: () => readonly Click[];
	/** Returns the same run, or a new one if the step undoes a fault for which no time has passed. */
	readonly act: (step: Click['step']) => Promise<Run>;
	/** Lets time pass, for as long as `goesOn`, and plays what is due meanwhile. */
	readonly passUntil: (untilMs: number, goesOn: () => boolean) => Promise<readonly Click[]>;
	/** What happened since the last call. */
	readonly news: () => WorkerReply & {readonly kind: 'passed'};
	/** Returns the same cluster at an earlier moment. Later clicks by hand are dropped, while the later steps of an incident still happen. */
	readonly back: (atMs: number) => Promise<Run>;
};

/** The seed is fixed, so that whoever opens a link sees what its sender saw. */
const SEED = 1;
/** Time that is simulated between two looks at the clock. */
const PIECE_MS = 100;
/** Times are sums of fractions, so anything that is due within this margin is due now. */
const SAME_MOMENT_MS = 0.001;

export type Opening = Pick<Replay, 'goesOn'> & {
	readonly network: Network;
	/** What is later than `atMs` happens when its time has come. */
	readonly clicks: readonly Click[];
	readonly atMs: number;
};

export function openRun({network, clicks, atMs, goesOn}: Opening): Promise<Run> {
	const made = withoutUndone(clicks);
	const past = made.filter(click => click.atMs <= atMs);
	return runOf(network, {past, script: made.filter(click => click.atMs > atMs), atMs, goesOn});
}

type Course = Pick<Replay, 'goesOn'> & {
	readonly past: readonly Click[];
	/** All that the incident does, before and after `atMs`. */
	readonly script: readonly Click[];
	readonly atMs: number;
};

async function runOf(network: Network, {past, script, atMs, ...replay}: Course): Promise<Run> {
	const play = await repeatPlay({network, seed: SEED}, {...replay, clicks: past, untilMs: atMs});
	const clicks = [...past];
	const due = script.filter(click => click.atMs > atMs);
	const act = async (step: Click['step']): Promise<Click> => {
		const click = await play.act(step);
		clicks.push(click);
		return click;
	};
	let seen = 0;
	const run: Run = {
		nowMs: play.nowMs,
		clicks: () => clicks,
		act: async step => {
			const kept = withoutUndone([...clicks, {atMs: play.nowMs(), step}]);
			if (kept.length < clicks.length) {
				return runOf(network, {past: kept, script, atMs: play.nowMs()});
			}
			await act(step);
			return run;
		},
		passUntil: async (wantedMs, goesOn) => {
			// A test's steps have whole milliseconds, so clicks do too.
			const untilMs = Math.ceil(wantedMs);
			const played: Click[] = [];
			while (play.nowMs() < untilMs && goesOn()) {
				const [next] = due;
				const pieceMs = Math.min(
					untilMs,
					next?.atMs ?? Infinity,
					Math.floor(play.nowMs()) + PIECE_MS,
				);
				await play.pass(Math.max(0, pieceMs - play.nowMs()));
				if (next !== undefined && next.atMs <= play.nowMs() + SAME_MOMENT_MS) {
					due.shift();
					played.push(await act(next.step));
				}
			}
			return played;
		},
		news: () => {
			const news = play.newsFrom(seen);
			seen += news.events.length;
			return news;
		},
		back: earlierMs =>
			runOf(network, {
				past: clicks.filter(click => click.atMs <= earlierMs),
				script,
				atMs: earlierMs,
			}),
	};
	return run;
}
