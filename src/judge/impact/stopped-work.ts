/**
 * Forecasts what stops on the nodes that a failure leaves: replication, backups and failover. No requirement asks for these, so they change no
 * row's status. A lost spare path is not among them, and neither is what a lost node itself no longer does.
 */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fenceAgentOf, fenceDeviceOf} from '../../model/network/queries/fencing.ts';
import {guestHostsOf} from '../../model/network/queries/guest-network.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {NOTHING_REMOVED, type Removal} from '../../model/network/queries/removal.ts';
import type {StackEnd} from '../../model/network/workload.types.ts';
import {findStore} from '../../model/workload/storage/index.ts';
import type {Store} from '../../model/workload/storage/kind.ts';
import {guestsByNode} from '../../model/workload/traffic/flows.ts';
import {backupEnd, replicationPairs} from '../../model/workload/traffic/networks.ts';
import {combineFailures} from './catalogue/combine.ts';
import {isRestart} from './consequence.ts';
import type {Row} from './consequence.types.ts';
import {type Forecast, forecastFailures, forecastLosses} from './cost.ts';
import {removalOfDamage} from './forecast/damage.ts';
import {trafficAmong} from './forecast/model/packets.ts';
import {forecastResetNodes} from './guest-losses.ts';

type Stopped = NonNullable<Row['stops']>[number];

/** A failure's forecast, with the parts that it takes away. */
type Aftermath = Forecast & {readonly removal: Removal};

/** One node's writes on their way to another copy. `store` is absent for the scheduled replication of local disks. */
type Replication = {
	readonly from: DeviceId;
	readonly to: DeviceId;
	readonly store?: Store;
	readonly works: (removal: Removal) => boolean;
};

/** `forecasts` are those of the rows, and of each node. */
export function withStoppedWork(
	network: Network,
	rows: readonly Row[],
	forecasts = forecastLosses(network),
): readonly Row[] {
	const all = (forecasts ?? []).map(forecast => ({
		...forecast,
		removal: removalOfDamage([forecast.failure.damage]),
	}));
	const replications = [...listScheduledReplications(network), ...listMirrors(network)].filter(
		({works}) => works(NOTHING_REMOVED),
	);
	const failovers = forecastFailovers(network, all, replications);
	const stopsById = new Map(
		all.map(after => [
			after.failure.id,
			[
				...summarize('replication', forecastReplications(network, after, replications)),
				...summarize('backups', forecastBackups(network, after)),
				...summarize('failover', failovers.get(after) ?? []),
			],
		]),
	);
	return rows.map(row => {
		const stops = stopsById.get(row.id) ?? [];
		return stops.length === 0 ? row : {...row, stops};
	});
}

/** `outcomes` says of each job whether it goes on. */
const summarize = (what: Stopped['what'], outcomes: readonly boolean[]): readonly Stopped[] =>
	outcomes.includes(false) ? [{what, ...(outcomes.includes(true) && {isPartly: true})}] : [];

const reaches = (network: Network, [from, to]: [DeviceId, StackEnd], removal: Removal): boolean =>
	!removal.devices.has(to.device) && pathTo(network, {from, address: to.address}, removal) !== null;

/** One for each pair of a node and the holder of one of its replicas. */
function listScheduledReplications(network: Network): readonly Replication[] {
	const moves = network.workload.services.flatMap(guest =>
		(guest.replication?.devices ?? [])
			.filter(to => to !== guest.server)
			.map(to => [`${guest.server} ${to}`, {guest, from: guest.server, to}] as const),
	);
	return [...new Map(moves).values()].map(move => {
		const {from, to} = move;
		const pairs = replicationPairs(network, move);
		const works = (removal: Removal): boolean =>
			pairs.every(pair => pair !== null && reaches(network, [from, pair[1]], removal));
		return {from, to, works};
	});
}

/** The connections over which DRBD and Gluster write to each copy. An arbiter holds none. */
function listMirrors(network: Network): readonly Replication[] {
	const {drbd, gluster} = network.workload;
	const names = [
		...drbd.map(({store}) => store),
		...gluster.map(({name}) => `gluster:${name}` as const),
	];
	return names
		.flatMap(name => findStore(network, name) ?? [])
		.filter(({dataHosts, arbiter}) => dataHosts.filter(host => host !== arbiter).length > 1)
		.flatMap(store =>
			store.traffic.flatMap(({froms, tos}) => {
				const {connects} = trafficAmong(network, [...froms, ...tos]);
				return froms.flatMap(({device: from}) =>
					tos
						.filter(({device}) => device !== from && device !== store.arbiter)
						.map(({device: to}) => ({
							from,
							to,
							store,
							works: (removal: Removal) =>
								!removal.devices.has(to) && connects(removal)([from, to]),
						})),
				);
			}),
		);
}

/** That a lost node gets no more writes goes without saying, and so does that of a lost server in a design without guests. */
function forecastReplications(
	network: Network,
	{failure, surviving, removal}: Aftermath,
	replications: readonly Replication[],
): readonly boolean[] {
	const hosts = guestHostsOf(network);
	const isLostNode = (server: DeviceId): boolean =>
		removal.devices.has(server) && (hosts.length === 0 || hosts.includes(server));
	const stillWrites = ({from, store}: Replication): boolean =>
		!removal.devices.has(from) && (!store || surviving.users.get(store.name)?.has(from) === true);
	const lacksBrick = ({from, to, store}: Replication): boolean =>
		store?.name.startsWith('gluster:') === true &&
		[from, to].some(
			server =>
				server !== store.arbiter &&
				store.dataHosts.includes(server) &&
				failure.damage.glusterd?.includes(server) === true,
		);
	return replications
		.filter(job => stillWrites(job) && !isLostNode(job.to))
		.map(job => !lacksBrick(job) && job.works(removal));
}

/** Each node with guests has a job. If none of them is left, the nodes that can take their guests have one. */
function forecastBackups(network: Network, after: Aftermath): readonly boolean[] {
	if (network.traffic.backup === null) {
		return [];
	}
	const reset = forecastResetNodes(network, after);
	const isLeft = (node: DeviceId): boolean => !after.removal.devices.has(node) && !reset.has(node);
	const homes = [...guestsByNode(network).keys()].filter(isLeft);
	return (homes.length > 0 ? homes : guestHostsOf(network).filter(isLeft)).flatMap(node => {
		const end = backupEnd(network, node);
		return end === undefined ? [] : reaches(network, [node, end], after.removal);
	});
}

const listRestarted = ({losses}: Forecast): readonly string[] =>
	losses.filter(isRestart).map(({subject}) => subject);

/** Says of each guest that runs on, and that the loss of its node would have restarted, whether it still would. */
function forecastFailovers(
	network: Network,
	all: readonly Aftermath[],
	replications: readonly Replication[],
): ReadonlyMap<Aftermath, readonly boolean[]> {
	const hosts = guestHostsOf(network);
	const failures = all.filter(({removal}) => !hosts.some(host => removal.devices.has(host)));
	const nodes = all.filter(node => node.failure.kind === 'server' && node.losses.some(isRestart));
	const restarted = new Set(nodes.flatMap(listRestarted));
	const guests = network.workload.services.filter(({name}) => restarted.has(name));
	const stranded = forecastStrandedGuests(network, failures, nodes);
	// A second forecast takes both failures as simultaneous, so it does not see that a copy has fallen behind in between.
	const barring = groupBy(
		replications.filter(({store}) => store?.barsOutdatedCopies === true),
		({store, from}) => `${store?.name} ${from}`,
	);
	return new Map(
		failures.map(after => {
			const {losses, removal} = after;
			const hit = losses.filter(
				loss => isRestart(loss) || (loss.aspect === 'guests' && loss.consequence === 'down'),
			);
			const gone = new Set(hit.map(({subject}) => subject));
			const outcomes = guests
				.filter(({name}) => !gone.has(name))
				.map(
					({name, storage, server}) =>
						stranded.get(after)?.has(name) !== true &&
						(barring.get(`${storage} ${server}`)?.some(({works}) => works(removal)) ?? true),
				);
			// A failure that resets a node leaves less room for the next, as the loss of that node does.
			return [after, hit.some(isRestart) && outcomes.includes(true) ? [] : outcomes];
		}),
	);
}

/** Up to this many nodes are each tried with every failure. */
const TRIED_NODES_MAX = 4;

/**
 * Finds for each failure the guests that the loss of their node would no longer restart. That takes a second forecast of each pair, so it is only
 * asked where failover depends on more than the nodes: on a QDevice or on a fence device. In a larger cluster one node stands for those that are
 * fenced at the same place, and the others are tried only with the failures that strand its guests.
 */
function forecastStrandedGuests(
	network: Network,
	failures: readonly Aftermath[],
	nodes: readonly Forecast[],
): ReadonlyMap<Aftermath, ReadonlySet<string>> {
	const {cluster} = network;
	const stranded = new Map<Aftermath, ReadonlySet<string>>();
	if (!cluster?.qdevice && fenceAgentOf(cluster) === null) {
		return stranded;
	}
	// A node and a switch that fail one after the other are no power cut, even if they share a feed.
	const mayLookLikePowerCut =
		network.failureDomains.length > 0 &&
		cluster?.fencing?.devices.some(({sharesPower}) => sharesPower) === true;
	const apart = mayLookLikePowerCut ? {...network, failureDomains: []} : network;
	const tryPairs = (lost: readonly Forecast[], earlier: readonly Aftermath[]): void => {
		const pairs = lost.flatMap(node => earlier.map(after => ({node, after})));
		const both = pairs.map(({node, after}) =>
			combineFailures(network, node.failure, [after.failure]),
		);
		const forecasts = both.length === 0 ? null : forecastFailures(apart, both);
		for (const [index, {node, after}] of pairs.entries()) {
			const restarted = new Set(listRestarted(forecasts?.[index] ?? node));
			const names = listRestarted(node).filter(name => !restarted.has(name));
			if (names.length > 0) {
				stranded.set(after, new Set([...(stranded.get(after) ?? []), ...names]));
			}
		}
	};
	const alike = groupBy(nodes, ({failure}) =>
		[...failure.dead].flatMap(node => fenceDeviceOf(cluster, node)?.at ?? []).join(),
	);
	const tried =
		nodes.length <= TRIED_NODES_MAX
			? nodes
			: [...alike.values()].slice(0, TRIED_NODES_MAX).map(([node]) => node);
	tryPairs(tried, failures);
	tryPairs(
		nodes.filter(node => !tried.includes(node)),
		[...stranded.keys()].filter(({losses}) => !losses.some(isRestart)),
	);
	return stranded;
}
