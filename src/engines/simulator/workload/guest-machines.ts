/** A machine that is a guest has power while some host runs that guest and reaches its disk. */
import type {DeviceId} from '../../../core/ids.ts';
import {effectiveDevice} from '../../interface/effective.ts';
import {followWorkload} from '../../interface/workload-state.ts';
import {
	type GuestMachine,
	guestMachines,
	needsQuorumToStart,
} from '../../../model/workload/guest-machines.ts';
import type {Ha} from '../ha/ha.types.ts';
import {isRunning} from '../ha/services.ts';
import {bootHost, killHost} from '../hosts/power.ts';
import {setLines} from '../net/fabric.ts';
import {noticeLinks} from '../switching/switching.ts';
import {activeEffects, after, type World} from '../world.ts';
import {timeMs} from '../../../model/network/times.ts';

const POLL_MS = 500;

type Context = {
	readonly world: World;
	readonly ha: Ha | null;
	readonly isQuorate: (node: DeviceId) => boolean;
	readonly beforePowerChanges: () => void;
};

type Machine = {
	readonly guest: GuestMachine;
	isOn: boolean;
	/** Whether the guest has run on its own node since before the simulation, and no HA manager has taken it over yet. */
	isInherited: boolean;
	/** When the guest's node could last use its disk, or `null` while storage is still starting. */
	diskSeenMs: number | null;
};

export type GuestMachines = {
	/** Restarts the guest machines. After a `cold` start they are off, as after a power cut. After a `warm` start they run. */
	readonly begin: (how: 'cold' | 'warm') => void;
};

export function addGuestMachines(context: Context): GuestMachines {
	const {world} = context;
	const machines = guestMachines(world.network).map((guest): Machine => ({
		guest,
		isOn: true,
		isInherited: true,
		diskSeenMs: null,
	}));
	const workload = followWorkload();
	const hasDisk = ({storage}: GuestMachine, host: DeviceId): boolean => {
		const views = workload.read(world.journal.history()).stores.get(storage);
		// A client that reports nothing itself, as with Ceph, has the store while any running server does.
		const asked = views?.has(host) === true ? [host] : [...(views?.keys() ?? [])];
		return asked.some(node => isPowered(world, node) && views?.get(node)?.state === 'available');
	};
	const update = (): void => {
		for (const machine of machines) {
			const {guest} = machine;
			const host = hostOf(context, machine);
			const isDiskThere = host !== undefined && (guest.storage === 'local' || hasDisk(guest, host));
			machine.diskSeenMs = isDiskThere ? world.nowMs : machine.diskSeenMs;
			// A guest rides out a storage failover within its disk timeout, and hangs after a longer one.
			const ridesOut =
				world.nowMs - (machine.diskSeenMs ?? world.nowMs) <
				timeMs(world.network, 'guest-disk-timeout');
			machine.isOn = isDiskThere || (host !== undefined && machine.isOn && ridesOut);
			setPower(context, machine);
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
				machine.isOn = how === 'warm' || !needsQuorumToStart(world.network, machine.guest);
				machine.isInherited = true;
				machine.diskSeenMs = null;
			}
			update();
		},
	};
}

/** Returns the server that runs the guest, or would start it now. */
function hostOf({world, ha, isQuorate}: Context, machine: Machine): DeviceId | undefined {
	const {guest} = machine;
	const moved = activeEffects(world)
		.filter(effect => effect.kind === 'guests-moved')
		.findLast(({guests}) => guests.includes(guest.name));
	const server = moved?.to ?? guest.server;
	const home = isPowered(world, server) ? server : undefined;
	if (ha?.designed.has(guest.name) !== true) {
		const mayStart = !needsQuorumToStart(world.network, guest) || isQuorate(server);
		return machine.isOn || mayStart ? home : undefined;
	}
	const host = guest.group.find(on => isRunning({ha, guest: guest.name, on}));
	machine.isInherited &&= host === undefined && machine.isOn;
	return machine.isInherited ? home : host;
}

/** Switches a machine on or off with its guest. A fault on the machine itself keeps it off. */
function setPower({world, beforePowerChanges}: Context, {guest, isOn}: Machine): void {
	const host = world.hosts.get(guest.machine);
	if (host === undefined || host.device.powered === isOn) {
		return;
	}
	if (isOn && effectiveDevice(guest.machine, activeEffects(world)) !== 'running') {
		return;
	}
	beforePowerChanges();
	(isOn ? bootHost : killHost)(world, host);
	setLines(world.fabric, activeEffects(world), world.nowMs);
	noticeLinks(world);
}

const isPowered = ({hosts}: World, server: DeviceId): boolean =>
	hosts.get(server)?.device.powered === true;
