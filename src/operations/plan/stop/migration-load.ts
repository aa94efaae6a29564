/** Warns if the migrations that empty a node would fill the queues of all remaining corosync links. */
import {formatDurationMs} from '../../../core/units.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {listTrafficLoads, loadTitle} from '../../../model/workload/traffic/loads.ts';
import {fullestTitle, worstRoundTrip} from '../../../model/workload/traffic/round-trips.ts';
import {removalOf} from '../parts.ts';
import type {StopAssessment} from './assess.ts';

/**
 * Describes the delay on the best remaining link, or returns `null` if some link stays within the design's limit. For
 * a link that exceeds the limit even when idle, only the added delay counts.
 */
export function migrationDelay({start, moves}: StopAssessment): string | null {
	const {design, down, surviving} = start;
	const limits = design.requirements.lines.filter(({metric}) => metric === 'rtt');
	const nodes = new Set(
		[...moves.keys()].filter(({kind}) => kind === 'vm').map(({server}) => server),
	);
	if (nodes.size === 0 || limits.length === 0) {
		return null;
	}
	const limitMs = Math.min(...limits.map(({value}) => value));
	const removal = removalOf(design, down);
	const rings = (design.cluster?.rings ?? []).filter(({addresses}) => {
		const [from, ...others] = addresses.filter(
			({device}) => surviving.quorate?.has(device) === true,
		);
		return from !== undefined && others.every(to => ringPath(design, {from, to}, removal) !== null);
	});
	const loads = listTrafficLoads(design).filter(
		({kind, node}) => kind === 'migration' && node !== null && nodes.has(node),
	);
	const trips = rings.map(ring => worstRoundTrip(design, {ring, loads, failure: null}));
	const slow = trips
		.filter(trip => trip !== null)
		.filter(({rttMs, idleMs}) => (idleMs < limitMs ? rttMs : rttMs - idleMs) > limitMs);
	const [best] = slow.toSorted((a, b) => a.rttMs - b.rttMs);
	return best === undefined || slow.length < rings.length
		? null
		: `${loadTitle(best.load)} fills ${fullestTitle(best)} and delays ` +
				`corosync’s round trips to ${formatDurationMs(best.rttMs)}, with no other link to spare`;
}
