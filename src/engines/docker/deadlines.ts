/**
 * Puts a timeout on every request to Docker, and times those to the patch panel too. A stream that has been answered, such as a
 * command's output, has no timeout and lasts until it is closed.
 */
import {availableParallelism, loadavg} from 'node:os';
import {Duplex, Readable} from 'node:stream';
import type Docker from 'dockerode';
import {unavailable, type RingproofError} from '../../core/errors.ts';
import {watchedDockerHost} from './docker-host.ts';
import {REMEDY_WITHOUT_LINUX} from './without-linux.ts';

export type Limits = {
	/** The timeout of any request. The slowest, starting one of many containers on a busy machine, takes some seconds. */
	readonly answerMs: number;
	/** The timeout of a ping, which costs the daemon no work. */
	readonly pingMs: number;
	/** Whether the daemon may be waiting for a processor; a ping then has as long as any request. */
	readonly isHostBusy?: () => boolean;
};

export const LIMITS: Limits = {answerMs: 120_000, pingMs: 10_000, isHostBusy: hasWaitingProcesses};

/**
 * Whether the Docker host is overloaded. This machine's load counts too: the Docker daemon is usually local, and a panel whose answers
 * are late cannot report a load that has just risen.
 */
function hasWaitingProcesses(): boolean {
	const machine = watchedDockerHost();
	return (
		(loadavg()[0] ?? 0) > availableParallelism() ||
		(machine !== undefined && machine.load() > machine.processors)
	);
}

const TICKS_A_PING = 5;

/**
 * Calls `giveUp` when an answer is overdue, unless the returned function is called first. It counts ticks, which leaves out the time in
 * which this process did not run, and so could not read an answer. A single timer would fire before an answer that came long ago is read.
 */
export function whenOverdue(
	{answerMs, pingMs, isHostBusy}: Limits,
	isPing: boolean,
	giveUp: (waitedMs: number) => void,
): () => void {
	const tickMs = pingMs / TICKS_A_PING;
	let waitedMs = 0;
	const timer = setInterval(() => {
		waitedMs += tickMs;
		const isPingOver = isPing && waitedMs >= pingMs && isHostBusy?.() !== true;
		if (isPingOver || waitedMs >= answerMs) {
			clearInterval(timer);
			giveUp(waitedMs);
		}
	}, tickMs);
	return () => clearInterval(timer);
}

/** Ends all streams that are still open, as the daemon's death would. */
export type CutStreams = () => void;

type Callback = (error: Error | null, result: unknown) => void;

/** The fields of docker-modem's requests that are used here (lib/modem.js, `dial`). */
type Request = {
	readonly path: string;
	readonly isStream?: boolean;
	readonly hijack?: boolean;
	readonly abortSignal?: AbortSignal;
};

type Modem = {dial: (request: Request, answer: Callback) => void};

/** Adds timeouts to a client's requests. Tests pass shorter `limits`. */
export function limitRequests(docker: Docker, limits: Limits = LIMITS): CutStreams {
	const modem = docker.modem as Modem;
	const dial = modem.dial.bind(modem);
	const streams = new Set<Duplex | Readable>();
	modem.dial = (request, answer) => {
		const abort = new AbortController();
		let limitMs = 0;
		const stopWaiting = whenOverdue(limits, request.path.startsWith('/_ping'), waitedMs => {
			limitMs = waitedMs;
			abort.abort();
		});
		const {abortSignal: given} = request;
		const abortSignal = given ? AbortSignal.any([abort.signal, given]) : abort.signal;
		dial({...request, abortSignal}, (error, result) => {
			stopWaiting();
			if (result instanceof Duplex || result instanceof Readable) {
				keep(streams, result);
			}
			answer(error === null ? null : explained(error, {request, limitMs, abort}), result);
			if (error !== null && request.hijack === true) {
				// docker-modem leaves such a request open for input, and its connection would keep this process from ending.
				abort.abort();
			}
		});
	};
	return () => {
		for (const stream of streams) {
			stream.destroy();
		}
	};
}

function keep(streams: Set<Duplex | Readable>, stream: Duplex | Readable): void {
	streams.add(stream);
	stream.once('close', () => {
		streams.delete(stream);
	});
}

type Attempt = {
	readonly request: Request;
	readonly limitMs: number;
	readonly abort: AbortController;
};

/** Explains an error of Docker. It keeps the HTTP status, by which callers tell a missing object from a broken one. */
function explained(error: Error, {request, limitMs, abort}: Attempt): Error {
	const {code, statusCode, json} = error as Refusal;
	if (abort.signal.aborted) {
		return dockerSilent(`no answer to ${nameOf(request)} within ${String(limitMs / 1000)} s`);
	}
	if (statusCode !== undefined) {
		const message = `Docker refused ${nameOf(request)}: ${json?.message ?? error.message}.`;
		return Object.assign(unavailable('docker-refused', message, {cause: error}), {statusCode});
	}
	if (code === 'EACCES') {
		return unavailable('docker-gone', `This user may not use Docker: ${error.message}.`, {
			remedy: 'Run `sudo usermod -aG docker "$USER"` and log in again, or use rootless Docker.',
		});
	}
	return code === undefined ? error : dockerSilent(error.message);
}

type Refusal = {
	readonly code?: string;
	readonly statusCode?: number;
	readonly json?: {readonly message?: string} | null;
};

/** Names a request by its path without ids, such as `containers start`. */
function nameOf({path}: Request): string {
	const [, ...words] = (path.split('?')[0] ?? '').split('/');
	return `\`${words.filter(word => !/^[0-9a-f]{12,}$/.test(word)).join(' ')}\``;
}

export function dockerSilent(why: string): RingproofError {
	return unavailable('docker-gone', `Docker does not answer: ${why}.`, {
		remedy:
			REMEDY_WITHOUT_LINUX ??
			'Start the Docker daemon, check DOCKER_HOST, or run `ringproof setup` as root; the next command removes what a lab left.',
	});
}
