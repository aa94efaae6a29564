/** Simulates what happens to a server's daemons when it loses power, boots or freezes. */
import {effectiveDaemon, effectiveDevice, type RunState} from '../../interface/effective.ts';
import type {DaemonName} from '../../interface/effect.types.ts';
import {setLines} from '../net/fabric.ts';
import {noticeLinks} from '../switching/switching.ts';
import {activeEffects, after, type World} from '../world.ts';
import {freezeHostDaemon, stopHostDaemon} from './daemons.ts';
import type {Daemon, Host, HostEnding} from './host.ts';

/** Cuts a host's power. */
export function killHost(world: World, host: Host): void {
	const daemons = [...host.running.entries()];
	losePower(host);
	recordState(world, host, 'killed');
	killDaemons(world, host, daemons);
	host.endGuests();
}

/** Shuts a host down. Its daemons stop one by one, in the reverse order of their start. */
export function stopHost(world: World, host: Host, ending: HostEnding): void {
	host.ending = ending;
	const cycle = host.powerCycles;
	const names = [...host.wanted.keys()].toReversed();
	const next = (): void => {
		if (host.powerCycles !== cycle) {
			return;
		}
		const name = names.shift();
		if (name !== undefined) {
			stopHostDaemon(world, host, {name, ended: next});
			return;
		}
		after(world, world.profile.powerOffMs, () => {
			if (host.powerCycles === cycle) {
				switchOff(world, host);
			}
		});
	};
	next();
}

/** systemd gives up on an orderly shutdown, and kills whatever still runs. */
export function forceShutdown(world: World, host: Host): void {
	const daemons = [...host.running];
	switchOff(world, host);
	killDaemons(world, host, daemons);
}

function switchOff(world: World, host: Host): void {
	losePower(host);
	followPower(world);
	recordState(world, host, 'stopped');
	host.endGuests();
	// A shutdown that waited for guests to leave may end after its fault has.
	if (isMeantToRun(world, host)) {
		after(world, world.profile.powerOffMs, () => {
			if (!host.device.powered && isMeantToRun(world, host)) {
				bootHost(world, host);
				followPower(world);
			}
		});
	}
}

const isMeantToRun = (world: World, host: Host): boolean =>
	effectiveDevice(host.server.id, activeEffects(world)) === 'running';

/** Powers a host on, and starts its daemons after the boot time. */
export function bootHost(world: World, host: Host): void {
	host.device.powered = true;
	host.frozen = false;
	recordState(world, host, 'running');
	const cycle = host.powerCycles;
	after(world, world.profile.bootMs, atMs => {
		if (host.powerCycles !== cycle) {
			return;
		}
		for (const [name, start] of host.wanted) {
			startUnlessHeldBack(world, host, {name, start, atMs});
		}
	});
}

/** Freezes every process on a host. The kernel still forwards and answers packets. */
export function freezeHost(world: World, host: Host): void {
	recordState(world, host, 'frozen');
	host.frozen = true;
	for (const daemon of host.running.values()) {
		daemon.freeze(world.nowMs);
	}
}

export function thawHost(world: World, host: Host): void {
	if (!host.frozen) {
		// A watchdog has reset it meanwhile.
		return;
	}
	host.frozen = false;
	recordState(world, host, 'running');
	for (const [name, daemon] of host.running) {
		if (stateOf(world, host, name) !== 'frozen') {
			daemon.thaw(world.nowMs);
		}
	}
}

type Start = {
	readonly name: DaemonName;
	readonly start: (atMs: number) => void;
	readonly atMs: number;
};

function startUnlessHeldBack(world: World, host: Host, {name, start, atMs}: Start): void {
	const state = stateOf(world, host, name);
	// A crashed HA manager causes a reset, and starts again with that boot.
	const comesWithBoot = /^(pve-ha-manager|pacemaker)$/.test(name) && state === 'killed';
	if (state === 'running' || state === 'frozen' || comesWithBoot) {
		start(atMs);
	}
	if (state === 'frozen') {
		freezeHostDaemon(world, host, name);
	}
}

function stateOf(world: World, host: Host, daemon: DaemonName) {
	return effectiveDaemon({device: host.server.id, daemon}, activeEffects(world));
}

function losePower(host: Host): void {
	host.device.powered = false;
	host.ending?.ended();
	host.ending = null;
	host.frozen = false;
	host.powerCycles += 1;
	host.running.clear();
	host.listeners.clear();
	host.corosyncListener = null;
	host.deaf.clear();
}

/** Lets links, bonds and bridges follow a change of power. */
export function followPower(world: World): void {
	setLines(world.fabric, activeEffects(world), world.nowMs);
	noticeLinks(world);
}

function recordState({journal}: World, {server}: Host, state: RunState): void {
	journal.record({kind: 'device', device: server.id, state});
}

function killDaemons(
	world: World,
	{server}: Host,
	daemons: readonly (readonly [DaemonName, Daemon])[],
): void {
	for (const [name, daemon] of daemons) {
		daemon.kill(world.nowMs);
		world.journal.record({kind: 'daemon', node: server.id, daemon: name, state: 'killed'});
	}
}
