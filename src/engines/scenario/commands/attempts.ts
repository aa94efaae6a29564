/** Repeats a command until it answers as expected. An attempt that hangs runs on, and the next one starts beside it. */
import type {RunningCommand} from '../../interface/containers.ts';
import type {CommandClaim} from '../../interface/expectation.types.ts';
import {type CommandOutcome, answerOf} from './answer.ts';

export type Attempts = {
	readonly look: () => CommandOutcome;
	/** Logs the attempt that decided. Of the others, only the first is in the log. */
	readonly end: () => void;
	/** Whether the answer so far is that of the first attempt. */
	readonly isFirst: () => boolean;
};

type Setting = {
	readonly run: (options: {readonly isQuiet: boolean}) => RunningCommand;
	readonly nowMs: () => number;
	readonly withinMs: number;
};

const RETRY_PAUSE_MS = 250;

/** An attempt counts as hanging after this share of the time, so that few run at once. */
const HANGS_AFTER = {share: 1 / 4, msMin: 1000};

export function repeatCommand(claim: CommandClaim, {run, nowMs, withinMs}: Setting): Attempts {
	const hangsAfterMs = Math.max(HANGS_AFTER.msMin, HANGS_AFTER.share * withinMs);
	const first = run({isQuiet: false});
	let newest = first;
	let open = [newest];
	let nextAtMs = nowMs() + hangsAfterMs;
	/** The last attempt that has ended says more than one that still runs. */
	let last: {readonly answer: CommandOutcome; readonly attempt: RunningCommand} | null = null;
	return {
		look: () => {
			const looked = open.map(attempt => ({attempt, answer: answerOf(claim, attempt.state())}));
			const ended = looked.filter(({answer}) => answer.isFinal);
			open = looked.flatMap(({attempt, answer}) => (answer.isFinal ? [] : attempt));
			last = ended.find(({answer}) => answer.isMet) ?? ended.at(-1) ?? last;
			if (last?.answer.isMet === true) {
				return last.answer;
			}
			if (ended.some(({attempt}) => attempt === newest)) {
				nextAtMs = nowMs() + RETRY_PAUSE_MS;
			}
			const answer = last?.answer ?? answerOf(claim, (open[0] ?? newest).state());
			if (nowMs() >= nextAtMs) {
				newest = run({isQuiet: true});
				open.push(newest);
				nextAtMs = nowMs() + hangsAfterMs;
			}
			return {...answer, isFinal: false};
		},
		end: () => last?.attempt.writeLog(),
		isFirst: () => last?.attempt === first,
	};
}
