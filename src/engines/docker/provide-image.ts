/** Builds the node image when a lab needs it. The steps are plain JavaScript in lab/setup, beside those that run before anything is compiled. */
import {bug, unavailable} from '../../core/errors.ts';
import {ownPlace} from '../../core/files/own.ts';
import {awaitTurn} from '../../core/files/turns.ts';
import type {NeededDaemons} from '../../model/network/queries/needed-daemons.ts';
import type {ImageBuild} from '../interface/engine.types.ts';
import {connectDocker, type DockerClient} from './client.ts';
import {imageWith} from './image.ts';

type Steps = {
	readonly buildImage: (
		docker: DockerClient,
		contents: NeededDaemons,
		options: {readonly install: boolean} & Required<Pick<ImageBuild, 'signal' | 'onStep'>>,
	) => Promise<void>;
	readonly removeOldImages: (docker: DockerClient) => Promise<void>;
};

const steps = async (): Promise<Steps> =>
	(await import(ownPlace('lab/setup/image.mjs').href)) as Steps;

/** Docker answers an import only when it has the whole archive, which takes long over a slow line. */
const BUILD_LIMITS = {answerMs: 60 * 60_000, pingMs: 10_000};

/**
 * Returns the tag of an image with these daemons, and builds one if there is none. Only with `install` may that change this machine.
 *
 * @throws RingproofError (69) where the build fails
 */
export async function provideImage(
	client: DockerClient,
	needed: NeededDaemons,
	build: ImageBuild & {readonly install?: boolean} = {},
): Promise<string> {
	const built = await imageWith(client, needed);
	if (built !== null) {
		return built;
	}
	const {signal = new AbortController().signal, onStep = () => undefined, install = false} = build;
	await build.onBegin?.(
		`Building the live lab’s image from the packages of Debian ${String(needed.debian)}. That takes a minute or two, and only the first time.`,
	);
	const onWaiting = (): void => onStep('waiting for another build');
	const endTurn = await awaitTurn('ringproof-build', {signal, onWaiting});
	try {
		if ((await imageWith(client, needed)) === null) {
			const {buildImage} = await steps();
			await buildImage(connectDocker(BUILD_LIMITS), needed, {install, signal, onStep});
		}
	} catch (error) {
		signal.throwIfAborted();
		throw explainSetupError(error);
	} finally {
		await endTurn();
	}
	return (await imageWith(client, needed)) ?? bug('The image that was built is not there');
}

export async function removeOldImages(client: DockerClient): Promise<void> {
	await (await steps()).removeOldImages(client);
}

/** What lab/setup throws where a step cannot be done here. */
export type SetupError = Error & {
	readonly remedy: string | undefined;
	readonly log: string | undefined;
};

export const isSetupError = (error: unknown): error is SetupError =>
	error instanceof Error && 'remedy' in error;

function explainSetupError(error: unknown): unknown {
	const isOfFile = error instanceof Error && 'syscall' in error;
	if (!isSetupError(error) && !isOfFile) {
		return error;
	}
	const remedy = isSetupError(error) ? error.remedy : undefined;
	return unavailable('image-missing', `${error.message.replace(/\.$/, '')}.`, {
		remedy:
			remedy === undefined ? '`ringproof setup DESIGN` shows the build’s log.' : `Run ${remedy}.`,
		cause: error,
	});
}
