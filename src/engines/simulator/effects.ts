/** Makes the simulated network be what the active effects say, by the difference between before and after. */
import {kernelTunnelOf} from '../../model/network/queries/kernel-tunnel.ts';
import type {DeviceId} from '../../core/ids.ts';
import {daemonTargets, type DaemonTarget} from '../interface/daemon-targets.ts';
import {
	devicesWithPowerEffects,
	effectiveDaemon,
	effectiveDevice,
	mutedTaps,
	type RunState,
	touchedBy,
} from '../interface/effective.ts';
import type {Effect} from '../interface/effect.types.ts';
import {freezeHostDaemon, killHostDaemon, stopHostDaemon, thawHostDaemon} from './hosts/daemons.ts';
import type {Host} from './hosts/host.ts';
import {bootHost, freezeHost, killHost, stopHost, thawHost} from './hosts/power.ts';
import {updateLoad} from './load.ts';
import {fabricDeviceOf, setLines, setMutedTaps, setParted, setPlugs} from './net/fabric.ts';
import {settleFrames} from './net/frames.ts';
import {noteReports} from './net/gates.ts';
import {holdMlagPorts} from './switching/mlag.ts';
import {noticeLinks} from './switching/switching.ts';
import {activeEffects, isPowered, type World} from './world.ts';
import {hasKind} from '../../core/of-kind.ts';

export function applyEffects(world: World, id: string, effects: readonly Effect[]): void {
	change(world, () => {
		world.effects.set(id, effects);
	});
}

export function healEffects(world: World, id: string): void {
	change(world, () => {
		world.effects.delete(id);
	});
}

function change(world: World, edit: () => void): void {
	const before = activeEffects(world);
	edit();
	world.active = [...world.effects.values()].flat();
	const after = activeEffects(world);
	const touched = touchedBy({before, after});
	settleFrames(world.queue, world.nowMs);
	noteReports(world);
	for (const device of devicesWithPowerEffects(touched)) {
		changeDeviceState(world, device, {
			from: effectiveDevice(device, before),
			to: effectiveDevice(device, after),
		});
	}
	const booted = devicesWithPowerEffects(touched).filter(
		device => !isUp(effectiveDevice(device, before)) && isUp(effectiveDevice(device, after)),
	);
	holdMlagPorts(world, booted, () => {
		noticeLinks(world);
		updateLoad(world);
	});
	if (hasKind(touched, 'swap')) {
		setPlugs(world.fabric, after);
	}
	setLines(world.fabric, after, world.nowMs);
	// Only `part` and `drop` effects have `servers`.
	if (touched.some(effect => 'servers' in effect)) {
		setParted(world.fabric, after);
	}
	if (hasKind(touched, 'block-port')) {
		// Whatever has been worked out about a path may rest on an open port.
		world.fabric.version += 1;
	}
	if (mutedTaps(world.network, touched).length > 0) {
		setMutedTaps(world.fabric, after);
	}
	noticeLinks(world);
	for (const target of daemonTargets(touched)) {
		// A host that a watchdog has reset is off without any effect saying so. Its boot starts its daemons.
		if (isPowered(world, target.device) && effectiveDevice(target.device, after) === 'running') {
			changeDaemonState(world, target, {
				from: effectiveDaemon(target, before),
				to: effectiveDaemon(target, after),
			});
		}
	}
	updateLoad(world);
}

type StateChange = {readonly from: RunState; readonly to: RunState};

function changeDeviceState(world: World, id: DeviceId, {from, to}: StateChange): void {
	const host = world.hosts.get(id);
	if (host === undefined) {
		changeForwarderState(world, id, {from, to});
		return;
	}
	if (isUp(from) && !isUp(to)) {
		if (to === 'killed') {
			killHost(world, host);
		} else {
			stopHost(world, host, {how: howItStops(world, id), ended: ending(world)});
		}
		return;
	}
	// A host whose shutdown hung may have been reset by its watchdog, and then has power already.
	if (!isUp(from) && isUp(to) && !host.device.powered) {
		bootHost(world, host);
	}
	if (to === 'frozen' && from !== 'frozen') {
		freezeHost(world, host);
	} else if (from === 'frozen' && to === 'running') {
		thawHost(world, host);
	}
}

function howItStops(world: World, id: DeviceId): 'reboot' | 'shutdown' {
	const isReboot = activeEffects(world).some(
		effect => effect.kind === 'device' && effect.device === id && effect.action === 'reboot',
	);
	return isReboot ? 'reboot' : 'shutdown';
}

/** A switch or a router has power or not; its forwarding is the kernel's and does not freeze. */
function changeForwarderState(world: World, id: DeviceId, {from, to}: StateChange): void {
	if (from === to) {
		return;
	}
	fabricDeviceOf(world.fabric, id).powered = isUp(to);
	world.journal.record({kind: 'device', device: id, state: to});
}

function changeDaemonState(
	world: World,
	{device, daemon}: DaemonTarget,
	{from, to}: StateChange,
): void {
	const host = world.hosts.get(device);
	if (host === undefined) {
		return;
	}
	noteKernelTunnel(world, {device, daemon}, {from, to});
	if (isUp(from) && !isUp(to)) {
		if (to === 'killed') {
			killHostDaemon(world, host, daemon);
		} else {
			stopHostDaemon(world, host, {name: daemon, ended: ending(world)});
		}
		return;
	}
	if (!isUp(from) && isUp(to)) {
		startAgain(world, host, daemon);
	}
	if (to === 'frozen' && from !== 'frozen') {
		freezeHostDaemon(world, host, daemon);
	} else if (from === 'frozen' && to === 'running') {
		thawHostDaemon(world, host, daemon);
	}
}

/** Such a tunnel has no process that would record its own end. */
function noteKernelTunnel(
	world: World,
	{device, daemon}: DaemonTarget,
	{from, to}: StateChange,
): void {
	if (from !== to && kernelTunnelOf(world.network, daemon) !== undefined) {
		world.fabric.version += 1;
		world.journal.record({
			kind: 'daemon',
			node: device,
			daemon,
			state: to === 'running' ? 'started' : to,
		});
	}
}

function startAgain(world: World, host: Host, daemon: DaemonTarget['daemon']): void {
	if (!host.running.has(daemon)) {
		host.wanted.get(daemon)?.(world.nowMs);
	}
}

/** Counts an orderly stop as under way, so that the session waits for it. Returns the function to call when it has finished. */
export function ending(world: World): () => void {
	world.endings += 1;
	return () => {
		world.endings -= 1;
	};
}

function isUp(state: RunState): boolean {
	return state === 'running' || state === 'frozen';
}
