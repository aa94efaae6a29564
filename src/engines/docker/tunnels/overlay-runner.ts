/** Brings overlays up: identities, configuration files, the daemons of every member, and the wait for their tunnels. */
import type {DeviceId} from '../../../core/ids.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import type {TunnelDaemon, TunnelSecrets} from '../../../model/overlays/_overlay.types.ts';
import {hasDaemon, overlayKindOf, tunnelDaemon} from '../../../model/overlays/index.ts';
import {executeOrThrow, executeOwn} from '../processes/exec.ts';
import {overlayDaemon} from '../daemons.ts';
import {putFiles} from '../files.ts';
import {makeIdentity} from './identities.ts';
import {movedAddresses} from '../layer2/server-steps.ts';
import {setupScript} from '../layer2/steps.ts';
import {labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing, hasSocket} from '../processes/start-up.ts';
import {filterNewTap} from './tap-filter.ts';
import {tunnelLogReader} from './tunnel-log.ts';

/**
 * The timeout for tunnels to connect. It is twice what a client needs after a lost first packet (OpenVPN resends after
 * 2 s and 4 s).
 */
const TUNNELS_UP_MS_MAX = 15_000;

/** How long the next member waits for one that does not connect. A connection takes three round trips. */
const TURN_MS_MAX = 500;

/** How long a boot waits for an overlay's address before it starts the daemons that bind to it. */
const PORT_READY_MS_MAX = 10_000;

/** Starts every overlay; tunnels that do not come up within their time are left to their daemons. */
export async function startOverlays(lab: Lab): Promise<void> {
	const {overlays} = lab.network;
	// A tunnel may run over one that stands before it in the design.
	for (const overlay of overlays) {
		await startOverlay(lab, overlay);
	}
	const outcome = await lab.journal.waitFor(
		{title: 'every tunnel is up', holds: history => areTunnelsUp(lab.network, history)},
		TUNNELS_UP_MS_MAX,
	);
	if (outcome === 'limit') {
		await Promise.all(overlays.filter(hasDaemon).map(overlay => requireTrying(lab, overlay)));
	}
}

/** Whether the daemons at both ends of every tunnel last reported it as up. */
export const areTunnelsUp = ({overlays}: Network, history: readonly HistoryEvent[]): boolean =>
	overlays
		.filter(hasDaemon)
		.every(({id, tunnels}) =>
			tunnels.every(({a, b}) => isUp(history, {id, a, b}) && isUp(history, {id, a: b, b: a})),
		);

/** Throws unless each running daemon has opened a socket. Only then can a tunnel that does not connect be blamed on the design. */
async function requireTrying(lab: Lab, overlay: Overlay): Promise<void> {
	const name = overlayDaemon(overlay);
	const nodes = overlay.members.map(({device}) => labNodeOf(lab, device));
	await Promise.all(
		nodes
			.filter(({running}) => running.has(name))
			.map(node => awaitServing(lab, node, {name, question: hasSocket(name)})),
	);
}

async function makeSecrets(lab: Lab, overlay: Overlay): Promise<TunnelSecrets> {
	const identities = await Promise.all(
		overlay.members.map(async ({device}) => {
			const {container} = labNodeOf(lab, device);
			return [
				device,
				await makeIdentity(overlayKindOf(overlay).identity, {container, device}),
			] as const;
		}),
	);
	return new Map(
		identities.flatMap(([device, identity]) => (identity === null ? [] : [[device, identity]])),
	);
}

async function startOverlay(lab: Lab, overlay: Overlay): Promise<void> {
	const secrets = await makeSecrets(lab, overlay);
	const starts = await Promise.all(
		overlay.members.map(async ({device, role, port}) => {
			const node = labNodeOf(lab, device);
			const daemon = tunnelDaemon({network: lab.network, overlay, device, secrets});
			await putFiles(
				node.container,
				daemon.files.map(({path, text, mode}) => ({path, content: text, mode})),
			);
			const start = async (): Promise<void> => {
				await startTunnelDaemon(lab, node, {overlay, daemon});
				await filterNewTap(lab, device, port);
				await moveAddresses(lab, node, overlay);
			};
			node.wanted.set(overlayDaemon(overlay), start);
			return {device, isServer: role === 'server', start};
		}),
	);
	if (overlayKindOf(overlay).startsInTurn === true) {
		await startInTurn(lab, overlay, starts);
		return;
	}
	const begin = (isServer: boolean): Promise<unknown> =>
		Promise.all(starts.filter(starter => starter.isServer === isServer).map(({start}) => start()));
	await begin(true);
	await awaitServers(lab, overlay);
	await begin(false);
}

type MemberStart = {readonly device: DeviceId; readonly start: () => Promise<void>};

/** Starts each member when the one before it has joined the mesh, as real servers never start within one millisecond. */
async function startInTurn(
	lab: Lab,
	overlay: Overlay,
	starts: readonly MemberStart[],
): Promise<void> {
	const started = new Set<DeviceId>();
	for (const {device, start} of starts) {
		await start();
		started.add(device);
		const tunnels = overlay.tunnels.filter(({a, b}) => started.has(a) && started.has(b));
		const network = {...lab.network, overlays: [{...overlay, tunnels}]};
		const holds = (history: readonly HistoryEvent[]): boolean =>
			isReady(history, overlay, device) && areTunnelsUp(network, history);
		await lab.journal.waitFor({title: `${device} has joined ${overlay.id}`, holds}, TURN_MS_MAX);
	}
}

const isReady = (history: readonly HistoryEvent[], overlay: Overlay, node: DeviceId): boolean =>
	history.some(
		event =>
			event.kind === 'daemon' &&
			event.node === node &&
			event.daemon === overlayDaemon(overlay) &&
			event.state === 'ready',
	);

/** If Open vSwitch tunnels run over this overlay, puts its port into a bridge, which takes over the address. */
async function moveAddresses(lab: Lab, node: LabNode, overlay: Overlay): Promise<void> {
	if (node.device.kind === 'server') {
		const steps = movedAddresses(lab.network, node.device, overlay);
		if (steps.length > 0) {
			await awaitPort(lab, node, overlay);
			await executeOrThrow(node.container, ['sh', '-c', setupScript(steps)]);
		}
	}
}

/** Waits until an overlay's servers listen. A client that connects too early retries only after seconds. */
async function awaitServers(lab: Lab, overlay: Overlay): Promise<void> {
	const servers = overlay.members.filter(({role}) => role === 'server').map(({device}) => device);
	await lab.journal.waitFor(
		{
			title: `the servers of ${overlay.id} accept clients`,
			holds: history => servers.every(node => isReady(history, overlay, node)),
		},
		TUNNELS_UP_MS_MAX,
	);
}

type TunnelStart = {readonly overlay: Overlay; readonly daemon: TunnelDaemon};

async function startTunnelDaemon(
	lab: Lab,
	node: LabNode,
	{overlay, daemon}: TunnelStart,
): Promise<void> {
	const id = node.device.id;
	const name = overlayDaemon(overlay);
	const reader = tunnelLogReader(overlay, id);
	await makePort(lab, node, {overlay, daemon});
	for (const [tool, ...words] of daemon.setup) {
		if (tool !== undefined) {
			await executeOrThrow(node.container, [tool, ...words]);
		}
	}
	const [first, ...rest] = daemon.command;
	if (first === undefined) {
		return;
	}
	const report = (changes: ReturnType<typeof reader.read>): void => {
		for (const {peer, state} of changes) {
			lab.journal.record({kind: 'tunnel', node: id, overlay: overlay.id, peer, state});
		}
	};
	let ready = false;
	await runDaemon(lab, node, {
		daemon: name,
		command: [first, ...rest],
		program: first,
		onLine: line => {
			if (!ready && daemon.readyPattern.test(line)) {
				ready = true;
				lab.journal.record({kind: 'daemon', node: id, daemon: name, state: 'ready'});
			}
			report(reader.read(line));
		},
		onEnd: () => {
			report(reader.end());
		},
	});
}

/** Creates the tunnel's port with the kernel, or else with a process that keeps running. Returns once the port exists. */
async function makePort(lab: Lab, node: LabNode, {overlay, daemon}: TunnelStart): Promise<void> {
	const {port, readyPattern} = daemon;
	if (port === undefined || (await executeOwn(node.container, port.byKernel)).exitCode === 0) {
		return;
	}
	const name = overlayDaemon(overlay);
	let hasPort = false;
	await runDaemon(lab, node, {
		daemon: name,
		command: port.byProcess,
		program: overlay.id,
		onLine: line => {
			hasPort ||= readyPattern.test(line);
		},
	});
	await awaitServing(lab, node, {name, question: () => hasPort});
}

/** For each kind of tunnel that some kernels lack, says whether the kernel made it or which program did. */
export function kernelTunnels({network, nodes}: Lab): Readonly<Record<string, string>> {
	return Object.fromEntries(
		network.overlays.flatMap(overlay => {
			const {kind, kernel: {program} = {}} = overlayKindOf(overlay);
			const isProcess = [...nodes.values()].some(({running}) =>
				running.has(overlayDaemon(overlay)),
			);
			return program === undefined
				? []
				: [[kind, isProcess ? `${program.name}, as this kernel has none` : 'the kernel’s']];
		}),
	);
}

/** Waits until the overlays' ports of this device have their addresses, as a boot does before it starts the cluster. */
export async function awaitOverlayPorts(lab: Lab, node: LabNode): Promise<void> {
	for (const overlay of lab.network.overlays) {
		await awaitPort(lab, node, overlay);
	}
}

async function awaitPort(lab: Lab, node: LabNode, {members}: Overlay): Promise<void> {
	const member = members.find(({device}) => device === node.device.id);
	const limitMs = lab.journal.nowMs() + PORT_READY_MS_MAX;
	// A port of a bridge has no address to wait for.
	while (
		member !== undefined &&
		member.address !== null &&
		lab.journal.nowMs() < limitMs &&
		node.pid !== null
	) {
		const {stdout} = await executeOwn(node.container, ['ip', '-o', 'address', 'show']);
		if (stdout.includes(` ${member.address}/`)) {
			return;
		}
		await lab.journal.pass(100);
	}
}

/** Whether the daemon on `a` last reported its tunnel to `b` as up. */
function isUp(
	history: readonly HistoryEvent[],
	{id, a, b}: {readonly id: string; readonly a: DeviceId; readonly b: DeviceId},
): boolean {
	const last = history.findLast(
		event =>
			event.kind === 'tunnel' && event.overlay === id && event.node === a && event.peer === b,
	);
	return last?.kind === 'tunnel' && last.state === 'up';
}
