/** Picks from a run's logs what its containers wrote last before they crashed, or while they stayed unhealthy. */
import {groupBy} from '../../core/group-by.ts';
import type {KeptLogs} from '../../engines/interface/records.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {checksAfterRepair} from '../../engines/outcome/containers/container-health.ts';
import {crashesIn, lifeEventsIn, nameOf} from '../../engines/outcome/containers/container-life.ts';

const SHOWN_MAX = {containers: 3, lines: 10, characters: 300};

/** Of several crashes, the first one counts: the later ones often follow from it. */
export function lastLinesOf(run: ScenarioRun): NonNullable<KeptLogs['lastLines']> {
	const troubles = [...crashesIn(run), ...checksAfterRepair(run).filter(check => !check.isHealthy)];
	return [...groupBy(troubles, nameOf)]
		.flatMap(([container, [trouble]]) => {
			// A line can arrive after the news of the exit, so all up to the next start belong to it.
			const next = lifeEventsIn(run).find(
				event => nameOf(event) === container && event.atMs > trouble.atMs,
			);
			const {log = []} = run.records?.find(({device}) => device === trouble.node) ?? {};
			const lines = log
				.filter(
					({program, atMs}) => program === trouble.container && atMs < (next?.atMs ?? Infinity),
				)
				.slice(-SHOWN_MAX.lines)
				.map(({text}) => text.trimEnd().slice(0, SHOWN_MAX.characters));
			return lines.length === 0 ? [] : {container, lines};
		})
		.slice(0, SHOWN_MAX.containers);
}
