/** The simulator's prediction for the same clicks, while the picture shows the live lab. */
import {signal} from '@preact/signals';
import type {WorkerReply} from '../play/messages.types.ts';
import {followScene, type SceneFollower} from '../play/scene.ts';
import {type SceneHeadline, describeScene} from '../story/headline.ts';
import type {StoryLine} from '../story/line.types.ts';
import {createNarrator, type Narrator} from '../story/narrator.ts';
import {stage} from './store.ts';

export const expected = signal<SceneHeadline | null>(null);
/** The events that the simulator expects, which are shown beside the measured ones. */
export const expectedLines = signal<readonly StoryLine[]>([]);

let readers: {readonly follower: SceneFollower; readonly narrator: Narrator} | null = null;

export function expect(reply: WorkerReply): void {
	const network = stage.value?.network;
	if (network === undefined) {
		return;
	}
	if (reply.kind === 'renewed') {
		readers = {follower: followScene(network), narrator: createNarrator(network)};
		expectedLines.value = [];
	} else if (reply.kind === 'passed' && readers !== null) {
		const {follower, narrator} = readers;
		const {events, nowMs, resetsDueMs} = reply;
		events.forEach(follower.see);
		const newLines = events.flatMap(event => narrator.see(event)).filter(({atMs}) => atMs >= 0);
		if (newLines.length > 0) {
			expectedLines.value = [...expectedLines.value, ...newLines];
		}
		expected.value = describeScene(network, {
			scene: follower.scene(nowMs),
			resetsDueMs: new Map(resetsDueMs),
			nowMs,
		});
	}
}
