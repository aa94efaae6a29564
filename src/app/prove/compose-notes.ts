/** Reads the scenarios' compose files before a lab starts, so that a mistake in one costs no minutes. */
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';

/**
 * Returns notes on the parts of the files that the lab ignores.
 * @throws RingproofError (65) for mistakes in the files
 */
export async function composeNotes(
	{containers}: Engine,
	plans: readonly PlannedRun[],
): Promise<readonly string[]> {
	const requests = new Map(
		plans.flatMap(({compose}) =>
			compose ? [[JSON.stringify([compose.file, ...compose.nodes]), compose] as const] : [],
		),
	);
	const notes = new Set<string>();
	for (const request of requests.values()) {
		(await containers?.check(request))?.forEach(note => notes.add(note));
	}
	return [...notes];
}
