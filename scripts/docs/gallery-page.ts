/** docs/reference/gallery.md: the small designs to start from. Each says its own verdict, and a test proves that it is true. */
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {readInput} from '../../src/core/files/read.ts';
import {GALLERY, galleryPlace, type GalleryName} from '../../src/model/draft/gallery.ts';
import {missesTwoMs} from '../../src/judge/scoring/findings/read.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import {describeVerdict, VERDICT_WORDS} from '../../src/report/words.ts';
import type {Verdict} from '../../src/judge/scoring/result.types.ts';
import {publishedClustersSection} from './published-clusters.ts';

export type GalleryEntry = {
	readonly title: string;
	readonly verdict: Verdict;
	readonly missesTwoMs: boolean;
	/** Why that is its verdict, in one sentence. */
	readonly why: string;
};

const INTRODUCTION = `# Gallery

Small designs for common kinds of clusters, each under 60 lines. Start from the closest one and change what is different:

    ringproof init --like three-mini-pcs    # writes cluster.yaml, with its comments
    ringproof check cluster.yaml            # at once, from the design alone
    ringproof prove cluster.yaml            # breaks every part of it

[The reference](design-reference.md) has all keys. The verdicts on this page are the simulator's. Prices and cable lengths are examples.

This list is generated from the designs' first lines: change them and run \`npm run generate\`.
`;

export async function galleryPage(): Promise<string> {
	const entries = await Promise.all(
		GALLERY.map(async name => ({name, entry: await galleryEntry(name)})),
	);
	const items = entries.map(({name, entry: {title, why, ...standing}}) => {
		const link = `[${title}](../../${galleryPlace(name)})`;
		return `- **${link}** (\`${name}\`)\n  _${describeVerdict(standing)}_: ${why}\n`;
	});
	return `${INTRODUCTION}\n${items.join('')}\n${publishedClustersSection()}`;
}

export async function galleryEntry(name: GalleryName): Promise<GalleryEntry> {
	const file = galleryPlace(name);
	const text = await readInput(file, 'design');
	return {title: loadNetwork(text, file).title, ...galleryComment(text, file)};
}

/** From the comment at the top: a paragraph on what it is, and one that starts with the verdict. The forecast adds whether it misses 2 ms. */
export function galleryComment(text: string, file: string): Omit<GalleryEntry, 'title'> {
	const [, , judged = ''] = (/^(#.*\n)+/.exec(text)?.[0] ?? '')
		.split(/^#\n/m)
		.map(paragraph => paragraph.replace(/^# /gm, '').trim().replace(/\s+/g, ' '));
	const [, verdict = '', why = ''] = /^([a-z-]+): (.+)$/.exec(judged) ?? [];
	if (!isVerdict(verdict)) {
		throw new Error(`${file} does not say its verdict in the second paragraph of its comment.`);
	}
	const misses =
		verdict === 'ready-with-risks' &&
		missesTwoMs(judge({network: loadNetwork(text, file), runs: []}));
	return {verdict, missesTwoMs: misses, why};
}

const isVerdict = (word: string): word is Verdict => Object.hasOwn(VERDICT_WORDS, word);
