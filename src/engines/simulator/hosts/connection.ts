/**
 * TCP as far as two daemons notice it: connecting takes a round trip or is refused, messages arrive whole and in order,
 * what gets lost is sent again after 0.2 s, 0.4 s, 0.8 s …, and an end that has gone is noticed only when the network
 * still says so. Nothing else breaks a connection: daemons have their own heartbeats for a silent network.
 */
import {backedOffMs, RETRANSMIT_MS, SYN_RETRANSMIT_MS} from '../../../model/cluster/tcp.ts';
import {after, type World} from '../world.ts';
import type {Host, PortOwner} from './host.ts';
import {
	NOTHING,
	refuseSegment,
	transmit,
	type Numbered,
	type TcpPeer,
	type TcpSegment,
} from './segments.ts';

export type Connection = {
	readonly id: number;
	readonly send: (message: unknown) => void;
	/** Ends it from this side; the other side hears of it if the network carries the word. */
	readonly close: () => void;
};

/** What a daemon hears of a connection. */
export type ConnectionEvents = {
	readonly connected: () => void;
	readonly message: (message: unknown) => void;
	readonly lost: () => void;
};

/** A daemon's side of all its connections. */
export type Socket = {
	readonly world: World;
	readonly host: Host;
	readonly service: PortOwner;
	/** A daemon does not read while it is frozen; its kernel still acknowledges. */
	readonly isFrozen: () => boolean;
	/** Called for each incoming connection, and returns its handlers. It is `null` on a daemon that only connects. */
	readonly accept: ((connection: Connection) => ConnectionEvents) | null;
	readonly ends: Map<number, End>;
	/** The events that came while the daemon was frozen. `readOn` delivers them. */
	readonly unread: (() => void)[];
};

type End = {
	readonly id: number;
	readonly peer: TcpPeer;
	/** The address that its own packets bear. */
	readonly address: string;
	events: ConnectionEvents;
	state: 'opening' | 'open' | 'closed';
	sentSeq: number;
	receivedSeq: number;
	/** Messages that the peer has not confirmed, oldest first. */
	readonly unconfirmed: Numbered[];
	/** Messages that arrived ahead of their turn, by sequence number. */
	readonly early: Map<number, unknown>;
	/** Counts retransmission timers, so that an old one does nothing. */
	timers: number;
};

const NO_HANDLERS: ConnectionEvents = {
	connected: () => undefined,
	message: () => undefined,
	lost: () => undefined,
};

export function openSocket(options: Omit<Socket, 'ends' | 'unread'>): Socket {
	const socket: Socket = {...options, ends: new Map(), unread: []};
	socket.host.listeners.set(socket.service, body => {
		take(socket, body as TcpSegment);
	});
	return socket;
}

export function connectTcp(socket: Socket, peer: TcpPeer, events: ConnectionEvents): Connection {
	const {world} = socket;
	world.connections += 1;
	const end = createEnd(socket, world.connections, peer);
	end.events = events;
	keepSendingSyn(socket, end, SYN_RETRANSMIT_MS);
	return connectionOf(socket, end);
}

/** The daemon runs again and reads what has come meanwhile. */
export function readOn({unread}: Socket): void {
	for (let work = unread.shift(); work !== undefined; work = unread.shift()) {
		work();
	}
}

/** Closes the socket of a process that has ended. Its kernel resets all connections, unless the machine has lost its power. */
export function closeSocket(socket: Socket): void {
	const {host, service, ends} = socket;
	host.listeners.delete(service);
	for (const end of [...ends.values()]) {
		forget(socket, end);
		if (host.device.powered) {
			post(socket, end, {kind: 'reset', ...NOTHING});
		}
	}
}

function connectionOf(socket: Socket, end: End): Connection {
	return {
		id: end.id,
		send: message => {
			send(socket, end, message);
		},
		close: () => {
			if (end.state !== 'closed') {
				forget(socket, end);
				post(socket, end, {kind: 'reset', ...NOTHING});
			}
		},
	};
}

function createEnd({world, host, ends}: Socket, id: number, peer: TcpPeer): End {
	const end: End = {
		id,
		peer,
		address: world.router.sourceAddress(host.device, peer.address) ?? '',
		events: NO_HANDLERS,
		state: 'opening',
		sentSeq: 0,
		receivedSeq: 0,
		unconfirmed: [],
		early: new Map(),
		timers: 0,
	};
	ends.set(id, end);
	return end;
}

function forget({ends}: Socket, end: End): void {
	end.state = 'closed';
	end.timers += 1;
	ends.delete(end.id);
}

function keepSendingSyn(socket: Socket, end: End, waitMs: number): void {
	post(socket, end, {kind: 'open', ...NOTHING});
	after(socket.world, waitMs, () => {
		if (end.state === 'opening') {
			keepSendingSyn(socket, end, waitMs * 2);
		}
	});
}

function send(socket: Socket, end: End, message: unknown): void {
	if (end.state === 'closed') {
		return;
	}
	end.sentSeq += 1;
	const numbered = {seq: end.sentSeq, message};
	end.unconfirmed.push(numbered);
	if (end.state === 'open') {
		post(socket, end, dataOf(numbered));
		if (end.unconfirmed.length === 1) {
			sendAgain(socket, end, RETRANSMIT_MS);
		}
	}
}

/** Sends the oldest unconfirmed message again for as long as it stays so. */
function sendAgain(socket: Socket, end: End, waitMs: number): void {
	end.timers += 1;
	const {timers} = end;
	after(socket.world, waitMs, () => {
		const [oldest] = end.unconfirmed;
		if (end.timers === timers && end.state === 'open' && oldest !== undefined) {
			post(socket, end, dataOf(oldest));
			sendAgain(socket, end, backedOffMs(waitMs));
		}
	});
}

function take(socket: Socket, segment: TcpSegment): void {
	if (segment.kind === 'open') {
		takeOpen(socket, segment);
		return;
	}
	const end = socket.ends.get(segment.connection);
	if (end === undefined || end.peer.natAddress !== segment.from.natAddress) {
		refuseSegment(socket, segment);
		return;
	}
	switch (segment.kind) {
		case 'opened':
			if (end.state === 'opening') {
				takeOpened(socket, end);
			}
			break;
		case 'data':
			takeData(socket, end, segment);
			break;
		case 'confirm':
			takeConfirm(socket, end, segment.seq);
			break;
		case 'reset':
			forget(socket, end);
			whenRunning(socket, () => {
				end.events.lost();
			});
			break;
	}
}

function takeOpen(socket: Socket, segment: TcpSegment): void {
	const {accept} = socket;
	const known = socket.ends.get(segment.connection);
	if (known !== undefined) {
		post(socket, known, {kind: 'opened', ...NOTHING});
	} else if (accept === null) {
		refuseSegment(socket, segment);
	} else {
		const end = createEnd(socket, segment.connection, segment.from);
		end.state = 'open';
		post(socket, end, {kind: 'opened', ...NOTHING});
		whenRunning(socket, () => {
			end.events = accept(connectionOf(socket, end));
		});
	}
}

function takeOpened(socket: Socket, end: End): void {
	end.state = 'open';
	for (const numbered of end.unconfirmed) {
		post(socket, end, dataOf(numbered));
	}
	if (end.unconfirmed.length > 0) {
		sendAgain(socket, end, RETRANSMIT_MS);
	}
	whenRunning(socket, () => {
		end.events.connected();
	});
}

function takeData(socket: Socket, end: End, {seq, message}: Numbered): void {
	if (seq > end.receivedSeq) {
		end.early.set(seq, message);
	}
	while (end.early.has(end.receivedSeq + 1)) {
		end.receivedSeq += 1;
		const next = end.early.get(end.receivedSeq);
		end.early.delete(end.receivedSeq);
		whenRunning(socket, () => {
			if (end.state !== 'closed') {
				end.events.message(next);
			}
		});
	}
	post(socket, end, {kind: 'confirm', seq: end.receivedSeq, message: null});
}

function takeConfirm(socket: Socket, end: End, seq: number): void {
	const before = end.unconfirmed.length;
	while (end.unconfirmed[0] !== undefined && end.unconfirmed[0].seq <= seq) {
		end.unconfirmed.shift();
	}
	if (end.unconfirmed.length === 0) {
		end.timers += 1;
	} else if (end.unconfirmed.length < before) {
		sendAgain(socket, end, RETRANSMIT_MS);
	}
}

export function whenRunning({unread, isFrozen}: Socket, work: () => void): void {
	if (isFrozen()) {
		unread.push(work);
	} else {
		work();
	}
}

const dataOf = ({seq, message}: Numbered) => ({kind: 'data', seq, message}) as const;

function post(
	{world, host, service}: Socket,
	end: End,
	{kind, seq, message}: Pick<TcpSegment, 'kind' | 'seq' | 'message'>,
): void {
	const {address} = end;
	const natAddress =
		service === 'corosync-qdevice'
			? world.router.natAddress({from: end.peer.host.server.id, address})
			: undefined;
	const segment = {
		kind,
		seq,
		message,
		connection: end.id,
		from: {host, service, address, natAddress},
	};
	transmit(world, segment, end.peer);
}
