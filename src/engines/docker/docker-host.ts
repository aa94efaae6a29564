/** Follows the load and the wall clock of the Docker host, which may be another one than the caller's, through a lab's panel. */
import type {PanelMachine} from './panel/panel.types.ts';

const REFRESH_MS = 500;

export type DockerHost = {
	readonly processors: number;
	/** The last minute's load average. */
	readonly load: () => number;
	/** The panel's latest answer. */
	readonly state: () => PanelMachine;
	/** Asks the panel now. */
	readonly refresh: () => Promise<void>;
	/** Returns how far the machine's wall clock is ahead of this process's. */
	readonly clockAheadMs: () => number;
	readonly stop: () => void;
};

const watched = new Set<DockerHost>();

/** The machine as any running lab of this process sees it. */
export const watchedDockerHost = (): DockerHost | undefined => [...watched][0];

export async function watchDockerHost(
	panel: {readonly machine: () => Promise<PanelMachine>},
	unixMs: () => number = Date.now,
): Promise<DockerHost> {
	let aheadMs = 0;
	const readPanel = async (): Promise<PanelMachine> => {
		const askedMs = unixMs();
		const answer = await panel.machine();
		aheadMs = correctedAheadMs(aheadMs, {
			askedMs,
			stampMs: answer.unixUs / 1000,
			answeredMs: unixMs(),
		});
		return answer;
	};
	let state = await readPanel();
	const refresh = async (): Promise<void> => {
		state = await readPanel();
	};
	const timer = setInterval(() => {
		// A panel that has gone is reported by whoever needs it.
		refresh().catch(() => undefined);
	}, REFRESH_MS).unref();
	const machine: DockerHost = {
		processors: state.processors,
		load: () => state.load,
		state: () => state,
		refresh,
		clockAheadMs: () => aheadMs,
		stop: () => {
			clearInterval(timer);
			watched.delete(machine);
		},
	};
	watched.add(machine);
	return machine;
}

type Exchange = {readonly askedMs: number; readonly stampMs: number; readonly answeredMs: number};

/** `Date.now` rounds down to whole milliseconds. */
const ROUNDING_MS = 1;

/**
 * The panel read its clock between the question and the answer, which bounds the difference. The estimate moves only as far as
 * these bounds force it to. So it stays at exactly 0 on one machine, and a slow answer changes nothing.
 */
function correctedAheadMs(aheadMs: number, {askedMs, stampMs, answeredMs}: Exchange): number {
	return Math.min(stampMs - askedMs, Math.max(stampMs - answeredMs - ROUNDING_MS, aheadMs));
}
