import {formatRateBps} from '../../../core/quantity-text.ts';
import {capital} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {distinctStorageDetours, storagePaths} from '../../../model/workload/storage-paths.ts';
import {overlaysOn, pathFigures} from '../../../model/network/queries/figures.ts';
import type {StoragePath} from '../../../model/network/queries/storage-paths.ts';
import type {Check, Cost} from '../check.types.ts';
import {noteAtHome} from '../_vendor-rules.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {costOf, pathName} from '../_costs.ts';
import {withEquivalentFailures} from '../_caveats.ts';
import {minBy} from 'es-toolkit/array';

const TEXT = {
	rate: ({title, from, to, rateBps, tunnel}: Slowest) =>
		`${capital(title)} has ${formatRateBps(rateBps)} ` +
		`${tunnel === undefined ? '' : `through tunnel ${tunnel.id} `}between ${from} and ${to}: ` +
		`rebuilding 1 TB over this path alone takes ${formatDurationMs((TERABYTE_BITS / rateBps) * 1000)}.`,
	cephRemedy: 'Give Ceph a 10 Gbit/s network.',
};

type Slowest = {
	readonly title: string;
	readonly from: string;
	readonly to: string;
	readonly rateBps: number;
	/** The tunnel whose software sets the rate, unless a cable does. */
	readonly tunnel: Overlay | undefined;
};

/** The lowest accepted rate, at which 1 TB takes three hours. */
const RATE_BPS_MIN = 1e9;

export const CEPH_RATE_BPS_MIN = 10e9;

const TERABYTE_BITS = 8e12;

export const storageRate: Check = {
	id: 'storage-rate',
	titles: {
		pass: 'The storage network is fast enough to rebuild a disk',
		fail: 'The storage network is too slow to rebuild a disk',
	},
	category: 'storage',
	source:
		'Ceph documentation, Hardware Recommendations: replicating 1 TB takes three hours over 1 Gbit/s, and a second failure meanwhile is a data loss. ' +
		'That page and pve-docs, pveceph, Network, ask for at least 10 Gbit/s for Ceph.',
	gate: false,
	costs: listCosts,
	judge({network}) {
		const slowest = slowestPath(network);
		if (slowest === null) {
			return notApplicable('No replicated storage crosses a cable of a known rate.');
		}
		const cephPaths = storagePaths(network).filter(({store}) => store === 'ceph');
		const ceph = slowestOf(network, cephPaths);
		if (slowest.rateBps < RATE_BPS_MIN) {
			const remedy = remedyFor(
				slowest,
				ceph === null ? 'Give storage a 10 Gbit/s network, or at least 1 Gbit/s.' : TEXT.cephRemedy,
			);
			return failed({reason: TEXT.rate(slowest), remedy}, valuesOf(slowest));
		}
		if (ceph === null || ceph.rateBps >= CEPH_RATE_BPS_MIN) {
			return passed(TEXT.rate(slowest), valuesOf(slowest));
		}
		return noteAtHome(
			network,
			failed(
				{
					reason: `${TEXT.rate(ceph)} Proxmox and Ceph ask for at least 10 Gbit/s.`,
					gist: `Ceph has only ${formatRateBps(ceph.rateBps)} between ${ceph.from} and ${ceph.to}, and should have 10.`,
					remedy: remedyFor(ceph, TEXT.cephRemedy),
					title: 'Ceph’s network is slower than 10 Gbit/s',
				},
				valuesOf(ceph),
			),
		);
	},
};

const valuesOf = ({rateBps, from, to}: Slowest) => ({rateBps, from, to});

const remedyFor = ({tunnel}: Slowest, onCables: string): string =>
	tunnel === undefined
		? onCables
		: `Take storage off tunnel ${tunnel.id}, onto a private network of 10 Gbit/s. Faster NICs do not speed up a tunnel’s software.`;

/** Returns the slowest storage path. If that is fast enough, a path that is too slow after a single failure is returned instead. */
function slowestPath(network: Network): Slowest | null {
	const healthy = slowestOf(network, storagePaths(network));
	if (healthy === null || healthy.rateBps < RATE_BPS_MIN) {
		return healthy;
	}
	const detours = distinctStorageDetours(network).map(({title, failure, ...way}) => ({
		...way,
		title: `After ${failure.title} fails, ${title}`,
	}));
	const afterFailure = slowestOf(network, detours);
	return afterFailure !== null && afterFailure.rateBps < RATE_BPS_MIN ? afterFailure : healthy;
}

function slowestOf(network: Network, ways: readonly StoragePath[]): Slowest | null {
	const paths = ways.flatMap(({title, from, to, path}) => {
		const {rateBps} = pathFigures(network, path);
		const tunnel = overlaysOn(network, path).find(overlay => overlay.rateBps === rateBps);
		return rateBps === null ? [] : [{title, from: from.device, to: to.device, rateBps, tunnel}];
	});
	return minBy(paths, ({rateBps}) => rateBps) ?? null;
}

function listCosts(network: Network): readonly Cost[] {
	const detours = distinctStorageDetours(network).flatMap(detour =>
		withEquivalentFailures(network, detour.failure.id).map(subject => ({way: detour, subject})),
	);
	const ways = [...storagePaths(network).map(way => ({way, subject: pathName(way)})), ...detours];
	// The amount is the time that a terabyte takes.
	return ways.flatMap(({way, subject}) => {
		const rateBps = pathFigures(network, way.path).rateBps ?? Infinity;
		return rateBps < (way.store === 'ceph' ? CEPH_RATE_BPS_MIN : RATE_BPS_MIN)
			? costOf(subject, 'estimate', (1000 * TERABYTE_BITS) / rateBps)
			: [];
	});
}
