/** A device's power: what happens to its container, its cables and its daemons when it fails, boots or stands still. */
import {effectiveCable, effectiveDaemon} from '../interface/effective.ts';
import type {DaemonName} from '../interface/effect.types.ts';
import {pluggedNetwork} from '../interface/plugged.ts';
import {deviceSteps} from './addressing.ts';
import {moveAttached} from './attached/power.ts';
import {unlessGone} from './client.ts';
import {startContainer} from './containers.ts';
import {execute, executeOrThrow} from './processes/exec.ts';
import {putFiles} from './files.ts';
import {hostsText} from './host-names.ts';
import type {Lab, LabNode} from './lab.ts';
import {adoptLauncher, launcherOf} from './processes/launcher.ts';
import {firewalledBy, setFirewall} from './routing/firewall.ts';
import {startNat} from './routing/nat.ts';
import {freezeLabDaemon, stopLabDaemon} from './processes/node-daemons.ts';
import {CONTAINERS_AT_ONCE, inParallel} from './parallel.ts';
import {awaitOverlayPorts} from './tunnels/overlay-runner.ts';
import {startRouting} from './routing/routing-process.ts';
import {startSwitching} from './layer2/open-vswitch-process.ts';
import {setupScript} from './layer2/steps.ts';
import {updateMlag} from './layer2/mlag-control.ts';
import {startDrivers, watchKernelBonds} from './layer2/drivers.ts';
import {plugEnd, setCable} from './panel/wiring.ts';
import {setContainerPaused} from './pause.ts';

const SETUP_PATH = '/etc/ringproof/setup';

/** The script that writes /etc/hosts. It writes in place, because some Docker daemons mount the file. */
const WRITE_HOSTS = 'printf %s "$1" >/etc/hosts';

/**
 * The script that removes the pid files of the previous boot. A server's /run is empty after a boot, but a container keeps its own.
 * Process ids repeat, so glusterd would take another process for its brick, or end it (10.3, common-utils.c, gf_is_service_running).
 * The folders of other users are left to the daemons that own them.
 */
const REMOVE_PID_FILES = "find /run ! -uid 0 -prune -o -name '*.pid' -exec rm -f {} +";

/** Switches power on: the container runs, and the panel may plug its cables. */
export async function powerOn(lab: Lab, node: LabNode): Promise<void> {
	node.ending = false;
	node.pid = await startContainer(node.container);
	await Promise.all([adoptLauncher(node.container), lab.realTime.give(node.pid)]);
	await executeOrThrow(node.container, [
		'sh',
		'-c',
		`${REMOVE_PID_FILES}; ${WRITE_HOSTS}`,
		'sh',
		hostsText(lab.network, node.device),
	]);
	lab.journal.record({kind: 'device', device: node.device.id, state: 'running'});
}

/** Makes the device's bridges and the like, and gives its ports their addresses and routes, once its cables are plugged. */
export async function configurePorts(lab: Lab, node: LabNode): Promise<void> {
	await startNat(lab, node);
	await startSwitching(lab, node);
	const steps = deviceSteps(lab.network, node.device, lab.missing);
	await watchKernelBonds(lab, node, steps);
	const content = setupScript(steps);
	await putFiles(node.container, [{path: SETUP_PATH, content, mode: 0o644}]);
	await executeOrThrow(node.container, ['sh', SETUP_PATH]);
	await startDrivers(lab, node, steps);
	await startRouting(lab, node);
}

/** Power loss. */
export async function killDevice(lab: Lab, node: LabNode): Promise<void> {
	const atMs = lab.journal.nowMs();
	node.ending = true;
	const daemons = [...node.running.keys()];
	await muteCables(lab, node, true);
	if (node.frozen) {
		// Docker refuses signals to a paused container; the instant in between is shorter than any timer.
		node.thawedAtMs = atMs;
		await unlessGone(setContainerPaused(node.container, false));
	}
	await Promise.all([unlessGone(endFirstProcess(node)), moveAttached(lab, node, 'killed')]);
	await unlessGone(node.container.wait());
	node.frozen = false;
	node.pid = null;
	await muteCables(lab, node, false);
	lab.journal.record({kind: 'device', device: node.device.id, state: 'killed'}, atMs);
	for (const daemon of daemons) {
		lab.journal.record({kind: 'daemon', node: node.device.id, daemon, state: 'killed'}, atMs);
	}
}

/** Cuts or restores a server's cables around a kill. Its kernel would otherwise close TCP connections, which a server without power cannot. */
async function muteCables(lab: Lab, {device}: LabNode, isMute: boolean): Promise<void> {
	const serverCables = pluggedNetwork(lab.network, lab.active()).cables.filter(
		({a, b}) => device.kind === 'server' && [a.device, b.device].includes(device.id),
	);
	await Promise.all(
		serverCables.map(cable => {
			const cut = {kind: 'cut', cable: cable.id, direction: 'both', mode: 'silent'} as const;
			return setCable(
				lab,
				cable,
				effectiveCable(lab.network, cable, [...lab.active(), ...(isMute ? [cut] : [])]),
			);
		}),
	);
}

/** Kills a container from inside. A busy Docker takes seconds to deliver a signal, and the device would go on answering meanwhile. */
async function endFirstProcess({container}: LabNode): Promise<void> {
	const {run} = await launcherOf(container);
	const ignore = (): void => undefined;
	const words = ['sh', '-c', 'kill 1'] as const;
	await run({words, isPrompt: true, onStdout: ignore, onStderr: ignore});
	// For a device that is out of processes or memory, and could not start even that.
	await container.kill();
}

/** An orderly shutdown: the cluster's daemons say goodbye while the tunnels still carry it. */
export async function stopDevice(lab: Lab, node: LabNode): Promise<void> {
	if (node.frozen) {
		await thawDevice(lab, node);
	}
	await moveAttached(lab, node, 'stopped');
	for (const daemon of [...node.wanted.keys()].toReversed()) {
		await stopLabDaemon(lab, node, daemon);
	}
	node.ending = true;
	await unlessGone(node.container.stop({t: 1}));
	node.pid = null;
	lab.journal.record({kind: 'device', device: node.device.id, state: 'stopped'});
}

/** Starts the device and what ran on it, in the order of a boot. */
export async function bootDevice(lab: Lab, node: LabNode): Promise<void> {
	const id = node.device.id;
	await powerOn(lab, node);
	const ends = ['a', 'b'] as const;
	await Promise.all(
		pluggedNetwork(lab.network, lab.active()).cables.flatMap(cable =>
			ends.filter(end => cable[end].device === id).map(end => plugEnd(lab, cable, end)),
		),
	);
	await configurePorts(lab, node);
	if (firewalledBy(lab.network, lab.active()).includes(id)) {
		await setFirewall(lab, id, lab.active());
	}
	await forgetNeighbour(lab, node);
	let hasAwaitedPorts = false;
	for (const [daemon, start] of [...node.wanted]) {
		const state = effectiveDaemon({device: id, daemon}, lab.active());
		if (state === 'killed' || state === 'stopped') {
			continue;
		}
		if (!isOverlay(daemon) && !hasAwaitedPorts) {
			hasAwaitedPorts = true;
			await awaitOverlayPorts(lab, node);
		}
		await start();
		if (state === 'frozen') {
			await freezeLabDaemon(lab, node, daemon);
		}
	}
	if (!hasAwaitedPorts && node.afterBoot.length > 0) {
		await awaitOverlayPorts(lab, node);
	}
	for (const start of node.afterBoot) {
		await start();
	}
	await moveAttached(lab, node, 'running');
}

/** Forgets, on the device that runs it, the hardware addresses of the addresses that are its arguments. */
const FORGET_ADDRESSES = 'for address; do ip neighbour flush to "$address"; done';

/**
 * A lab's boot takes half a second, a server's some minutes: long enough for its peers to forget its hardware
 * addresses. Tunnels that are made anew get new ones, and a peer that still sent to the old ones would not be heard.
 */
export async function forgetNeighbour(lab: Lab, node: LabNode): Promise<void> {
	const addresses = node.device.ports.flatMap(port => port.addresses.map(({address}) => address));
	const peers = [...lab.nodes.values()].filter(
		peer => peer !== node && peer.device.kind !== 'switch' && peer.pid !== null && !peer.frozen,
	);
	await inParallel(peers, CONTAINERS_AT_ONCE, peer =>
		execute(peer.container, ['sh', '-c', FORGET_ADDRESSES, 'sh', ...addresses]),
	);
}

/** Every process of the device stands still; its kernel still answers, as the kernel of a stalled machine may. */
export async function freezeDevice(lab: Lab, node: LabNode): Promise<void> {
	lab.journal.record({kind: 'device', device: node.device.id, state: 'frozen'});
	node.frozen = true;
	// An update of flows that is under way would stand still with it.
	await updateMlag(lab).catch(() => undefined);
	await Promise.all([setContainerPaused(node.container, true), moveAttached(lab, node, 'frozen')]);
}

export async function thawDevice(lab: Lab, node: LabNode): Promise<void> {
	node.thawedAtMs = lab.journal.nowMs();
	await Promise.all([
		unlessGone(setContainerPaused(node.container, false)),
		moveAttached(lab, node, 'running'),
	]);
	node.frozen = false;
	lab.journal.record({kind: 'device', device: node.device.id, state: 'running'});
}

const isOverlay = (daemon: DaemonName): boolean => daemon.startsWith('overlay:');
