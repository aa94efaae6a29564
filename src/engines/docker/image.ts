/**
 * Finds the node image for this version of the tool. An image's name includes a hash of its recipe, so an outdated one
 * is never used.
 */
import {ownPlace} from '../../core/files/own.ts';
import type {NeededDaemons} from '../../model/network/queries/needed-daemons.ts';
import {type DockerClient, statusOf} from './client.ts';

type Recipe = {
	readonly nodeImage: () => Promise<{readonly tag: string}>;
	/** Lists the images that hold at least these daemons, the largest first. */
	readonly imagesWith: (contents: NeededDaemons) => Promise<readonly string[]>;
};

/** The path of the image's recipe. It is plain JavaScript, because set-up needs it before anything is built. */
const RECIPE = 'lab/image/recipe.mjs';

const recipe = async (): Promise<Recipe> => (await import(ownPlace(RECIPE).href)) as Recipe;

/** Returns the tag of the default image, which has all daemons from Debian 12. */
export async function nodeImageTag(): Promise<string> {
	return (await (await recipe()).nodeImage()).tag;
}

/** Returns the tag of a built image that has these daemons, or `null` if there is none. */
export async function imageWith(
	client: DockerClient,
	needed: NeededDaemons,
): Promise<string | null> {
	for (const tag of await (await recipe()).imagesWith(needed)) {
		if ((await imageDigest(client, tag)) !== null) {
			return tag;
		}
	}
	return null;
}

/**
 * Returns the names of all node images of this checkout, whichever daemons they hold. It goes by the name, because an image that
 * is built on one inherits its labels.
 */
export async function builtImages(client: DockerClient): Promise<readonly string[]> {
	const tag = await nodeImageTag();
	const names = (await client.listImages()).flatMap(({RepoTags: tags}) => tags ?? []);
	// Podman puts a registry before the name.
	return names.filter(name => name.split('/').at(-1)?.startsWith(tag) === true).sort();
}

/** Returns the image's digest, or `null` if it is not built. */
export async function imageDigest(client: DockerClient, tag: string): Promise<string | null> {
	try {
		return (await client.getImage(tag).inspect()).Id;
	} catch (error) {
		if (statusOf(error) === 404) {
			return null;
		}
		throw error;
	}
}
