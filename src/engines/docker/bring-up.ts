/** Brings a lab up, and runs independent steps in parallel. */
import type {CableId, DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {controllersOf} from '../../model/network/queries/disk-paths.ts';
import {diskServer} from '../../model/network/queries/disk-server.ts';
import {userRoutes} from '../../model/network/queries/user-routes.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {addPanelCable, shareNicQueues} from './panel/wiring.ts';
import {capturesOf, type Captures} from './panel/captures.ts';
import {removeDeadLabs} from './cleanup.ts';
import {dockerAnswers, type DockerClient} from './client.ts';
import {CPU_LATENCY, createContainer, deviceSpec, type RunIdentity} from './containers.ts';
import {configureCluster} from './corosync/corosync-process.ts';
import {issueCertificates} from './corosync/qdevice-tls.ts';
import {configurePorts, powerOn} from './device-power.ts';
import {watchDockerHost} from './docker-host.ts';
import type {Lab, LabNode} from './lab.ts';
import {mountsVolumes} from './lab-network.ts';
import {missingFeatures} from './layer2/kernel-features.ts';
import {neededFeatures} from './layer2/unsupported.ts';
import {updateMlag} from './layer2/mlag-control.ts';
import {hasStrictArpInLab} from './layer2/server-steps.ts';
import {awaitBonds, awaitSpanningTrees} from './layer2/settled.ts';
import {latenessOf} from './panel/lateness.ts';
import {machineLoad} from './machine-load.ts';
import {startOverlays} from './tunnels/overlay-runner.ts';
import {panelSpec, startPanel, type OwnedPanel} from './panel/panel.ts';
import {CONTAINERS_AT_ONCE, inParallel} from './parallel.ts';
import {beginStartUp, endStartUp} from './processes/start-up.ts';
import {realTimeBy} from './panel/real-time.ts';
import {labClusterDaemons} from './pacemaker/runs.ts';
import {watchCapacity} from './self-check/capacity.ts';
import {checkPaths} from './self-check/check-paths.ts';
import {surveyMachine, type Survey} from './survey.ts';
import {FULL_SCALE} from './traffic/scale.ts';
import {watchContainers} from './watch.ts';
import {BACKING} from './workload/shared-disks.ts';
import {awaitRoutes, runsFrr} from './routing/routing-process.ts';
import {startWorkload} from './workload/start.ts';
import {portsOn, userPaths} from './workload/user-paths.ts';

export type LiveLab = Lab & {
	readonly captures: Captures;
	readonly image: string;
	readonly survey: Survey;
	/** Resolves when every path that the forecast has carries packets. That can be seconds after the bring-up, which does not wait for it. */
	pathsWork: Promise<void>;
	/** To be called when the lab is ready for its first fault. Until then, one that is too large for its host is ended. */
	endCapacityWatch: () => void;
	/** Closes the connections to the lab. Its panel then stops the containers, unless it was told to stay. */
	readonly close: () => void;
};

export type BringUpOptions = Pick<
	Lab,
	'client' | 'network' | 'seed' | 'journal' | 'active' | 'reset'
> & {
	readonly onProgress: (text: string) => void;
	readonly run: string;
	readonly owner: string;
	/** The cables whose packets are captured. */
	readonly captures: readonly CableId[];
	readonly provideImage: () => Promise<string>;
};

export async function bringUpLiveLab(options: BringUpOptions): Promise<LiveLab> {
	const {client, network, seed, onProgress, run, owner} = options;
	const problem = await dockerAnswers(client);
	if (problem !== null) {
		throw problem;
	}
	const removed = await removeDeadLabs(client);
	if (removed.length > 0) {
		onProgress(`removed what ${removed.length} ended runs had left`);
	}
	const image = await options.provideImage();
	const survey = await surveyMachine(client, image);
	const identity: RunIdentity = {
		run,
		owner,
		design: network.name,
		image,
		openFilesMax: survey.openFilesMax,
	};
	const holdsCpuLatency = survey.devices[CPU_LATENCY] === 'usable';
	// The panel comes first, because other runs see from it that this lab's owner lives.
	const panel = await startPanel(
		client,
		panelSpec({
			identity,
			seed,
			isRootless: survey.isRootless,
			isRemapped: survey.isRemapped,
			holdsCpuLatency,
			hasUnconfinedNodes: mountsVolumes(network),
		}),
	);
	let lab: LiveLab | undefined;
	try {
		onProgress(`starting ${network.devices.length} containers`);
		lab = await assemble(options, {identity, survey, panel});
		beginStartUp(lab);
		lab.endCapacityWatch = watchCapacity(lab);
		await unlessLabFails(lab, wireAndStart(lab, onProgress));
		endStartUp(lab);
		return lab;
	} catch (error) {
		(lab?.close ?? panel.release)();
		throw error;
	}
}

/** Rejects as soon as the lab has failed, which a command that waits in a container would not notice. */
async function unlessLabFails({journal}: Lab, work: Promise<void>): Promise<void> {
	let isOver = false;
	const over = {title: 'the bring-up is over', holds: () => isOver, isTimed: true} as const;
	try {
		await Promise.race([work, journal.waitFor(over, Infinity)]);
	} finally {
		isOver = true;
	}
}

type Foundation = {
	readonly identity: RunIdentity;
	readonly survey: Survey;
	readonly panel: OwnedPanel;
};

/** Creates the devices' containers and everything that watches them. None of them runs yet. */
async function assemble(
	options: BringUpOptions,
	{identity, survey, panel}: Foundation,
): Promise<LiveLab> {
	const {client, network, seed, journal, run, captures} = options;
	const {image} = identity;
	const [nodes, missing] = await Promise.all([
		createNodes(client, network, identity),
		missingFeatures(client, image, [...neededFeatures(network).keys()]),
	]);
	const machine = await watchDockerHost(panel.client);
	journal.followClock(machine.clockAheadMs);
	const watch = await watchContainers(client, {run, nodes, journal, panel: panel.client});
	const lab: LiveLab = {
		client,
		network,
		missing,
		seed,
		journal,
		nodes,
		active: options.active,
		reset: options.reset,
		image,
		panel: panel.client,
		realTime: realTimeBy(panel.client),
		lateness: latenessOf(
			panel.client,
			network.cables.map(({id}) => id),
		),
		survey,
		machine,
		load: machineLoad(machine),
		traffic: {scale: FULL_SCALE, connections: [], isOpen: true},
		captures: capturesOf(panel, captures),
		pathsWork: Promise.resolve(),
		endCapacityWatch: () => undefined,
		close: () => {
			lab.endCapacityWatch();
			lab.traffic.isOpen = false;
			watch.stop();
			lab.load.stop();
			machine.stop();
			panel.release();
		},
	};
	return lab;
}

async function wireAndStart(lab: LiveLab, onProgress: (text: string) => void): Promise<void> {
	const {network} = lab;
	const nodes = [...lab.nodes.values()];
	await lab.panel.spin(false);
	await inParallel(nodes, CONTAINERS_AT_ONCE, node => powerOn(lab, node));
	onProgress(`plugging ${network.cables.length} cables`);
	await Promise.all(network.cables.map(cable => addPanelCable(lab, cable)));
	await shareNicQueues(lab);
	await lab.captures.start();
	await inParallel(nodes, CONTAINERS_AT_ONCE, node => configurePorts(lab, node));
	onProgress('waiting for the switches');
	await updateMlag(lab);
	await awaitBonds(lab);
	await awaitSpanningTrees(lab);
	await updateMlag(lab);
	await awaitRoutes(lab);
	if (network.overlays.length > 0) {
		onProgress(`waiting for the tunnels of ${network.overlays.map(({id}) => id).join(', ')}`);
	}
	const tunnels = startTunnels(lab);
	if (needsTunnels(network)) {
		await tunnels;
	}
	const workload = startWorkload(lab);
	const {ofCorosync, ofAll} = checkPaths({lab, onProgress}, {tunnels, workload});
	lab.pathsWork = ofAll;
	ofAll.catch(lab.journal.fail);
	await Promise.all([tunnels, workload]);
	if (network.cluster !== null) {
		await configureCluster(lab, network.cluster);
		await issueCertificates(lab, network.cluster);
	}
	await ofCorosync;
}

async function startTunnels(lab: LiveLab): Promise<void> {
	if (lab.network.overlays.length > 0) {
		await startOverlays(lab);
		// A tunnel may be a port of a bridge.
		await awaitSpanningTrees(lab);
	}
}

/** Whether storage, a virtual IP or a user may depend on a tunnel, because its path is routed or its interface is not a plain NIC. */
function needsTunnels(network: Network): boolean {
	const {devices, workload} = network;
	const {addresses, services} = workload;
	const ends = [
		...sharedStores({workload}).flatMap(({networks}) => networks.flat()),
		...addresses.flatMap(({holders}) => holders),
		...services.flatMap(({users}) => users?.ports ?? []),
		...userPaths(network).flatMap(portsOn),
	];
	const isRouted = devices.some(device => device.kind === 'server' && device.forwards);
	return (
		isRouted ||
		ends.some(({device, port: name}) => {
			const ports = devices.find(({id}) => id === device)?.ports ?? [];
			return !ports.some(port => port.name === name && port.overlay === null && port.over === null);
		})
	);
}

async function createNodes(
	client: DockerClient,
	network: Network,
	identity: RunIdentity,
): Promise<ReadonlyMap<DeviceId, LabNode>> {
	const {gluster, sharedDisks} = network.workload;
	const volumes = new Set([
		...gluster.flatMap(({bricks, clients}) => [...bricks, ...clients].map(end => end.device)),
		...sharedDisks.flatMap(({initiators}) => initiators.map(end => end.device)),
	]);
	const gateways = new Set(
		userRoutes(network).flatMap(({gateway}) =>
			(gateway?.routers ?? []).map(({inside}) => inside.device),
		),
	);
	const fileServers = new Set(
		sharedDisks.filter(disk => diskServer(disk) === 'nfsd').flatMap(controllersOf),
	);
	const nodes = await inParallel(
		network.devices,
		CONTAINERS_AT_ONCE,
		async (device): Promise<LabNode> => ({
			device,
			container: await createContainer(
				client,
				deviceSpec(device, {
					mountsVolumes: volumes.has(device.id),
					shares: fileServers.has(device.id) ? BACKING : null,
					identity,
					routes: runsFrr(network, device.id),
					managesGuests: labClusterDaemons(network, device.id).includes('pacemaker'),
					// A switch's ports are plugged anew when cables are swapped, and forget their own settings then.
					sharesNics: device.kind === 'switch' || hasStrictArpInLab(network, device),
					isGateway: gateways.has(device.id),
				}),
			),
			pid: null,
			ending: false,
			frozen: false,
			thawedAtMs: Number.NEGATIVE_INFINITY,
			responder: null,
			running: new Map(),
			wanted: new Map(),
			afterBoot: [],
			attached: [],
			expectedEnds: new Set(),
		}),
	);
	return new Map(nodes.map(node => [node.device.id, node]));
}
