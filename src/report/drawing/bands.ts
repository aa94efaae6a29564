/** What a timeline shows of a run: one band for each node and store, and one for the guests of each host. */
import {naturalOrder} from '../../core/name-ranges.ts';
import type {Band, BandLook} from './bands.types.ts';
import {groupBy} from '../../core/group-by.ts';
import {type Belief, isQuorate} from '../../engines/interface/beliefs.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {clip} from '../../engines/interface/spans.ts';
import {type NodeTimeline, runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {sharedStoresOf} from '../../engines/interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {coversMoment, disruptionsOf} from '../../outcome/disruptions.ts';
import {readOutcome} from '../../outcome/history/read.ts';
import type {Disruption, Topic} from '../../outcome/outcome.types.ts';
import {GUEST_STATES, type GuestState, worstGuestState} from './guest-states.ts';
import {STATE_WORDS} from '../../outcome/words/state-words.ts';
import {beliefWords} from '../replay.ts';
import {type GuestStay, listGuestStays} from '../../outcome/history/places.ts';

/** With more member ids than this, only their number is shown. */
const IDS_MAX = 6;

/** The disruptions of a whole run. Their times count from the beginning of `period`. */
type RunOutcome = {readonly period: Span; readonly disruptions: readonly Disruption[]};

type PlacedGuest = readonly [Pick<Guest, 'name' | 'server'>, readonly GuestStay[]];

/** Guests that the run says nothing about get no band. */
export function bandsOf(network: Network, run: ScenarioRun): readonly Band[] {
	const period = runTimeline(network, run);
	const {disruptions, unseen} = readOutcome(network, run, period);
	const outcome = {period, disruptions};
	const unknown = new Set(unseen.flatMap(({ids = []}) => ids));
	return [
		...period.nodes.map(node => nodeBand(outcome, node)),
		...sharedStoresOf(network).map(({store}) => storageBand(outcome, store)),
		...guestBands(
			outcome,
			[...listGuestStays(network, run)].filter(([{name}]) => !unknown.has(name)),
		),
	];
}

/** Returns the disruptions of one subject, with the times of the run. */
const spansOf = ({period, disruptions}: RunOutcome, topic: Topic, id: string) =>
	disruptionsOf(disruptions, topic, id).map(({state, fromMs, toMs}) => ({
		state,
		fromMs: period.fromMs + fromMs,
		toMs: period.fromMs + (toMs ?? Infinity),
	}));

/** Cuts the period wherever one of the spans begins or ends. Disruptions are rounded to milliseconds, so less than one is left to a neighbour. */
function stretchesOf(
	period: Span,
	spans: readonly Span[],
	lookAt: (atMs: number) => BandLook,
): Band['stretches'] {
	const edges = [period, ...clip(spans, period)]
		.flatMap(({fromMs, toMs}) => [fromMs, toMs])
		.sort((a, b) => a - b)
		.filter((atMs, index, all) => (all[index + 1] ?? Infinity) - atMs >= 1);
	return edges.flatMap((fromMs, index) => {
		const toMs = edges[index + 1];
		return toMs === undefined ? [] : {fromMs, toMs, ...lookAt(fromMs)};
	});
}

const isIn = (
	spans: readonly (Span & Pick<Disruption, 'state'>)[],
	state: Disruption['state'],
	atMs: number,
): boolean => spans.some(span => span.state === state && coversMoment(span, atMs));

const createLook = (state: BandLook['state'], text: string, sentence = text): BandLook => ({
	state,
	text,
	sentence,
});

const asSplitBrain = ({sentence}: BandLook): BandLook =>
	createLook('twice', 'split brain', `split brain: ${sentence}`);

/** A node that has quorum during a split brain is drawn as a failure. */
function nodeBand(outcome: RunOutcome, {node, nodeid, spans}: NodeTimeline): Band {
	const splits = spansOf(outcome, 'quorum', 'cluster').filter(({state}) => state === 'split-brain');
	const stretches = spans.flatMap(span =>
		isQuorate(span) && clip(splits, span).length > 0
			? stretchesOf(span, splits, atMs =>
					isIn(splits, 'split-brain', atMs) ? asSplitBrain(beliefLook(span)) : beliefLook(span),
				)
			: {fromMs: span.fromMs, toMs: span.toMs, ...beliefLook(span)},
	);
	return {kind: 'node', host: node, label: node, nodeid, stretches};
}

function beliefLook(belief: Belief): BandLook {
	const {state, quorum, members} = belief;
	const ids = members.length > IDS_MAX ? `${members.length} nodes` : members.join(' ');
	const look = ({yes: 'quorate', no: 'inquorate', counting: 'counting'} as const)[quorum];
	return state === 'running'
		? createLook(look, members.length > 1 ? ids : 'alone', beliefWords(belief))
		: createLook(state, state, beliefWords(belief));
}

/** Running guests stall while no node can use their storage. */
function storageBand(outcome: RunOutcome, store: string): Band {
	const spans = spansOf(outcome, 'storage', store);
	const stretches = stretchesOf(outcome.period, spans, atMs => {
		const look = isIn(spans, 'stalled', atMs)
			? createLook('inquorate', 'stalled', 'no node can use it')
			: createLook('quorate', 'usable');
		return isIn(spans, 'diverged', atMs) ? asSplitBrain(look) : look;
	});
	return {kind: 'storage', host: store, label: store, nodeid: null, stretches};
}

export function guestBands(outcome: RunOutcome, guests: readonly PlacedGuest[]): readonly Band[] {
	return [...groupBy(guests, ([{server}]) => server)]
		.sort(([a], [b]) => naturalOrder(a, b))
		.map(([host, placed]) => {
			const own = placed.map(([{name}, stays]) => ({
				stays,
				spans: [...spansOf(outcome, 'guests', name), ...spansOf(outcome, 'users', name)],
			}));
			const changes = own.flatMap(({stays, spans}) => [...stays, ...spans]);
			const stretches = stretchesOf(outcome.period, changes, atMs =>
				guestLook(
					own.map(({spans}) => worstGuestState(spans.filter(span => coversMoment(span, atMs)))),
					own.flatMap(({stays}) =>
						stays.filter(stay => stay.host !== host && coversMoment(stay, atMs)),
					),
				),
			);
			const label = placed.length === 1 ? placed[0][0].name : `guests of ${host}`;
			return {kind: 'guests', host, label, nodeid: null, stretches};
		});
}

/** `states` has an entry for each guest of a host, and `moved` the stays of those that run elsewhere. */
function guestLook(
	states: readonly (GuestState | undefined)[],
	moved: readonly GuestStay[],
): BandLook {
	const harms = GUEST_STATES.flatMap(harm => {
		const {length} = states.filter(state => state === harm);
		return length === 0
			? []
			: {harm, text: `${length === states.length ? '' : `${length} `}${STATE_WORDS[harm]}`};
	});
	const [worst] = harms;
	if (worst === undefined) {
		const where =
			states.length === 1
				? `on ${moved[0]?.host}`
				: `${moved.length === states.length ? 'all' : moved.length} moved`;
		return createLook('quorate', moved.length === 0 ? 'running' : where);
	}
	const text = harms.map(harm => harm.text).join(', ');
	if (harms.every(({harm}) => harm === 'down')) {
		return createLook(states.includes(undefined) ? 'some-down' : 'down', text);
	}
	return createLook(worst.harm === 'runs-twice' ? 'twice' : 'inquorate', text);
}
