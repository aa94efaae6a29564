/** Runs a user's containers in a node's network namespace. They lose power with their node, and are removed with the lab. */
import {bug, type RingproofError, usage} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {
	Adopted,
	AttachPlace,
	AttachRequest,
	Identified,
	StartAttached,
} from '../../interface/attach.types.ts';
import {stateOf, unlessGone} from '../client.ts';
import {putFilesFromOutside} from '../files.ts';
import {hostsText} from '../host-names.ts';
import {
	type AttachedContainer,
	type Lab,
	type LabNode,
	labNodeOf,
	type OwnHost,
	runningNode,
} from '../lab.ts';
import {labelsFor} from '../labels.ts';
import {textRecorder} from '../records.ts';
import {newLife, untilExitIsRecorded} from './life.ts';
import {mapPort} from './mapped-port.ts';
import {followOutput} from './output.ts';
import {allAttached, type OnNode} from './ready.ts';

const NO_REQUEST: AttachRequest = {name: 'container', names: [], extraHosts: [], ports: []};

export async function attachTo<Started extends Identified>(
	lab: Lab,
	device: DeviceId,
	start: StartAttached<Started>,
): Promise<Started> {
	const node = runningNode(lab, device, 'container');
	const created: string[] = [];
	const adopt = async (id: string, request: AttachRequest): Promise<Adopted> => {
		created.push(id);
		const [adopted] = await adoptAll(lab, [{node, id, request, isHeldByTest: true}]);
		if (adopted === undefined) {
			bug('The container was not adopted');
		}
		return adopted;
	};
	try {
		const started = await start({...(await placeOn(node)), adopt});
		if (!node.attached.some(({container}) => container.id === started.getId())) {
			await adopt(started.getId(), NO_REQUEST);
		}
		return started;
	} catch (error) {
		await removeAttached(lab, created);
		throw error;
	}
}

/** The settings that make a container a part of the node and of its lab. */
export async function placeOn({container}: LabNode): Promise<Omit<AttachPlace, 'adopt'>> {
	const labels = labelsFor((await container.inspect()).Config.Labels, 'attached');
	return {networkMode: `container:${container.id}`, labels};
}

export async function removeAttached(lab: Lab, ids: readonly string[]): Promise<void> {
	const removed = allAttached(lab).filter(entry => ids.includes(entry.attached.container.id));
	await Promise.all(
		removed.map(async ({attached}) => {
			await untilExitIsRecorded(attached);
			attached.life.isOver = true;
		}),
	);
	await Promise.all(
		ids.map(id => unlessGone(lab.client.getContainer(id).remove({force: true, v: true}))),
	);
	for (const {node, attached} of removed) {
		forget(node, attached);
	}
}

type Created = {
	readonly node: LabNode;
	readonly id: string;
	readonly request: AttachRequest;
	readonly isHeldByTest: boolean;
	readonly ownHost?: OwnHost | undefined;
};

/** Gives containers that have not started yet their names and ports, and adds their logs to their nodes'. */
export function adoptAll(lab: Lab, created: readonly Created[]): Promise<readonly Adopted[]> {
	return oneAtATime(lab, async () => {
		const hasLostNames = await forgetRemoved(lab);
		const joined: OnNode[] = [];
		for (const {node, id, request, isHeldByTest, ownHost} of created) {
			for (const {port} of request.ports) {
				await requireFree(node, request.name, port);
			}
			const container = lab.client.getContainer(id);
			const attached = {
				container,
				request,
				life: newLife(isHeldByTest),
				ownHost,
				untilLogged: () => Promise.resolve(),
				connections: [],
				held: null,
				waitStrategy: null,
			};
			node.attached.push(attached);
			joined.push({node, attached});
		}
		const hasNewNames = created.some(({request}) => request.names.length > 0);
		await writeHosts(lab, hasNewNames || hasLostNames ? allAttached(lab) : joined);
		return Promise.all(joined.map(entry => connect(lab, entry)));
	});
}

const lastJoin = new WeakMap<Lab, Promise<unknown>>();

/** Containers that start together must not overwrite each other's names, or both take one port. */
function oneAtATime<Result>(lab: Lab, work: () => Promise<Result>): Promise<Result> {
	const result = Promise.allSettled([lastJoin.get(lab)]).then(work);
	lastJoin.set(lab, result);
	return result;
}

async function connect(lab: Lab, {node, attached}: OnNode): Promise<Adopted> {
	const {name, ports, clientOn = node.device.id} = attached.request;
	const mapped = new Map<number, number>();
	for (const {port, hostPort} of ports) {
		const client = labNodeOf(lab, clientOn);
		const listener = await mapPort(lab, {node, client, port, hostPort});
		attached.connections.push(listener);
		mapped.set(port, listener.port);
	}
	const follow = async () => {
		const output = await followOutput(lab.client, attached.container);
		attached.connections.push(output);
		return output;
	};
	const log = await follow();
	log.text.on('data', textRecorder(lab, node, name));
	attached.untilLogged = log.untilRead;
	const {Image: imageId, Config: config} = await attached.container.inspect();
	const text = `The container ${name} was attached to ${node.device.id}, whose log has its lines.`;
	lab.journal.record({
		kind: 'note',
		topic: 'container',
		text,
		values: {name, node: node.device.id, image: config.Image, imageId},
	});
	return {
		ports: mapped,
		follow: async () => (await follow()).text,
		keepStopped: () => {
			attached.held = null;
		},
		waitWith: strategy => {
			attached.waitStrategy = strategy;
		},
	};
}

/** Throws if another container of the node has this port. The wait for the port would take that one's answer for the new one's. */
async function requireFree(node: LabNode, name: string, port: number): Promise<void> {
	for (const {container, request, held} of node.attached) {
		const hasPort = request.ports.some(exposed => exposed.port === port);
		if (hasPort && (held !== null || (await stateOf(container))?.Status !== 'exited')) {
			throw portInUse([request.name, name], {node: node.device.id, port});
		}
	}
}

export const portInUse = (
	[first, second]: readonly [string, string],
	{node, port}: {readonly node: DeviceId; readonly port: number},
): RingproofError =>
	usage(
		'port-in-use',
		`The containers ${first} and ${second} on ${node} both have the port ${port}, and the containers of a node share its addresses.`,
		'Put one of them on another node, or let it listen on another port.',
	);

/** Writes the /etc/hosts of these containers. A name that several nodes have leads to the container's own node first. */
async function writeHosts(lab: Lab, containers: readonly OnNode[]): Promise<void> {
	const all = allAttached(lab).flatMap(({node, attached}) =>
		attached.request.names.map(name => ({name, server: node.device.id})),
	);
	await Promise.all(
		containers.map(({node: {device}, attached: {container, request, ownHost}}) => {
			const aliases = all.toSorted(
				(a, b) => Number(b.server === device.id) - Number(a.server === device.id),
			);
			const content = hostsText(lab.network, device, {aliases, extraHosts: request.extraHosts});
			return (
				ownHost?.writeHosts(content) ??
				unlessGone(putFilesFromOutside(container, [{path: '/etc/hosts', content, mode: 0o644}]))
			);
		}),
	);
}

/** Frees the ports and names of the containers that their user has removed. Returns whether one had names. */
async function forgetRemoved(lab: Lab): Promise<boolean> {
	const all = allAttached(lab);
	const states = await Promise.all(all.map(({attached}) => stateOf(attached.container)));
	const removed = all.filter((_, index) => states[index] === null);
	for (const {node, attached} of removed) {
		forget(node, attached);
	}
	return removed.some(({attached}) => attached.request.names.length > 0);
}

function forget(node: LabNode, attached: AttachedContainer): void {
	attached.connections.forEach(({close}) => close());
	node.attached.splice(0, Infinity, ...node.attached.filter(other => other !== attached));
}

/** Closes every mapped port and its connections, and stops following the logs. */
export function closeAttached({nodes}: Lab): void {
	for (const {attached} of nodes.values()) {
		attached.flatMap(({connections}) => connections).forEach(({close}) => close());
	}
}
