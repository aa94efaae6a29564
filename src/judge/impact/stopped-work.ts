/**
 * Forecasts what stops while every node runs on: replication, backups and failover. No requirement asks for these, so they change no row's
 * status. A lost spare path is not among them.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fenceAgentOf} from '../../model/network/queries/fencing.ts';
import {guestHostsOf} from '../../model/network/queries/guest-network.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {NOTHING_REMOVED, type Removal} from '../../model/network/queries/removal.ts';
import type {StackEnd} from '../../model/network/workload.types.ts';
import {guestsByNode} from '../../model/workload/traffic/flows.ts';
import {backupEnd, replicationPairs} from '../../model/workload/traffic/networks.ts';
import {combineFailures} from './catalogue/combine.ts';
import type {Failure} from './catalogue/failure.types.ts';
import {isRestart} from './consequence.ts';
import type {Row} from './consequence.types.ts';
import {type Forecast, forecastFailures, forecastLosses} from './cost.ts';
import {removalOfDamage} from './forecast/damage.ts';

type Stopped = NonNullable<Row['stops']>[number];

/** Whether a job of one node works without these parts. */
type Job = (removal: Removal) => boolean;

export function withStoppedWork(network: Network, rows: readonly Row[]): readonly Row[] {
	const forecasts = forecastLosses(network) ?? [];
	const hosts = guestHostsOf(network);
	const failures = forecasts
		.map(({failure}) => failure)
		.filter(({damage}) => hosts.every(host => ![...(damage.devices ?? [])].includes(host)));
	const jobs = [
		['replication', listReplications(network)],
		['backups', listBackups(network)],
	] as const;
	const withoutFailover = keepFailoverStoppers(network, failures, forecasts);
	const stopsById = new Map(
		failures.map(failure => {
			const removal = removalOfDamage([failure.damage]);
			const stops = jobs.flatMap(([what, all]): Stopped | [] => {
				const {length} = all.filter(works => !works(removal));
				return length === 0 ? [] : {what, ...(length < all.length && {isPartly: true})};
			});
			const failover = withoutFailover.includes(failure) ? [{what: 'failover'} as const] : [];
			return [failure.id, [...stops, ...failover]];
		}),
	);
	return rows.map(row => {
		const stops = stopsById.get(row.id) ?? [];
		return stops.length === 0 ? row : {...row, stops};
	});
}

function reacher(network: Network, from: DeviceId, {device, address}: StackEnd): Job {
	return removal =>
		!removal.devices.has(device) && pathTo(network, {from, address}, removal) !== null;
}

const worksAsBuilt = (works: Job): boolean => works(NOTHING_REMOVED);

/** One job for each pair of a node and the holder of one of its replicas. */
function listReplications(network: Network): readonly Job[] {
	const moves = network.workload.services.flatMap(guest =>
		(guest.replication?.devices ?? [])
			.filter(to => to !== guest.server)
			.map(to => [`${guest.server} ${to}`, {guest, from: guest.server, to}] as const),
	);
	return [...new Map(moves).values()]
		.map((move): Job => {
			const connections = replicationPairs(network, move).map((pair): Job =>
				pair === null ? () => false : reacher(network, move.from, pair[1]),
			);
			return removal => connections.every(works => works(removal));
		})
		.filter(worksAsBuilt);
}

const listBackups = (network: Network): readonly Job[] =>
	[...guestsByNode(network).keys()].flatMap(node => {
		const end = backupEnd(network, node);
		return end === undefined ? [] : reacher(network, node, end);
	});

/**
 * Keeps the failures after which the loss of a node restarts no guest, whichever node that is. It takes a second forecast of each, so it is only
 * asked where failover depends on more than the nodes: on a QDevice or on a fence device.
 */
function keepFailoverStoppers(
	network: Network,
	failures: readonly Failure[],
	forecasts: readonly Forecast[],
): readonly Failure[] {
	const {cluster} = network;
	const restartsGuests = ({losses}: Forecast): boolean => losses.some(isRestart);
	const nodes = forecasts.filter(
		forecast => forecast.failure.kind === 'server' && restartsGuests(forecast),
	);
	if (nodes.length === 0 || (!cluster?.qdevice && fenceAgentOf(cluster) === null)) {
		return [];
	}
	return nodes.reduce((left, {failure: node}) => {
		const pairs = left.map(failure => combineFailures(network, node, [failure]));
		const after = left.length === 0 ? [] : (forecastFailures(network, pairs) ?? []);
		return after.flatMap((forecast, index) =>
			restartsGuests(forecast) ? [] : (left[index] ?? []),
		);
	}, failures);
}
