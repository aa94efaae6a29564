/**
 * How a packet gets from a server to an address: out of the port that its routing table names, over layer 2 to the
 * neighbour or the gateway, through a provider's router, and from each server that forwards to the next.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../network.types.ts';
import type {AddressHolder, FloatingAddress} from '../workload.types.ts';
import {activeHolders, type HolderOf} from './address-holders.ts';
import {devicesToArrival, stepsToArrival} from './arrival.ts';
import {floodFrom} from './flood.ts';
import {type Course, courseOf, type Leg} from './legs.ts';
import {deviceOf, portKey, portOf} from './lookup.ts';
import {presentCourse} from './nat.ts';
import {answeringPort} from './neighbours.ts';
import type {Arrival, Path, PathQuestion} from './path.types.ts';
import {deliveringProviders} from './peering.ts';
import {isRoutedBridge} from './routed-bridge.ts';
import {hopsBetween, routedEnds, type RoutedHop, type RoutedEnds} from './routed-hops.ts';
import {type Route, routerTakes} from './routes.ts';
import type {View} from './view.types.ts';

/** Returns a packet's path, or `null` if it does not arrive. Throws if the address is the sender's own. */
export function findPath(view: View, question: PathQuestion): Path | null {
	const {network, lookup, removal, paths} = view;
	const {from, address} = question;
	const target = lookup.serverPorts.get(address);
	if (target === undefined || removal.devices.has(from) || removal.devices.has(target.device)) {
		return null;
	}
	if (target.device === from) {
		// Other nodes' routed bridges may have the same address, and no packet gets to them.
		if (isRoutedBridge(portOf(network, target))) {
			return null;
		}
		throw new Error(`${address} is ${from}’s own address.`);
	}
	const course = courseOf(network, question);
	const known = paths.get(course);
	if (known !== undefined) {
		return known;
	}
	// While a tunnel's own path is looked for, that tunnel counts as dead: it cannot carry itself.
	paths.set(course, null);
	const routed = routedEnds(network, question);
	const path =
		routed === null
			? byRoutes(view, from, presentCourse(network, question, heardHolder(view)))
			: acrossServers(view, routed);
	paths.set(course, path);
	return path;
}

/**
 * Who hears a frame that leaves this port, and how it gets there; keys are `device.port`. Nobody does where frames go
 * round for ever: they fill the whole broadcast domain.
 */
export function findHearers(
	view: View,
	start: PortRef,
	multicast = false,
): ReadonlyMap<string, Arrival> {
	const key = multicast ? `${portKey(start)} multicast` : portKey(start);
	const known = view.floods.get(key);
	if (known !== undefined) {
		return known;
	}
	const heard = floodFrom(view, start, {multicast});
	view.floods.set(key, heard);
	return heard;
}

/** The machines that hold a virtual IP once its daemons have reacted. */
export const holdersIn = (view: View, address: FloatingAddress): readonly AddressHolder[] =>
	activeHolders(view.network, address, {
		removal: view.removal,
		isHeard: (from, to, multicast) => findHearers(view, from, multicast).has(portKey(to)),
	});

const heardHolder =
	(view: View): HolderOf =>
	(address, asking) =>
		holdersIn(view, address).find(holder => findHearers(view, holder).has(portKey(asking)));

function byRoutes(view: View, from: DeviceId, course: Course): Path | null {
	const [only] = course.legs;
	if (only === undefined || course.drop !== null) {
		return null;
	}
	if (course.legs.length === 1) {
		return pathOfLeg(view, only);
	}
	const legs = course.legs.flatMap(leg => pathOfLeg(view, leg) ?? []);
	const [first] = legs;
	return first === undefined || legs.length < course.legs.length
		? null
		: {
				fromPort: first.fromPort,
				steps: legs.flatMap(({steps}) => steps),
				devices: [from, ...legs.flatMap(({devices}) => devices.slice(1))],
				legs,
			};
}

function pathOfLeg(view: View, {from, address, route, target}: Leg): Path | null {
	const {network} = view;
	const fromPort = {device: from, port: route.port.name};
	const answering = answeringPort(network, fromPort, {owner: target, address});
	const direct = arrivalAt(view, fromPort, answering);
	if (route.gateway === null && direct !== undefined) {
		return {fromPort, steps: stepsToArrival(direct), devices: [from, ...devicesToArrival(direct)]};
	}
	return throughRouter(view, {fromPort, target, address, route});
}

/**
 * After a failure most servers are asked about one peer, the one that has the failure. So the first search from a port follows
 * only the ways to its target, and a second one floods for all targets at once.
 */
function arrivalAt(view: View, start: PortRef, target: PortRef): Arrival | undefined {
	const startKey = portKey(start);
	const isFirst = !view.searchedFrom.has(startKey);
	view.searchedFrom.add(startKey);
	const hearers = isFirst
		? floodFrom(view, start, {multicast: false, towards: target.device})
		: findHearers(view, start);
	return hearers.get(portKey(target));
}

/** Returns the path through a routed mesh, once its routing protocol has noticed the failures. */
function acrossServers(view: View, ends: RoutedEnds): Path | null {
	const heard = ({from, to}: RoutedHop): Arrival | undefined =>
		findHearers(view, from).get(portKey(to));
	// Two servers are neighbours only while each hears the other's hellos.
	const isNeighbour = (hop: RoutedHop): boolean =>
		heard(hop) !== undefined && heard({from: hop.to, to: hop.from}) !== undefined;
	const hops = hopsBetween(view.network, ends, isNeighbour) ?? [];
	const arrivals = hops.flatMap(hop => heard(hop) ?? []);
	const [first] = hops;
	return first === undefined || arrivals.length < hops.length
		? null
		: {
				fromPort: first.from,
				steps: arrivals.flatMap(stepsToArrival),
				devices: [first.from.device, ...arrivals.flatMap(devicesToArrival)],
			};
}

const hasRouters = memoize(({devices}: Network) => devices.some(({kind}) => kind === 'router'));

type Journey = {
	readonly fromPort: PortRef;
	readonly target: PortRef;
	readonly address: string;
	readonly route: Route;
};

function throughRouter(view: View, journey: Journey): Path | null {
	const {fromPort, address, route} = journey;
	const {network, lookup} = view;
	if (!hasRouters(network)) {
		return null;
	}
	for (const arrival of findHearers(view, fromPort).values()) {
		const router = deviceOf(network, arrival.port.device);
		const port = router.kind === 'router' ? lookup.ports.get(portKey(arrival.port)) : undefined;
		if (port === undefined) {
			continue;
		}
		const isAsked = routerTakes(port, route, address);
		const onward = isAsked ? behindRouter(view, arrival.port, journey) : null;
		if (onward !== null) {
			return {
				fromPort,
				steps: [...stepsToArrival(arrival), ...onward.steps],
				devices: [fromPort.device, ...devicesToArrival(arrival), ...onward.devices],
			};
		}
	}
	return null;
}

/** Finds the path to the target from the router's other ports, or from a peer's. A router has a host route to every server behind it. */
function behindRouter(
	view: View,
	entry: PortRef,
	{target, address}: Journey,
): Omit<Path, 'fromPort'> | null {
	for (const device of deliveringProviders(view.network, entry.device, address)) {
		const isPeer = device !== entry.device;
		for (const {name: port} of deviceOf(view.network, device).ports) {
			const isUsable = isPeer ? !view.removal.devices.has(device) : port !== entry.port;
			const arrival = isUsable ? findHearers(view, {device, port}).get(portKey(target)) : undefined;
			if (arrival !== undefined) {
				const devices = [...(isPeer ? [device] : []), ...devicesToArrival(arrival)];
				return {steps: stepsToArrival(arrival), devices};
			}
		}
	}
	return null;
}
