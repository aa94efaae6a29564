/** The lanes of a timeline: one for each fault, and then one for each state of like subjects. All are of one run of one engine. */
import {isOneSideOnly} from '../root-causes.ts';
import {groupBy} from '../../core/group-by.ts';
import {minOf, maxOf} from '../../core/lists.ts';
import {naturalOrder} from '../../core/name-ranges.ts';
import {oneOrMany} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {mergeSpans, touching} from '../../engines/interface/spans.ts';
import {type Span, runTimeline, type FaultSpan} from '../../engines/interface/timeline.ts';
import {labelFault} from '../../engines/readings/faults/fault-label.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {storeText} from '../../model/workload/store-text.ts';
import {durationMs, inState, spanOf, isLasting, idsOf} from '../disruptions.ts';
import {readResets} from '../history/lasting-harm.ts';
import type {TimelineLane} from '../lane.schema.ts';
import type {Disruption, Subject} from '../outcome.types.ts';
import {isNoticed, severityOf} from '../severity.ts';
import type {Group} from './disruption.ts';
import {STATE_WORDS} from './state-words.ts';

const LANES_MAX = 8;

/** More faults than this share their last lane, if the states need the room. */
const FAULT_LANES_MIN = 3;

/** The faults of a run. A node that hangs does so only until it is reset. */
export function listFaultsInEffect(network: Network, run: ScenarioRun): readonly FaultSpan[] {
	return runTimeline(network, run).faults.map(fault => {
		const [effect, other] = fault.effects;
		const isHang = other === undefined && effect?.kind === 'device' && effect.action === 'freeze';
		const reset = readResets(network, run).find(
			({ids, fromMs}) => isHang && ids.includes(effect.device) && touching(fromMs)(fault),
		);
		return reset ? {...fault, toMs: reset.fromMs} : fault;
	});
}

/** Returns a lane for each step's fault, on the clock of `within`. One that lasts to its end has none of its own. */
export function listFaultLanes(
	network: Network,
	run: ScenarioRun,
	within: Span,
): readonly TimelineLane[] {
	const faults = listFaultsInEffect(network, run).filter(({fromMs}) => fromMs <= within.toMs);
	const since = (atMs: number): number => Math.max(0, Math.round(atMs - within.fromMs));
	return [...groupBy(faults, ({title}) => title).values()].map(alike => ({
		label: labelFault(network, alike[0], true),
		kind: 'fault',
		spans: alike.map(({fromMs, toMs}) => ({
			fromMs: since(fromMs),
			toMs: toMs < within.toMs ? since(toMs) : null,
		})),
	}));
}

type Shown = {
	readonly faults?: readonly TimelineLane[];
	/** Whether even the brief stall in which corosync forms a new membership gets a lane. */
	readonly showsStalls?: boolean;
};

/** Returns no lanes if nothing was disrupted. */
export function listLanes(
	network: Network,
	disruptions: readonly Disruption[],
	{faults = [], showsStalls = false}: Shown = {},
): readonly TimelineLane[] {
	const entries = withoutOutdone(
		disruptions.filter(entry => isShown(entry, showsStalls)),
		true,
	);
	const apart = groupSubjects(network, entries, true);
	const room = LANES_MAX - Math.min(faults.length, FAULT_LANES_MIN);
	const all = apart.length > room ? groupSubjects(network, entries, false) : apart;
	const kept = all.toSorted((a, b) => graveness(b) - graveness(a)).slice(0, room);
	const lanes = all.filter(group => kept.includes(group)).map(group => toLane(network, group));
	return lanes.length === 0 ? [] : [...foldFaults(faults, LANES_MAX - lanes.length), ...lanes];
}

/** Beyond this many lanes, subjects in one state share a lane whatever their times. */
const LANES_APART_MAX = 12;

/** The lanes of a run that goes on. None is left out, and a later fault takes none away. */
export function listLanesSoFar(
	network: Network,
	disruptions: readonly Disruption[],
	faults: readonly TimelineLane[],
): readonly TimelineLane[] {
	const entries = listEntriesSoFar(disruptions);
	const apart = groupSubjects(network, entries, true);
	const groups = apart.length > LANES_APART_MAX ? groupSubjects(network, entries, false) : apart;
	return [...faults, ...groups.map(group => toLane(network, group))];
}

/** What those lanes are made of, with one subject in each entry. */
export const listEntriesSoFar = (disruptions: readonly Disruption[]): readonly Disruption[] =>
	withoutOutdone(
		disruptions.filter(entry => isShown(entry, entry.subject === 'cluster')),
		false,
	);

function foldFaults(faults: readonly TimelineLane[], room: number): readonly TimelineLane[] {
	if (faults.length <= room) {
		return faults;
	}
	const rest = faults.slice(room - 1);
	const spans = joinSpans(rest.flatMap(lane => lane.spans));
	return [
		...faults.slice(0, room - 1),
		{label: `${rest.length} more faults`, kind: 'fault', spans},
	];
}

/** A fault's own lane says that a node is off, and the lanes of the nodes that the cluster has no quorum. */
function isShown(entry: Disruption, showsStalls: boolean): boolean {
	const {subject, state, cause} = entry;
	if (subject === 'cluster') {
		return state === 'split-brain' || (state === 'stalled' && (showsStalls || isNoticed(entry)));
	}
	return cause.kind !== 'fault' && (showsStalls || durationMs(entry) >= 1000 || state === 'down');
}

const isLesser = ({state}: Disruption): boolean => state === 'paused' || state === 'unreachable';

/**
 * Gives each entry one subject. A guest is down from when its users lost it, and has no other lane
 * meanwhile, or if a run that `isOver` has lost it for good.
 */
function withoutOutdone(
	disruptions: readonly Disruption[],
	isOver: boolean,
): readonly Disruption[] {
	const all = disruptions.flatMap(entry => entry.ids.map(id => ({...entry, ids: [id]})));
	return [...groupBy(all, ({subject, ids}) => `${subject} ${ids.join()}`).values()].flatMap(own => {
		const stops = inState(own, 'down', 'read-only');
		const leadsInto = (entry: Disruption, stop: Disruption): boolean =>
			isLesser(entry) &&
			spanOf(entry).toMs >= stop.fromMs - 1000 &&
			spanOf(entry).toMs <= spanOf(stop).toMs;
		const isOutdone = (entry: Disruption): boolean =>
			stops.some(stop => leadsInto(entry, stop) || (isOver && isLesser(entry) && isLasting(stop)));
		return own
			.filter(entry => !isOutdone(entry))
			.map(entry => {
				const before = entry.state === 'down' ? own.filter(other => leadsInto(other, entry)) : [];
				return {...entry, fromMs: minOf([entry, ...before].map(({fromMs}) => fromMs))};
			});
	});
}

/** Subjects whose times differ by less than this are alike. */
const ALIKE_MS = 30_000;

const ORDER: readonly Subject[] = ['cluster', 'node', 'store', 'address', 'guest'];

/** Entries with the same key can share a lane. */
export function laneKeyOf(network: Network, entry: Disruption): string {
	const isStore = entry.subject === 'store' && entry.state !== 'diverged';
	return [entry.subject, ...(isStore ? entry.ids : describeVerb(network, [entry]))].join();
}

/** Groups the entries by their state, and with `byTimes` also by when each subject was in it. */
function groupSubjects(
	network: Network,
	entries: readonly Disruption[],
	byTimes: boolean,
): readonly Group[] {
	const groups = [...groupBy(entries, entry => laneKeyOf(network, entry)).values()].flatMap(alike =>
		byTimes ? splitByTimes(alike) : [alike],
	);
	const beginMs = (group: Group): number => minOf(group.map(({fromMs}) => fromMs));
	const endMs = (group: Group): number => maxOf(group.map(({toMs}) => toMs ?? Number.MAX_VALUE));
	return groups.sort(
		(a, b) =>
			ORDER.indexOf(a[0].subject) - ORDER.indexOf(b[0].subject) ||
			Math.round((beginMs(a) - beginMs(b)) / ALIKE_MS) ||
			endMs(a) - endMs(b),
	);
}

function splitByTimes(entries: Group): readonly Group[] {
	const edgesOf = (own: readonly Disruption[]) =>
		joinSpans(own).flatMap(({fromMs, toMs}) => [fromMs, toMs ?? Number.MAX_VALUE]);
	const groups: {readonly edgesMs: readonly number[]; entries: Group}[] = [];
	for (const own of groupBy(entries, ({ids}) => ids.join()).values()) {
		const edgesMs = edgesOf(own);
		const alike = groups.find(
			group =>
				group.edgesMs.length === edgesMs.length &&
				group.edgesMs.every((atMs, index) => Math.abs(atMs - (edgesMs[index] ?? 0)) < ALIKE_MS),
		);
		if (alike === undefined) {
			groups.push({edgesMs, entries: own});
		} else {
			alike.entries = [...alike.entries, ...own];
		}
	}
	return groups.map(group => group.entries);
}

/** An outcome counts a node only by its guests, but a reset is worth a lane. */
const graveness = (group: Group): number =>
	group[0].state === 'reset'
		? severityOf({consequence: 'interrupted'})
		: maxOf(group.map(severityOf));

function joinSpans(spans: TimelineLane['spans']): TimelineLane['spans'] {
	return mergeSpans(spans.map(spanOf)).map(({fromMs, toMs}) => {
		const parts = spans.filter(span => fromMs <= span.fromMs && span.fromMs <= toMs);
		const atMostMs = maxOf(parts.map(part => part.atMostMs ?? 0));
		return {fromMs, toMs: toMs === Infinity ? null : toMs, ...(atMostMs > toMs && {atMostMs})};
	});
}

function toLane(network: Network, group: Group): TimelineLane {
	return {
		label: labelLane(network, group),
		kind: group.every(({state}) => state === 'paused' || state === 'stalled') ? 'wait' : 'loss',
		spans: joinSpans(group),
	};
}

/** Such as `vm1, vm4 are down`, or `vm1, vm4 were down`. */
export function labelLane(network: Network, group: Group, tense: Tense = 'present'): string {
	const ids = idsOf(group);
	const [verb, rest] = describeVerb(network, group);
	const [one, many] = VERB_FORMS[verb][tense];
	return `${nameBriefly(group[0].subject, ids)} ${oneOrMany(ids, one, many)} ${rest}`.trimEnd();
}

const NAMES_LENGTH_MAX = 14;

const NOUNS = {guest: 'guests', node: 'nodes', store: 'stores', address: 'addresses'};

/** Such as `vm1, vm4`, `9 guests` or `Ceph`. */
function nameBriefly(subject: Subject, ids: readonly string[]): string {
	if (subject === 'cluster') {
		return 'corosync';
	}
	const names = subject === 'store' ? ids.map(nameStore) : ids.toSorted(naturalOrder);
	const text = names.join(', ');
	return ids.length === 1 || text.length <= NAMES_LENGTH_MAX
		? text
		: `${ids.length} ${NOUNS[subject]}`;
}

export const nameStore = (store: string): string =>
	store === 'ceph' ? storeText(store) : store.slice(store.indexOf(':') + 1);

type Tense = 'present' | 'past';

const regular = (one: string, many: string, past: string) =>
	({present: [one, many], past: [past, past]}) as const;

/** Each has the form for one subject, and that for many. */
const VERB_FORMS = {
	be: {present: ['is', 'are'], past: ['was', 'were']},
	have: regular('has', 'have', 'had'),
	lack: regular('lacks', 'lack', 'lacked'),
	lose: regular('loses', 'lose', 'lost'),
	stall: regular('stalls', 'stall', 'stalled'),
	'stall or fail': regular('stalls or fails', 'stall or fail', 'stalled or failed'),
	fail: regular('fails', 'fail', 'failed'),
	diverge: regular('diverges', 'diverge', 'diverged'),
	run: regular('runs', 'run', 'ran'),
	wait: regular('waits', 'wait', 'waited'),
} as const;

type Predicate = readonly [verb: keyof typeof VERB_FORMS, rest: string];

const PREDICATES: Partial<Record<Disruption['state'], Predicate>> = {
	'without-quorum': ['have', 'no quorum'],
	overfilled: ['lack', 'memory'],
	stalled: ['stall', ''],
	'split-brain': ['have', 'two quorums'],
	failed: ['fail', 'writes'],
	diverged: ['diverge', ''],
	unheld: ['have', 'no holder'],
	'runs-twice': ['run', 'twice'],
};

function describeVerb(network: Network, group: Group): Predicate {
	const [{state, cause, ids}] = group;
	if (group.some(entry => entry.state !== state)) {
		return ['stall or fail', ''];
	}
	if (state === 'paused' && cause.kind !== 'node-frozen') {
		return ['wait', `for ${nameStore(guestNamed(network, ids[0] ?? '')?.storage ?? '')}`];
	}
	if (state === 'unreachable') {
		return describeUnreachable(cause);
	}
	return PREDICATES[state] ?? ['be', STATE_WORDS[state === 'paused' ? 'frozen' : state]];
}

function describeUnreachable(cause: Disruption['cause']): Predicate {
	if (isOneSideOnly(cause)) {
		return ['lose', 'the other side'];
	}
	return cause.extent === 'some-users' ? ['lose', 'some users'] : ['be', STATE_WORDS.unreachable];
}
