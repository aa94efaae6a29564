/** The round trips that a live lab measured, picked out of the histories. */
import {listFaultFreeProbes} from '../judge/checks/_probes.ts';
import {groupBy} from '../core/group-by.ts';
import {areSkewed} from '../engines/interface/busyness.ts';
import type {Network} from '../model/network/network.types.ts';
import type {ProbePath, RttPair} from '../engines/interface/probe.types.ts';
import type {ScenarioRun} from '../engines/interface/run.types.ts';

type ProbeRow = {
	readonly path: ProbePath;
	readonly pair: RttPair;
	/** The number of pairs, of which this row shows the slowest. */
	readonly pairCount: number;
};

/** A path with more pairs than this shows only its slowest pair. */
const PAIRS_MAX = 3;

/** The lab's round trips while no fault was in force, by path. Those that a busy host has skewed are left out. */
export function listProbeRows(network: Network, runs: readonly ScenarioRun[]): readonly ProbeRow[] {
	const trusted = listFaultFreeProbes(runs, 'rtt').filter(
		({run, result}) => run.evidence === 'measured' && !areSkewed(network, run, result.pairs),
	);
	const byPath = groupBy(trusted, ({result}) => result.path);
	return [...byPath].flatMap(([path, answers]) => {
		const measured = answers.flatMap(({result}) => result.pairs);
		const pairs = [...groupBy(measured, ({from, to}) => `${from} ${to}`).values()].map(slowest);
		const [first, ...others] = pairs;
		return first !== undefined && pairs.length > PAIRS_MAX
			? {path, pair: slowest([first, ...others]), pairCount: pairs.length}
			: pairs.map(pair => ({path, pair, pairCount: 1}));
	});
}

/** Returns the slowest pair of nodes. A pair that did not answer counts as the slowest. */
function slowest(pairs: readonly [RttPair, ...RttPair[]]): RttPair {
	return pairs.reduce((worst, pair) =>
		(pair.p99Ms ?? Infinity) > (worst.p99Ms ?? Infinity) ? pair : worst,
	);
}

/** Names a probe's path: `corosync link 0`, `beneath the tunnels` or `between the servers`. */
export function pathWords(path: ProbePath): string {
	if (path === 'servers') {
		return 'between the servers';
	}
	return path === 'underlay'
		? 'beneath the tunnels'
		: `corosync link ${path.slice('ring:'.length)}`;
}

/** Names a row's pair of nodes, such as `worst of 120: node1 – node2`. */
export function pairWords({pair, pairCount}: ProbeRow): string {
	return `${pairCount === 1 ? '' : `worst of ${pairCount}: `}${pair.from} – ${pair.to}`;
}
