/** Runs FRR's daemons on a routing server, and follows the routes that they install. */
import type {DeviceId} from '../../../core/ids.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {neighbourHops, routingDaemon} from '../../../model/network/queries/routed-hops.ts';
import type {Routing, RoutingServer} from '../../../model/network/routing.types.ts';
import {executeOrThrow, executeOwn, type Words} from '../processes/exec.ts';
import {putFiles} from '../files.ts';
import {follow, followMonitor} from '../processes/followed-process.ts';
import {awaitServing} from '../processes/start-up.ts';
import type {Lab, LabNode} from '../lab.ts';
import {formatFrrConf} from './frr-conf.ts';
import {routeReader} from './route-log.ts';

const CONFIG = '/etc/ringproof/frr.conf';

/** The prefix that runs a command as FRR's user, who owns its sockets and configuration. */
const AS_FRR = ['setpriv', '--reuid=frr', '--regid=frr', '--groups=frr,frrvty'] as const;

/** The command that removes the files that the daemons left before a boot. */
const CLEAR: Words = [...AS_FRR, 'sh', '-c', 'rm -f /run/frr/*'];

/**
 * Configures FRR as its own start script does: the daemons run first, and vtysh gives each its part. fabricd refuses
 * until zebra has connected.
 */
const CONFIGURE: Words = [...AS_FRR, 'vtysh', '-f', CONFIG];

/** FRR's daemons are ready within a second. */
const READY_MS_MAX = 20_000;

const HAS_MANAGER: Words = ['test', '-x', '/usr/lib/frr/mgmtd'];

const ROUTE_MONITOR: Words = ['ip', '-tshort', 'monitor', 'route'];

/**
 * The number of hello intervals to wait for neighbours. They find each other after two, and then exchange routes with
 * one neighbour at a time (network/queries/first-exchange.ts).
 */
const HELLOS_UNTIL_FOUND = 3;
const EXCHANGE_MS_MAX = 120_000;

/** Whether FRR's daemons make the device's routes. */
export function runsFrr(network: Network, id: DeviceId): boolean {
	return frrOf(network, id) !== null;
}

function frrOf({routing}: Network, id: DeviceId): {routing: Routing; server: RoutingServer} | null {
	const server = routing?.servers.find(({device}) => device === id);
	return !routing || routing.protocol === 'static' || server === undefined
		? null
		: {routing, server};
}

export async function startRouting(lab: Lab, node: LabNode): Promise<void> {
	const {network} = lab;
	const {id} = node.device;
	const frr = frrOf(network, id);
	if (frr === null) {
		return;
	}
	const content = formatFrrConf(frr.routing, frr.server);
	await putFiles(node.container, [{path: CONFIG, content, mode: 0o644}]);
	await followMonitor(lab, node, {
		name: 'route-monitor',
		command: ROUTE_MONITOR,
		reader: routeReader(network, id),
	});
	await executeOrThrow(node.container, CLEAR);
	// zebra installs the routing daemon's routes in the kernel.
	const router = routingDaemon(frr.routing);
	// From FRR 9 on there is mgmtd, without which zebra keeps a tenth of a processor busy with attempts to connect to it.
	const hasManager = (await executeOwn(node.container, HAS_MANAGER)).exitCode === 0;
	for (const name of [...(hasManager ? ['mgmtd'] : []), 'zebra', router]) {
		const command = [`/usr/lib/frr/${name}`, '--log', 'stdout', '--log-level', 'info'] as const;
		await follow(lab, node, {name, command, reader: () => null, isOfDesign: true});
		const question: Words = [...AS_FRR, 'test', '-S', `/run/frr/${name}.vty`];
		await awaitServing(lab, node, {name, question, limitMs: READY_MS_MAX});
	}
	await awaitServing(lab, node, {name: router, question: CONFIGURE, limitMs: READY_MS_MAX});
}

/**
 * Waits, up to a timeout, until every server has a direct route to each neighbour. fabricd adds neighbours one at a
 * time, so routes exist before there is any redundancy.
 */
export async function awaitRoutes(lab: Lab): Promise<void> {
	const {network} = lab;
	const {routing} = network;
	if (!routing || routing.protocol === 'static') {
		return;
	}
	const pairs = routing.servers.flatMap(({device: node}) =>
		neighbourHops(network, node).map(({to}) => ({node, peer: to.device})),
	);
	await lab.journal.waitFor(
		{
			title: 'every server has a route to its neighbours',
			holds: history => pairs.every(pair => isDirect(history, pair)),
		},
		HELLOS_UNTIL_FOUND * routing.helloMs + EXCHANGE_MS_MAX,
	);
}

function isDirect(
	history: readonly HistoryEvent[],
	{node, peer}: {readonly node: DeviceId; readonly peer: DeviceId},
): boolean {
	const last = history.findLast(
		event => event.kind === 'route' && event.node === node && event.peer === peer,
	);
	return last?.kind === 'route' && last.via === peer;
}
