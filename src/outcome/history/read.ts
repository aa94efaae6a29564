/** Reads the outcome of a run from its history. Nothing else says what a run did to guests, nodes, quorum, stores and addresses. */
import {memoizePair} from '../../core/memoize.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {hasUnseenPause} from '../../engines/readings/ceph/blind-spots.ts';
import {downtimeOf} from './spans/away.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listBlindSpots} from '../blind-spots.ts';
import {about, shareAlike} from '../disruptions.ts';
import {withFirstCauses} from '../first-causes.ts';
import type {Outcome, BlindSpot, Disruption} from '../outcome.types.ts';
import {readNodes, readQuorum} from './cluster.ts';
import {readGuests, readGuestsTwice} from './guests.ts';
import {readMemory} from './memory.ts';
import {followPaths} from './paths.ts';
import {type Reading, countedFrom, wholeRun} from './reading.ts';
import {readAddresses, readStores, readDivergence} from './services.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

/**
 * Times count from the beginning of `within`, which lasts from the first fault to the end of the steps unless it is given. What is still
 * disrupted at its end lasts until somebody acts.
 */
export const readOutcome = (
	network: Network,
	run: ScenarioRun,
	within = faultsSpanOf(network, run),
): Outcome => readBoth({network, run, within}).outcome;

/** The same disruptions with their exact times on the run's clock, where steps and expectations are. By default it reads the whole run. */
export const readDisruptions = (
	network: Network,
	run: ScenarioRun,
	within?: Span,
): readonly Disruption[] =>
	readBoth(within === undefined ? wholeRun(network, run) : {network, run, within}).onClock;

export function faultsSpanOf(network: Network, run: ScenarioRun): Span {
	const {faults, repairMs} = runTimeline(network, run);
	return {fromMs: faults[0]?.fromMs ?? repairMs, toMs: repairMs};
}

type Read = {readonly outcome: Outcome; readonly onClock: readonly Disruption[]};

const cached = memoizePair<Network, ScenarioRun, Map<string, Read>>(() => new Map());

function readBoth(reading: Reading): Read {
	const {network, run, within} = reading;
	return getOrCreate(cached(network, run), `${within.fromMs} ${within.toMs}`, () => {
		const onClock = withFirstCauses(network, shareAlike(listDisruptions(reading)));
		const disruptions = shareAlike(onClock.map(entry => countedFrom(within.fromMs, entry)));
		return {onClock, outcome: {disruptions, unseen: listUnseen(reading, disruptions)}};
	});
}

function listDisruptions(reading: Reading): readonly Disruption[] {
	const paths = followPaths(reading);
	const nodes = readNodes(reading);
	return [
		...nodes,
		...readQuorum(reading),
		...readStores(reading),
		...readDivergence(reading),
		...readAddresses(reading, paths.removals),
		...readGuestsTwice(reading),
		...readGuests(reading, {nodes, cutOffsOf: paths.cutOffsOf}),
		...readMemory(reading),
	];
}

function listUnseen(
	{network, run, within}: Reading,
	disruptions: readonly Disruption[],
): readonly BlindSpot[] {
	const watched = new Set(downtimeOf(network, run).guests.map(({name}) => name));
	const ids = network.workload.services.flatMap(({name}) => (watched.has(name) ? [] : name));
	return [
		...(ids.length === 0 ? [] : [{about: 'guests', why: 'not-run', ids} as const]),
		...listBlindSpots(
			network,
			disruptions,
			hasUnseenPause(network, run, within) && about(disruptions, 'storage').length > 0,
		),
	];
}
