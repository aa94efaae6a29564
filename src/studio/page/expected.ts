/** The simulator's prediction for the same clicks, while the picture shows the live lab. */
import {signal} from '@preact/signals';
import type {Reply} from '../play/messages.types.ts';
import {followScene, type SceneFollower} from '../play/scene.ts';
import {type Headline, headlineOf} from '../story/headline.ts';
import type {Line} from '../story/line.types.ts';
import {createNarrator, type Narrator} from '../story/narrator.ts';
import {stage} from './store.ts';

export const expected = signal<Headline | null>(null);
/** The events that the simulator expects, which are shown beside the measured ones. */
export const expectedLines = signal<readonly Line[]>([]);

let readers: {readonly follower: SceneFollower; readonly narrator: Narrator} | null = null;

export function expect(reply: Reply): void {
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
		expected.value = headlineOf(network, {
			scene: follower.scene(nowMs),
			resetsDueMs: new Map(resetsDueMs),
			nowMs,
		});
	}
}
