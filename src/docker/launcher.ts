/** The one process that Docker starts for us in a container, and that starts all others there: `lab/tools/run.c`. */
import type {Socket} from 'node:net';
import {PassThrough, type Duplex} from 'node:stream';
import {StringDecoder} from 'node:string_decoder';
import {setTimeout} from 'node:timers/promises';
import type {Container, Exec} from 'dockerode';

export type Words = readonly [string, ...string[]];

type Command = {
	readonly words: Words;
	/** It has the launcher's real-time scheduling from its first instant. */
	readonly isPrompt?: boolean;
	/** Gets its process id. */
	readonly pidFile?: string;
	readonly onStdout: (text: string) => void;
	readonly onStderr: (text: string) => void;
};

export type Launcher = {
	/** Starts it at once, and resolves with its exit code; −1 when its container died first. */
	readonly run: (command: Command) => Promise<number>;
	/** The launcher's number on the host; `null` when it has ended already. */
	readonly hostPid: () => Promise<number | null>;
	readonly close: () => void;
};

const launchers = new WeakMap<Container, Promise<Launcher>>();

export function launcherOf(container: Container): Promise<Launcher> {
	const known = launchers.get(container);
	if (known !== undefined) {
		return known;
	}
	const forget = (): void => {
		if (launchers.get(container) === opened) {
			launchers.delete(container);
		}
	};
	const opened = openLauncher(container, forget);
	launchers.set(container, opened);
	opened.catch(forget);
	return opened;
}

/**
 * For a container that starts again, of whose former life Docker may not have told yet; and for one that ends and shares the
 * host's processes, where its launcher would outlive it.
 */
export function closeLauncher(container: Container): void {
	launchers.get(container)?.then(
		({close}) => close(),
		() => undefined,
	);
	launchers.delete(container);
}

type Listener = {
	readonly o: (bytes: Buffer) => void;
	readonly e: (bytes: Buffer) => void;
	readonly x: (exitCode: number) => void;
};

async function openLauncher(container: Container, onEnd: () => void): Promise<Launcher> {
	const exec = await container.exec({Cmd: ['rp-run'], AttachStdin: true, AttachStdout: true});
	const stream = await exec.start({hijack: true, stdin: true});
	const running = new Map<number, Listener>();
	let count = 0;
	let hasEnded = false;
	/** This process lasts as long as a command does. Over SSH the stream is no socket, and has neither method. */
	const keepAwake = (): void => {
		(stream as Partial<Pick<Socket, 'ref' | 'unref'>>)[running.size > 0 ? 'ref' : 'unref']?.();
	};
	const output = new PassThrough().on('data', answerReader(running));
	(container.modem as Demultiplexer).demuxStream(stream, output, new PassThrough().resume());
	for (const event of ['end', 'close', 'error']) {
		stream.on(event, () => {
			hasEnded = true;
			onEnd();
			running.forEach(({x}) => x(-1));
		});
	}
	keepAwake();
	return {
		run: async command => {
			if (hasEnded) {
				return -1;
			}
			count += 1;
			const id = count;
			const exitCode = await new Promise<number>(resolve => {
				stream.write(request(id, command));
				running.set(id, {o: asText(command.onStdout), e: asText(command.onStderr), x: resolve});
				keepAwake();
			});
			running.delete(id);
			keepAwake();
			return exitCode;
		},
		hostPid: () => hostPidOf(exec),
		close: () => {
			// Of a container that is removed meanwhile, Docker would leave its end open.
			stream.end(() => stream.destroy());
		},
	};
}

type Demultiplexer = {
	demuxStream: (stream: Duplex, stdout: PassThrough, stderr: PassThrough) => void;
};

function request(id: number, {words, isPrompt = false, pidFile = ''}: Command): string {
	if (words.some(word => word.includes('\0'))) {
		throw new Error(`A word for ${words[0]} has a zero byte, which would make two of it.`);
	}
	const text = `${[pidFile, ...words].join('\0')}\0`;
	return `${id} ${Number(isPrompt)} ${Buffer.byteLength(text)}\n${text}`;
}

/** Answers come in pieces of any size. A line of another form is Docker's, which says why the launcher did not start. */
function answerReader(running: ReadonlyMap<number, Listener>): (piece: Buffer) => void {
	let rest = Buffer.of();
	return piece => {
		rest = Buffer.concat([rest, piece]);
		for (let head = rest.indexOf('\n'); head !== -1; head = rest.indexOf('\n')) {
			const [, id, kind, number] =
				/^(\d+) ([oex]) (\d+)$/.exec(rest.toString('latin1', 0, head)) ?? [];
			const isOutput = kind === 'o' || kind === 'e';
			const end = head + 1 + (isOutput ? Number(number) : 0);
			if (rest.length < end) {
				return;
			}
			const bytes = rest.subarray(head + 1, end);
			rest = rest.subarray(end);
			const listener = running.get(Number(id));
			if (isOutput) {
				listener?.[kind](bytes);
			} else {
				listener?.x(Number(number));
			}
		}
	};
}

function asText(onText: (text: string) => void): (bytes: Buffer) => void {
	const decoder = new StringDecoder('utf8');
	return bytes => onText(decoder.write(bytes));
}

/** Docker knows it a while after it has answered the start: seconds, where many containers start at once. */
async function hostPidOf(exec: Exec): Promise<number | null> {
	for (let pauseMs = 10; pauseMs < 5000; pauseMs *= 1.25) {
		const state = await exec.inspect().catch(() => null);
		if (state?.Running !== true) {
			return null;
		}
		if (state.Pid > 0) {
			return state.Pid;
		}
		await setTimeout(pauseMs);
	}
	return null;
}
