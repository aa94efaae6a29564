/**
 * Records how busy the host was in each scenario, since daemons that wait for a processor look like a slow network. In a scenario
 * that measures round trips, the share of waiting time covers only the measurements.
 */
import type {Starvation} from '../interface/busyness.ts';
import type {Happening} from '../interface/history.types.ts';
import type {DockerHost} from './docker-host.ts';
import type {PanelMachine} from './panel/panel.types.ts';
import {watchStalls} from './stalls.ts';

export type MachineLoad = {
	/** Starts anew, at this time of the lab's clock. */
	readonly restart: (nowMs: number) => void;
	/** Runs a measurement. From then on `note` ignores the waiting time outside measurements. */
	readonly during: <Result>(nowMs: () => number, measure: () => Promise<Result>) => Promise<Result>;
	readonly note: (nowMs: number) => Happening;
	readonly stop: () => void;
};

/** A stretch of time, and for how long of it some process waited for a processor. */
type Stretch = {readonly passedMs: number; readonly waitedMs: number};

const NONE: Stretch = {passedMs: 0, waitedMs: 0};

export function machineLoad(machine: Pick<DockerHost, 'state' | 'refresh'>): MachineLoad {
	const waitedMs = (): number | null => {
		const {waitedUs} = machine.state();
		return waitedUs === null ? null : waitedUs / 1000;
	};
	const momentAt = (atMs: number) => ({atMs, waitedMs: waitedMs()});
	let start = momentAt(0);
	let measured = NONE;
	const stalls = watchStalls(machine);
	/** Returns the waiting time since `begin`. It is empty if the kernel does not report it. */
	const since = (begin: typeof start, nowMs: number): Stretch => {
		const now = waitedMs();
		return now === null || begin.waitedMs === null
			? NONE
			: {passedMs: nowMs - begin.atMs, waitedMs: now - begin.waitedMs};
	};
	return {
		restart: nowMs => {
			start = momentAt(nowMs);
			measured = NONE;
			stalls.restart();
		},
		during: async (nowMs, measure) => {
			await machine.refresh();
			const begin = momentAt(nowMs());
			const result = await measure();
			await machine.refresh();
			const {passedMs, waitedMs: waited} = since(begin, nowMs());
			measured = {
				passedMs: measured.passedMs + passedMs,
				waitedMs: measured.waitedMs + waited,
			};
			return result;
		},
		note: nowMs =>
			noteOf(
				measured.passedMs > 0 ? measured : since(start, nowMs),
				stalls.worst(),
				machine.state(),
			),
		stop: stalls.stop,
	};
}

/** The one-minute load per processor from which a host counts as overloaded. It is a chosen value, well above merely busy. */
const OVERLOAD = 4;

export const isOverloaded = ({load, processors}: DockerHost): boolean =>
	load() > OVERLOAD * processors;

function noteOf(
	{passedMs, waitedMs}: Stretch,
	worst: Starvation,
	{load, processors}: PanelMachine,
): Happening {
	const {stallMs, pausedMs, load: loadMax} = worst;
	const values = {load, processors, stallMs, loadMax, ...(pausedMs > 0 && {pausedMs})};
	if (passedMs <= 0) {
		return note(`The machine's load was ${load.toFixed(1)}.`, values);
	}
	const waitingRatio = Math.min(1, waitedMs / passedMs);
	const percent = Math.round(100 * waitingRatio);
	return note(
		`For ${percent} % of the time some process of the machine waited for a processor; its load was ${load.toFixed(1)}.`,
		{waitingRatio, ...values},
	);
}

const note = (text: string, values: Readonly<Record<string, number>>): Happening => ({
	kind: 'note',
	topic: 'machine-load',
	text,
	values,
});
