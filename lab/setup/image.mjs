/** The node image: built when the one of this recipe is not there yet. */
import {existsSync} from 'node:fs';
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {allContents} from '../image/packages.mjs';
import {
	IMAGE_LABEL,
	imagesWith,
	nodeImage,
	recipeFiles,
	SYSTEM_DOCKERFILE,
	systemsOf,
} from '../image/recipe.mjs';
import {systemUnpacker} from './debian.mjs';
import {follow} from './progress.mjs';
import {run, say, seconds} from './shell.mjs';

/**
 * Images of earlier recipes that no container uses are removed at this age. Younger ones may belong to another checkout on this
 * machine, or to a build that is going on there. Systems last longer: most changes leave them as they are.
 */
const KEEP_HOURS = {node: 24, build: 24, system: 30 * 24};

/** Not /tmp, which is often kept in memory. */
const SPACE = '/var/tmp';

/**
 * Builds the image of this checkout's recipe unless one is there that holds enough.
 *
 * @param {import('dockerode')} docker
 * @param {{lab: string, install: boolean, contents: Partial<import('../image/packages.mjs').Contents>}} options
 */
export async function provideImage(docker, {lab, install, contents}) {
	if ((await missing(docker, await imagesWith(contents))).includes(false)) return;
	const {tag, labels} = await nodeImage(contents);
	const {toolchain, daemons} = await systemsOf(contents);
	const startMs = performance.now();
	say(`building ${tag} from Debian's packages, once`);
	await provideSystems(docker, [toolchain, daemons], {lab, install});
	await build(docker, lab, {
		t: tag,
		dockerfile: 'image/Dockerfile',
		buildargs: {TOOLCHAIN: toolchain.tag, DAEMONS: daemons.tag},
		labels,
	});
	say(`image built in ${seconds(startMs)}`);
	await removeOldImages(docker);
}

/** Whether any image of this recipe is built, of whichever release. It asks the `docker` command, and without one says no. */
export async function hasNodeImage() {
	const {tag} = await nodeImage();
	const {code, output} = await run('docker', ['images', '--format', '{{.Repository}}:{{.Tag}}']);
	return code === 0 && output.includes(tag);
}

/** For each tag, whether the Docker daemon lacks it. */
function missing(docker, tags) {
	const isMissing = error => (error.statusCode === 404 ? true : Promise.reject(error));
	return Promise.all(
		tags.map(tag =>
			docker
				.getImage(tag)
				.inspect()
				.then(() => false, isMissing),
		),
	);
}

async function provideSystems(docker, systems, {lab, install}) {
	const isMissing = await missing(
		docker,
		systems.map(({tag}) => tag),
	);
	const wanted = systems.filter((_, index) => isMissing[index]);
	if (wanted.length === 0) return;
	const folder = await mkdtemp(join(existsSync(SPACE) ? SPACE : tmpdir(), 'ringproof-image-'));
	try {
		const unpack = await systemUnpacker(docker, {lab, install, folder});
		const made = wanted.map(async system =>
			completeSystem(docker, {lab, tag: system.tag, archive: await unpack(system)}),
		);
		// The folder is in use until both have ended.
		await Promise.allSettled(made);
		await Promise.all(made);
	} finally {
		await rm(folder, {recursive: true, force: true});
	}
}

/** A system gets its name only when it is complete. */
async function completeSystem(docker, {lab, tag, archive}) {
	const changes = `LABEL ${IMAGE_LABEL}=system`;
	const said = await follow(docker, 'importing a system', docker.importImage(archive, {changes}));
	await rm(archive);
	const [unpacked] = /(?:sha256:)?[0-9a-f]{64}/.exec(said) ?? [];
	await build(docker, lab, {
		t: tag,
		dockerfile: SYSTEM_DOCKERFILE,
		buildargs: {UNPACKED: unpacked},
	});
}

async function build(docker, lab, options) {
	const context = {context: lab, src: await recipeFiles(lab)};
	const request = docker.buildImage(context, {...options, networkmode: 'none', forcerm: true});
	await follow(docker, `building ${options.t}`, request);
}

/**
 * Removes what earlier recipes left. A user's image that is built on ours inherits its labels, so an image with a name goes only by
 * our name for it. Docker refuses to remove one that a container uses, or to prune twice at once. The next build then tries again.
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
