import type {DeviceId} from '../../../core/ids.ts';
import {fatesAfter} from '../../impact/judging.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {serverMemory, formatGiB} from '../../../model/workload/capacity.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly, defineRepair} from '../_repair.ts';

const GIB = 2 ** 30;
const MODULE_GIB = 32;
const HEADROOM = 1.1;

/** Gives each node enough memory for its own guests and for those that a failover brings to it. */
export const moreMemory: RepairKind = {
	id: 'more-memory',
	propose({network}, {losses}) {
		const memory = serverMemory(network);
		const needs = [memoryBeforeFailure(network), ...memoryAfterFailures(network, losses)]
			.flatMap(loads => [...loads])
			.filter(([server, bytes]) => bytes > (memory.get(server)?.totalBytes ?? Infinity));
		const needGiB = Math.ceil(Math.max(0, ...needs.map(([, bytes]) => bytes / GIB)));
		const sizeGiB = orderableGiB(needGiB);
		const need = sizeGiB > needGiB ? `; a node needs ${needGiB} GiB` : '';
		const tooSmall = new Set(needs.map(([server]) => server));
		const sizes = new Set([...tooSmall].map(server => memory.get(server)?.totalBytes));
		// Nodes of the same size grow together, because the node that the HA manager picks for a guest depends on what else runs.
		const members = new Set(memberIds(network));
		const servers = [...memory].filter(
			([server, {totalBytes}]) =>
				totalBytes < sizeGiB * GIB &&
				(tooSmall.has(server) || (members.has(server) && sizes.has(totalBytes))),
		);
		const [oldBytes = 0, ...otherSizes] = sizes;
		const from = otherSizes.length === 0 ? `from ${formatGiB(oldBytes)} ` : '';
		return needs.length === 0
			? []
			: [
					defineRepair({
						id: `more-memory:${sizeGiB}GiB`,
						title:
							`Raise the memory ${from}to ${sizeGiB} GiB on ` +
							`${servers.length > 1 ? 'each of ' : ''}${formatNamesBriefly(servers.map(([server]) => server))}${need}.`,
						change: draft =>
							servers.forEach(([server]) =>
								Object.assign(draft.servers[server]?.resources ?? {}, {memory: `${sizeGiB}GiB`}),
							),
					}),
				];
	},
};

const memoryBeforeFailure = (network: Network): Map<DeviceId, number> =>
	new Map(
		[...serverMemory(network)].map(([server, {reservedBytes, guestBytes}]) => [
			server,
			reservedBytes + guestBytes,
		]),
	);

/**
 * Returns the memory that each node needs after each failure. The HA manager places a guest without regard to memory, while an admin picks the
 * emptiest node.
 */
function memoryAfterFailures(
	network: Network,
	losses: readonly CausedLoss[],
): readonly ReadonlyMap<DeviceId, number>[] {
	const devices = network.devices.map(device =>
		device.kind === 'server' ? {...device, resources: null} : device,
	);
	const unlimited = {...network, devices};
	const hosts = new Set([
		...network.workload.services.map(({server}) => server),
		...memberIds(network),
	]);
	return losses
		.flatMap(({after}) => after ?? [])
		.map(after => {
			const loads = memoryBeforeFailure(network);
			const loadOf = (server: DeviceId): number => loads.get(server) ?? 0;
			for (const [guest, {kind, target}] of fatesAfter(unlimited, after)) {
				if (target.kind === 'node') {
					const able = [...hosts].filter(
						host =>
							host !== guest.server &&
							after.surviving.powered.has(host) &&
							(guest.replication?.devices.includes(host) ?? true),
					);
					const [emptiest = target.node] = able.toSorted((a, b) => loadOf(a) - loadOf(b));
					const node = kind === 'failover' ? target.node : emptiest;
					loads.set(node, loadOf(node) + guest.memoryBytes);
				}
			}
			return loads;
		});
}

/** Rounds up to a usual size (2, 3, 4, 6, 8, 12, 16, 24, 32, 48 … GiB), or to a multiple of 32 GiB with 10 % to spare if that is less. */
function orderableGiB(needGiB: number): number {
	const power = 2 ** Math.max(1, Math.floor(Math.log2(Math.max(1, needGiB))));
	const usualGiB = [power, 1.5 * power].find(size => size >= needGiB) ?? 2 * power;
	return Math.min(usualGiB, MODULE_GIB * Math.ceil((HEADROOM * needGiB) / MODULE_GIB));
}
