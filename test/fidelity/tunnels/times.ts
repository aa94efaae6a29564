/** Reads from a raw history how long its one fault did harm. */
import {beliefSubjectOf} from '../../../src/engines/interface/beliefs.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {momentsOf} from '../timed/fault.ts';

/**
 * In seconds: without quorum anywhere, the nodes' mean without their own, from the repair until all are members again, and with
 * two holders of the virtual IP or none.
 */
type Times = Readonly<
	Record<'no quorum' | 'nodes out' | 'rejoin' | 'two holders' | 'no holder', number>
>;

/** Counts from the start of the fault to the end of the steps. A node that is off or frozen has no quorum, and holds nothing. */
export function timesOf(events: readonly HistoryEvent[], nodes: readonly string[]): Times {
	const {startMs, repairMs, endMs} = momentsOf(events);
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
	const state = states.get(beliefSubjectOf(event) ?? '');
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
