/** The design in the live lab: the same clicks, on real daemons, in real time. */
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Click} from './clicks.ts';
import {formatErrorForPage} from './error-text.ts';
import type {WorkerReply} from './messages.types.ts';
import {playOn} from './play.ts';

export type LiveOptions = {
	readonly engine: Engine;
	readonly network: Network;
	/** What was clicked since the last call. */
	readonly steps: () => readonly Click['step'][];
	readonly say: (reply: WorkerReply) => void;
	readonly signal: AbortSignal;
};

/** The refresh interval. Four updates a second are as many as a person can read. */
const STEP_MS = 250;

/** Runs until the signal aborts. The caller takes the engine down. */
export async function liveOn({engine, network, steps, say, signal}: LiveOptions): Promise<void> {
	const play = await playOn(engine, network);
	say({kind: 'renewed', clicks: []});
	let seen = 0;
	while (!signal.aborted) {
		for (const step of steps()) {
			await play.act(step).then(
				click => say({kind: 'clicked', click}),
				(error: unknown) => say({kind: 'failed', message: formatErrorForPage(error)}),
			);
		}
		const news = play.newsFrom(seen);
		seen += news.events.length;
		say(news);
		await play.pass(STEP_MS);
	}
}
