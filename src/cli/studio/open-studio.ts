/** What `studio` does with its flags. */
import {readInput} from '../../core/files/read.ts';
import {once} from 'node:events';
import {spawn} from 'node:child_process';
import {requireAble} from '../../app/unsupported-features.ts';
import {loadNetwork} from '../../app/design/load-network.ts';
import {EXIT} from '../../core/errors.ts';
import {liveOn} from '../../studio/play/live.ts';
import type {StartLab} from '../../studio/server/live-room.ts';
import {startStudio, type Studio} from '../../studio/server/server.ts';
import {ownBytes} from '../../core/files/own.ts';
import {interruptible} from '../interruption.ts';
import {readDesign} from '../runs/read-design.ts';
import type {Terminal} from '../text/terminal.ts';
import {providePage} from './provide-page.ts';

export type StudioFlags = {readonly port?: number; readonly open: boolean};

/** Browsers keep saved designs by port, so the same one is tried at every start. */
const USUAL_PORT = 8642;

export async function openStudio(
	file: string | undefined,
	{port, open}: StudioFlags,
	terminal: Terminal,
): Promise<number> {
	const readPage = (name: string): Promise<Uint8Array> => ownBytes(`build/site/${name}`);
	await providePage(terminal);
	// A mistake in the file ends the command. One that is made later opens in the page's editor.
	await (file === undefined ? null : readDesign(file));
	const readText = async () => (file === undefined ? null : readInput(file, 'design'));
	return interruptible(terminal, async guard => {
		const startOn = (wanted: number): Promise<Studio> =>
			startStudio({readPage, readDesign: readText, port: wanted, startLab});
		const studio = await (port === undefined
			? startOn(USUAL_PORT).catch(() => startOn(0))
			: startOn(port));
		guard.onInterrupt(studio.close);
		terminal.out(studio.address);
		terminal.err(
			'Open this address in a browser on this machine. Ctrl-C ends the studio and its lab.',
		);
		if (open) {
			openBrowser(studio.address);
		}
		await once(guard.signal, 'abort');
		return EXIT.ready;
	});
}

const startLab: StartLab = async ({design, steps, say, signal}) => {
	const network = loadNetwork(design, 'design.yaml');
	// A large part of the program, which most visitors never ask for.
	const {createDockerEngine} = await import('../../engines/docker/engine.ts');
	const engine = createDockerEngine({
		network,
		seed: 1,
		onProgress: () => undefined,
		imageBuild: {signal},
	});
	await requireAble(engine);
	try {
		await liveOn({engine, network, steps, say, signal});
	} finally {
		await engine.down();
	}
};

/** The command that opens an address in the user's browser, on the systems that lack `xdg-open`. */
const OPENERS: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
	darwin: ['open'],
	win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** Where there is no browser, the printed address has to do. */
function openBrowser(address: string): void {
	const [opener, ...words] = OPENERS[process.platform] ?? ['xdg-open'];
	const child = spawn(opener, [...words, address], {stdio: 'ignore', detached: true});
	child.on('error', () => undefined);
	child.unref();
}
