/** Reads the outcome of a run from its history. Nothing else says what a run did to guests, nodes, quorum, stores and addresses. */
import {memoizePair} from '../../core/memoize.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {hasUnseenPause} from '../../engines/readings/ceph/blind-spots.ts';
import {downtimeOf} from '../../engines/readings/harm/downtime.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listBlindSpots} from '../blind-spots.ts';
import {about, shareAlike} from '../disruptions.ts';
import {withFirstCauses} from '../first-causes.ts';
import type {Outcome} from '../outcome.types.ts';
import {readNodes, readQuorum} from './cluster.ts';
import {readGuests} from './guests.ts';
import {readMemory} from './memory.ts';
import {followPaths} from './paths.ts';
import type {Reading} from './reading.ts';
import {readAddresses, readStores} from './services.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

/**
 * Times count from the beginning of `within`, which lasts from the first fault to the end of the steps unless it is given. What is still
 * disrupted at its end lasts until somebody acts.
 */
export function readOutcome(
	network: Network,
	run: ScenarioRun,
	within = faultsSpanOf(network, run),
): Outcome {
	const known = cached(network, run);
	const key = `${within.fromMs} ${within.toMs}`;
	return getOrCreate(known, key, () => read({network, run, within}));
}

const cached = memoizePair<Network, ScenarioRun, Map<string, Outcome>>(() => new Map());

export function faultsSpanOf(network: Network, run: ScenarioRun): Span {
	const {faults, repairMs} = runTimeline(network, run);
	return {fromMs: faults[0]?.fromMs ?? repairMs, toMs: repairMs};
}

function read(reading: Reading): Outcome {
	const {network, run, within} = reading;
	const paths = followPaths(reading);
	const nodes = readNodes(reading);
	const disruptions = shareAlike([
		...nodes,
		...readQuorum(reading),
		...readStores(reading),
		...readAddresses(reading, paths.removals),
		...readGuests(reading, {nodes, cutOffsOf: paths.cutOffsOf}),
		...readMemory(reading),
	]);
	const watched = new Set(downtimeOf(network, run).guests.map(({name}) => name));
	const ids = network.workload.services.flatMap(({name}) => (watched.has(name) ? [] : name));
	return {
		disruptions: withFirstCauses(network, disruptions),
		unseen: [
			...(ids.length === 0 ? [] : [{about: 'guests', why: 'not-run', ids} as const]),
			...listBlindSpots(
				network,
				disruptions,
				hasUnseenPause(network, run, within) && about(disruptions, 'storage').length > 0,
			),
		],
	};
}
