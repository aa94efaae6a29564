/** One sentence of the story beside the picture. */
import type {SourceId} from './sources.ts';

export type StorySentence = {
	readonly text: string;
	/** `broken` and `repaired` mark the visitor's own actions, and `bad` and `good` their consequences. */
	readonly tone: 'broken' | 'repaired' | 'bad' | 'good' | 'plain';
	readonly source: SourceId | null;
	/** The words after the count when many such sentences in a row are folded into one, such as `guests are running again.` */
	readonly many?: string;
};

export type StoryLine = StorySentence & {readonly key: string; readonly atMs: number};
