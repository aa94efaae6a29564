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
import {Button} from './button.tsx';

const FACTORS = [1, 10, 30, 100];

export function Controls() {
	return (
		<div class="controls" role="group" aria-label="Time">
			{lab.value === 'off' ? <SimulatedTime /> : <RealTime />}
		</div>
	);
}

function Clock() {
	return (
		<output class="clock" aria-label="Time since the beginning">
			{stopwatchText(shownMs.value)}
		</output>
	);
}

/** Real daemons cannot be paused or turned back. */
function RealTime() {
	return (
		<>
			<Button class="play" onClick={leaveLab}>
				Back to the simulation
			</Button>
			{lab.value === 'building' ? (
				<p role="status">The live lab is being built; that takes about a minute.</p>
			) : (
				<Clock />
			)}
		</>
	);
}

function SimulatedTime() {
	const paused = isPaused.value;
	return (
		<>
			<Button class="play" onClick={() => setSimulationPaused(!paused)}>
				{paused ? (pastMs.value === null ? 'Resume' : 'Resume from here') : 'Pause'}
			</Button>
			<select
				aria-label="Speed"
				value={factor.value}
				onChange={({currentTarget}) => setFactor(Number(currentTarget.value))}
			>
				{FACTORS.map(value => (
					<option key={value} value={value}>
						{value === 1 ? 'real time' : `${value} times faster`}
					</option>
				))}
			</select>

			<Clock />
			<input
				type="range"
				aria-label="Look back"
				min={0}
				max={Math.ceil(nowMs.value / 1000)}
				value={Math.ceil(shownMs.value / 1000)}
				onInput={({currentTarget}) => lookBack(1000 * currentTarget.valueAsNumber)}
			/>
			<Button onClick={rewindToStart}>Start over</Button>
			{hasLab && (
				<Button disabled={isBusy.value} onClick={enterLab}>
					Run it on real daemons
				</Button>
			)}
		</>
	);
}
