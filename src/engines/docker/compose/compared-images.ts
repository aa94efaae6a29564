/** The images on the two sides of a comparison: which the lab builds under which name, and whether the earlier side has its own. */
import {resolve} from 'node:path';
import * as z from 'zod';
import {readPathKind, readInput} from '../../../core/files/read.ts';
import type {ComparedSide, ComposeRequest} from '../../interface/containers.ts';
import {connectDocker, type DockerClient} from '../client.ts';
import {imagesIn, isBeyondPipeline} from './base-images.ts';
import {findComposeFiles} from './find-files.ts';
import {neededServices, type LabProjectOptions} from './lab-project.ts';
import {type Project, readProject, type Service} from './read-project.ts';

const buildSchema = z.looseObject({
	context: z.string().default('.'),
	dockerfile: z.string().default('Dockerfile'),
	dockerfile_inline: z.string().optional(),
	args: z.record(z.string(), z.unknown()).catch({}),
	additional_contexts: z.record(z.string(), z.string()).catch({}),
});

const buildOf = ({build}: Service) =>
	build === undefined
		? undefined
		: buildSchema.parse(typeof build === 'string' ? {context: build} : build);

/** Docker reads `app` as `app:latest`. */
const withTag = (image: string): string => (/:[^/]*$/.test(image) ? image : `${image}:latest`);

type Placed = ReturnType<typeof neededServices>;

/** Returns the entry of the service that builds a service's image. Several services can share the image that one of them builds. */
const builderOf = (running: Placed, service: Service): Placed[number] | undefined =>
	running.find(([, other]) =>
		'build' in service
			? other === service
			: 'build' in other && withTag(other.image ?? '') === withTag(service.image ?? ''),
	);

/** Returns a service's Dockerfile and the images that it builds on. The text is `null` if it cannot be read. */
async function recipeOf(
	service: Service,
): Promise<{readonly text: string | null; readonly bases: readonly string[]}> {
	const build = buildOf(service);
	if (build === undefined) {
		return {text: '', bases: []};
	}
	const {context, dockerfile, args, additional_contexts: contexts} = build;
	const text =
		build.dockerfile_inline ??
		(await readInput(resolve(context, dockerfile), 'Dockerfile').catch(() => null));
	return {text, bases: imagesIn({dockerfile: text ?? '', args, contexts}).map(withTag)};
}

async function basesOf(services: readonly Service[]): Promise<ReadonlySet<string>> {
	return new Set((await Promise.all(services.map(recipeOf))).flatMap(({bases}) => bases));
}

/** Returns the images that one service builds and another builds on. Under another name they would not be found. */
async function baseImages(running: Placed): Promise<ReadonlySet<string>> {
	const bases = await basesOf(running.map(([, service]) => service));
	const images = running.flatMap(([, {build, image}]) =>
		build === undefined ? [] : (image ?? []),
	);
	return new Set(images.map(withTag).filter(image => bases.has(image)));
}

/** Renames the images that Compose would build, so that a later `docker push` publishes what the user's pipeline has built. */
export async function withOwnImages(
	project: Project,
	{
		side,
		nodes,
		imagePrefix,
	}: {readonly side: ComparedSide} & Pick<LabProjectOptions, 'nodes' | 'imagePrefix'>,
): Promise<Project> {
	const running = neededServices(project.services, nodes);
	const kept = side === 'changed' ? await baseImages(running) : new Set();
	const services = Object.entries(project.services).map(([name, service]) => {
		const [builder] = builderOf(running, service) ?? [];
		if (builder === undefined || kept.has(withTag(service.image ?? ''))) {
			return [name, service] as const;
		}
		const {pull_policy: _policy, ...rest} = service;
		const {tags: _tags, ...build} = (
			typeof service['build'] === 'object' ? service['build'] : {}
		) as Record<string, unknown>;
		const image = `${imagePrefix}-${builder}:${side}`.toLowerCase();
		return [name, {...rest, ...('context' in build && {build}), image}] as const;
	});
	return {...project, services: Object.fromEntries(services)};
}

/** Says why the earlier compose file may start something of the change, or returns `null` if all its services are the earlier ones. */
export async function whyNotEarlier(
	earlier: ComposeRequest,
	changed: ComposeRequest,
): Promise<string | null> {
	const [before, after] = [await readProject(earlier), await readProject(changed)];
	const {files} = await findComposeFiles(earlier);
	const text = (await Promise.all(files.map(file => readInput(file, 'compose file')))).join('\n');
	return sharedWithChange({project: before, nodes: earlier.nodes, text}, after, connectDocker());
}

/** The earlier side of a comparison, with the text of its compose files. */
type Earlier = {readonly project: Project; readonly text: string} & Pick<
	LabProjectOptions,
	'nodes'
>;

/** Names the first image or folder that the earlier side would share with the changed one. */
export async function sharedWithChange(
	{project, nodes, text}: Earlier,
	after: Project,
	docker: DockerClient,
): Promise<string | null> {
	const running = neededServices(project.services, nodes);
	const [base] = await baseImages(running);
	if (base !== undefined) {
		return `both sides build on the image ${base}`;
	}
	const changedServices = Object.values(after.services);
	for (const [name, service] of running) {
		const [, builder = service] = builderOf(running, service) ?? [];
		const why =
			sharedImage(builder, changedServices, text) ??
			(await sharedBase(builder, changedServices, {earlierText: text, docker})) ??
			(await sharedMount(service, changedServices));
		if (why !== null) {
			return `the service "${name}" ${why}`;
		}
	}
	return null;
}

/** Says which image or build source both sides share, or returns `null`. Equal tags count, since the pipeline may just have made that image. */
function sharedImage(
	service: Service,
	changed: readonly Service[],
	earlierText: string,
): string | null {
	if (buildOf(service) !== undefined) {
		const others = changed.flatMap(sourcesOfBuild);
		const shared = sourcesOfBuild(service).find(source => others.includes(source));
		return shared === undefined ? null : `is built from ${shared} on both sides`;
	}
	const {image = ''} = service;
	const isShared = changed.some(other => withTag(other.image ?? '') === withTag(image));
	return isShared && !isPinned(image, earlierText) ? `has the image ${image} on both sides` : null;
}

/** Returns the folders and repositories that a build reads, and its Dockerfile. */
function sourcesOfBuild(service: Service): readonly string[] {
	const build = buildOf(service);
	if (build === undefined) {
		return [];
	}
	const further = Object.values(build.additional_contexts).filter(
		source => !/^(?:docker-image|service):/.test(source),
	);
	return [build.context, resolve(build.context, build.dockerfile), ...further];
}

/** A digest from the environment may be that of the pipeline's build, so it has to stand in the earlier files. */
function isPinned(image: string, earlierText: string): boolean {
	const digest = /@(sha256:\w+)$/.exec(image)?.[1];
	return digest !== undefined && earlierText.includes(digest);
}

/** Says which base image both sides build on, if it may hold the change. Otherwise it returns `null`. */
async function sharedBase(
	service: Service,
	changed: readonly Service[],
	{earlierText, docker}: {readonly earlierText: string; readonly docker: DockerClient},
): Promise<string | null> {
	const {text, bases} = await recipeOf(service);
	if (text === null) {
		return 'has a Dockerfile that cannot be read';
	}
	const used = new Set([
		...(await basesOf(changed)),
		...changed.map(({image = ''}) => withTag(image)),
	]);
	for (const base of bases.filter(
		candidate => used.has(candidate) && !isPinned(candidate, earlierText + text),
	)) {
		if (!(await isBeyondPipeline(docker, base))) {
			return `is built on ${base} on both sides, which the pipeline may have made`;
		}
	}
	return null;
}

/** Says which bind mount is shared or missing, or returns `null`. The earlier checkout lacks what the pipeline has compiled, and would fail for that. */
async function sharedMount(service: Service, changed: readonly Service[]): Promise<string | null> {
	const sourcesOf = ({volumes}: Service): readonly string[] =>
		volumes.flatMap(({type, source}) => (type === 'bind' ? (source ?? []) : []));
	for (const source of sourcesOf(service)) {
		if (changed.some(other => sourcesOf(other).includes(source))) {
			return `mounts ${source} on both sides`;
		}
		if ((await readPathKind(source).catch(() => 'missing')) === 'missing') {
			return `mounts ${source}, which is missing`;
		}
	}
	return null;
}
