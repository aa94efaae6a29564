/**
 * The resets and the split brains of a whole run, on its own clock. They may come only after the repair, where a row's outcome ends, and no
 * repair undoes them. A proof asks this of every run, so only these states are read.
 */
import type {Disruption} from '../outcome.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {followPaths} from './paths.ts';
import {idsOf, inState} from '../disruptions.ts';
import {isSplitBrain} from '../severity.ts';
import {memoizePair} from '../../core/memoize.ts';
import {readAddresses, readDivergence} from './services.ts';
import {readGuestsTwice} from './guests.ts';
import {readNodes, readSplits} from './cluster.ts';
import {wholeRun} from './reading.ts';

/** When each node was off, frozen, without quorum or reset. */
export const readNodesInRun = memoizePair((network: Network, run: ScenarioRun) =>
	readNodes(wholeRun(network, run)),
);

/** The earliest comes first. */
export const readResets = (network: Network, run: ScenarioRun): readonly Disruption[] =>
	inState(readNodesInRun(network, run), 'reset').toSorted((a, b) => a.fromMs - b.fromMs);

export const readSplitBrains = memoizePair((network: Network, run: ScenarioRun) => {
	const reading = wholeRun(network, run);
	const hasAddresses = network.workload.addresses.length > 0;
	return [
		...readSplits(reading),
		...readGuestsTwice(reading),
		...readDivergence(reading),
		...(hasAddresses ? readAddresses(reading, followPaths(reading).removals) : []),
	].filter(isSplitBrain);
});

/** The times in which two partitions had quorum for so long that an HA manager acts on it. */
export const readLastingSplits = (network: Network, run: ScenarioRun): readonly Disruption[] =>
	readSplitBrains(network, run).filter(
		({state, cause}) => state === 'split-brain' && cause.kind !== 'overlap',
	);

export const listDivergedStores = (network: Network, run: ScenarioRun): readonly string[] =>
	idsOf(inState(readSplitBrains(network, run), 'diverged'));
