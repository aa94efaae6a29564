import type {Options} from './options.ts';

/** Runs the draws, so many at a time, and begins none after the time limit. Returns their results in the order of the draws. */
export async function inLanes<Result>(
	{from, count, labs, limitMs}: Options,
	runDraw: (index: number) => Promise<Result>,
): Promise<readonly Result[]> {
	const deadlineMs = performance.now() + limitMs;
	const results: Result[] = [];
	let next = from;
	const lane = async (): Promise<void> => {
		while (next < from + count && performance.now() < deadlineMs) {
			const index = next;
			next += 1;
			results[index - from] = await runDraw(index);
		}
	};
	await Promise.all(Array.from({length: labs}, lane));
	return results;
}
