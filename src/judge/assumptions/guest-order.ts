/** Whether the guests still fit after a failure if the HA manager recovers them in another order than assumed. */
import type {DeviceId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {joined, listed} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf, movedGuests} from '../../model/network/queries/moved-guests.ts';
import {formatGiB, serverMemory} from '../../model/workload/capacity.ts';
import {haGuests} from '../../model/workload/ha-rules.ts';
import {isNumbered, overflowsInAnyOrder} from '../../model/workload/other-orders.ts';
import {fatesWithout, lacksMemory} from '../../model/workload/placement.ts';
import {isStatic, unstatedSizes, withStaticScheduler} from '../../model/workload/scheduler.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {judgedLosses} from '../../model/workload/judged-losses.ts';

const GIB = 2 ** 30;

/** Says what stands in for a size that the static scheduler needs. The assumed order is only listed where another one changes an answer. */
export function describeUnstatedSizes(network: Network): string | null {
	const unstated = isStatic(network) ? unstatedSizes(network) : null;
	return unstated !== null && movedGuests(network).length > 0
		? `HA guests are placed by their ${unstated.key === 'memory' ? 'number' : 'memory'} alone, ` +
				`because the static scheduler lacks \`${unstated.key}\` for ${listed(nameRanges(unstated.names))}.`
		: null;
}

export function findGuestOrderThreshold(network: Network): AssumptionThreshold | null {
	const overflows = judgedLosses(network)
		.flatMap(lost => {
			const found = overflowsInAnyOrder(network, lost);
			// What overflows in the assumed order is part of that failure's cost.
			return found.length === 0 || lacksMemory(fatesWithout(network, lost))
				? []
				: found.map(overflow => ({...overflow, lost}));
		})
		.sort((a, b) => b.lackingBytes - a.lackingBytes);
	const [worst] = overflows;
	if (worst === undefined) {
		return null;
	}
	const neededBytes = maxOf(
		overflows.map(
			({node, lackingBytes}) => (serverMemory(network).get(node)?.totalBytes ?? 0) + lackingBytes,
		),
	);
	const short = [...serverMemory(network).keys()].filter(id =>
		overflows.some(({node}) => node === id),
	);
	return {
		check: 'guests-fit-in-memory',
		isDemanded: false,
		isAfterFailure: true,
		changesAt: neededBytes,
		text:
			`If the HA manager restarts the guests of ${nameLoss(network, worst.lost)} ${isStatic(network) ? 'on other nodes than forecast' : 'in another order'}, ` +
			`${worst.node} may lack ${formatGiB(worst.lackingBytes)} of memory. ` +
			`That risk ends with ${Math.ceil(neededBytes / GIB)} GiB on ${joined(nameRanges(short))}.`,
		question: questionOf(network),
	};
}

/** A site is called by its name. Of the devices that share any other risk, only those with guests are named. */
function nameLoss({failureDomains, workload}: Network, lost: readonly DeviceId[]): string {
	const site = failureDomains.find(({kind, devices}) => kind === 'site' && devices === lost);
	const homes = lost.filter(id => workload.services.some(({server}) => server === id));
	return site !== undefined && homes.length > 1 ? site.title : joined(nameRanges(homes));
}

function questionOf(network: Network): string {
	const unstated = isStatic(network) ? unstatedSizes(network) : null;
	if (unstated !== null) {
		return `Write \`${unstated.key}\` for ${listed(nameRanges(unstated.names))}. The static scheduler goes by it.`;
	}
	if (fitsWithStaticScheduler(network)) {
		return 'Let HA place guests by their size: write `haScheduler: static` under `stack` (`crs: ha=static` in datacenter.cfg). That is free.';
	}
	return haManagerOf(network) === 'pacemaker' || haGuests(network).every(isNumbered)
		? 'Add that memory, or rank the nodes in each guest’s `group`.'
		: 'Write each HA guest’s `vmid`. Number new guests in the design’s order, as the forecast does.';
}

function fitsWithStaticScheduler(network: Network): boolean {
	const changed = withStaticScheduler(network);
	return (
		changed !== null &&
		judgedLosses(changed).every(
			lost =>
				overflowsInAnyOrder(changed, lost).length === 0 &&
				!lacksMemory(fatesWithout(changed, lost)),
		)
	);
}
