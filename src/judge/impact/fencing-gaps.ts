/** Forecasts which single failures keep Pacemaker from fencing a node. The guests of a lost node restart only once it has been fenced. */
import {removalOfDamage} from '../../outcome/forecast/damage.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fencersOf} from '../../model/network/queries/fencing.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {hasQuorateFencer, isBmcDead} from '../../outcome/forecast/fenced.ts';
import {forecastTable} from '../../outcome/forecast/forecast.ts';

/** Each list holds the titles of failures. */
type FencingGaps = {
	/** Failures that stop or cut off a node which no node with quorum can then fence. */
	readonly unfenceable: readonly string[];
	/** Those of them in which the node's BMC loses power too, such as a power feed that supplies both. */
	readonly unpowered: readonly string[];
	/** Failures that every node survives, but that leave some node without a way to be fenced, such as the loss of the BMCs' switch. */
	readonly latent: readonly string[];
};

/** Returns `null` if fencing needs no device on the network, or if there is no forecast. */
export function findFencingGaps(network: Network): FencingGaps | null {
	const {cluster} = network;
	const usesFenceDevices = cluster?.fencing?.devices.some(({at}) => at.length > 0) === true;
	if (cluster === null || !usesFenceDevices) {
		return null;
	}
	const forecasts = forecastTable(network);
	if (forecasts === null) {
		return null;
	}
	const unfenceable: string[] = [];
	const unpowered: string[] = [];
	const latent: string[] = [];
	forecasts.forEach(({failure, surviving}) => {
		const removal = removalOfDamage([failure.damage]);
		const {quorate} = surviving;
		// A failure that costs quorum everywhere is a matter for the checks on votes.
		if (quorate === null || quorate.size === 0) {
			return;
		}
		const members = memberIds({cluster});
		const lost = members.filter(member => !quorate.has(member));
		const after = {surviving, removal, unpowered: failure.unpowered};
		if (lost.some(member => isBmcDead(network, member, after))) {
			unpowered.push(failure.title);
			unfenceable.push(failure.title);
		} else if (lost.some(member => !hasQuorateFencer(network, member, after))) {
			unfenceable.push(failure.title);
		} else if (
			lost.length === 0 &&
			members.some(member => fencersOf(network, member, removal).length === 0)
		) {
			latent.push(failure.title);
		}
	});
	return {unfenceable, unpowered, latent};
}
