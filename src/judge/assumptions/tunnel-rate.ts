/** Whether the answers hold if a tunnel's software carries less, or queues more, than is typical of its kind. */
import {formatCommand} from '../../core/design-commands.ts';
import {maxOf, minOf} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import {formatRateBps} from '../../core/quantity-text.ts';
import {joined, oneOrMany} from '../../core/text.ts';
import type {Network, Overlay} from '../../model/network/network.types.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {isTunnel, lanesOf} from '../../model/workload/traffic/channels.ts';
import {flowsOf} from '../../model/workload/traffic/flows.ts';
import {requirementsFor} from '../checks/_requirements.ts';
import {jobsFinishInTime} from '../checks/storage/jobs-finish-in-time.ts';
import {storageRate} from '../checks/storage/storage-rate.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {findLostClaims, checkPassesClaim, loadedRoundTripClaim} from './cables.ts';

/** The low end through a vendor's relay. It is an estimate, as no throughput of one is published. */
const RELAYED_BPS_MIN = 10e6;

/** The rates at which the answers are tried, in ascending order. */
const RATES_BPS = [
	20, 50, 100, 250, 300, 400, 500, 750, 1000, 1500, 2000, 2500, 3000, 4000, 5000, 7500, 10_000,
].map(megabits => megabits * 1e6);

export function tunnelRatesText(network: Network): string | null {
	const rates = loadedTunnels(network)
		.filter(({id}) => network.guesses['tunnel-rate'].includes(id))
		.map(({id, rateBps}) => `${formatRateBps(rateBps)} through ${id}`);
	return rates.length === 0 ? null : `A server’s tunnel software handles ${joined(rates)}.`;
}

/** Returns the network with its loaded tunnels at the slow end of their ranges, or the network itself if it has none. */
export const withSlowestTunnels = memoize((network: Network): Network =>
	loadedTunnels(network).length === 0 ? network : withTunnelsAt(network, 0),
);

/** Gives each loaded tunnel its largest queue, and the rate nearest to `bps` that is plausible and no better than typical. */
function withTunnelsAt(network: Network, bps: number): Network {
	const slowed = (overlay: Overlay): Overlay => ({
		...overlay,
		rateBps: Math.min(overlay.rateBps, Math.max(bps, lowestBpsOf(network, overlay))),
		queue: {...overlay.queue, bytes: overlay.queue.bytesMax},
	});
	const tunnels = loadedTunnels(network);
	return {
		...network,
		overlays: network.overlays.map(overlay =>
			tunnels.includes(overlay) ? slowed(overlay) : overlay,
		),
	};
}

export function findTunnelRateThreshold(network: Network): AssumptionThreshold | null {
	const tunnels = loadedTunnels(network);
	if (tunnels.length === 0) {
		return null;
	}
	const [claim] = findLostClaims(network, withSlowestTunnels(network), [
		...requirementsFor(network, 'rtt').map(loadedRoundTripClaim),
		checkPassesClaim(jobsFinishInTime, 'Backups and replications finish in time'),
		checkPassesClaim(storageRate, 'Storage rebuilds a disk in time'),
	]);
	if (claim === undefined) {
		return null;
	}
	const lowestBps = minOf(tunnels.map(tunnel => lowestBpsOf(network, tunnel)));
	const typicalBps = maxOf(tunnels.map(({rateBps}) => rateBps));
	const changesAt = [
		...RATES_BPS.filter(bps => bps > lowestBps && bps < typicalBps),
		typicalBps,
	].find(bps => claim.holds(withTunnelsAt(network, bps)));
	const {check, isDemanded, words} = claim;
	if (changesAt === undefined) {
		return {
			check,
			isDemanded,
			changesAt: typicalBps,
			...(!isDemanded && {isNote: true}),
			text: `${words} only if ${tunnelsText(tunnels)} ${oneOrMany(tunnels, 'queues', 'queue')} no more than is typical.`,
			question: `Measure them with \`${formatCommand('audit', network)} --measure --load\`, or take the bulk traffic off the tunnel.`,
		};
	}
	const slower = tunnels.filter(tunnel => lowestBpsOf(network, tunnel) < changesAt);
	return {
		check,
		isDemanded,
		changesAt,
		text: `${words} only if ${tunnelsText(slower)} can carry ${formatRateBps(changesAt)} on each server.`,
		question:
			'Run iperf3 through the tunnel and write the result as the overlay’s `rate`, or take the bulk traffic off the tunnel.',
	};
}

const tunnelsText = (tunnels: readonly Overlay[]): string =>
	`${oneOrMany(tunnels, 'tunnel', 'the tunnels')} ${joined(tunnels.map(({id}) => id))}`;

function lowestBpsOf({guesses}: Network, overlay: Overlay): number {
	if (!guesses['tunnel-rate'].includes(overlay.id)) {
		return overlay.rateBps;
	}
	return overlay.relayDelayMs > 0 ? RELAYED_BPS_MIN : overlay.rateBpsMin;
}

/** The overlays that bulk traffic crosses, and whose throughput or queue is a guess. */
const loadedTunnels = memoize((network: Network): readonly Overlay[] => {
	const guessed = network.overlays.filter(
		({id, queue}) => network.guesses['tunnel-rate'].includes(id) || queue.bytes < queue.bytesMax,
	);
	if (guessed.length === 0) {
		return [];
	}
	const [lane] = lanesOf(network, NOTHING_REMOVED);
	const crossed = flowsOf(network).flatMap(flow => lane?.(flow)?.channels.filter(isTunnel) ?? []);
	return guessed.filter(({id}) => crossed.some(({overlay}) => overlay === id));
});
