/** Starts the keeper of a new lab, and shows its progress until the lab is up. */
import {spawn} from 'node:child_process';
import {unavailable} from '../../core/errors.ts';
import {ownCommand} from '../../engines/docker/reaper.ts';
import type {Guard} from '../interruption.ts';
import type {ProgressLine} from '../text/progress.ts';
import {
	IS_KEEPER,
	type KeeperNews,
	type KeeperOrder,
	type KeeperOutcome,
	unwrapOutcome,
} from './keeper-messages.ts';

/** Starts a lab in a keeper process, and returns the run's name. */
export async function bringUpByHand(
	order: KeeperOrder,
	{progress, guard}: {readonly progress: ProgressLine; readonly guard: Guard},
): Promise<string> {
	const [program, ...words] = ownCommand();
	// The keeper has its own session and none of our streams, so it outlives a closed terminal and keeps no pipe open.
	const keeper = spawn(program, [...words, 'up', '--', order.file], {
		detached: true,
		stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
		env: {...process.env, [IS_KEEPER]: '1'},
	});
	const ended = new Promise<null>(resolve => {
		keeper.once('exit', () => resolve(null)).on('error', () => resolve(null));
	});
	let isStopping = false;
	guard.onInterrupt(async () => {
		// A second signal would end the keeper before it has removed the lab.
		if (!isStopping && keeper.connected) {
			isStopping = true;
			keeper.disconnect();
		}
		await ended;
	});
	const reported = new Promise<KeeperOutcome<string>>(resolve => {
		keeper.on('message', (news: KeeperNews) => {
			if (news.kind === 'listening') {
				keeper.send(order);
			} else if (news.kind === 'outcome') {
				resolve(news.outcome);
			} else if (news.kind === 'end') {
				progress.end();
			} else {
				progress[news.kind](news.text);
			}
		});
	});
	const outcome = await Promise.race([reported, ended]);
	if (outcome === null) {
		const remedy = 'Run `ringproof down` to remove what is left, and try again.';
		throw unavailable('keeper-gone', 'The process that builds the lab has ended.', {remedy});
	}
	keeper.disconnect();
	keeper.unref();
	return unwrapOutcome(outcome);
}
