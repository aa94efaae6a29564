/** Says where the guests that are servers run, and whether they reach their disks. It reads the same situation as a run's report. */
import type {DeviceId} from '../../../core/ids.ts';
import {
	followGuestServer,
	type GuestPlace,
	type GuestServer,
	NO_EFFECTS,
} from '../../interface/guest-servers.ts';
import type {StoreView} from '../../interface/workload-state.ts';
import {followSituation, type RunSituation} from '../../readings/situation.ts';
import {guestMachines, needsQuorumToStart} from '../../../model/workload/guest-machines.ts';
import {applyEffects} from '../effects.ts';
import type {Ha} from '../ha/ha.types.ts';
import {isRunning} from '../ha/services.ts';
import {activeEffects, after, isPowered, type World} from '../world.ts';
import {timeMs} from '../../../model/network/times.ts';
import {isOnStore} from '../../../model/network/queries/moved-guests.ts';

const POLL_MS = 500;

type Context = {
	readonly world: World;
	readonly ha: Ha | null;
	readonly isQuorate: (node: DeviceId) => boolean;
	readonly beforePowerChanges: () => void;
};

type Machine = GuestServer & {
	/** Whether the guest has run on its own node since before the simulation, and no HA manager has taken it over yet. */
	isInherited: boolean;
	/** Whether the guest has its disk, or has not yet waited too long for it. */
	hasDisk: boolean;
	/** When the guest's node could last use its disk, or `null` while storage is still starting. */
	diskSeenMs: number | null;
};

export type GuestMachines = {
	/** Restarts the guest machines. After a `cold` start they are off, as after a power cut. After a `warm` start they run. */
	readonly begin: (how: 'cold' | 'warm') => void;
};

export function addGuestMachines(context: Context): GuestMachines {
	const {world, beforePowerChanges} = context;
	const {network, journal} = world;
	const machines = guestMachines(network).map((guest): Machine => ({
		...followGuestServer(network, guest, {nowMs: () => world.nowMs, record: journal.record}),
		isInherited: true,
		hasDisk: true,
		diskSeenMs: null,
	}));
	const situation = followSituation(network);
	const update = (): void => {
		for (const machine of machines) {
			const place = placeOf(context, machine, situation.read(journal.history()));
			const effects = machine.effectsAt(place, activeEffects(world));
			if (effects !== (world.effects.get(machine.faultId) ?? NO_EFFECTS)) {
				beforePowerChanges();
				applyEffects(world, machine.faultId, effects);
			}
		}
	};
	const poll = (): void => {
		update();
		after(world, POLL_MS, poll);
	};
	if (machines.length > 0) {
		after(world, POLL_MS, poll);
		world.linkWatchers.add(() => {
			after(world, 0, update);
		});
	}
	return {
		begin(how) {
			for (const machine of machines) {
				const isOn = how === 'warm' || !needsQuorumToStart(network, machine.guest);
				machine.begin(isOn);
				machine.isInherited = true;
				machine.hasDisk = isOn;
				machine.diskSeenMs = null;
			}
			update();
		},
	};
}

function placeOf(context: Context, machine: Machine, now: RunSituation): GuestPlace | null {
	const {world} = context;
	const host = hostOf(context, machine, now);
	if (host === undefined) {
		machine.hasDisk = false;
		return null;
	}
	const {name, storage} = machine.guest;
	const isDiskThere =
		!isOnStore({storage}) || reachesStore(world, host, now.workload.stores.get(storage));
	machine.diskSeenMs = isDiskThere ? world.nowMs : machine.diskSeenMs;
	// A guest rides out a storage failover within its disk timeout, and hangs after a longer one.
	const ridesOut =
		world.nowMs - (machine.diskSeenMs ?? world.nowMs) < timeMs(world.network, 'guest-disk-timeout');
	machine.hasDisk = !now.failedWrites.has(name) && (isDiskThere || (machine.hasDisk && ridesOut));
	const state = isFrozen(world, host) ? 'frozen' : 'running';
	return {host, state: machine.hasDisk ? state : 'diskless'};
}

/** A client that reports nothing itself has the store while any running server does. */
function reachesStore(
	world: World,
	host: DeviceId,
	views: ReadonlyMap<DeviceId, StoreView> = new Map(),
): boolean {
	const asked = views.has(host) ? [host] : [...views.keys()];
	return asked.some(node => isPowered(world, node) && views.get(node)?.state === 'available');
}

/** Returns the server that runs the guest, or would start it now. */
function hostOf(context: Context, machine: Machine, now: RunSituation): DeviceId | undefined {
	const {world, ha} = context;
	const {guest} = machine;
	const server = now.byHand.hosts.get(guest.name) ?? guest.server;
	const home = isPowered(world, server) ? server : undefined;
	if (ha?.designed.has(guest.name) === true) {
		return managedHostOf({world, ha}, machine, home);
	}
	const hasQuorum = context.isQuorate(server) && !now.awaitingQuorum.has(server);
	return machine.isStarted() || hasQuorum || !needsQuorumToStart(world.network, guest)
		? home
		: undefined;
}

/** A copy on a frozen node counts only if there is no other. */
function managedHostOf(
	{world, ha}: {readonly world: World; readonly ha: Ha},
	machine: Machine,
	home: DeviceId | undefined,
): DeviceId | undefined {
	const {name, group} = machine.guest;
	const hosts = group.filter(on => isRunning({ha, guest: name, on}));
	const host = hosts.find(on => !isFrozen(world, on)) ?? hosts[0];
	machine.isInherited &&= host === undefined && machine.isStarted();
	return machine.isInherited ? home : host;
}

const isFrozen = ({hosts}: World, server: DeviceId): boolean => hosts.get(server)?.frozen === true;
