/** The controls that pause the simulated time, speed it up, and drag it back. */
import {stopwatchText} from '../../core/units.ts';
import {hasLab, lab} from './live.ts';
import {
	enterLab,
	leaveLab,
	lookBack,
	setFactor,
	setSimulationPaused,
	rewindToStart,
} from './simulation.ts';
import {factor, isBusy, isPaused, nowMs, pastMs, shownMs} from './store.ts';

const FACTORS = [1, 10, 30, 100];

export function Controls() {
	return lab.value === 'off' ? <SimulatedTime /> : <RealTime />;
}

/** Replaces the controls in the live lab, since real daemons cannot be paused or turned back. */
function RealTime() {
	return (
		<div class="controls" role="group" aria-label="Time">
			<button type="button" class="play" onClick={leaveLab}>
				Back to the simulation
			</button>
			{lab.value === 'building' ? (
				<p role="status">The live lab is being built; that takes about a minute.</p>
			) : (
				<output class="clock" aria-label="Time since the beginning">
					{stopwatchText(nowMs.value)}
				</output>
			)}
		</div>
	);
}

function SimulatedTime() {
	const paused = isPaused.value;
	return (
		<div class="controls" role="group" aria-label="Time">
			<button type="button" class="play" onClick={() => setSimulationPaused(!paused)}>
				{paused ? (pastMs.value === null ? 'Resume' : 'Resume from here') : 'Pause'}
			</button>
			<label>
				<span class="hidden">Speed</span>
				<select
					value={String(factor.value)}
					onChange={({currentTarget}) => setFactor(Number(currentTarget.value))}
				>
					{FACTORS.map(value => (
						<option key={value} value={String(value)}>
							{value === 1 ? 'real time' : `${value} times faster`}
						</option>
					))}
				</select>
			</label>
			<output class="clock" aria-label="Time since the beginning">
				{stopwatchText(shownMs.value)}
			</output>
			<input
				type="range"
				aria-label="Look back"
				min={0}
				max={Math.ceil(nowMs.value / 1000)}
				value={Math.ceil(shownMs.value / 1000)}
				onInput={({currentTarget}) => lookBack(1000 * currentTarget.valueAsNumber)}
			/>
			<button type="button" onClick={rewindToStart}>
				Start over
			</button>
			{hasLab && (
				<button type="button" disabled={isBusy.value} onClick={enterLab}>
					Run it on real daemons
				</button>
			)}
		</div>
	);
}
