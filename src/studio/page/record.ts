/** The history so far, and the readers that follow it. It is not a signal, because its thousands of events should not be compared. */
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {followScene, type Scene, type SceneFollower} from '../play/scene.ts';
import type {StoryLine} from '../story/line.types.ts';
import {createNarrator, type Narrator} from '../story/narrator.ts';

type Readers = {readonly follower: SceneFollower; readonly narrator: Narrator};

export const record = {
	events: [] as HistoryEvent[],
	readers: null as Readers | null,
	begin(network: Network): void {
		this.events = [];
		this.readers = {follower: followScene(network), narrator: createNarrator(network)};
	},
	/** Records new events, and returns the sentences that describe them. */
	add(events: readonly HistoryEvent[]): readonly StoryLine[] {
		const newLines: StoryLine[] = [];
		for (const event of events) {
			this.events.push(event);
			this.readers?.follower.see(event);
			newLines.push(...(this.readers?.narrator.see(event) ?? []));
		}
		// Events up to time 0 belong to the cluster's start, before the visitor saw it, and are not shown.
		return newLines.filter(({atMs}) => atMs > 0);
	},
	scene(atMs: number): Scene | null {
		return this.readers?.follower.scene(atMs) ?? null;
	},
};
