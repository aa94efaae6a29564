/** Everything that exists in one simulation, and the loop that lets its time pass. */
import {bug, invalid} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import {createPrng, type Prng} from '../../core/prng.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveMtuBytes} from '../interface/effective.ts';
import type {Network, Port} from '../../model/network/network.types.ts';
import {quantised, TIME_LIMIT_MS} from './clock.ts';
import {createEventQueue} from './event-queue.ts';
import type {Host} from './hosts/host.ts';
import {createSimulatedJournal, type SimulatedJournal} from './simulated-journal.ts';
import {createFabric, type Fabric} from './net/fabric.ts';
import {proceed, type QueuedCall, type Frame, type Happenings} from './net/frames.ts';
import type {OverlayRouting} from './net/explore.types.ts';
import type {RouteFinder} from './net/routes.ts';
import {createPace, keepPace, type Pace} from './pace.ts';
import {onTheClock, type MachineProfile} from './profile.ts';
import type {Switching} from './switching/switching.types.ts';

export type World = {
	readonly network: Network;
	readonly profile: MachineProfile;
	readonly seed: number;
	readonly prng: Prng;
	readonly queue: Happenings;
	readonly fabric: Fabric;
	readonly journal: SimulatedJournal;
	/** Servers, by device. */
	readonly hosts: Map<DeviceId, Host>;
	readonly overlays: Map<string, OverlayRouting>;
	readonly router: RouteFinder;
	readonly switching: Switching;
	/** Active effects by the id under which they were applied, oldest first. */
	readonly effects: Map<string, readonly Effect[]>;
	/** The same as one list. */
	active: readonly Effect[];
	nowMs: number;
	/** Whether a scenario has reached its steps, or anything was broken. What comes before only sets the scene. */
	hasBegun: boolean;
	/** TCP connections opened so far. */
	connections: number;
	/** Orderly ends that are under way. */
	endings: number;
	/** The next free rank of the event queue. Disk initiators take theirs from here, to order timers that are due together (disk-writer.ts). */
	ranks: number;
	/** Events worked off so far, for benchmarks. */
	eventCount: number;
	/** The counters that stop a simulation whose events multiply faster than its time advances. */
	readonly pace: Pace;

	/** Daemons that look at the links of their NICs; called when cables, power or a bond's NICs have changed. */
	readonly linkWatchers: Set<() => void>;
};

export type WorldOptions = {
	readonly network: Network;
	readonly seed: number;
	readonly profile: MachineProfile;
	readonly makeRouter: (world: World) => RouteFinder;
	readonly makeSwitching: (world: World) => Switching;
};

export function createWorld({network, seed, profile, ...make}: WorldOptions): World {
	const prng = createPrng(seed, 'simulator');
	const queue: Happenings = createEventQueue();
	const world: Omit<World, 'router' | 'switching'> = {
		network,
		profile: onTheClock(profile),
		seed,
		prng,
		queue,
		fabric: createFabric(network, prng.fork('wires'), seed),
		journal: createSimulatedJournal(queue, () => world.nowMs, network.cluster),
		hosts: new Map(),
		overlays: new Map(),
		effects: new Map(),
		active: [],
		nowMs: 0,
		hasBegun: false,
		connections: 0,
		endings: 0,
		ranks: 0,
		eventCount: 0,
		pace: createPace(network),
		linkWatchers: new Set(),
	};
	// The casts are safe, because neither reads `router` or `switching` while it is being created.
	return Object.assign(world, {
		router: make.makeRouter(world as World),
		switching: make.makeSwitching(world as World),
	});
}

/** Works off everything up to the given time, or until `stop` says so after an event. */
export function runWorld(
	world: World,
	untilMs: number,
	stop: () => boolean,
): 'stopped' | 'reached' {
	const {queue} = world;
	if (untilMs > TIME_LIMIT_MS) {
		throw invalid(
			'scenario-too-long',
			'The scenario would wait for years, and the simulator cannot keep time exactly for so long.',
			'Shorten its longest duration.',
		);
	}
	for (;;) {
		const atMs = queue.peekMs();
		if (atMs > untilMs) {
			world.nowMs = Math.max(world.nowMs, untilMs);
			return 'reached';
		}
		keepPace(world, step(world, atMs));
		if (stop()) {
			return 'stopped';
		}
	}
}

function step(world: World, atMs: number): Frame | QueuedCall {
	world.nowMs = Math.max(world.nowMs, atMs);
	world.eventCount += 1;
	const item = world.queue.pop();
	if (item.kind === 'frame') {
		proceed(world.queue, item, atMs);
	} else {
		item.call(atMs);
	}
	return item;
}

/** Does something after a while; durations are brought to the clock's grid. */
export function after(world: World, delayMs: number, call: (atMs: number) => void): void {
	world.queue.push(world.nowMs + quantised(delayMs), {kind: 'call', call});
}

/** Returns the current MTU of a server's interface. */
export function mtuOf(world: World, device: DeviceId, port: Port): number {
	return world.effects.size === 0
		? port.mtuBytes
		: effectiveMtuBytes(device, port, activeEffects(world));
}

export function activeEffects(world: World): readonly Effect[] {
	return world.active;
}

export function simulatedHostOf({hosts}: World, device: DeviceId): Host {
	return hosts.get(device) ?? bug(`${device} is no server`);
}

export const isPowered = ({hosts}: World, server: DeviceId): boolean =>
	hosts.get(server)?.device.powered === true;
