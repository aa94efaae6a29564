/**
 * Sees what ends a lab from outside: containers that die though nobody was told to kill them (out of memory, a crash,
 * somebody else's `docker rm`), and a Docker daemon that has gone or does not answer any more. What is seen after that
 * would be blamed on the design, so the lab is over. It also follows the attached containers, and tells the panel of those that start.
 */
import {unavailable} from '../../core/errors.ts';
import type {DeviceId} from '../../core/ids.ts';
import {HEALTH_ACTION, recordLife} from './attached/life.ts';
import {dockerAnswers, unlessGone, type DockerClient} from './client.ts';
import {dockerSilent} from './deadlines.ts';
import {lineSplitter} from './processes/exec.ts';
import {NODE_MEMORY_BYTES_MAX} from './containers.ts';
import {LABEL} from './labels.ts';
import type {LiveJournal} from './live-journal.ts';
import type {LabNode} from './lab.ts';
import type {PanelClient} from './panel/panel-client.ts';

/** The interval at which Docker is pinged. */
const PING_INTERVAL_MS = 5000;

export type LabWatch = {readonly stop: () => void};

export type WatchOptions = {
	readonly run: string;
	readonly nodes: ReadonlyMap<DeviceId, LabNode>;
	readonly journal: LiveJournal;
	readonly panel: Pick<PanelClient, 'guard'>;
};

export async function watchContainers(
	client: DockerClient,
	{run, nodes, journal, panel}: WatchOptions,
): Promise<LabWatch> {
	const events = await client.getEvents({
		filters: {
			type: ['container'],
			event: ['start', 'die', 'oom', 'kill', HEALTH_ACTION],
			label: [`${LABEL.run}=${run}`],
		},
	});
	let stopped = false;
	const feed = lineSplitter(line => {
		if (line === '' || stopped) {
			return;
		}
		const event = JSON.parse(line) as ContainerEvent;
		followAttached(event, {nodes, journal});
		if (event.Action === 'start') {
			guardAttached(client, panel, event).catch(journal.fail);
		} else if (event.Action !== 'kill' && !event.Action.startsWith(HEALTH_ACTION)) {
			onDeath(event, {nodes, journal});
		}
	});
	events.on('data', (chunk: Buffer) => {
		feed(chunk.toString('utf8'));
	});
	const fail = (error: Error): void => {
		if (!stopped) {
			journal.fail(error);
			// Otherwise, code that waits for a command in a container would hang.
			client.cutStreams();
		}
	};
	const onEnd = (): void => {
		fail(dockerSilent('it closed the connection while a lab ran'));
	};
	events.once('end', onEnd);
	events.once('error', onEnd);
	const pulse = setInterval(() => {
		void dockerAnswers(client).then(problem => {
			if (problem !== null) {
				fail(problem);
			}
		}, fail);
	}, PING_INTERVAL_MS).unref();
	return {
		stop: () => {
			stopped = true;
			clearInterval(pulse);
			(events as NodeJS.ReadableStream & {destroy: () => void}).destroy();
		},
	};
}

type ContainerEvent = {
	readonly Action: string;
	readonly timeNano: number;
	readonly Actor: {readonly ID: string; readonly Attributes: Readonly<Record<string, string>>};
};

function followAttached(
	{Action: action, Actor: {ID: id, Attributes: attributes}, timeNano}: ContainerEvent,
	{nodes, journal}: Pick<WatchOptions, 'nodes' | 'journal'>,
): void {
	const atMs = Math.min(journal.nowMs(), journal.atUnixMs(timeNano / 1e6));
	for (const node of nodes.values()) {
		for (const attached of node.attached.filter(({container}) => container.id === id)) {
			recordLife(journal, {node, attached}, {action, attributes, atMs});
		}
	}
}

/** Tells the panel the pid of a container that has started, so that it ends with the lab. The panel finds only the devices by itself. */
async function guardAttached(
	client: DockerClient,
	panel: WatchOptions['panel'],
	{Actor: {ID: id, Attributes: attributes}}: ContainerEvent,
): Promise<void> {
	const guard = async (): Promise<void> => {
		const {State: state} = await client.getContainer(id).inspect();
		// A container that waits for its restart counts as running, and has no process.
		if (state.Running && state.Pid > 0) {
			await panel.guard(state.Pid);
		}
	};
	if (!(LABEL.device in attributes) && attributes[LABEL.role] !== 'panel') {
		await unlessGone(guard());
	}
}

function onDeath(
	{Action: action, Actor: {Attributes: attributes}}: ContainerEvent,
	{nodes, journal}: Pick<WatchOptions, 'nodes' | 'journal'>,
): void {
	const exitCode = attributes['exitCode'] ?? '?';
	if (attributes[LABEL.role] === 'panel') {
		journal.fail(
			unavailable('panel-died', `The patch panel ended with ${exitCode}: the lab has no cables.`, {
				remedy: 'Run again; if it repeats, run `ringproof doctor`.',
			}),
		);
		return;
	}
	const node = [...nodes.values()].find(({device}) => device.id === attributes[LABEL.device]);
	if (node === undefined) {
		return;
	}
	if (action === 'oom') {
		journal.fail(outOfMemory(node));
	} else if (!node.ending) {
		node.ending = true;
		node.pid = null;
		journal.record({kind: 'device', device: node.device.id, state: 'killed'});
		journal.fail(
			unavailable(
				'node-died',
				`The container of ${node.device.id} ended with ${exitCode}, and no fault asked for it.`,
				{remedy: 'See what else uses this machine’s Docker, and run again.'},
			),
		);
	}
}

function outOfMemory({device}: LabNode): Error {
	const limit = `${String(NODE_MEMORY_BYTES_MAX / 2 ** 30)} GiB`;
	return unavailable(
		'node-out-of-memory',
		`The node ${device.id} ran out of memory (a node may have ${limit}), and the kernel ended one of its processes.`,
		{
			remedy: 'The lab’s figures after that are unreliable; free some memory and run again.',
		},
	);
}
