/** The history so far, and those who read it as it grows. It is no signal: thousands of events are read, not compared. */
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {followScene, type Scene, type SceneFollower} from '../play/scene.ts';
import type {Line} from '../story/line.types.ts';
import {createNarrator, type Narrator} from '../story/narrator.ts';

type Readers = {readonly follower: SceneFollower; readonly narrator: Narrator};

export const record = {
	events: [] as HistoryEvent[],
	readers: null as Readers | null,
	begin(network: Network): void {
		this.events = [];
		this.readers = {follower: followScene(network), narrator: createNarrator(network)};
	},
	/** What the new events tell the visitor. */
	add(events: readonly HistoryEvent[]): readonly Line[] {
		const newLines: Line[] = [];
		for (const event of events) {
			this.events.push(event);
			this.readers?.follower.see(event);
			newLines.push(...(this.readers?.narrator.see(event) ?? []));
		}
		// What the cluster did before the visitor came is no news.
		return newLines.filter(({atMs}) => atMs > 0);
	},
	scene(atMs: number): Scene | null {
		return this.readers?.follower.scene(atMs) ?? null;
	},
};
