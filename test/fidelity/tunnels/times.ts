/** Reads from a raw history how long its one fault did harm, and grades the simulator's times against the lab's. */
import {subjectOf} from '../../../src/engines/interface/beliefs.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';

const MEASURES = ['no quorum', 'nodes out', 'rejoin', 'two holders', 'no holder'] as const;

/**
 * In seconds: without quorum anywhere, the nodes' mean without their own, from the repair until all are members again, and with
 * two holders of the virtual IP or none.
 */
export type Times = Readonly<Record<(typeof MEASURES)[number], number>>;

export type Grade = 'agrees' | 'too hopeful' | 'too gloomy';

/** The lab clearly differs if it lies outside the range of the simulator's seeds by a quarter and five seconds. */
const MARGIN = {ratio: 0.25, seconds: 5};

export function gradeOf(lab: Times, seeds: readonly Times[]): Grade {
	const ranges = MEASURES.map(measure => ({real: lab[measure], ...rangeOf(seeds, measure)}));
	if (ranges.some(({real, high}) => real > high * (1 + MARGIN.ratio) + MARGIN.seconds)) {
		return 'too hopeful';
	}
	return ranges.some(({real, low}) => real < low * (1 - MARGIN.ratio) - MARGIN.seconds)
		? 'too gloomy'
		: 'agrees';
}

/** The lab's times, each with the simulator's range in brackets. Those that are zero in both are left out. */
export function timesText(lab: Times, seeds: readonly Times[]): string {
	return MEASURES.flatMap(measure => {
		const {low, high} = rangeOf(seeds, measure);
		const [real, from, to] = [lab[measure], low, high].map(Math.round);
		return real === 0 && to === 0 ? [] : `${measure} ${real} s (${from} to ${to})`;
	}).join(', ');
}

function rangeOf(seeds: readonly Times[], measure: keyof Times) {
	const values = seeds.map(times => times[measure]);
	return {low: Math.min(...values), high: Math.max(...values)};
}

/** Counts from the start of the fault to the end of the steps. A node that is off or frozen has no quorum, and holds nothing. */
export function timesOf(events: readonly HistoryEvent[], nodes: readonly string[]): Times {
	const lastAtMsOf = (isIt: (event: HistoryEvent) => boolean): number => {
		const found = events.findLast(isIt);
		if (found === undefined) throw new Error('The history has no fault, or its steps did not end.');
		return found.atMs;
	};
	// A flap starts and ends many times.
	const startMs = events.find(({kind}) => kind === 'fault')?.atMs ?? 0;
	const repairMs = lastAtMsOf(({kind}) => kind === 'fault');
	const endMs = lastAtMsOf(
		one => one.kind === 'phase' && one.phase === 'faults' && one.state === 'end',
	);
	const hasAddress = events.some(event => event.kind === 'holder');
	const states = new Map(nodes.map(node => [node, {...AT_FIRST}]));
	const times = {'no quorum': 0, 'nodes out': 0, rejoin: 0, 'two holders': 0, 'no holder': 0};
	for (const [index, event] of events.entries()) {
		follow(states, event);
		const untilMs = Math.min(events[index + 1]?.atMs ?? endMs, endMs);
		const seconds = Math.max(0, untilMs - Math.max(event.atMs, startMs)) / 1000;
		const running = [...states.values()].filter(({isRunning}) => isRunning);
		const quorate = running.filter(({isQuorate}) => isQuorate).length;
		const holders = running.filter(({holds}) => holds).length;
		const isWhole = running.filter(({members}) => members === nodes.length).length === nodes.length;
		if (quorate === 0) times['no quorum'] += seconds;
		times['nodes out'] += seconds * (1 - quorate / nodes.length);
		if (!isWhole && seconds > 0) times.rejoin = Math.max(0, untilMs - repairMs) / 1000;
		if (holders > 1) times['two holders'] += seconds;
		if (hasAddress && holders === 0) times['no holder'] += seconds;
	}
	return times;
}

const AT_FIRST = {isRunning: true, isQuorate: false, members: 0, holds: false};

function follow(states: ReadonlyMap<string, typeof AT_FIRST>, event: HistoryEvent): void {
	const state = states.get(subjectOf(event) ?? '');
	if (state === undefined) return;
	// Only what corosync itself reports is compared.
	if (event.kind === 'quorum' && event.isStuck !== true) state.isQuorate = event.quorate;
	if (event.kind === 'membership') state.members = event.members.length;
	if (event.kind === 'holder') state.holds = event.held;
	if (event.kind === 'device') {
		if (event.state === 'killed') Object.assign(state, AT_FIRST);
		state.isRunning = event.state === 'running';
	}
	if (event.kind === 'daemon' && event.daemon === 'corosync' && event.state === 'killed') {
		Object.assign(state, {isQuorate: false, members: 0});
	}
}
