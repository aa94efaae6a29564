/** Talks to the patch panel over a stream, one JSON object a line. */
import type {Readable, Writable} from 'node:stream';
import {unavailable} from '../../../core/errors.ts';
import {LIMITS, whenOverdue, type Limits} from '../deadlines.ts';
import {lineSplitter} from '../processes/exec.ts';
import {
	PANEL_PROTOCOL,
	type PanelCaptureResult,
	type PanelDirection,
	type PanelEnd,
	type PanelGrant,
	type PanelHello,
	type PanelMachine,
	type PanelPlug,
	type PanelSettings,
	type PanelStats,
} from './panel.types.ts';

export type PanelClient = AsyncDisposable & {
	/** The panel's greeting from when the connection was opened. */
	readonly hello: PanelHello;
	/** Sends any command of `lab/panel/PROTOCOL.md`. */
	readonly request: Wire['request'];
	readonly addCable: (cable: string) => Promise<void>;
	readonly plug: (cable: string, end: PanelEnd, plug: PanelPlug) => Promise<void>;
	readonly unplug: (cable: string, end: PanelEnd) => Promise<void>;
	/** Changes the named settings only, in both directions unless one is named. */
	readonly set: (
		cable: string,
		settings: Partial<PanelSettings>,
		options?: {readonly direction: PanelDirection},
	) => Promise<void>;
	/** Makes a cable's frames wait in the queues of another cable on the same NIC. */
	readonly shareQueues: (cable: string, owner: string, reversed: boolean) => Promise<void>;
	readonly stats: (cable: string) => Promise<PanelStats>;
	/** Resets the counters and lateness of one cable, or of all. */
	readonly resetStats: (cable?: string) => Promise<void>;
	/** Turns busy waiting on or off. Without it, frames leave about 30 µs later, and the panel uses much less processor time. */
	readonly spin: (on: boolean) => Promise<void>;
	/** Gives real-time scheduling to a process of the host and to its children. */
	readonly lendRealTime: (pid: number) => Promise<PanelGrant>;
	/** Makes a process of the host end with the lab when the owner has gone. The panel finds the lab's devices by itself. */
	readonly guard: (pid: number) => Promise<PanelGrant>;
	/** Lets the lab outlive its owner. */
	readonly stay: () => Promise<void>;
	readonly machine: () => Promise<PanelMachine>;
	readonly startCapture: (cable: string, capture: CaptureOptions) => Promise<PanelCaptureResult>;
	readonly stopCapture: (cable: string) => Promise<PanelCaptureResult>;
};

export type CaptureOptions = {
	/** A file's name in the panel's capture folder. */
	readonly file: string;
	readonly maxBytes?: number;
};

export type PanelConnection = {
	readonly requests: Writable;
	readonly answers: Readable;
	/** This is called when the connection has ended. It returns the error of the underlying transport, or `null`. */
	readonly carrierError?: () => Promise<Error | null>;
};

/** A request is timed like a ping: it costs the panel little work, but passes through Docker, which has no real-time priority. */
const PANEL_LIMITS: Limits = {...LIMITS, pingMs: 20_000};

/**
 * Checks that both sides speak the same protocol. Every request fails with exit code 69 when the panel
 * refuses it (`panel-<its code>`), does not answer in time (`panel-timeout`) or has gone (`panel-gone`).
 */
export async function panelOver(
	connection: PanelConnection,
	limits = PANEL_LIMITS,
): Promise<PanelClient> {
	const wire = openWire(connection, limits);
	const {request} = wire;
	const hello = await greet(wire);
	return {
		hello,
		request,
		addCable: cable => request('add', {cable}),
		plug: (cable, end, plug) => request('plug', {cable, end, ...plug}),
		unplug: (cable, end) => request('unplug', {cable, end}),
		set: (cable, settings, how) => request('set', {cable, settings, ...how}),
		shareQueues: (cable, owner, reversed) => request('share-queues', {cable, owner, reversed}),
		stats: cable => request('stats', {cable}),
		resetStats: cable => request('reset-stats', cable === undefined ? {} : {cable}),
		spin: on => request('spin', {on}),
		lendRealTime: pid => request('realtime', {pid}),
		guard: pid => request('guard', {pid}),
		stay: () => request('stay', {}),
		machine: () => request('machine', {}),
		startCapture: (cable, capture) => request('capture-start', {cable, ...capture}),
		stopCapture: cable => request('capture-stop', {cable}),
		[Symbol.asyncDispose]: () => {
			wire.close();
			return Promise.resolve();
		},
	};
}

async function greet(wire: Wire): Promise<PanelHello> {
	try {
		const hello = await wire.request<PanelHello>('hello', {});
		if (hello.protocol !== PANEL_PROTOCOL) {
			throw unavailable(
				'panel-protocol',
				`The patch panel speaks protocol ${hello.protocol}, this program ${PANEL_PROTOCOL}.`,
				{remedy: 'Build the node image again.'},
			);
		}
		return hello;
	} catch (error) {
		wire.close();
		throw error;
	}
}

type Wire = {
	readonly request: <Result>(
		command: string,
		fields: Readonly<Record<string, unknown>>,
	) => Promise<Result>;
	readonly close: () => void;
};

type Waiting = {
	readonly command: string;
	readonly resolve: (result: unknown) => void;
	readonly reject: (reason: Error) => void;
	readonly stopWaiting: () => void;
};

type Reply = {
	readonly id: number;
	readonly ok: boolean;
	readonly result?: unknown;
	readonly error?: {readonly code: string; readonly message: string};
};

function openWire({requests, answers, carrierError}: PanelConnection, limits: Limits): Wire {
	const waiting = new Map<number, Waiting>();
	let lastId = 0;
	let gone: Error | undefined;

	const goneError = async (message: string): Promise<Error> =>
		(await carrierError?.().catch(() => null)) ?? unavailable('panel-gone', message);
	const fail = (reason: Error): void => {
		gone ??= reason;
		for (const [id, pending] of waiting) {
			settle(waiting, id);
			void goneError(`${reason.message} (${pending.command})`).then(pending.reject);
		}
	};
	requests.on('error', fail);
	answers.on('close', () => {
		fail(new Error('The patch panel closed the connection.'));
	});
	const onLine = (line: string): void => {
		if (!line.startsWith('{')) {
			// Docker says here why it could not start the connection's program.
			fail(new Error(line));
			return;
		}
		const reply = JSON.parse(line) as Reply;
		answer(settle(waiting, reply.id), reply);
	};
	answers.setEncoding('utf8').on('data', lineSplitter(onLine));

	return {
		request: <Result>(command: string, fields: Readonly<Record<string, unknown>>) =>
			new Promise<Result>((resolve, reject) => {
				if (gone !== undefined) {
					void goneError(gone.message).then(reject);
					return;
				}
				lastId += 1;
				const id = lastId;
				const stopWaiting = whenOverdue(limits, true, waitedMs => {
					settle(waiting, id)?.reject(timedOut(command, waitedMs, limits));
				});
				waiting.set(id, {
					command,
					resolve: resolve as (result: unknown) => void,
					reject,
					stopWaiting,
				});
				requests.write(`${JSON.stringify({id, command, ...fields})}\n`);
			}),
		close: () => {
			requests.destroy();
		},
	};
}

function timedOut(command: string, waitedMs: number, {isHostBusy}: Limits): Error {
	const remedy =
		isHostBusy?.() === true
			? 'The host is overloaded. Run fewer labs or other programs at once.'
			: 'The cable emulator stalled. Run again.';
	const message = `The patch panel did not answer '${command}' within ${waitedMs / 1000} s.`;
	return unavailable('panel-timeout', message, {remedy});
}

/** Removes a pending request and returns it, or `undefined` if it has already timed out. */
function settle(waiting: Map<number, Waiting>, id: number): Waiting | undefined {
	const pending = waiting.get(id);
	pending?.stopWaiting();
	waiting.delete(id);
	return pending;
}

function answer(pending: Waiting | undefined, reply: Reply): void {
	if (reply.ok) {
		pending?.resolve(reply.result);
	} else {
		const {code, message} = reply.error ?? {code: 'unknown', message: 'No reason was given.'};
		pending?.reject(unavailable(`panel-${code}`, `${pending.command}: ${message}`));
	}
}
