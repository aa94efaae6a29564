import {expected} from './expected.ts';
import {lab} from './live.ts';
import {describeScene} from '../story/headline.ts';
import {isBusy, resetsDueMs, scene, shownSecond, stage} from './store.ts';

/** What is going on, in a sentence. */
export function SituationLine() {
	const [now, network] = [scene.value, stage.value?.network];
	if (network === undefined || now === null || isBusy.value) {
		return <p class="situation wait">The cluster is starting …</p>;
	}
	const nowMs = shownSecond.value * 1000;
	const {tone, text} = describeScene(network, {scene: now, resetsDueMs: resetsDueMs.value, nowMs});
	const predicted = lab.value === 'running' ? (expected.present.value?.scene ?? null) : null;
	const simulated =
		predicted &&
		describeScene(network, {
			scene: predicted,
			resetsDueMs: new Map(expected.countdownsAt(nowMs)?.resetsDueMs),
			nowMs,
		});
	return (
		<div class={`situation ${tone}`} tabindex={0}>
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
