/** Converts the logs into a scenario run, in the form that both engines write, so that the report and the studio can draw and play an outage. */
import {deviceId} from '../../../core/ids.ts';
import type {Happening} from '../../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {ExplainedOutage} from '../explanation.types.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import type {LoggedState} from './node-states.ts';
import type {Timelines} from './node-timelines.ts';
import {byTime} from '../reading/lines.ts';
import {nodeidsIn} from '../reading/nodelist.ts';

type TimedHappening = Happening & {readonly atMs: number};

/** The time shown before the first fault and after the recovery. */
const MARGIN_MS = 30_000;

/** The most log lines to replay. Days of flapping links would give hundreds of thousands, which nobody watches. */
const LINES_MAX = 20_000;

/** Builds the run of the outage, or of the logs' whole period if there is none. */
export function buildRunFromLogs(
	{log, timelines}: {readonly log: ClusterLog; readonly timelines: Timelines},
	outage: ExplainedOutage | null,
	logs: Span,
): ScenarioRun {
	const firstMs = Math.min(outage?.first?.atMs ?? Infinity, outage?.fromMs ?? logs.fromMs);
	const [beginMs, endMs] = [firstMs - MARGIN_MS, (outage ?? logs).toMs + MARGIN_MS];
	const everybody = nodeidsIn(log.members);
	const title = outage?.first?.text.replace(/\.$/, '') ?? 'The outage';
	const fault = {
		kind: 'fault',
		id: 'first',
		fault: 'as-the-logs-show',
		title,
		effects: [],
	} as const;
	const happenings: readonly TimedHappening[] = [
		{atMs: beginMs, kind: 'scenario', scenario: 'logs', state: 'begin'},
		...log.members.flatMap(({name, nodeid}) => {
			const states = timelines.get(name) ?? [];
			const before = states[indexAt(states, beginMs) - 1] ?? supposedBefore(states[0]);
			return [{...before, atMs: beginMs}, ...itemsBetween(states, beginMs, endMs)].flatMap(
				(state, seq) =>
					happeningsOf(state, {
						name,
						seq,
						members: state.members ?? (state.status === 'quorate' ? everybody : [nodeid]),
					}).map(happening => ({atMs: state.atMs, ...happening})),
			);
		}),
		...log
			.between(beginMs, endMs)
			.slice(0, LINES_MAX)
			.filter(({node}) => timelines.has(node))
			.flatMap(line => plainHappenings(line).map(happening => ({atMs: line.atMs, ...happening}))),
		...(outage === null
			? []
			: ([
					{atMs: firstMs, ...fault, action: 'start'},
					{atMs: outage.toMs, ...fault, action: 'heal'},
				] as const)),
		{atMs: endMs, kind: 'scenario', scenario: 'logs', state: 'end'},
	];
	return {
		id: 'logs',
		scenario: 'logs',
		title: 'What the logs show',
		tags: [],
		evidence: 'measured',
		status: 'completed',
		reason: null,
		durationMs: endMs - beginMs,
		events: happenings.toSorted(byTime).map((happening, seq) => ({seq, ...happening})),
	};
}

/** A drawing has no unknown state: a node that was not just starting is drawn as a member. */
const supposedBefore = (first: LoggedState | undefined): Omit<LoggedState, 'atMs'> => ({
	status: first?.status === 'starting' ? 'down' : 'quorate',
	members: null,
	isOrderly: false,
});

function happeningsOf(
	{status}: LoggedState,
	{
		name,
		seq,
		members,
	}: {readonly name: string; readonly seq: number; readonly members: readonly number[]},
): readonly Happening[] {
	const node = deviceId(name);
	if (status === 'unknown') {
		return [];
	}
	if (status === 'down') {
		return [{kind: 'daemon', node, daemon: 'corosync', state: 'stopped'}];
	}
	return [
		{kind: 'device', device: node, state: 'running'},
		{kind: 'membership', node, ringId: {representative: members[0] ?? 0, seq}, members},
		{kind: 'quorum', node, quorate: status === 'quorate'},
	];
}

function plainHappenings({
	kind,
	node: name,
	nodes = [],
	link = 0,
	count,
}: Observation): readonly Happening[] {
	const node = deviceId(name);
	if (kind === 'token-lost') {
		return [{kind, node}];
	}
	if (kind === 'retransmit') {
		return [{kind, node, count}];
	}
	if (kind === 'watchdog-expired') {
		// The watchdog device resets the node within ten seconds.
		return [
			{kind: 'fence', node, state: 'reset'},
			{kind: 'device', device: node, state: 'killed'},
		];
	}
	if (kind === 'boot') {
		return [{kind: 'device', device: node, state: 'running'}];
	}
	const state = kind === 'link-up' ? 'up' : kind === 'link-down' ? 'down' : null;
	return state === null ? [] : nodes.map(peer => ({kind: 'knet-link', node, peer, link, state}));
}
