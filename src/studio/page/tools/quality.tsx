/** The sliders for a cable's delay and packet loss. Both make one fault, which each new setting replaces. */
import {useRef, useState} from 'preact/hooks';
import {changeFaults} from '../visitor-actions.ts';
import {activeFaultSteps} from '../store.ts';

/** The one-way delays on the slider. Beyond the last, no cluster message arrives in time. */
const DELAYS_MS = [0, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000];
const LOSSES_PERCENT = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90];

/** A held arrow key changes a slider many times a second. The fault changes once the slider has been still for this long. */
const STILL_MS = 250;

type Settings = {readonly extraDelay: string; readonly loss: string};

const impairmentsOf = (target: string) =>
	activeFaultSteps.value.filter(step => step.fault === 'impairment' && step.target === target);

export function Quality({cable}: {readonly cable: string}) {
	const target = `cable:${cable}`;
	const step = impairmentsOf(target).at(-1);
	const read = (key: string): string | undefined =>
		typeof step?.[key] === 'string' ? step[key] : undefined;
	const [moving, setMoving] = useState<Settings | null>(null);
	const shown = moving ?? {
		extraDelay: read('extraDelay') ?? read('delay') ?? '0ms',
		loss: read('loss') ?? '0%',
	};
	const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
	const move = (wanted: Settings, isReleased: boolean): void => {
		clearTimeout(timer.current);
		setMoving(wanted);
		const apply = (): void => {
			setMoving(null);
			const settings = Object.entries(wanted).filter(([, value]) => Number.parseInt(value) > 0);
			const fault = {fault: 'impairment', target, ...Object.fromEntries(settings)};
			changeFaults({ended: impairmentsOf(target), begun: settings.length > 0 ? [fault] : []});
		};
		timer.current = isReleased ? setTimeout(apply, STILL_MS) : undefined;
	};
	return (
		<div class="quality">
			<Slider
				title="Delay each way"
				values={DELAYS_MS}
				unit="ms"
				value={shown.extraDelay}
				onMove={(extraDelay, isReleased) => move({...shown, extraDelay}, isReleased)}
			/>
			<Slider
				title="Packet loss"
				values={LOSSES_PERCENT}
				unit="%"
				value={shown.loss}
				onMove={(loss, isReleased) => move({...shown, loss}, isReleased)}
			/>
		</div>
	);
}

type SliderProps = {
	readonly title: string;
	readonly values: readonly number[];
	readonly unit: string;
	readonly value: string;
	readonly onMove: (value: string, isReleased: boolean) => void;
};

function Slider({title, values, unit, value, onMove}: SliderProps) {
	const number = Number.parseInt(value);
	const place = values.findLastIndex(candidate => candidate <= number);
	const textAt = (index: number): string => `${values[index]}${unit}`;
	return (
		<label>
			{title}
			<input
				type="range"
				min={0}
				max={values.length - 1}
				value={place}
				aria-valuetext={value}
				onInput={({currentTarget}) => onMove(textAt(currentTarget.valueAsNumber), false)}
				onChange={({currentTarget}) => onMove(textAt(currentTarget.valueAsNumber), true)}
			/>
			<output>{value.replace(unit, ` ${unit}`)}</output>
		</label>
	);
}
