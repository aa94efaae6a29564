/** Builds the node image, and removes those of earlier recipes. */
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {allContents} from '../image/packages.mjs';
import {
	IMAGE_LABEL,
	nodeImage,
	recipeFiles,
	SYSTEM_DOCKERFILE,
	systemsOf,
} from '../image/recipe.mjs';
import {systemUnpacker} from './debian.mjs';
import {inScratchFolder} from './lifeline.mjs';
import {follow} from './progress.mjs';
import {run} from './shell.mjs';

/**
 * Images of earlier recipes that no container uses are removed at this age. Younger ones may belong to another checkout on this
 * machine, or to a build that is going on there. Systems last longer: most changes leave them as they are.
 */
const KEEP_HOURS = {node: 24, build: 24, system: 30 * 24};

const LAB = fileURLToPath(new URL('..', import.meta.url));

/**
 * @typedef {object} Build
 * @property {string} lab the folder with the recipe
 * @property {boolean} install whether root may install Debian's keys on this machine
 * @property {AbortSignal} signal stops the build. Only its finished steps stay, for the next one.
 * @property {(text: string) => void} onStep
 */

/**
 * Builds an image of this checkout's recipe. It needs neither root nor the `docker` command.
 *
 * @param {import('dockerode')} docker
 * @param {import('../image/packages.mjs').Contents} contents
 * @param {Omit<Build, 'lab'>} options
 * @throws {import('./shell.mjs').SetupError} with the step that failed
 */
export async function buildImage(docker, contents, options) {
	const {tag, labels} = await nodeImage(contents);
	const {toolchain, daemons} = await systemsOf(contents);
	const image = {
		dockerfile: 'image/Dockerfile',
		buildargs: {TOOLCHAIN: toolchain.tag, DAEMONS: daemons.tag},
	};
	const failure = new AbortController();
	const build = {...options, lab: LAB, signal: AbortSignal.any([options.signal, failure.signal])};
	await inScratchFolder(async folder => {
		let unpacker;
		const provide = async (system, onStep) => {
			if (await isBuilt(docker, system.tag)) return;
			onStep('downloading and unpacking the packages');
			const unpack = await (unpacker ??= systemUnpacker(docker, {...build, folder}));
			const archive = await unpack(system);
			await completeSystem(docker, {tag: system.tag, archive}, {...build, onStep});
		};
		// The tools are compiled meanwhile, and the last step finds them in Docker's cache.
		const compile = async () => {
			await provide(toolchain, () => undefined);
			await runDockerfile(docker, {...image, target: 'tools'}, build);
		};
		const parts = [compile(), provide(daemons, build.onStep)];
		await Promise.all(parts.map(part => part.catch(error => failure.abort(error))));
		build.signal.throwIfAborted();
		build.onStep('adding the lab’s own tools');
		await runDockerfile(docker, {...image, t: tag, labels}, build);
	});
}

/** Whether any image of this recipe is built, of whichever release. It asks the `docker` command, and without one says no. */
export async function hasNodeImage() {
	const {tag} = await nodeImage();
	const {code, output} = await run('docker', ['images', '--format', '{{.Repository}}:{{.Tag}}']);
	return code === 0 && output.includes(tag);
}

function isBuilt(docker, tag) {
	const unlessMissing = error => (error.statusCode === 404 ? false : Promise.reject(error));
	return docker
		.getImage(tag)
		.inspect()
		.then(() => true, unlessMissing);
}

/** A system gets its name only when it is complete. */
async function completeSystem(docker, {tag, archive}, build) {
	build.onStep('copying them to Docker');
	const options = {changes: `LABEL ${IMAGE_LABEL}=system`, abortSignal: build.signal};
	const said = await follow(docker, 'importing a system', docker.importImage(archive, options));
	const [unpacked] = /(?:sha256:)?[0-9a-f]{64}/.exec(said) ?? [];
	try {
		build.onStep('configuring them');
		const system = {t: tag, dockerfile: SYSTEM_DOCKERFILE, buildargs: {UNPACKED: unpacked}};
		await runDockerfile(docker, system, build);
	} catch (error) {
		await removeUnfinished(docker.getImage(unpacked));
		throw error;
	}
}

/** Docker refuses (409) until it has removed the container of a build that was stopped. */
async function removeUnfinished(image, triesLeft = 20) {
	try {
		await image.remove();
	} catch (error) {
		if (error.statusCode !== 409 || triesLeft === 0) return;
		await setTimeout(250);
		await removeUnfinished(image, triesLeft - 1);
	}
}

async function runDockerfile(docker, options, {lab, signal}) {
	const context = {context: lab, src: await recipeFiles(lab)};
	const settings = {...options, networkmode: 'none', forcerm: true, abortSignal: signal};
	await follow(
		docker,
		`building ${options.t ?? options.target}`,
		docker.buildImage(context, settings),
	);
	signal.throwIfAborted();
}

/**
 * Removes what earlier recipes left. A user's image that is built on ours inherits its labels, so an image with a name goes only by
 * our name for it. Docker refuses to remove one that a container uses, or to prune twice at once. The next set-up then tries again.
 */
export async function removeOldImages(docker) {
	const present = await presentTags();
	for (const kind of ['node', 'system']) {
		const images = await docker.listImages({filters: {label: [`${IMAGE_LABEL}=${kind}`]}});
		const outdated = images
			.filter(image => image.Created < Date.now() / 1000 - KEEP_HOURS[kind] * 3600)
			.flatMap(image => image.RepoTags ?? [])
			.filter(tag => OWN_TAG.test(tag) && !present.has(tag.replace(/^.*\//, '')));
		for (const tag of outdated) {
			await docker
				.getImage(tag)
				.remove()
				.catch(() => undefined);
		}
	}
	for (const kind of ['build', 'system']) {
		const until = [`${KEEP_HOURS[kind]}h`];
		const filters = {dangling: ['true'], label: [`${IMAGE_LABEL}=${kind}`], until};
		await docker.pruneImages({filters}).catch(() => undefined);
	}
}

/** The names that `recipe.mjs` gives. Podman puts a registry's name in front. */
const OWN_TAG =
	/^(localhost\/|docker\.io\/library\/)?ringproof-(node:|debian:[a-z]+-)[0-9a-f]{12}\b/;

/** The names of all images and systems that this recipe can make. */
async function presentTags() {
	const images = await Promise.all(
		allContents().map(async contents => [
			await nodeImage(contents),
			...Object.values(await systemsOf(contents)),
		]),
	);
	return new Set(images.flat().map(({tag}) => tag));
}
