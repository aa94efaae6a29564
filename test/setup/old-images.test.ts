/** Which images set-up removes. */
import {resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import test from 'ava';
import {fakeDocker} from '../engines/docker/_support/fake-docker.ts';

type ImageModule = {removeOldImages: (docker: unknown) => Promise<void>};
type RecipeModule = {
	nodeImage: (contents: object) => Promise<{tag: string}>;
	systemsOf: (contents: object) => Promise<{daemons: {tag: string}}>;
};
type Filters = {label?: string[]; dangling?: string[]};

/** The scripts in lab/ are plain JavaScript that the compiler does not see, so they are loaded by path. */
const load = async (path: string): Promise<unknown> =>
	import(pathToFileURL(resolve('lab', path)).href);

test('only old images of other recipes are removed, and only by our own names', async t => {
	const {removeOldImages} = (await load('setup/image.mjs')) as ImageModule;
	const {nodeImage, systemsOf} = (await load('image/recipe.mjs')) as RecipeModule;
	const image = (kind: string, days: number, ...tags: string[]) => ({
		kind,
		RepoTags: tags,
		Created: Date.now() / 1000 - days * 86_400,
	});
	const images = [
		image('node', 40, (await nodeImage({debian: 13, daemons: 'network'})).tag),
		image('system', 40, (await systemsOf({debian: 11})).daemons.tag),
		image('node', 2, 'ringproof-node:0123456789ab-debian13', 'mine:kept'),
		image('node', 0.5, 'ringproof-node:ba9876543210'),
		image('node', 40, 'shop:built-on-the-node-image'),
		image('system', 2, 'ringproof-debian:trixie-ba9876543210'),
		image('system', 40, 'ringproof-debian:trixie-0123456789ab'),
	];
	const removed: string[] = [];
	const prunesOnlyUnnamed: string[] = [];
	const docker = await fakeDocker(t, (request, response) => {
		const url = new URL(request.url ?? '', 'http://docker');
		const {label = [], dangling = []} = JSON.parse(
			url.searchParams.get('filters') ?? '{}',
		) as Filters;
		if (request.method === 'DELETE') {
			removed.push(url.pathname.replace('/images/', ''));
		} else if (url.pathname === '/images/prune') {
			prunesOnlyUnnamed.push(dangling.join());
		}
		response.end(JSON.stringify(images.filter(({kind}) => label.join().endsWith(kind))));
	});
	await removeOldImages(docker.connect());
	t.deepEqual(removed, [
		'ringproof-node:0123456789ab-debian13',
		'ringproof-debian:trixie-0123456789ab',
	]);
	t.deepEqual([...new Set(prunesOnlyUnnamed)], ['true']);
});
