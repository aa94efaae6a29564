/** Picks the results of probes, such as pings, out of the histories of runs. */
import type {ProbeResult} from '../../engines/interface/probe.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';

type Kind = ProbeResult['kind'];

export type ProbeReading<K extends Kind> = {
	readonly run: ScenarioRun;
	readonly result: Extract<ProbeResult, {kind: K}>;
};

/** Lists the results of one kind of probe that were recorded while no fault was active. */
export function listFaultFreeProbes<K extends Kind>(
	runs: readonly ScenarioRun[],
	kind: K,
): readonly ProbeReading<K>[] {
	return runs.flatMap(run => {
		const active = new Set<string>();
		const events = run.events.filter(event => event.kind === 'fault' || event.kind === 'probe');
		return events.flatMap(event => {
			if (event.kind === 'fault') {
				if (event.action === 'start') {
					active.add(event.id);
				} else {
					active.delete(event.id);
				}
			}
			return event.kind === 'probe' && event.result.kind === kind && active.size === 0
				? [{run, result: event.result as Extract<ProbeResult, {kind: K}>}]
				: [];
		});
	});
}

/** The same for the probes on corosync's links. */
export const listLinkProbes = <K extends Kind>(
	runs: readonly ScenarioRun[],
	kind: K,
): readonly ProbeReading<K>[] =>
	listFaultFreeProbes(runs, kind).filter(
		({result}) => 'path' in result && result.path.startsWith('ring:'),
	);
