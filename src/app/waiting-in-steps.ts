/** Makes sure that a library's caller gets a `waiting` event only between a `begin` and its `end`, although a proof goes on after its last scenario. */
import type {OnProgress, Progress} from './progress.types.ts';

/**
 * The `end` of the last planned scenario is held back until that further work is done, so that a caller who counts steps still gets the planned number.
 * Any other wait between steps, as a live lab has them, gets a step of its own.
 */
export async function withWaitingInSteps<Done>(
	onProgress: OnProgress,
	work: (onProgress: OnProgress) => Promise<Done>,
): Promise<Done> {
	let scenariosLeft = 0;
	let isInStep = false;
	let heldEnd: Progress | null = null;
	const emit = (progress: Progress): void => {
		if (isBoundary(progress)) isInStep = progress.kind === 'begin';
		onProgress(progress);
	};
	const release = (): void => {
		const end = heldEnd;
		heldEnd = null;
		if (end !== null) emit(end);
	};
	try {
		return await work(progress => {
			if (isBoundary(progress)) release();
			if (progress.kind === 'plan') scenariosLeft = progress.scenarios;
			if (progress.kind === 'waiting' && !isInStep) {
				emit({kind: 'begin', title: 'evaluating'});
				heldEnd = {kind: 'end', status: 'completed', reason: null};
			}
			const endsScenario = progress.kind === 'end' && progress.story !== undefined;
			if (endsScenario) scenariosLeft -= 1;
			if (endsScenario && scenariosLeft === 0) heldEnd = progress;
			else emit(progress);
		});
	} finally {
		release();
	}
}

const isBoundary = ({kind}: Progress): boolean => kind === 'begin' || kind === 'end';
