/**
 * Makes the running lab be what the active effects say. The difference between the states before and after decides
 * what has to be done, so that overlapping effects heal in any order.
 */
import {kernelTunnelOf} from '../../model/network/queries/kernel-tunnel.ts';
import type {DeviceId} from '../../core/ids.ts';
import {daemonTargets, type DaemonTarget} from '../interface/daemon-targets.ts';
import type {DaemonName, Effect} from '../interface/effect.types.ts';
import {
	devicesWithPowerEffects,
	effectiveCable,
	effectiveDaemon,
	effectiveDevice,
	mutedTaps,
	touchedCables,
	type RunState,
	touchedBy,
} from '../interface/effective.ts';
import {moveAttached} from './attached/power.ts';
import {bootDevice, freezeDevice, killDevice, stopDevice, thawDevice} from './device-power.ts';
import {labNodeOf, type Lab, type LabNode} from './lab.ts';
import {updateMlag} from './layer2/mlag-control.ts';
import {setMtus} from './layer2/interface-mtu.ts';
import {firewalledBy, setFirewall} from './routing/firewall.ts';
import {
	freezeLabDaemon,
	killLabDaemon,
	stopLabDaemon,
	thawLabDaemon,
} from './processes/node-daemons.ts';
import {changeMoves, changeStandby, changeTargetRoles} from './pacemaker/standby.ts';
import {changePlugs, type EffectsChange} from './panel/swapped-plugs.ts';
import {setCable} from './panel/wiring.ts';
import {updateTraffic} from './traffic/flows.ts';
import {setKernelTunnel} from './tunnels/kernel-tunnel.ts';
import {setLostRoutes} from './tunnels/lost-routes.ts';
import {filterTaps} from './tunnels/tap-filter.ts';
import {changeNoout} from './workload/ceph-osds.ts';

/** Everything that a fault says at once happens at once; daemons come after the devices that they run on. */
export async function enact(lab: Lab, change: EffectsChange): Promise<void> {
	const touched = touchedBy(change);
	if (touched.some(({kind}) => kind === 'swap')) {
		await changePlugs(lab, change);
	}
	await Promise.all([
		...touchedCables(lab.network, touched).map(cable =>
			setCable(lab, cable, effectiveCable(lab.network, cable, change.after)),
		),
		...devicesWithPowerEffects(touched).map(device => enactDevice(lab, device, change)),
		...firewalledBy(lab.network, touched).map(server => setFirewall(lab, server, change.after)),
	]);
	await filterTaps(lab, mutedTaps(lab.network, touched), change.after);
	await setLostRoutes(lab, {touched, active: change.after});
	await updateMlag(lab);
	await setMtus(lab, touched, change.after);
	await Promise.all(touched.map(effect => enactRequest(lab, effect, change.after)));
	await Promise.all(daemonTargets(touched).map(target => enactDaemon(lab, target, change)));
	await enactContainers(lab, touched, change.after);
	await updateTraffic(lab, change.after);
}

/** Applies effects on attached containers. A node that is down or frozen is left out, because its boot or thaw applies them. */
async function enactContainers(
	lab: Lab,
	touched: readonly Effect[],
	active: readonly Effect[],
): Promise<void> {
	const devices = new Set(
		touched.flatMap(effect => (effect.kind === 'container' ? effect.device : [])),
	);
	await Promise.all(
		[...devices]
			.filter(device => effectiveDevice(device, active) === 'running')
			.map(device => moveAttached(lab, labNodeOf(lab, device), 'running')),
	);
}

/** Carries out an administrator's command to Pacemaker or Ceph, or takes it back. Other effects are ignored. */
async function enactRequest(lab: Lab, effect: Effect, active: readonly Effect[]): Promise<void> {
	if (effect.kind === 'maintenance') {
		await changeStandby(lab, effect.device, active);
	} else if (effect.kind === 'guests-off') {
		await changeTargetRoles(lab, effect.guests, active);
	} else if (effect.kind === 'guests-moved') {
		await changeMoves(lab, effect.guests, active);
	} else if (effect.kind === 'noout') {
		await changeNoout(lab, effect.device, active);
	}
}

async function enactDevice(
	lab: Lab,
	device: DeviceId,
	{before, after}: EffectsChange,
): Promise<void> {
	const node = labNodeOf(lab, device);
	const from = effectiveDevice(device, before);
	const to = effectiveDevice(device, after);
	if (isUp(from) && !isUp(to)) {
		await (to === 'killed' ? killDevice(lab, node) : stopDevice(lab, node));
		return;
	}
	if (!isUp(from) && isUp(to)) {
		await bootDevice(lab, node);
	}
	if (to === 'frozen' && from !== 'frozen') {
		await freezeDevice(lab, node);
	} else if (from === 'frozen' && to === 'running') {
		await thawDevice(lab, node);
	}
}

async function enactDaemon(
	lab: Lab,
	target: DaemonTarget,
	{before, after}: EffectsChange,
): Promise<void> {
	const node = labNodeOf(lab, target.device);
	// A dead device has no daemons, a frozen one takes no signals; its boot or thaw looks at the effects again.
	if (effectiveDevice(target.device, after) !== 'running') {
		return;
	}
	const [from, to] = [effectiveDaemon(target, before), effectiveDaemon(target, after)];
	const overlay = kernelTunnelOf(lab.network, target.daemon);
	if (overlay === undefined) {
		await moveDaemon(lab, node, {daemon: target.daemon, from, to});
	} else if (isUp(from) !== isUp(to)) {
		await setKernelTunnel(lab, node, {overlay, to});
	}
}

type Move = {readonly daemon: DaemonName; readonly from: RunState; readonly to: RunState};

async function moveDaemon(lab: Lab, node: LabNode, {daemon, from, to}: Move): Promise<void> {
	if (isUp(from) && !isUp(to)) {
		await (to === 'killed' ? killLabDaemon(lab, node, daemon) : stopLabDaemon(lab, node, daemon));
		return;
	}
	if (!isUp(from) && isUp(to) && !node.running.has(daemon)) {
		await node.wanted.get(daemon)?.();
	}
	if (to === 'frozen' && from !== 'frozen') {
		await freezeLabDaemon(lab, node, daemon);
	} else if (from === 'frozen' && to === 'running') {
		await thawLabDaemon(lab, node, daemon);
	}
}

const isUp = (state: RunState): boolean => state === 'running' || state === 'frozen';
