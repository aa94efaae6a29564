// The designs that the studio opens: the gallery in groups, with thumbnails and verdicts, and the longer case studies.
import {mkdir, readdir, readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {loadNetwork} from '../../build/src/app/design/load-network.js';
import {galleryComment} from '../../build/scripts/docs/gallery-page.js';
import {GALLERY_GROUPS} from '../../build/scripts/site/gallery-groups.js';
import {galleryPlace} from '../../build/src/model/draft/gallery.js';
import {thumbnailOf} from '../../build/scripts/site/thumbnail.js';

/** Writes their files into `designs`, and returns the list for the page. */
export async function writeExamples(root, folder) {
	await mkdir(join(folder, 'designs'), {recursive: true});
	const copy = async file => {
		const text = await readFile(join(root, file), 'utf8');
		const network = loadNetwork(text, file);
		await writeFile(join(folder, 'designs', `${network.name}.yaml`), text);
		return {text, network, entry: {name: network.name, title: network.title}};
	};
	const examples = [];
	for (const [group, names] of Object.entries(GALLERY_GROUPS)) {
		for (const file of names.map(galleryPlace)) {
			const {text, network, entry} = await copy(file);
			await writeFile(join(folder, 'designs', `${network.name}.svg`), thumbnailOf(network));
			const {verdict, missesTwoMs} = galleryComment(text, file);
			examples.push({...entry, group, verdict, missesTwoMs});
		}
	}
	examples.push((await copy('src/studio/designs/split-brain.yaml')).entry);
	for (const file of await readdir(join(root, 'topology'))) {
		if (file.endsWith('.yaml')) {
			examples.push((await copy(join('topology', file))).entry);
		}
	}
	return examples;
}
