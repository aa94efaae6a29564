/** The packets of chosen cables, from the moment that they are plugged. The panel writes them into its own container. */
import type {Readable} from 'node:stream';
import {buffer} from 'node:stream/consumers';
import {pipeline} from 'node:stream/promises';
import type {Container} from 'dockerode';
import {extract} from 'tar-stream';
import {usage} from '../../../core/errors.ts';
import type {CableId} from '../../../core/ids.ts';
import type {Capture} from '../../interface/engine.types.ts';
import type {PanelClient} from './panel-client.ts';

/** Keys and what the machines say to each other may be in there. It goes with the container. */
export const PANEL_CAPTURES_FOLDER = '/var/tmp';

/** The size limit of a capture, which is enough for minutes of corosync traffic. Later frames are only counted. */
const FILE_BYTES_MAX = 32 * 2 ** 20;

export type Captures = {
	readonly start: () => Promise<void>;
	readonly end: () => Promise<readonly Capture[]>;
	/** Starts a further capture, and returns what stops it. */
	readonly startOne: (cable: CableId) => Promise<() => Promise<Capture>>;
};

export function capturesOf(
	{client, container}: {readonly client: PanelClient; readonly container: Container},
	cables: readonly CableId[],
): Captures {
	const running = new Set<CableId>();
	let count = 0;
	const startOne: Captures['startOne'] = async cable => {
		if (running.has(cable)) {
			const message = `The cable ${cable} is being captured already.`;
			throw usage('capture-running', message, 'Stop that capture first.');
		}
		count += 1;
		// A cable's name may have characters that a file's may not.
		const file = `${count}.pcap`;
		await client.startCapture(cable, {file, maxBytes: FILE_BYTES_MAX});
		running.add(cable);
		const stop = async (): Promise<Capture> => {
			const {missedFrames} = await client.stopCapture(cable);
			running.delete(cable);
			return {cable, pcap: await readCapture(container, file), missedFrames};
		};
		let stopped: Promise<Capture> | undefined;
		return () => (stopped ??= stop());
	};
	let stops: readonly (() => Promise<Capture>)[] = [];
	return {
		startOne,
		start: async () => {
			stops = await Promise.all(cables.map(startOne));
		},
		end: () => Promise.all(stops.map(stop => stop())),
	};
}

/** Fetches a capture that has been stopped from the panel's container. */
async function readCapture(container: Container, file: string): Promise<Buffer> {
	const archive = (await container.getArchive({
		path: `${PANEL_CAPTURES_FOLDER}/${file}`,
	})) as Readable;
	const entries = extract();
	const contents: Buffer[] = [];
	const collect = async (): Promise<void> => {
		for await (const entry of entries) {
			contents.push(await buffer(entry));
		}
	};
	await Promise.all([pipeline(archive, entries), collect()]);
	return Buffer.concat(contents);
}
