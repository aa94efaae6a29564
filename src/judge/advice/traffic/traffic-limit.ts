import {uniq} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {intersects} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {proxmoxVersion} from '../../../model/network/queries/release.ts';
import {
	fittingLimits,
	type Limit,
	LIMITABLE,
} from '../../../model/workload/traffic/fitting-limits.ts';
import {LIMIT_FIELDS, formatRateLimit} from '../../../model/workload/traffic/limit-text.ts';
import {applySetting} from '../../../model/edit/spec.ts';
import type {RepairKind} from '../_change.ts';
import {crossesSlowMedium} from '../../checks/latency/_slow-medium.ts';
import {kindsIn, loadedTrip} from './_loaded-link.ts';
import {COST_TIERS} from '../_purchase.ts';

/**
 * Limits the bandwidth of bulk traffic. That lets a queue drain between bursts, but makes no burst smaller than the queue. Limits add up, so
 * each kind of traffic gets a share.
 */
export const trafficLimit: RepairKind = ({network}) => {
	const causes = kindsIn(loadedTrip(network));
	if (!intersects(LIMITABLE, causes) || crossesSlowMedium(network)) {
		return [];
	}
	const limits = fittingLimits(network);
	return limits.length === 0
		? []
		: [
				{
					id: 'traffic-limit',
					title: titleOf(network, limits),
					weakens: 'That traffic then takes longer.',
					...(limits.some(({kind}) => kind === 'guests') && {costTierMin: COST_TIERS.lastResort}),
					change: draft => {
						for (const {kind, megabits} of limits) {
							applySetting(draft, {path: ['traffic', kind, 'limit'], value: `${megabits}Mbit`});
						}
					},
				},
			];
};

/** Gives the limits in Mbit/s, as the design has them. On Proxmox VE (the version is 0 elsewhere), it also gives them in the bytes that its fields take. */
function titleOf(network: Network, limits: readonly Limit[]): string {
	if (proxmoxVersion(network) === 0) {
		return `Limit ${joined(limits.map(({kind, megabits}) => `${LIMIT_FIELDS[kind].what} to ${megabits} Mbit/s`))}.`;
	}
	const fields = limits.map(({kind, megabits}) => {
		const {what, place} = LIMIT_FIELDS[kind];
		return `${what} to ${formatRateLimit(kind, megabits * 1e6)} (${place})`;
	});
	const rates = limits.map(({megabits}) => String(megabits));
	return `Limit ${joined(fields)}. That is about ${joined(uniq(rates).length === 1 ? uniq(rates) : rates)} Mbit/s.`;
}
