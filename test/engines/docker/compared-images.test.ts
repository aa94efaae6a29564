/** The names under which the two sides of a comparison build their images, and what the sides would share. */
import test, {type ExecutionContext} from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {imagesIn} from '../../../src/engines/docker/compose/base-images.ts';
import {
	sharedWithChange,
	withOwnImages,
} from '../../../src/engines/docker/compose/compared-images.ts';
import {parseProject} from '../../../src/engines/docker/compose/read-project.ts';
import {ownFolder} from '../../_support/folder.ts';
import {fakeDocker} from './_support/fake-docker.ts';

const PRINTED = `services:
  app: {image: shop, pull_policy: always, build: {context: /app, tags: ['shop:1'], dockerfile_inline: 'FROM base'}}
  worker: {image: 'shop:latest'}
  base: {image: base, build: {context: /base, dockerfile_inline: 'FROM debian'}}
  db: {image: 'redis:7'}
  left-out: {image: tool, build: {context: /tool, dockerfile_inline: 'FROM debian'}}
  client: {image: tool}`;

const nodes = new Map(
	['app', 'worker', 'base', 'db', 'client'].map(name => [name, [deviceId('a')]]),
);
const project = parseProject(PRINTED, {file: 'compose.yaml', nodes});

for (const [side, base] of [
	['earlier', 'own-base:earlier'],
	['changed', 'base'],
] as const) {
	test(`the ${side} side builds under names of its own, and a base image as ${base}`, async t => {
		const {services} = await withOwnImages(project, {side, nodes, imagePrefix: 'own'});
		t.like(services, {
			app: {
				image: `own-app:${side}`,
				pull_policy: undefined,
				build: {context: '/app', tags: undefined},
			},
			worker: {image: `own-app:${side}`},
			base: {image: base},
			db: {image: 'redis:7'},
			client: {image: 'tool'},
		});
	});
}

/** Returns whether the earlier service `app` would start something of the change, where Docker says this of every image. */
async function comparing(t: ExecutionContext, image?: object) {
	const docker = await fakeDocker(t, (_, response) => {
		response.writeHead(image === undefined ? 404 : 200, {'content-type': 'application/json'});
		response.end(JSON.stringify(image ?? {message: 'No such image'}));
	});
	const read = (services: object) =>
		parseProject(JSON.stringify({services}), {file: 'compose.yaml', nodes});
	return async (before: object, after: object, text = ''): Promise<boolean> =>
		(await sharedWithChange(
			{project: read(before), nodes, text},
			read(after),
			docker.connect(),
		)) !== null;
}

const built = (context: string, from = 'debian') => ({
	build: {context, dockerfile_inline: `FROM ${from}`},
});

test('an image is the earlier one only if its name differs, or the earlier file pins its digest', async t => {
	const isShared = await comparing(t);
	const db = built('/new/db');
	t.false(await isShared({app: {image: 'shop:1'}}, {app: {image: 'shop:2'}, db}));
	t.true(await isShared({app: {image: 'shop'}}, {app: {image: 'shop:latest'}, db}));
	const pinned = {app: {image: 'shop@sha256:abc'}};
	t.false(await isShared(pinned, pinned, 'image: shop@sha256:abc'));
	t.true(await isShared(pinned, pinned, 'image: $FROM_THE_PIPELINE'));
});

test('a build is the earlier one only from a folder of its own, and on no image that both sides build', async t => {
	const isShared = await comparing(t);
	const after = {app: built('/new'), db: {image: 'redis:7'}};
	t.false(await isShared({app: built('/old')}, after));
	t.true(await isShared({app: built('/new')}, after));
	t.true(await isShared({app: {build: '/new'}}, after), 'as Compose 1 prints it');
	const base = {image: 'base', ...built('/old/base')};
	t.true(await isShared({app: built('/old', 'base'), base}, after));
	t.false(await isShared({app: {image: 'base'}, base}, {app: {image: 'base'}}));
});

test('a base image that both sides share counts only if somebody has built or tagged it here', async t => {
	const sides = [{app: built('/old')}, {app: built('/new')}] as const;
	const isSharedWith = async (image: object) => (await comparing(t, image))(...sides);
	const pulled = {RepoDigests: ['debian@sha256:abc']};
	t.false(await isSharedWith(pulled));
	t.true(await isSharedWith({...pulled, Metadata: {LastTagTime: '2025-01-01T00:00:00Z'}}));
	t.true(await isSharedWith({RepoDigests: []}));
	const ofContainerd = (identity?: object) =>
		isSharedWith({...pulled, Metadata: {LastTagTime: '2026-08-01T10:00:00Z'}, Identity: identity});
	const pulls = [{Repository: 'docker.io/library/debian'}];
	t.false(await ofContainerd({Pull: pulls}));
	t.true(await ofContainerd({Pull: [{Repository: 'registry.example/shop/debian'}]}), 'tagged here');
	t.true(await ofContainerd({Pull: pulls, Build: [{Ref: 'abc'}]}));
	t.true(await ofContainerd(), 'before API 1.53');
});

test('a mounted folder is the earlier one only if it exists, and the change mounts another', async t => {
	const isShared = await comparing(t);
	const folder = await ownFolder(t);
	const mounting = (source: string, image: string) => ({
		app: {image, volumes: [`${source}:/srv`, 'data:/data']},
		'left-out': {image: 'tool'},
	});
	t.false(await isShared(mounting(folder, 'shop:1'), mounting('/new', 'shop:2')));
	t.true(await isShared(mounting(folder, 'shop:1'), mounting(folder, 'shop:2')));
	t.true(await isShared(mounting(`${folder}/dist`, 'shop:1'), mounting('/new', 'shop:2')));
});

test('a build’s images are found behind arguments, flags and contexts, and its stages are none', t => {
	const dockerfile = [
		'ARG REGISTRY=example.com TAG="1"',
		'ARG BASE=${REGISTRY}/base:$TAG',
		'# FROM commented',
		'from --platform=$BUILDPLATFORM \\',
		'  $BASE as Build',
		'FROM build',
		'FROM ${OTHER:-debian:13}',
		'FROM $UNSET',
		'FROM scratch',
		'COPY --from=0 /a /a',
		'COPY --chown=1 --from=assets /a /a',
		'COPY --from=folder /a /a',
		'RUN --mount=type=bind,from=tools,target=/t true',
	].join('\r\n');
	const contexts = {assets: 'docker-image://shop/assets', folder: '/src'};
	t.deepEqual(imagesIn({dockerfile, args: {TAG: 2}, contexts}), [
		'example.com/base:2',
		'debian:13',
		'$UNSET',
		'shop/assets',
		'tools',
	]);
});
