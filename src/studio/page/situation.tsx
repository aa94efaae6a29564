import {expected} from './expected.ts';
import {lab} from './live.ts';
import {describeScene} from '../story/headline.ts';
import {isBusy, resetsDueMs, scene, shownSecond, stage} from './store.ts';

/** What is going on, in a sentence. */
export function SituationLine() {
	const now = scene.value;
	if (stage.value === null || now === null || isBusy.value) {
		return <p class="situation wait">The cluster is starting …</p>;
	}
	const {tone, text} = describeScene(stage.value.network, {
		scene: now,
		resetsDueMs: resetsDueMs.value,
		nowMs: shownSecond.value * 1000,
	});
	const simulated = lab.value === 'running' ? expected.value : null;
	return (
		<div class={`situation ${tone}`}>
			<p>{text}</p>
			{simulated !== null && (
				<p class="expected">
					{simulated.text === text
						? 'As the simulator expected.'
						: `The simulator expected: ${simulated.text}`}
				</p>
			)}
		</div>
	);
}
