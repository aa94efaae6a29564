/**
 * The deterministic engine: the same network, seed and calls give the same history, byte for byte, on every machine.
 * All time is virtual; a call returns when the simulation has got as far as the call says.
 */
import {resetDueMs} from '../../model/cluster/ha/watchdog.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Engine, EngineOptions} from '../interface/engine.types.ts';
import {speakingPorts} from '../../model/network/queries/spanning-tree.ts';
import {simulatedCorosyncFiles} from './corosync-files.ts';
import {applyEffects, healEffects} from './effects.ts';
import type {Processes} from './hosts/cluster.ts';
import {isHaAtWork} from './ha/ha-daemon.ts';
import {createHa} from './ha/services.ts';
import {createHost} from './hosts/host.ts';
import {findUnsupportedInSimulator} from './unsupported.ts';
import {createGates} from './net/gates.ts';
import {createRouter} from './net/routes.ts';
import {createOverlay, MODELLED_TUNNELS} from './overlays/index.ts';
import {runSimulatedProbe} from './probes/probe.ts';
import {LAB_PROFILE, type MachineProfile} from './profile.ts';
import {
	bringUpSimulation,
	corosyncOn,
	simulatedDaemonsOn,
	changeNetwork,
	passSimulatedTime,
	startCluster,
	stopCluster,
	waitFor,
	type Session,
} from './session.ts';
import {beginRecordingPorts} from './switching/record-ports.ts';
import {createSwitching} from './switching/switching.ts';
import {addWorkload} from './workload/index.ts';
import {createWorld, type World} from './world.ts';
import {addGuestMachines} from './workload/guest-machines.ts';

export type SimulatorOptions = EngineOptions & {
	/** How fast the machines are. The default is the speed of the live lab's machines. */
	readonly profile?: MachineProfile;
};

/** The engine, with what tests and benchmarks look at from inside. */
export type Simulator = Engine & {
	readonly world: World;
	readonly processes: Processes;
	/** When each server's watchdog resets it if nobody feeds it again; without those that are not armed. */
	readonly resetsDueMs: () => ReadonlyMap<DeviceId, number>;
};

/** The versions of the daemons whose sources the models follow. */
const MODELLED = {
	corosync: 'model of 3.1.7',
	kronosnet: 'model of 1.25',
	'corosync-qdevice': 'model of 3.0.3',
	...MODELLED_TUNNELS,
	'ceph-mon': 'model of 16.2',
	'ceph-osd': 'model of 16.2',
	glusterfs: 'model of 10.3',
	keepalived: 'model of RFC 3768',
	ucarp: 'model of 1.5.2',
};

export function createSimulator(options: SimulatorOptions): Simulator {
	const session = createSession(options);
	const {world} = session;
	return {
		kind: 'simulator',
		evidence: 'simulated',
		world,
		processes: session.processes,
		resetsDueMs: () => resetsDueMs(session),
		lacks: () => Promise.resolve(findUnsupportedInSimulator(options.network, options.captures)),
		up: () => asPromise(() => bringUpSimulation(session)),
		startCluster: nodes => asPromise(() => startCluster(session, nodes)),
		stopCluster: nodes => asPromise(() => stopCluster(session, nodes)),
		corosyncFiles: simulatedCorosyncFiles(session),
		nowMs: () => world.nowMs,
		apply: (id, effects) =>
			asPromise(() => {
				if (world.effects.has(id)) {
					throw new Error(`The fault ${id} is in force already`);
				}
				world.hasBegun = true;
				changeNetwork(session, () => {
					applyEffects(world, id, effects);
				});
			}),
		heal: id =>
			asPromise(() => {
				changeNetwork(session, () => {
					healEffects(world, id);
				});
			}),
		waitFor: (condition, limitMs) => asPromise(() => waitFor(world, condition, limitMs)),
		pass: durationMs => asPromise(() => passSimulatedTime(world, durationMs)),
		probe: probe => asPromise(() => runSimulatedProbe(contextOf(session), probe)),
		limitJoins: count => {
			world.pace.joinsMax = count;
		},
		isHaAtWork: () => session.ha !== null && isHaAtWork(world, session.ha),
		record: happening => {
			world.journal.record(happening);
			world.hasBegun ||= happening.kind === 'phase' && happening.phase === 'faults';
			if (happening.kind === 'scenario' && happening.state === 'begin') {
				beginRecordingPorts(world);
			}
		},
		history: world.journal.history,
		versions: () => Promise.resolve(MODELLED),
		captures: () => Promise.resolve([]),
		daemons: device => simulatedDaemonsOn(session, device),
		down: () => Promise.resolve(),
	};
}

/** Nothing here waits for anything, but callers of an engine expect promises, also of errors. */
async function asPromise<Result>(work: () => Result): Promise<Result> {
	await Promise.resolve();
	return work();
}

function createSession({network, seed, profile = LAB_PROFILE}: SimulatorOptions): Session {
	const world = createWorld({
		network,
		seed,
		profile,

		makeRouter: made =>
			createRouter({
				fabric: made.fabric,
				gates: createGates(made),
				overlays: made.overlays,
				speakingPorts: new Map([...speakingPorts(network)].map((key, place) => [key, place])),
			}),
		makeSwitching: createSwitching,
	});
	for (const device of world.fabric.devices) {
		if (device.device.kind === 'server') {
			world.hosts.set(device.device.id, createHost(device, device.device));
		}
	}
	const overlays = network.overlays.map(overlay => createOverlay(world, overlay));
	const beforePowerChanges = (): void => {
		for (const overlay of overlays) {
			overlay.hearEverybody();
		}
	};
	const ha = createHa(network, beforePowerChanges);
	const processes: Processes = new Map();
	addWorkload(world, {beforePowerChanges, ha, corosyncOf: node => corosyncOn({processes}, node)});
	const isQuorate = (node: DeviceId): boolean =>
		corosyncOn({processes}, node)?.quorum.quorate === true;
	const machines = addGuestMachines({world, ha, isQuorate, beforePowerChanges});
	return {world, overlays, processes, ha, machines};
}

function resetsDueMs({ha}: Session): ReadonlyMap<DeviceId, number> {
	const due = [...(ha?.watchdogs ?? [])].map(
		([node, watchdog]) => [node, resetDueMs(watchdog)] as const,
	);
	return new Map(due.filter(([, atMs]) => atMs !== Infinity));
}

function contextOf(session: Session): Parameters<typeof runSimulatedProbe>[0] {
	const {world} = session;
	return {
		world,
		pass: (durationMs, isDone) => {
			passSimulatedTime(world, durationMs, isDone);
		},
		corosyncOf: (device: DeviceId) => corosyncOn(session, device),
	};
}
