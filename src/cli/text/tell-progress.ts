/** Shows a use case's progress events on the terminal's progress line. */
import type {OnProgress, Progress} from '../../app/progress.types.ts';
import type {ProgressLine, StepOutcome} from './progress.ts';
import {shareTeller} from './search-progress.ts';

type Options = {
	/** Whether every scenario that ran leaves a line. A failed one always does. */
	readonly listsScenarios?: boolean;
	/** The part of the bar that a proof fills, where a command makes several. */
	readonly span?: BarSpan;
	/** The text before each step's title, to name the engine where a command uses two. */
	readonly prefix?: string;
};

export type BarSpan = {readonly from: number; readonly to: number};

/** The progress of a suite. All scenarios count equally until the proof reports its own ratio. */
type Suite = {ended: number; readonly total: number; ownRatio: number | null};

export function tellProgress(
	line: ProgressLine,
	{listsScenarios = false, span = {from: 0, to: 1}, prefix = ''}: Options = {},
): OnProgress {
	let tellShare = shareTeller(line);
	let suite: Suite | null = null;
	const begin = (title: string): void => {
		line.share(suite === null ? null : span.from + (span.to - span.from) * ratioOf(suite));
		line.begin(prefix + title);
		tellShare = shareTeller(line);
	};
	return progress => {
		switch (progress.kind) {
			case 'plan':
				suite = {ended: 0, total: Math.max(1, progress.scenarios), ownRatio: null};
				break;
			case 'begin':
				begin(progress.isSkipped === true ? 'evaluating' : progress.title);
				break;
			case 'waiting':
				line.waiting(progress.text);
				break;
			case 'share':
				if (suite === null) {
					tellShare(progress);
				} else {
					suite.ownRatio = progress.done / progress.total;
				}
				break;
			case 'note':
				line.note(progress.text);
				break;
			case 'end':
				if (suite !== null && progress.story !== undefined) {
					suite.ended += 1;
				}
				line.end(outcomeOf(progress, listsScenarios));
				// This status is shown until the next step begins or the answer is printed.
				begin('evaluating');
		}
	};
}

const ratioOf = ({ended, total, ownRatio}: Suite): number => ownRatio ?? Math.min(1, ended / total);

function outcomeOf(
	{status, reason, story, durationMs}: Extract<Progress, {kind: 'end'}>,
	listsScenarios: boolean,
): StepOutcome {
	const isHidden = status === 'not-applicable' || (story !== undefined && !listsScenarios);
	return {
		...(status === 'failed'
			? {failed: true}
			: isHidden
				? {transient: 'everywhere'}
				: story === undefined && {transient: 'screen'}),
		...(reason !== null && {note: reason}),
		...(typeof story === 'string' && {story}),
		...(durationMs !== undefined && {tookMs: durationMs}),
	};
}
