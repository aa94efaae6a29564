/** The sliders for a cable's delay and packet loss. Both make one fault, which each new setting replaces. */
import {useState} from 'preact/hooks';
import {injectFault, healFault} from '../visitor-actions.ts';
import {activeFaultSteps} from '../store.ts';

/** The one-way delays on the slider. Beyond the last, no cluster message arrives in time. */
const DELAYS_MS = [0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000];
const LOSSES_PERCENT = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90];

export function Quality({cable}: {readonly cable: string}) {
	const target = `cable:${cable}`;
	const step = activeFaultSteps.value.find(
		({fault, target: of}) => fault === 'impairment' && of === target,
	);
	const delay = typeof step?.['delay'] === 'string' ? step['delay'] : '0ms';
	const loss = typeof step?.['loss'] === 'string' ? step['loss'] : '0%';
	const set = (wanted: {readonly delay: string; readonly loss: string}): void => {
		if (step !== undefined) {
			healFault(step);
		}
		const settings = Object.entries(wanted).filter(([, value]) => Number.parseInt(value) > 0);
		if (settings.length > 0) {
			injectFault({fault: 'impairment', target, ...Object.fromEntries(settings)});
		}
	};
	return (
		<div class="quality">
			<Slider
				title="One-way delay"
				values={DELAYS_MS}
				unit="ms"
				value={delay}
				onSet={wanted => set({delay: wanted, loss})}
			/>
			<Slider
				title="Packet loss"
				values={LOSSES_PERCENT}
				unit="%"
				value={loss}
				onSet={wanted => set({delay, loss: wanted})}
			/>
		</div>
	);
}

type SliderProps = {
	readonly title: string;
	readonly values: readonly number[];
	readonly unit: string;
	readonly value: string;
	readonly onSet: (value: string) => void;
};

/** A slider whose figure changes while it moves. The network changes only when it is released. */
function Slider({title, values, unit, value, onSet}: SliderProps) {
	const [moving, setMoving] = useState<number | null>(null);
	const place = moving ?? Math.max(0, values.indexOf(Number.parseInt(value)));
	const text = `${values[place]}${unit}`;
	return (
		<label>
			{title}
			<input
				type="range"
				min={0}
				max={values.length - 1}
				value={place}
				aria-valuetext={text}
				onInput={({currentTarget}) => setMoving(currentTarget.valueAsNumber)}
				onChange={() => {
					setMoving(null);
					onSet(text);
				}}
			/>
			<output>{text.replace(unit, ` ${unit}`)}</output>
		</label>
	);
}
