/** Shows the build of a live lab's image, and lets Ctrl-C stop it. */
import type {ImageBuild} from '../engines/interface/engine.types.ts';
import type {Guard} from './interruption.ts';
import type {ProgressLine} from './text/progress.ts';

export type BuildScreen = {
	readonly guard: Guard;
	readonly progress: Pick<ProgressLine, 'isLog' | 'note' | 'begin'>;
	/** Whether the command also works with the simulator. */
	readonly canSimulate?: boolean;
	/** Shows the simulator's answer, which the user can read during the build. */
	readonly answerFirst?: (() => Promise<void>) | undefined;
};

const HOW_TO_SKIP = 'To skip the lab, press Ctrl-C and use `--engine simulator`.';

export function showImageBuild(screen: BuildScreen): ImageBuild {
	const {guard, progress, canSimulate = false, answerFirst} = screen;
	return {
		signal: guard.signal,
		onBegin: async notice => {
			await answerFirst?.();
			// The build cleans up after itself, and the guard waits for that.
			guard.onInterrupt(() => Promise.resolve());
			progress.note(canSimulate ? `${notice} ${HOW_TO_SKIP}` : notice);
		},
		onStep: text => (progress.isLog ? progress.note : progress.begin)(`image: ${text}`),
	};
}
