import {describeScene} from '../story/headline.ts';
import {isBusy, resetsDueMs, scene, shownSecond, stage} from './store.ts';

/** What is going on, in a sentence. It takes the focus when a row of the table is played. */
export function SituationLine() {
	const [now, network] = [scene.value, stage.value?.network];
	const nowMs = shownSecond.value * 1000;
	const {tone, text} =
		network === undefined || now === null || isBusy.value
			? {tone: 'wait', text: 'The cluster is starting …'}
			: describeScene(network, {scene: now, resetsDueMs: resetsDueMs.value, nowMs});
	return (
		<p class={`situation ${tone}`} tabindex={-1}>
			{text}
		</p>
	);
}
