/** Both engines start a guest wherever the HA manager puts it. Whether it fits there is worked out from the design. */
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatGiB, serverMemory} from '../../../model/workload/capacity.ts';
import {guestHosts} from '../expectations/claims.ts';
import type {Situation} from '../situation.ts';

export type MemoryShortage = {
	/** The guests that moved to the node. */
	readonly guests: readonly string[];
	readonly text: string;
};

/** Returns a shortage for each node that took over more guests than its memory holds. */
export function memoryShortages(network: Network, situation: Situation): readonly MemoryShortage[] {
	const byHost = groupBy(
		network.workload.services,
		({name}) => guestHosts(network, name, situation)[0] ?? '',
	);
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
