/** Asks for the speed of cables where a finding rests on it. Only ethtool shows it, and the design's default is a guess. */
import {formatRateBps} from '../../../core/quantity-text.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import {listLongestJobs} from '../../../model/workload/traffic/jobs.ts';
import {healthyRoundTrips, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {ask} from '../notes.ts';
import type {Valid} from '../valid.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

export function askAboutSpeeds({spec, network}: Valid, notes: Notes): void {
	const lines = {...spec.cables, ...spec.uplinks};
	const isGuessed = (cable: string | null): boolean =>
		cable !== null && lines[cable]?.rate === undefined;
	const full = linksInUse(network).flatMap(
		ring => healthyRoundTrips(network).get(ring)?.queues ?? [],
	);
	const guessed = full.find(({cable}) => isGuessed(cable));
	// One cable that is known to be too slow makes the finding a fact.
	const checks = slowCables(network).flatMap(([check, cables]) =>
		cables.length > 0 && cables.every(isGuessed) ? check : [],
	);
	if (guessed === undefined && checks.length === 0) return;
	const question =
		guessed === undefined || checks.length > 0
			? 'How fast are the cables? No file gives the speed of some, and the assumed one is too slow for storage or its jobs.'
			: `How fast are corosync’s cables, such as ${guessed.cable ?? ''}? Bulk traffic shares them, and ${formatRateBps(guessed.rateBps ?? 0)} is assumed.`;
	ask(notes, `${question} Add the output of \`ethtool NIC\`, or write \`rate\`.`, {
		weight: 30,
		path: [spec.cables === undefined ? 'uplinks' : 'cables'],
		worstCase: true,
		checks: guessed === undefined ? checks : ['ring-under-load', ...checks],
	});
}

/** The cables that are too slow for storage, and those that make a job late. `null` stands for a tunnel, or for a job's own limit. */
const slowCables = (
	network: Network,
): readonly (readonly [CheckId, readonly (string | null)[]])[] => [
	[
		'storage-rate',
		storagePaths(network).flatMap(({store, path}) =>
			path.steps
				.flatMap(step => (step.kind === 'cable' ? step.cable : []))
				.filter(
					id =>
						(cableOf(network, id).impairment.aToB.rateBps ?? Infinity) <
						(store === 'ceph' ? 10e9 : 1e9),
				),
		),
	],
	[
		'jobs-finish-in-time',
		listLongestJobs(network).flatMap(({repeat}) =>
			repeat !== null &&
			repeat.durationMs > repeat.everyMs &&
			(repeat.idle?.durationMs ?? 0) < repeat.everyMs
				? [repeat.bottleneck?.cable ?? null]
				: [],
		),
	],
];
