/**
 * A second judge, which shares no code with the first. It reads what the nodes did from the raw history, and applies the three rules of
 * time. It ignores the moments and waits that the driver recorded: a quorum probe before each step shows when that step was reached.
 * Where the rules leave room, it gives no opinion.
 */
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import type {Step} from './draw.ts';

type Events = readonly HistoryEvent[];

/** Puts a probe before each step. An expectation's delay moves to its probe. */
export const withProbes = (steps: readonly Step[]): readonly Step[] =>
	steps.flatMap(({after, ...step}) => {
		const delay = after === undefined ? {} : {after};
		const own = step['probe'] === 'quorum' ? {...step, probe: 'names'} : step;
		return 'expect' in step
			? [{probe: 'quorum', ...delay}, own]
			: [{probe: 'quorum'}, {...own, ...delay}];
	});

const UNITS = new Map([
	['ms', 1],
	['s', 1000],
	['min', 60_000],
]);

function msOf(text: unknown): number {
	const [, count, unit = ''] = /^([\d.]+)(\w+)$/.exec(typeof text === 'string' ? text : '') ?? [];
	return Number(count ?? 0) * (UNITS.get(unit) ?? 0);
}

type Run = {
	/** The steps without their probes. */
	readonly steps: readonly Step[];
	readonly events: Events;
	readonly members: readonly string[];
};

const isChange = (step: Step): boolean =>
	'ramp' in step || !['wait', 'probe', 'expect'].some(key => key in step);

/** The position in the history at which a step was reached, or at which the steps ended. */
function reached({events, steps}: Run, index: number): number {
	const begin = events.findIndex(event => event.kind === 'phase' && event.phase === 'faults');
	const probes = events.filter(
		(event, at) => at > begin && event.kind === 'probe' && event.result.kind === 'quorum',
	);
	const probe = probes[Math.min(index, steps.length)];
	return events.findIndex(event => event === probe);
}

const faultEvents = ({events}: Run, id: unknown) =>
	events
		.filter(event => event.kind === 'fault')
		.filter(event => (event.ramp ?? event.id.replace(/#\d+$/, '')) === id);

/** The position at which a step changed something. For daemons, that is no later than the true one. */
function changed(run: Run, index: number): number {
	const step = run.steps[index] ?? {};
	const from = reached(run, index);
	const own =
		'fault' in step ? faultEvents(run, step['id']).at(0) : faultEvents(run, step['heal']).at(-1);
	const at = own === undefined ? -1 : run.events.indexOf(own);
	return at > from && at < reached(run, index + 1) ? at : from;
}

/** Who has quorum after each event. A node that counts the votes of a new membership keeps its last answer, unless `isStrict`. */
function quorums({events}: Run, isStrict = false): readonly string[] {
	const [quorate, frozen] = [new Set<string>(), new Set<string>()];
	const setState = (node: string, state: string): void => {
		frozen[state === 'frozen' ? 'add' : 'delete'](node);
		if (['killed', 'stopped', 'exited'].includes(state)) quorate.delete(node);
	};
	return events.map(event => {
		if (event.kind === 'quorum') quorate[event.quorate ? 'add' : 'delete'](event.node);
		if (event.kind === 'membership' && isStrict) quorate.delete(event.node);
		if (event.kind === 'device') setState(event.device, event.state);
		if (event.kind === 'daemon' && event.daemon === 'corosync') setState(event.node, event.state);
		return [...quorate]
			.filter(node => !frozen.has(node))
			.sort()
			.join();
	});
}

type Window = {readonly from: number; readonly to: number; readonly isStrict?: boolean};

/** The longest time between two positions for which a condition on the quorate nodes lasted. */
function longestMs(
	run: Run,
	{from, to, isStrict}: Window,
	isSo: (quorate: string) => boolean,
): number {
	let [sinceMs, mostMs] = [Infinity, 0];
	for (const [at, quorate] of [...quorums(run, isStrict).entries()].slice(from, to + 1)) {
		const atMs = run.events[at]?.atMs ?? 0;
		mostMs = Math.max(mostMs, atMs - sinceMs);
		sinceMs = isSo(quorate) ? Math.min(sinceMs, atMs) : Infinity;
	}
	return mostMs;
}

/** `green`: it has to pass. `red`: it must not. */
type Opinion = 'green' | 'red' | null;

const opinion = (isRed: boolean, isGreen: boolean): Opinion =>
	isRed ? 'red' : isGreen ? 'green' : null;

/** Judges the expectation of one step. `nodes` are those that its `quorate` or `reset` names. */
export function judge(run: Run, index: number, nodes: readonly string[]): Opinion {
	const {steps, events} = run;
	const expected = steps[index]?.['expect'] as Step;
	const nextOf = (isWanted: (step: Step) => boolean) =>
		steps.findIndex((step, at) => at > index && isWanted(step));
	const [change, harm] = [nextOf(isChange), nextOf(step => isChange(step) && !('heal' in step))];
	const from = reached(run, 0);
	// Rule 3 covers at least the time to the next change. A repair may prolong that, but nothing after the next harmful step counts.
	const least = {from, to: change === -1 ? reached(run, steps.length) : changed(run, change)};
	const most = {from, to: harm === -1 ? events.length - 1 : reached(run, harm + 1)};
	if ('quorate' in expected) {
		return judgeQuorate(run, {index, nodes, least, most});
	}
	if ('reset' in expected) {
		const resets = ({to}: Window): readonly string[] => [
			...new Set(
				events
					.slice(from, to)
					.flatMap(one => (one.kind === 'fence' && one.state === 'reset' ? one.node : [])),
			),
		];
		const isRed =
			resets(least).some(node => !nodes.includes(node)) ||
			nodes.some(node => !resets(most).includes(node));
		return opinion(isRed, nodes.length === 0 && resets(most).length === 0);
	}
	if ('membershipsMax' in expected) {
		const isOver = ({to}: Window) =>
			run.members.some(
				node =>
					new Set(
						events
							.slice(from, to)
							.flatMap(one =>
								one.kind === 'membership' && one.node === node ? JSON.stringify(one.ringId) : [],
							),
					).size > Number(expected['membershipsMax']),
			);
		return opinion(isOver(least), !isOver(most));
	}
	if ('withoutQuorumMax' in expected) {
		const withoutMs = (window: Window) => longestMs(run, window, quorate => quorate === '');
		return opinion(
			withoutMs(least) > msOf(expected['withoutQuorumMax']) + RECOUNT_MS,
			withoutMs({...most, isStrict: true}) < HAND_OVER_MS,
		);
	}
	return null;
}

/** A count of votes may hide this much. */
const RECOUNT_MS = 1000;

/** A shorter gap is no outage. */
const HAND_OVER_MS = 100;

type Asked = {
	readonly index: number;
	readonly nodes: readonly string[];
	readonly least: Window;
	readonly most: Window;
};

const timeAt = ({events}: Run, at: number): number => events[at]?.atMs ?? 0;

function judgeQuorate(run: Run, asked: Asked): Opinion {
	const {index, nodes, least, most} = asked;
	const {steps, events, members} = run;
	const within = (steps[index]?.['expect'] as Step | undefined)?.['within'];
	const wanted = nodes.toSorted().join();
	const states = quorums(run);
	const isGreen =
		nodes.length === members.length &&
		events.slice(least.from, most.to).every(({kind}) => kind !== 'membership') &&
		states.slice(least.from, most.to).every(state => state === wanted);
	if (within === undefined) {
		return opinion(nodes.length > 0 && failsUnderFaults(run, asked), isGreen);
	}
	// The deadline counts from the last change, which is no later than the step.
	const at = reached(run, index);
	const late = events.findIndex(({atMs}) => atMs > timeAt(run, at) + msOf(within));
	return opinion(!states.slice(at, late === -1 ? undefined : late).includes(wanted), isGreen);
}

/** Rule 2: it has to hold at the last moment of its faults. A node's restart is waited for. */
function failsUnderFaults(run: Run, {index, nodes, least}: Asked): boolean {
	const {steps, events, members} = run;
	const wanted = nodes.toSorted().join();
	const at = reached(run, index);
	const active = steps
		.slice(0, index)
		.filter(step => faultEvents(run, step['id']).some(one => events.indexOf(one) > at));
	if (active.some(step => /^(node|daemon)-restart$/.test(String(step['fault'])))) {
		return false;
	}
	const own = active.flatMap(step => faultEvents(run, step['id']));
	const ends = own.filter(({action}) => action === 'heal').map(one => events.indexOf(one));
	// Beside another change, or for an outage, a flap may be judged at the end of any of its appearances.
	const mayGoOn =
		nodes.length < members.length || steps.slice(0, index).filter(isChange).length > 1;
	if (mayGoOn && active.some(step => String(step['fault']).includes('flap'))) {
		const states = quorums(run);
		return [...ends, least.to].every(end => end <= at || states[end - 1] !== wanted);
	}
	const last = Math.min(least.to, ...ends.filter(end => end > at));
	// What held because nobody had noticed a short fault has to hold until the cluster has.
	const isUnnoticed = own.some(
		({action, atMs}) => action === 'start' && timeAt(run, last) - atMs <= UNNOTICED_MS,
	);
	const breaks = longestMs(run, {from: last, to: least.to}, state => state !== wanted) > RECOUNT_MS;
	return (
		quorums(run)[last - 1] !== wanted || (isUnnoticed && nodes.length === members.length && breaks)
	);
}

/** With its default timers, corosync needs longer than this to form a new membership. */
const UNNOTICED_MS = 5000;

/** Rule 1: returns the ids of the faults that lasted neither as long as was written, nor until the cluster could react. */
export function wrongLengths(run: Run): readonly unknown[] {
	const {steps} = run;
	return steps.flatMap((step, index) => {
		const times = faultEvents(run, step['id']).map(({atMs}) => atMs);
		const lastedMs = Math.max(...times) - Math.min(...times);
		const heal = steps.findIndex(one => one['heal'] === step['id']);
		const between = steps.slice(index + 1, heal === -1 ? undefined : heal + 1);
		if (!('fault' in step) || /restart|flap|^daemon-kill/.test(String(step['fault']))) {
			return [];
		}
		if (step['for'] !== undefined) {
			// A probe or a clean shutdown is not interrupted for the end of a fault.
			const isExact = !between.some(
				one => 'probe' in one || isChange(one) || /roundTrip|links/.test(JSON.stringify(one)),
			);
			return isExact && step['fault'] !== 'node-stop' && Math.abs(lastedMs - msOf(step['for'])) > 2
				? [step['id']]
				: [];
		}
		const isTimed = between.some(
			one => msOf(one['after']) + msOf(one['wait']) > 0 || 'ramp' in one,
		);
		return !isTimed && lastedMs <= UNNOTICED_MS ? [step['id']] : [];
	});
}
