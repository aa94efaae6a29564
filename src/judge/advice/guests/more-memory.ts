import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {oneOrMany} from '../../../core/text.ts';
import {parseMemoryBytes} from '../../../core/units.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {formatGiB, memoryLoads, serverMemory} from '../../../model/workload/capacity.ts';
import type {AnyRepair, RepairKind} from '../_change.ts';
import {eachOf, followedBy} from '../_repair.ts';
import {rearrange} from './_arrangement.ts';
import {type Loads, memoryAfterFailures} from './_loads.ts';
import {installedGiB, orderableGiB} from './_modules.ts';
import {type Arrangement, listArrangements} from './_room.ts';
import {setKeys} from '../_sections.ts';

const GIB = 2 ** 30;

/**
 * Buys the least memory with which free changes make the guests fit. The other offer changes nothing else, and gives each node enough for its own
 * guests and for those that a failover may bring to it.
 */
export const moreMemory: RepairKind = ({network}, {losses}) => {
	const atRest = memoryLoads(network, ({server}) => server);
	const whole = buyMemory(network, [atRest, ...memoryAfterFailures(network, losses)]);
	const least = listArrangements(network, losses).find(({sizes}) => sizes.size > 0);
	return [whole, least && buyLeast(network, least)].filter(repair => repair !== undefined);
};

function buyLeast(network: Network, arrangement: Arrangement): AnyRepair {
	const raise = raiseMemory(
		[...arrangement.sizes]
			.sort(([a], [b]) => a.localeCompare(b, 'en', {numeric: true}))
			.map(([server, bytes]) => ({server, sizeGiB: bytes / GIB, needGiB: bytes / GIB})),
	);
	const free = rearrange(network, arrangement);
	return {...followedBy(raise, free), id: `${raise.id}:least`, weakens: free.weakens};
}

/** Returns `undefined` if no node is short of memory in these situations. */
function buyMemory(network: Network, situations: readonly Loads[]): AnyRepair | undefined {
	const memory = serverMemory(network);
	const overloads = situations
		.flatMap(loads => [...loads])
		.filter(([, {freeBytes}]) => freeBytes < 0);
	const short = [...memory].flatMap(([server, {totalBytes, guestBytes}]) => {
		// The node that the HA manager picks depends on what else runs, so one of the same size may get the same guests.
		const needs = overloads.flatMap(([other, {bytes, arrived}]) =>
			other === server ||
			(memory.get(other)?.totalBytes === totalBytes &&
				arrived.some(guest => canMoveTo(guest, server)))
				? bytes
				: [],
		);
		const needGiB = Math.ceil(Math.max(0, ...needs) / GIB);
		const guestCount = network.workload.services.filter(guest => guest.server === server).length;
		const sizeGiB = orderableGiB(Math.max(needGiB, installedGiB(totalBytes) + 1));
		// Between such nodes only the name decides, until one gets another guest. So all of them grow, or none.
		const likeness = String([totalBytes, guestBytes, guestCount]);
		return needGiB === 0 ? [] : {server, likeness, needGiB, sizeGiB};
	});
	return short.length === 0 ? undefined : raiseMemory(short);
}

type Shortage = {
	readonly server: DeviceId;
	readonly likeness?: string;
	readonly needGiB: number;
	readonly sizeGiB: number;
};

const canMoveTo = ({server, group, replication}: Guest, host: DeviceId): boolean =>
	host !== server && group.includes(host) && (replication?.devices.includes(host) ?? true);

function raiseMemory(short: readonly Shortage[]): AnyRepair {
	const alike = [...groupBy(short, ({likeness}) => likeness).values()];
	return {
		id: `more-memory:${Math.max(...short.map(({sizeGiB}) => sizeGiB))}GiB`,
		title: (_, before) => describeRaise(short, before),
		listLeaner: () =>
			(alike.length > 1 ? alike : []).map(spared => ({
				...raiseMemory(difference(short, spared)),
				mustDoAsWell: true,
			})),
		change: draft =>
			short.forEach(({server, sizeGiB}) =>
				setKeys(draft.servers[server]?.resources, {memory: `${sizeGiB}GiB`}),
			),
	};
}

/** The present sizes are read from the design, since an earlier step may have changed them. */
function describeRaise(short: readonly Shortage[], {servers}: DesignSpec): string {
	const presentGiB = ({server}: Shortage): number =>
		installedGiB(parseMemoryBytes(servers[server]?.resources?.memory ?? '') ?? 0);
	const sentences = [...groupBy(short, ({sizeGiB}) => sizeGiB)].map(([sizeGiB, same]) => {
		const [oldGiB = 0, ...otherSizes] = uniq(same.map(presentGiB));
		const from = otherSizes.length === 0 ? `from ${formatGiB(oldGiB * GIB)} ` : '';
		const needGiB = Math.max(...same.map(other => other.needGiB));
		const need =
			sizeGiB > needGiB ? `; ${oneOrMany(same, 'it', 'a node')} needs ${needGiB} GiB` : '';
		return `Raise the memory ${from}to ${sizeGiB} GiB on ${eachOf(same.map(({server}) => server))}${need}.`;
	});
	return sentences.join(' ');
}
