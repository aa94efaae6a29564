/** Runs real Gluster bricks and mounts with a writer on each mount, and records what Gluster reports about the writes. */
import {isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {unavailable} from '../../../core/errors.ts';
import type {GlusterVolume, StackEnd} from '../../../model/network/workload.types.ts';
import {executeOrThrow, executeOwn, type Words} from '../processes/exec.ts';
import {putFiles} from '../files.ts';
import {labNodeOf, type Lab, type LabNode} from '../lab.ts';
import type {ProgramLogFile} from '../processes/log-files.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing} from '../processes/start-up.ts';
import {observerProgram} from './observers.ts';
import {effectiveDevice} from '../../interface/effective.ts';
import type {StoreState} from '../../interface/history.types.ts';
import {recordStampedChange} from '../../interface/stamped-change.ts';
import {createObserver, type Observer} from './observer.ts';

const OBSERVER = '/etc/ringproof/gluster-client.py';

/** The timeout for the servers to form their pool, and to accept a command. */
const READY_MS_MAX = 60_000;
const ASK_AGAIN_MS = 200;

const BRICKS = '/srv/bricks';
const LOGS = '/var/log/glusterfs';

const brickOf = (volume: GlusterVolume): string => `${BRICKS}/${volume.name}`;
export const mountOf = (volume: GlusterVolume): string => `/mnt/${volume.name}`;
const gluster = (...words: readonly string[]): Words => ['gluster', '--mode=script', ...words];

/** Gluster speaks only one address family, and by default that is IPv4. */
function familyOption(volumes: readonly GlusterVolume[]): readonly string[] {
	const isOverIpv6 = volumes.some(({bricks}) => bricks.some(({address}) => isIpv6(address)));
	return isOverIpv6 ? ['--xlator-option=*.transport.address-family=inet6'] : [];
}

/** The command that resolves a file's split brain, on any server of the volume. */
export function healFromFirstBrick(volume: GlusterVolume, file: string): Words {
	const source = volume.bricks.slice(0, 1).map(({address}) => `${address}:${brickOf(volume)}`);
	return gluster('volume', 'heal', volume.name, 'split-brain', 'source-brick', ...source, file);
}

export async function startGluster(lab: Lab, volumes: readonly GlusterVolume[]): Promise<void> {
	const bricks = volumes.flatMap(volume => volume.bricks);
	const servers = new Map(bricks.map(end => [end.device, end]));
	await Promise.all([...servers.keys()].map(device => startServer(lab, labNodeOf(lab, device))));
	const [first, ...others] = servers.values();
	if (first === undefined) {
		return;
	}
	const {container} = labNodeOf(lab, first.device);
	for (const {address} of others) {
		await executeOrThrow(container, gluster('peer', 'probe', address));
	}
	await Promise.all(
		[...servers.keys()].map(device => awaitPool(lab, labNodeOf(lab, device), others.length)),
	);
	// The volumes are created in turn, because glusterd 10.3 often leaves one of several concurrent commands unanswered.
	for (const volume of volumes) {
		await createVolume(lab, labNodeOf(lab, first.device), volume);
	}
	await Promise.all(
		volumes.flatMap(volume => volume.clients.map(client => startClient(lab, volume, client))),
	);
}

/**
 * The geo-replication program, which no design needs. glusterd runs it about twenty times at each start, which takes 6
 * s, but skips that if it is missing (10.3, glusterd.c, configure_syncdaemon).
 */
const GEO_REPLICATION = '/usr/lib/*-linux-gnu*/glusterfs/gsyncd';

async function startServer(lab: Lab, node: LabNode): Promise<void> {
	await executeOrThrow(node.container, ['mkdir', '-p', BRICKS]);
	await executeOrThrow(node.container, ['sh', '-c', `rm -f ${GEO_REPLICATION}`]);
	const start = async (): Promise<void> => {
		await runDaemon(lab, node, {
			daemon: 'glusterd',
			command: [
				'glusterd',
				'-N',
				'--log-level',
				'ERROR',
				...familyOption(lab.network.workload.gluster),
			],
			logFiles: serverLogs(lab, node),
			onLine: () => undefined,
			isOrdinary: true,
		});
		await awaitServing(lab, node, {name: 'glusterd', question: gluster('pool', 'list')});
	};
	node.wanted.set('glusterd', start);
	await start();
}

/** glusterd starts the bricks and the self-heal daemon, and names a brick's log after its path. */
function serverLogs({network}: Lab, {device}: LabNode): readonly ProgramLogFile[] {
	const volumes = network.workload.gluster.filter(({bricks}) =>
		bricks.some(brick => brick.device === device.id),
	);
	return [
		{program: 'glusterd', path: `${LOGS}/glusterd.log`},
		{program: 'glustershd', path: `${LOGS}/glustershd.log`},
		...volumes.map(volume => ({
			program: 'glusterfsd',
			path: `${LOGS}/bricks/${brickOf(volume).slice(1).replaceAll('/', '-')}.log`,
		})),
	];
}

/**
 * Waits until all peers are connected. `peer probe` returns earlier, and creating a volume in between can hang or
 * reach only some peers.
 */
async function awaitPool({journal}: Lab, node: LabNode, peerCount: number): Promise<void> {
	const limitMs = journal.nowMs() + READY_MS_MAX;
	for (;;) {
		const {stdout} = await executeOwn(node.container, gluster('peer', 'status'));
		if (stdout.split('State: Peer in Cluster (Connected)').length - 1 === peerCount) {
			return;
		}
		if (journal.nowMs() > limitMs) {
			throw unavailable(
				'gluster-volume',
				`The Gluster pool did not form on ${node.device.id}: ${stdout}`,
			);
		}
		await journal.pass(ASK_AGAIN_MS);
	}
}

async function createVolume(lab: Lab, node: LabNode, volume: GlusterVolume): Promise<void> {
	const {name, bricks, arbiter} = volume;
	const paths = bricks.map(({address}) => `${address}:${brickOf(volume)}`);
	const replica = ['replica', String(bricks.length), ...(arbiter ? ['arbiter', '1'] : [])];
	await runVolumeCommand(lab, node, ['create', name, ...replica, ...paths, 'force']);
	await runVolumeCommand(lab, node, ['set', name, ...optionsOf(volume).flat()]);
	await runVolumeCommand(lab, node, ['start', name]);
}

/** The timeout of a `gluster` command. The default is two minutes. */
const COMMAND_TIMEOUT_SECONDS = 20;

/** Matches glusterd's answer when an earlier attempt succeeded but its reply was lost. */
const DONE_BEFORE = /Volume \S+ already (exists|started)/;

/** Runs a volume command with retries, because glusterd refuses it while another command holds the lock. */
async function runVolumeCommand(
	{journal}: Lab,
	node: LabNode,
	words: readonly string[],
): Promise<void> {
	const limitMs = journal.nowMs() + READY_MS_MAX;
	const order = gluster(`--timeout=${COMMAND_TIMEOUT_SECONDS}`, 'volume', ...words);
	for (;;) {
		const {exitCode, stderr, stdout} = await executeOwn(node.container, order);
		if (exitCode === 0 || DONE_BEFORE.test(stderr + stdout)) {
			return;
		}
		if (journal.nowMs() > limitMs) {
			throw unavailable(
				'gluster-volume',
				`\`gluster volume ${words.join(' ')}\` failed: ${stderr}${stdout}`,
			);
		}
		await journal.pass(ASK_AGAIN_MS);
	}
}

function optionsOf(volume: GlusterVolume): readonly (readonly [string, string])[] {
	const {quorum, pingTimeoutMs, frameTimeoutMs, serverQuorum} = volume;
	return [
		['network.ping-timeout', String(pingTimeoutMs / 1000)],
		['network.frame-timeout', String(frameTimeoutMs / 1000)],
		...(quorum.type === 'fixed' ? ([['cluster.quorum-count', String(quorum.count)]] as const) : []),
		['cluster.quorum-type', quorum.type],
		...(serverQuorum ? ([['cluster.server-quorum-type', 'server']] as const) : []),
	];
}

async function startClient(lab: Lab, volume: GlusterVolume, client: StackEnd): Promise<void> {
	const node = labNodeOf(lab, client.device);
	await putFiles(node.container, [
		{path: OBSERVER, content: await observerProgram('gluster-client'), mode: 0o644},
	]);
	await executeOrThrow(node.container, ['mkdir', '-p', mountOf(volume)]);
	const observer = watchMount(lab, volume, node);
	const start = async (): Promise<void> => {
		await runDaemon(lab, node, {
			daemon: `gluster:${volume.name}`,
			command: volumeMountWords(volume),
			program: 'glusterfs',
			logFiles: [{program: 'glusterfs', path: `${LOGS}/${volume.name}.log`}],
			onLine: () => undefined,
			isOrdinary: true,
		});
		await awaitMount(lab, volume, node);
		await observer.start();
	};
	node.wanted.set(`gluster:${volume.name}`, start);
	await start();
}

/**
 * Keeps the client from telling the kernel to drop cached pages (10.3, fuse-bridge.c, fuse_invalidate). That call waits for a write
 * in progress. If the client is killed meanwhile, the two wait for each other for ever, and Docker cannot remove the container.
 */
const WITHOUT_INVALIDATION = '--fopen-keep-cache=off';

/** Returns the mount command. The client may fetch the volume's layout from any brick's server. */
export function volumeMountWords(volume: GlusterVolume): Words {
	return [
		'glusterfs',
		'-N',
		WITHOUT_INVALIDATION,
		...volume.bricks.map(({address}) => `--volfile-server=${address}`),
		...familyOption([volume]),
		`--volfile-id=${volume.name}`,
		`--log-file=${LOGS}/${volume.name}.log`,
		mountOf(volume),
	];
}

/** Waits for the mount. A writer that started earlier would write to the disk beneath it. */
function awaitMount(lab: Lab, volume: GlusterVolume, node: LabNode): Promise<void> {
	const question: Words = ['grep', '-q', ` ${mountOf(volume)} fuse.glusterfs `, '/proc/mounts'];
	return awaitServing(lab, node, {name: `gluster:${volume.name}`, question});
}

type WriterReport = {
	readonly state: StoreState;
	readonly bricks: readonly number[];
	readonly unixMs: number;
};

function watchMount(lab: Lab, volume: GlusterVolume, node: LabNode): Observer {
	const recordState = (state: StoreState, members: readonly DeviceId[], atMs: number): void => {
		const store = `gluster:${volume.name}`;
		recordStampedChange(
			lab.journal,
			{kind: 'storage', node: node.device.id, store, state, members},
			atMs,
		);
	};
	return createObserver(lab, node, {
		name: `watch-${volume.name}`,
		command: ['python3', OBSERVER, volume.name, mountOf(volume), String(volume.bricks.length)],
		onLine: line => {
			if (line.startsWith('{')) {
				const {state, bricks, unixMs} = JSON.parse(line) as WriterReport;
				// A writer whose mount has ended may go on with the disk beneath it.
				const isRefused = state === 'failed' || !node.running.has(`gluster:${volume.name}`);
				recordState(
					isRefused ? refusedState(lab, node) : state,
					bricks.flatMap(brick => volume.bricks[brick]?.device ?? []),
					lab.journal.atUnixMs(unixMs),
				);
			}
		},
		onEnd: () => {
			recordState('blocked', [], lab.journal.nowMs());
		},
	});
}

/** Returns the state for a refused write. While a server goes down it is only `blocked`, because real guests would have ended before the mount. */
function refusedState(lab: Lab, {device, ending}: LabNode): StoreState {
	return ending || effectiveDevice(device.id, lab.active()) === 'stopped' ? 'blocked' : 'failed';
}
