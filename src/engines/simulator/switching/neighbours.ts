/**
 * Whom the routing daemons of servers take for their neighbours. A link that goes down is noticed at once; silence counts
 * only when no hello has come for the dead time, and a neighbour that is back has to be heard first.
 */
import type {PortRef} from '../../../model/network/network.types.ts';
import {endsFirstExchange, exchangeMs} from '../../../model/network/queries/first-exchange.ts';
import {
	hopsBetween,
	neighbourHops,
	type RoutedHop,
} from '../../../model/network/queries/routed-hops.ts';
import {hopKey, isLinked} from '../net/fabric.ts';
import type {PortEnd} from '../net/fabric.types.ts';
import {isWayOpen} from '../net/way.ts';
import {after, type World} from '../world.ts';

/** The size of an OpenFabric hello between two servers. */
const HELLO_BYTES = 100;

/**
 * Measured with fabricd 8.4.4 and hellos of 1 s, from six lost links and four silent ones: one end has its new route after
 * 0.11 s, the other one mostly a second later, because it computes its routes once a second; a repaired cable is used
 * after 3 to 5 s, mostly. With ospfd it is used after 0.7 to 1.3 s (five of six), and both ends have their new routes at once.
 */
const REROUTED_MS = 110;
const ROUTE_CALCULATION_GAP_MS = 1000;
const LEARNT_MS = {openfabric: 3000, ospf: 300};
const ATTEMPTS_MAX = 7;

/** Plans when each routing daemon gains or loses its neighbours. Call it after cables, power or processes have changed. */
export function noticeNeighbours(world: World): void {
	const {routing} = world.network;
	if (!routing || routing.protocol === 'static') {
		return;
	}
	const {plugged, neighbours} = world.fabric;
	const hops = routing.servers.flatMap(({device}) => neighbourHops(plugged, device));
	const presentHops = new Map(hops.map(hop => [hopKey(hop), hop]));
	for (const key of new Set([...neighbours, ...presentHops.keys()])) {
		const hop = presentHops.get(key);
		planChange(world, key, hop === undefined ? 'unlinked' : stateOf(world, hop));
	}
}

/** Whether every daemon knows what there is to know. */
export function areNeighboursSettled({switching}: World): boolean {
	return switching.neighbours.turns.size === 0;
}

type HopState = 'open' | 'silent' | 'unlinked';

function stateOf({fabric, hosts, router}: World, {from, to}: RoutedHop): HopState {
	const ends = [from, to].map(fabric.endOf);
	if (!ends.every(end => isLinked(fabric, end))) {
		return 'unlinked';
	}
	const isAwake = ({device}: PortRef): boolean => hosts.get(device)?.frozen === false;
	const hears = (a: PortEnd | undefined, b: PortEnd | undefined): boolean =>
		a !== undefined && b !== undefined && isWayOpen(router.neighbour(a, b), HELLO_BYTES);
	const [a, b] = ends;
	return isAwake(from) && isAwake(to) && hears(a, b) && hears(b, a) ? 'open' : 'silent';
}

function planChange(world: World, key: string, state: HopState): void {
	const {neighbours} = world.fabric;
	const {turns} = world.switching.neighbours;
	const known = state === 'open';
	const planned = turns.get(key);
	if (neighbours.has(key) === known) {
		turns.delete(key);
		return;
	}
	const atMs = world.nowMs + delayMs(world, key, state);
	// What was to be noticed anyway is not noticed later because more has happened.
	if (planned === undefined || planned.atMs > atMs) {
		const change = {known, atMs};
		turns.set(key, change);
		after(world, atMs - world.nowMs, () => {
			if (turns.get(key) === change) {
				turns.delete(key);
				neighbours[known ? 'add' : 'delete'](key);
				world.fabric.version += 1;
				recordRoutes(world);
			}
		});
	}
}

/** Records each route whose next hop has changed. */
function recordRoutes({network, fabric, hosts, journal, switching}: World): void {
	const {routes} = switching.neighbours;
	const servers = network.routing?.servers ?? [];
	for (const from of servers.filter(({device}) => hosts.get(device)?.device.powered === true)) {
		for (const to of servers.filter(other => other !== from)) {
			const hops = hopsBetween(fabric.plugged, {from, to}, hop =>
				fabric.neighbours.has(hopKey(hop)),
			);
			const via = hops?.[0]?.to.device ?? null;
			const key = `${from.device} ${to.device}`;
			if ((routes.get(key) ?? null) !== via) {
				routes.set(key, via);
				journal.record({kind: 'route', node: from.device, peer: to.device, via});
			}
		}
	}
}

/** Returns how long the server at a hop's start needs to notice its new state. Both directions of a hop share one random number. */
function delayMs({network, nowMs, prng}: World, key: string, state: HopState): number {
	const {protocol, helloMs = 0, deadMs = 0} = network.routing ?? {};
	const isOspf = protocol === 'ospf';
	const ends = key.split(' ');
	const chance = prng.fork(`hello ${ends.toSorted().join(' ')} ${nowMs}`).next();
	// The two directions list their ends in opposite order, so exactly one of them is the later one.
	const isLater = chance < 0.5 === (ends[0] ?? '') < (ends[1] ?? '');
	const laterMs = isLater && !isOspf ? ROUTE_CALCULATION_GAP_MS : 0;
	return {
		open:
			LEARNT_MS[isOspf ? 'ospf' : 'openfabric'] +
			chance * helloMs +
			laterMs +
			missedMs(network, chance),
		silent: deadMs - chance * helloMs + REROUTED_MS,
		unlinked: REROUTED_MS + laterMs,
	}[state];
}

/**
 * Two servers that never end their first exchange hear each other in the gaps between their attempts only. That half of
 * them need one attempt more, and so on, is chosen to fit 2 to 31 s, as measured with hellos of 1 s of which two may be missed.
 */
function missedMs({routing}: World['network'], chance: number): number {
	return !routing || endsFirstExchange(routing)
		? 0
		: Math.min(ATTEMPTS_MAX, Math.floor(-Math.log2(1 - chance))) * exchangeMs(routing);
}
