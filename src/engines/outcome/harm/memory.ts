/** Both engines start a guest wherever the HA manager puts it. Whether it fits there is worked out from the design. */
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatGiB, serverMemory} from '../../../model/workload/capacity.ts';
import {guestHosts} from '../expectations/claims.ts';
import type {RunSituation} from '../situation.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {heldSpans} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import type {Span} from '../../interface/timeline.ts';
import {staysByHand} from './planned-outages.ts';

export type MemoryShortage = {
	/** The guests that moved to the node. */
	readonly guests: readonly string[];
	readonly text: string;
};

/** Returns a shortage for each node that took over more guests than its memory holds. */
export const memoryShortages = (
	network: Network,
	situation: RunSituation,
): readonly MemoryShortage[] =>
	shortagesWith(network, ({name}) => guestHosts(network, name, situation)[0]);

/** The same just before a time of a run, without a replay of all its events. */
export function memoryShortagesAt(
	network: Network,
	run: ScenarioRun,
	atMs: number,
): readonly MemoryShortage[] {
	const restarted = new Set(restartedGuests(network));
	const byHand = staysByHand(network, run);
	const hasBegun = ({fromMs}: Span): boolean => fromMs < atMs;
	return shortagesWith(network, guest => {
		if (restarted.has(guest)) {
			return heldSpans(run, network.cluster === null ? 'lease' : 'service', guest.name).findLast(
				hasBegun,
			)?.nodes[0];
		}
		const stay = byHand.get(guest.name)?.findLast(hasBegun);
		return stay === undefined ? guest.server : (stay.host ?? undefined);
	});
}

function shortagesWith(
	network: Network,
	hostOf: (guest: Guest) => string | undefined,
): readonly MemoryShortage[] {
	const byHost = groupBy(network.workload.services, guest => hostOf(guest) ?? '');
	return [...serverMemory(network)].flatMap(([host, {totalBytes, reservedBytes}]) => {
		const running = byHost.get(host) ?? [];
		const guests = running.filter(({server}) => server !== host).map(({name}) => name);
		const neededBytes = running.reduce((sum, {memoryBytes}) => sum + memoryBytes, reservedBytes);
		const lacking = formatGiB(neededBytes - totalBytes);
		return guests.length > 0 && neededBytes > totalBytes
			? {guests, text: `${host} lacks ${lacking} of memory for the guests that moved there`}
			: [];
	});
}
