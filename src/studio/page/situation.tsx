import {Prose} from './prose.tsx';
import {lab} from './live.ts';
import {isBusy, isReplay, pastMs, view} from './store.ts';

/** The what-if's four lines for the faults in force. They take the focus when a row of the table is played. */
export function Situation() {
	const all = isBusy.value ? undefined : view.value?.lines;
	// Logs say nothing about round trips and guests.
	const lines = all?.filter(
		({label}) => !isReplay.value || label === 'Quorum' || label === 'Split brain',
	);
	const source = isReplay.value ? 'from logs' : lab.value === 'running' ? 'live lab' : 'simulated';
	return (
		<section class="situation" aria-label="What the faults do" tabindex={-1}>
			<p class="hint">
				{pastMs.value === null ? 'Now' : 'Looking back'}, {source}
				{lines !== undefined &&
					view.value?.isUnderWay === true &&
					'. The cluster has not come to rest.'}
			</p>
			{lines === undefined ? (
				<p>The cluster is starting …</p>
			) : (
				<dl>
					{lines.map(({label, text, isHarm}) => (
						<div key={label} class={isHarm ? 'harm' : ''}>
							<dt>{label}</dt>{' '}
							<dd>
								<Prose text={text} />
							</dd>
						</div>
					))}
				</dl>
			)}
		</section>
	);
}
