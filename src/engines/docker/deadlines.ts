/**
 * Puts a timeout on every request to Docker. A stream that has been answered, such as a command's output, has no
 * timeout and lasts until it is closed.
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

const LIMITS: Limits = {answerMs: 120_000, pingMs: 10_000, isHostBusy: hasWaitingProcesses};

/**
 * Whether the Docker host is overloaded. Until a lab runs, this machine's load stands in, because the Docker daemon is
 * usually local.
 */
function hasWaitingProcesses(): boolean {
	const machine = watchedDockerHost();
	return machine === undefined
		? (loadavg()[0] ?? 0) > availableParallelism()
		: machine.load() > machine.processors;
}

const TICKS_A_PING = 5;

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
		const isPing = request.path.startsWith('/_ping');
		const abort = new AbortController();
		let waitedMs = 0;
		// Counting ticks leaves out the time in which this process did not run, and so could not read an answer.
		const tickMs = limits.pingMs / TICKS_A_PING;
		const timer = setInterval(() => {
			waitedMs += tickMs;
			const isPingOver = isPing && waitedMs >= limits.pingMs && limits.isHostBusy?.() !== true;
			if (isPingOver || waitedMs >= limits.answerMs) {
				abort.abort();
			}
		}, tickMs);
		dial({...request, abortSignal: abort.signal}, (error, result) => {
			clearInterval(timer);
			if (result instanceof Duplex || result instanceof Readable) {
				keep(streams, result);
			}
			answer(error === null ? null : explained(error, {request, limitMs: waitedMs, abort}), result);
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
