/** Both engines start a guest wherever the HA manager puts it. Whether it fits there is worked out from the design. */
import type {Network} from '../../../model/network/network.types.ts';
import {formatGiB, memoryLoads} from '../../../model/workload/capacity.ts';
import {guestHosts} from '../claims.ts';
import type {RunSituation} from '../situation.ts';
import {restartedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {heldSpans} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import type {Span} from '../../interface/timeline.ts';
import {staysByHand} from './planned-outages.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoizePair} from '../../../core/memoize.ts';

export type MemoryShortage = {
	/** The guests that moved to the node. */
	readonly guests: readonly string[];
	readonly text: string;
};

/** Returns a shortage for each node that took over more guests than its memory holds. */
export function memoryShortages(
	network: Network,
	situation: RunSituation,
): readonly MemoryShortage[] {
	const loads = memoryLoads(network, ({name}) => guestHosts(network, name, situation)[0]);
	return [...loads].flatMap(([host, {freeBytes, arrived}]) =>
		arrived.length > 0 && freeBytes < 0
			? {guests: arrived.map(({name}) => name), text: shortageText(host, -freeBytes)}
			: [],
	);
}

export const shortageText = (node: string, lackingBytes: number): string =>
	`${node} lacks ${formatGiB(lackingBytes)} of memory for the guests that moved there`;

export type GuestStay = Span & {readonly host: DeviceId};

/** Where each guest ran, and when. */
export const listGuestStays = memoizePair(findStays);

function findStays(network: Network, run: ScenarioRun): ReadonlyMap<Guest, readonly GuestStay[]> {
	const restarted = new Set(restartedGuests(network));
	const byHand = staysByHand(network, run);
	const kind = network.cluster === null ? 'lease' : 'service';
	const staysFor = (guest: Guest): readonly GuestStay[] => {
		const all = restarted.has(guest)
			? heldSpans(run, kind, guest.name).map(({fromMs, toMs, nodes}) => ({
					fromMs,
					toMs,
					host: nodes[0] ?? null,
				}))
			: (byHand.get(guest.name) ?? [{fromMs: -Infinity, toMs: Infinity, host: guest.server}]);
		return all.flatMap(({fromMs, toMs, host}) => (host === null ? [] : {fromMs, toMs, host}));
	};
	return new Map(network.workload.services.map(guest => [guest, staysFor(guest)]));
}
