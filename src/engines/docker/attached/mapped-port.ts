/**
 * A port of this machine that leads to a port in the lab. Nodes are in no Docker network, so Docker cannot publish one.
 *
 *   client ─▶ 127.0.0.1 in this process ─▶ Docker's exec ─▶ rp-relay on a node ─▶ the service
 */
import {once} from 'node:events';
import {type AddressInfo, createServer, type Socket} from 'node:net';
import {setTimeout as sleep} from 'node:timers/promises';
import {unavailable} from '../../../core/errors.ts';
import {bareErrorMessage} from '../client.ts';
import {addressOf} from '../host-names.ts';
import type {Lab, LabNode, PortListener} from '../lab.ts';
import {type Relay, startRelay} from './relay.ts';

type Mapping = {
	/** The node on which the service listens. */
	readonly node: LabNode;
	/** The node from which the client's connections come. */
	readonly client: LabNode;
	readonly port: number;
	/** The port on the host; 0 takes any free one. */
	readonly hostPort: number;
};

/** Mapped ports listen only here, so that no other machine can reach the lab. */
export const MAPPED_HOST = '127.0.0.1';

const THAW_RECHECK_MS = 100;

export async function mapPort(lab: Lab, mapping: Mapping): Promise<PortListener> {
	const forward = relayPool(mapping.client, [
		String(mapping.port),
		...serviceAddresses(lab, mapping),
	]);
	const sockets = new Set<Socket>();
	const server = createServer({allowHalfOpen: true, noDelay: true}, socket => {
		sockets.add(socket);
		socket.on('error', () => socket.destroy()).on('close', () => sockets.delete(socket));
		forward(socket);
	});
	await once(server.listen(mapping.hostPort, MAPPED_HOST), 'listening').catch((cause: unknown) => {
		const message = `The container's port ${mapping.port} cannot be mapped: ${bareErrorMessage(cause)}.`;
		const remedy = 'Leave the host port out, and ask `getMappedPort` for it.';
		throw unavailable('port-in-use', message, {remedy, cause});
	});
	return {
		port: (server.address() as AddressInfo).port,
		close: () => {
			server.close();
			sockets.forEach(socket => socket.destroy());
		},
	};
}

/** On its own node a service may listen on the loopback interface, or on any one of the node's addresses. */
function serviceAddresses({network}: Lab, {node, client}: Mapping): readonly string[] {
	if (client === node) {
		const nodeAddresses = node.device.ports.flatMap(({addresses}) =>
			addresses.map(({address}) => address),
		);
		return ['127.0.0.1', ...nodeAddresses, '::1'];
	}
	const address = addressOf(network, {server: node.device.id, at: client.device.id});
	return address === undefined ? [] : [address];
}

/**
 * Returns what forwards a connection. A busy Docker takes seconds to start a relay, and a client that gives up sooner and retries
 * would never get through if each attempt waited for its own. So the newest connection gets the next relay that is ready.
 */
function relayPool(node: LabNode, words: readonly string[]): (socket: Socket) => void {
	const waiting: Socket[] = [];
	const idle: Relay[] = [];
	const offer = async (relay: Relay): Promise<void> => {
		const socket = waiting.pop();
		if (socket === undefined) {
			idle.push(relay);
		} else if (!(await relay.connect(socket))) {
			socket.destroy();
			if (!relay.hasEnded()) {
				await offer(relay);
			}
		}
	};
	const provide = async (): Promise<void> => {
		while (node.frozen && waiting.some(({destroyed}) => !destroyed)) {
			await sleep(THAW_RECHECK_MS);
		}
		idle.splice(0, Infinity, ...idle.filter(({hasEnded}) => !hasEnded()));
		await offer(idle.pop() ?? (await startRelay(node.container, words)));
	};
	return socket => {
		// The node is off.
		if (node.pid === null) {
			socket.destroy();
			return;
		}
		waiting.push(socket);
		// Docker refuses a relay if the node has just lost power. The client then sees its connection close.
		provide().catch(() => waiting.shift()?.destroy());
	};
}
