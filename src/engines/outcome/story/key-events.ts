/** A run's short timeline: its faults, and what they did to quorum, storage and guests. */
import {groupBy} from '../../../core/group-by.ts';
import {counted} from '../../../core/text.ts';
import type {FaultEvent} from '../../interface/history.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {lengthOf, union} from '../../interface/spans.ts';
import {runTimeline, type Span} from '../../interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {resetterOf} from '../../../model/network/queries/moved-guests.ts';
import {downtimeOf, stopsOf} from '../harm/downtime.ts';
import {firstStepMs, stepIdOf} from '../faults/fault-words.ts';
import {guestsText, named, nodesText} from '../words.ts';
import {HARM_MS} from '../thresholds.ts';

/** One line of the timeline. `atMs` counts from the first step. */
export type KeyEvent = {readonly atMs: number; readonly text: string};

/** Something that happens to one subject; the same thing happening to others soon after shares its line. */
type Change = {
	readonly atMs: number;
	readonly kind: 'nodes' | 'guests' | 'others';
	readonly name: string;
	readonly what: string;
};

type Line = Pick<Change, 'kind' | 'what'> & {
	readonly fromMs: number;
	readonly names: string[];
	atMs: number;
	isClosed: boolean;
};

const EFFECT_LINES_MAX = 11;

/** The time within which equal changes share a line. The HA manager starts a node's guests over a few rounds. */
const ONE_LINE_MS = 20_000;

/** Returns every fault before `untilMs`, and the last of their effects. */
export function keyEvents(
	network: Network,
	run: ScenarioRun,
	untilMs: number,
): readonly KeyEvent[] {
	const beginMs = firstStepMs(network, run);
	const isShown = ({atMs}: {readonly atMs: number}): boolean => beginMs <= atMs && atMs < untilMs;
	const faults = run.events
		.filter(event => event.kind === 'fault')
		.filter(event => isShown(event) || (event.action === 'start' && event.atMs === untilMs));
	const changes = [...nodeChanges(network, run), ...workloadChanges(network, run)].filter(isShown);
	const inTime = (a: KeyEvent, b: KeyEvent): number => a.atMs - b.atMs;
	const effects = linesOf(
		network,
		changes.length > 0 ? changes : lostTokens(run).filter(isShown),
	).toSorted(inTime);
	const earlier = effects.slice(0, -EFFECT_LINES_MAX);
	const gap = earlier
		.slice(0, 1)
		.map(({atMs}) => ({atMs, text: `(${counted(earlier.length, 'event')} not shown)`}));
	return [...faultLines(faults), ...gap, ...effects.slice(earlier.length)]
		.sort(inTime)
		.map(({atMs, text}) => ({atMs: atMs - beginMs, text}));
}

/** A fault that comes and goes has one line for its first start, and one for its last end. A ramp's values replace each other. */
function faultLines(events: readonly FaultEvent[]): readonly KeyEvent[] {
	const bySteps = groupBy(events, stepIdOf);
	return events.flatMap(event => {
		const {atMs, title, action} = event;
		const own = bySteps.get(stepIdOf(event)) ?? [];
		const times = own.filter(one => one.action === 'start').length;
		if (action === 'heal') {
			const isReplaced =
				event.ramp !== undefined &&
				events.findLast(one => one.ramp === event.ramp && one.action === 'start')?.id !== event.id;
			return event === own.at(-1) && !isReplaced ? {atMs, text: `${title} ends`} : [];
		}
		return event === own[0] ? {atMs, text: times > 1 ? `${title}, ${times} times` : title} : [];
	});
}

/** A ring that forms anew with the same members shows in nothing else. */
const lostTokens = ({events}: ScenarioRun): readonly Change[] =>
	events
		.filter(event => event.kind === 'token-lost')
		.map(({atMs, node}) => ({atMs, kind: 'nodes', name: node, what: 'lost the token'}));

function nodeChanges(network: Network, run: ScenarioRun): readonly Change[] {
	const quorum = runTimeline(network, run).nodes.flatMap(({node, spans}) => {
		const lasting = spans.filter(
			span => lengthOf(span) >= HARM_MS.outage && span.quorum !== 'counting',
		);
		return lasting.flatMap((span, index): readonly Change[] => {
			const what = `${span.quorum === 'yes' ? 'quorate' : 'without quorum'} in a partition of ${span.members.length}`;
			const last = lasting[index - 1];
			const isSame = last?.quorum === span.quorum && last.members.length === span.members.length;
			return last === undefined || isSame || span.state !== 'running' || span.members.length === 0
				? []
				: [{atMs: span.fromMs, kind: 'nodes', name: node, what}];
		});
	});
	const fences = run.events.flatMap((event): readonly Change[] => {
		if (event.kind !== 'fence') {
			return [];
		}
		const what = event.state === 'reset' ? `reset by ${resetterOf(network)}` : 'fenced';
		return [{atMs: event.atMs, kind: 'nodes', name: event.node, what}];
	});
	const configs = run.events
		.filter(event => event.kind === 'config')
		.map(({atMs, node, text}): Change => ({atMs, kind: 'nodes', name: node, what: text}));
	return [...quorum, ...fences, ...configs];
}

function workloadChanges(network: Network, run: ScenarioRun): readonly Change[] {
	const {guests, stores, addresses} = downtimeOf(network, run);
	const edges = (
		subject: Pick<Change, 'kind' | 'name'>,
		spans: readonly Span[],
		[begins, ends]: readonly [string, string],
	): readonly Change[] =>
		union(spans)
			.filter(span => lengthOf(span) >= HARM_MS.outage)
			.flatMap(({fromMs, toMs}) => [
				{...subject, atMs: fromMs, what: begins},
				{...subject, atMs: toMs, what: ends},
			]);
	return [
		...stores.flatMap(({name, away}) =>
			edges({kind: 'others', name}, away, ['blocked', 'usable again']),
		),
		...addresses.flatMap(({name, away}) =>
			edges({kind: 'others', name}, away, ['held by nobody', 'held again']),
		),
		...guests.flatMap(guest => {
			const subject = {kind: 'guests', name: guest.name} as const;
			return [
				...edges(subject, stopsOf(guest), ['stopped', 'running again']),
				...edges(subject, guest.twice, ['running twice', 'no longer running twice']),
			];
		}),
	];
}

/** Merges equal changes into lines, each with the time of its last change. */
function linesOf(network: Network, changes: readonly Change[]): readonly KeyEvent[] {
	const who = {
		nodes: (names: readonly string[]) => nodesText(network, names),
		guests: (names: readonly string[]) => guestsText(network, names),
		others: (names: readonly string[]) => named(names),
	};
	const sorted = changes.toSorted((a, b) => a.atMs - b.atMs);
	const lines: Line[] = [];
	/** The line that each subject was last named in, and the last line for each kind of change. */
	const [lastOfSubject, lastOfChange] = [new Map<string, Line>(), new Map<string, Line>()];
	for (const {atMs, kind, name, what} of sorted) {
		// A line gets the time of its last change, so it takes no more once something else has happened to one of its subjects.
		const before = lastOfSubject.get(`${kind} ${name}`);
		if (before !== undefined) {
			before.isClosed = true;
		}
		let line = lastOfChange.get(`${kind} ${what}`);
		if (line === undefined || line.isClosed || atMs - line.fromMs >= ONE_LINE_MS) {
			line = {kind, what, atMs, fromMs: atMs, names: [], isClosed: false};
			lines.push(line);
		}
		line.atMs = atMs;
		line.names.push(name);
		lastOfChange.set(`${kind} ${what}`, line);
		lastOfSubject.set(`${kind} ${name}`, line);
	}
	return lines.map(({atMs, kind, names, what}) => ({atMs, text: `${who[kind](names)} ${what}`}));
}
