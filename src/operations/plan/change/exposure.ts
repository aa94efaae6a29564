/** Forecasts which single failures would cost quorum at one step of a change. `stage` is the old design with all new hardware in place. */
import {difference} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {groupsOf} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {clusterIn, type ConfigFile} from '../../../engines/scenario/config/config-file.ts';
import {serverPart, combineParts, otherFailures} from '../parts.ts';
import {forecastAll} from '../state/start.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {tableFailuresOf} from '../../../outcome/catalogue/failures.ts';
import {failuresText} from '../../../outcome/words/failure-names.ts';
import {withGuests} from '../evacuation.ts';
import {quorateNodes} from '../surviving.ts';

export type Exposure = {
	readonly hasQuorum: boolean;
	/** The failures after which no node has quorum. */
	readonly fatal: readonly Failure[];
};

type State = {
	readonly file: ConfigFile;
	/** Listed nodes that do not vote. */
	readonly absent: readonly DeviceId[];
	readonly down: readonly Failure[];
};

export function forecastExposure(stage: Network, {file, absent, down}: State): Exposure {
	const cluster = clusterIn(file);
	// The forecast expects a link's number to be its index, so the links are renumbered. Guests do not affect quorum, and are left out.
	const rings = cluster.rings.map((ring, linkNumber) => ({...ring, linkNumber}));
	const network = {...withGuests(stage, []), cluster: {...cluster, rings}};
	const gone = [...down, ...absent.map(node => serverPart(stage, node))];
	const failures = otherFailures(stage, gone);
	const [now, ...after] = forecastAll(network, [
		combineParts(stage, gone),
		...failures.map(failure => combineParts(stage, [...gone, failure])),
	]).map(forecast => quorateNodes(forecast).length > 0);
	return {hasQuorum: now === true, fatal: failures.filter((_, index) => after[index] !== true)};
}

/** Names the failures that are fatal now and were not before, such as `server pve1 or pve2 or the switch sw1`. Returns `null` if there are none. */
export function describeNewlyFatal(stage: Network, now: Exposure, before: Exposure): string | null {
	const fresh = difference(now.fatal, before.fatal);
	// A node's cables and daemons add nothing to the node itself.
	const nodes = new Set(fresh.filter(({kind}) => kind === 'server').flatMap(({dead}) => [...dead]));
	const worthNaming = fresh.filter(
		({kind}) => nodes.size === 0 || !['cable', 'uplink', 'nic', 'daemon'].includes(kind),
	);
	const kinds = groupsOf(worthNaming, failureKind).map(sameKind =>
		failuresText(sameKind, tableFailuresOf(stage)),
	);
	return kinds.length === 0 ? null : joined(kinds, 'or');
}
