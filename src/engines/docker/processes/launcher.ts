/** The one process that Docker starts for us in a container, and that starts all others there: `lab/tools/run.c`. */
import type {Socket} from 'node:net';
import type {Duplex} from 'node:stream';
import {StringDecoder} from 'node:string_decoder';
import type {Container} from 'dockerode';
import {standardOutput} from '../streams.ts';

export const LAUNCHER = 'rp-run';

export type Words = readonly [string, ...string[]];

type Command = {
	readonly words: Words;
	/** Whether the command inherits the launcher's real-time scheduling from the start. */
	readonly isPrompt?: boolean;
	/** The file to which the process id is written. */
	readonly pidFile?: string;
	readonly onStdout: (text: string) => void;
	readonly onStderr: (text: string) => void;
};

export type Launcher = {
	/** Starts the command at once. Resolves with its exit code, or with −1 if the container died first. */
	readonly run: (command: Command) => Promise<number>;
	readonly close: () => void;
};

const launchers = new WeakMap<Container, Promise<Launcher>>();

/** Returns the container's launcher. It starts a new one in a lab that another process has built. */
export function launcherOf(container: Container): Promise<Launcher> {
	return launchers.get(container) ?? remember(container, startAnother(container));
}

/** Connects to the first process of a container that the caller has started. That launcher serves only one client. */
export function adoptLauncher(container: Container): Promise<Launcher> {
	return remember(container, attach(container));
}

async function attach(container: Container): Promise<Duplex> {
	const stream = await container.attach({hijack: true, stream: true, stdin: true, stdout: true});
	// dockerode also sends the options as a body, which may reach the launcher. The newline makes it a line that the
	// launcher skips.
	stream.write('\n');
	return stream as Duplex;
}

async function startAnother(container: Container): Promise<Duplex> {
	const exec = await container.exec({Cmd: [LAUNCHER], AttachStdin: true, AttachStdout: true});
	return exec.start({hijack: true, stdin: true});
}

function remember(container: Container, connection: Promise<Duplex>): Promise<Launcher> {
	const forget = (): void => {
		if (launchers.get(container) === opened) {
			launchers.delete(container);
		}
	};
	const opened = connection.then(stream => launcherOn(container, stream, forget));
	launchers.set(container, opened);
	opened.catch(forget);
	return opened;
}

/** Closes the old launcher of a restarting container, whose exit Docker may not have reported yet. */
export function closeLauncher(container: Container): void {
	launchers.get(container)?.then(
		({close}) => close(),
		() => undefined,
	);
	launchers.delete(container);
}

/** The handlers of a command's standard output (`o`), standard error (`e`) and exit (`x`), named as in the launcher's answers. */
type Listener = {
	readonly o: (bytes: Buffer) => void;
	readonly e: (bytes: Buffer) => void;
	readonly x: (exitCode: number) => void;
};

function launcherOn(container: Container, stream: Duplex, onEnd: () => void): Launcher {
	const running = new Map<number, Listener>();
	let count = 0;
	let hasEnded = false;
	/** Keeps Node.js alive only while a command runs. Over SSH the stream is not a socket, and has neither method. */
	const keepAwake = (): void => {
		(stream as Partial<Pick<Socket, 'ref' | 'unref'>>)[running.size > 0 ? 'ref' : 'unref']?.();
	};
	standardOutput(container, stream).on('data', answerReader(running));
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
		close: () => {
			// If the container has been removed meanwhile, Docker would leave its end of the stream open.
			stream.end(() => stream.destroy());
		},
	};
}

function request(id: number, {words, isPrompt = false, pidFile = ''}: Command): string {
	if (words.some(word => word.includes('\0'))) {
		throw new Error(`A word for ${words[0]} has a zero byte, which would make two of it.`);
	}
	const text = `${[pidFile, ...words].join('\0')}\0`;
	return `${id} ${Number(isPrompt)} ${Buffer.byteLength(text)}\n${text}`;
}

/**
 * Parses the launcher's answers, which arrive in chunks of any size. `ID o BYTES` and `ID e BYTES` are followed by so many bytes of output,
 * and `ID x CODE` is an exit. Any other line is Docker's explanation of why the launcher did not start.
 */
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
