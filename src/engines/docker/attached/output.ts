/** Follows what a container writes, over all its starts. Docker's own stream of logs ends whenever the container does. */
import {createInterface} from 'node:readline';
import {PassThrough, type Readable} from 'node:stream';
import {finished} from 'node:stream/promises';
import type {Container} from 'dockerode';
import type {DockerClient} from '../client.ts';
import {lineSplitter} from '../processes/exec.ts';
import {onFrames, takeTurns} from '../streams.ts';

export type FollowedOutput = {
	/** Standard output and error as text. It ends when the container is removed, or at `close`. */
	readonly text: Readable;
	readonly close: () => void;
	/** Resolves when all output is read up to the container's last exit. While the container runs, it stays pending. */
	readonly untilRead: () => Promise<void>;
};

export async function followOutput(
	client: DockerClient,
	container: Container,
): Promise<FollowedOutput> {
	const filters = {container: [container.id], event: ['start', 'destroy']};
	const events = (await client.getEvents({filters})) as Readable;
	const text = new PassThrough({encoding: 'utf8'});
	const reading: Reading = {container, text, lastTime: null, stream: null};
	// A container that is removed meanwhile has nothing more to read.
	const read = (): Promise<void> => readOn(reading).catch(() => undefined);
	let done = read();
	const end = (): void => {
		events.destroy();
		void done.then(() => text.end());
	};
	createInterface({input: events})
		.on('error', end)
		.on('line', line => {
			if (line.includes('"Action":"destroy"')) {
				end();
			} else {
				done = done.then(read);
			}
		});
	return {
		text,
		untilRead: () => (done = done.then(read)),
		close: () => {
			events.destroy();
			reading.stream?.destroy();
			text.end();
		},
	};
}

type Reading = {
	readonly container: Container;
	readonly text: PassThrough;
	/** The time of the newest message so far, as `2025-01-31T12:00:00.123456789Z`. */
	lastTime: string | null;
	stream: Readable | null;
};

const TERMINAL_LINE_CHARACTERS_MAX = 2 ** 20;

/** Reads from the last message on, until the container ends. Each frame, or line of a terminal, is one message and begins with its time. */
async function readOn(reading: Reading): Promise<void> {
	const {container, text, lastTime: seenTime} = reading;
	const hasTerminal = (await container.inspect()).Config.Tty;
	const since = seenTime === null ? 0 : Math.floor(Date.parse(seenTime) / 1000);
	const options = {follow: true, stdout: true, stderr: true, timestamps: true, since} as const;
	const stream = takeTurns((await container.logs(options)) as Readable);
	reading.stream = stream;
	const onMessage = (frame: Buffer): void => {
		const space = frame.indexOf(' ');
		const time = frame.toString('latin1', 0, space);
		if (time > (seenTime ?? '') && !text.writableEnded) {
			reading.lastTime = time > (reading.lastTime ?? '') ? time : reading.lastTime;
			text.write(frame.subarray(space + 1));
		}
	};
	if (hasTerminal) {
		const onLine = (line: string): void => onMessage(Buffer.from(`${line}\n`));
		stream.setEncoding('utf8').on('data', lineSplitter(onLine, TERMINAL_LINE_CHARACTERS_MAX));
	} else {
		onFrames(stream, onMessage);
	}
	await finished(text.writableEnded ? stream.destroy() : stream);
}
