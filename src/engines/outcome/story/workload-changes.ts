/** What a run's timeline says about storage, virtual IPs, guests and their users. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {timeMs} from '../../../model/network/times.ts';
import {heldSpans} from '../../interface/guest-spans.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {clip, complement, lengthOf, mergeSpans} from '../../interface/spans.ts';
import {inTimeOrder, type Span} from '../../interface/timeline.ts';
import {concernsWorkload} from '../../interface/workload-state.ts';
import {runningGuest} from '../expectations/claims.ts';
import {downSpans, downtimeOf, type StoreInRun, stopsOf} from '../harm/downtime.ts';
import {whyCutOff} from '../harm/reach.ts';
import {followSituation} from '../situation.ts';
import {HARM_MS} from '../thresholds.ts';
import {formatNameList} from '../words.ts';
import type {TimelineChange, FailedClaim} from './change.types.ts';

export function workloadChanges(
	network: Network,
	run: ScenarioRun,
	failed: readonly FailedClaim[],
): readonly TimelineChange[] {
	const {guests, stores, addresses} = downtimeOf(network, run);
	const isAsked = (kind: FailedClaim['asked']['kind']): boolean =>
		failed.some(({asked}) => asked.kind === kind);
	const bootMs = timeMs(network, 'guest-boot');
	const started =
		bootMs === 0 ? 'running again' : `started, with ${formatDurationMs(bootMs)} of boot to come`;
	return [
		...stores.flatMap(storeChanges),
		...addresses.flatMap(({name, away, twice}) => [
			...edges({kind: 'others', name}, away, ['held by nobody', 'held again']),
			...edges({kind: 'others', name}, twice, ['held twice', 'no longer held twice']),
		]),
		...guests.flatMap(guest => {
			const subject = {kind: 'guests', name: guest.name} as const;
			const stops = stopsOf(guest);
			// A stall that the guest sits out gets a line only if it is what failed.
			const stalls = (isAsked('stall') ? guest.hung : downSpans(network, run, guest)).flatMap(
				span => complement(clip(stops, span), span),
			);
			return [
				...edges(subject, stalls, ['waiting for storage', 'running again']).filter(
					({atMs}) => !stops.some(({fromMs}) => fromMs === atMs),
				),
				...edges(subject, stops, ['stopped', started]),
				...edges(subject, guest.twice, ['running twice', 'no longer running twice']),
			];
		}),
		...failed.flatMap(failure => placeChanges(run, failure)),
		...(isAsked('users') ? userChanges(network, run) : []),
	];
}

const lasting = (spans: readonly Span[]): readonly Span[] =>
	mergeSpans(spans).filter(span => lengthOf(span) >= HARM_MS.outage);

function edges(
	subject: Pick<TimelineChange, 'kind' | 'name'>,
	spans: readonly Span[],
	[begins, ends]: readonly [string, string],
): readonly TimelineChange[] {
	return lasting(spans).flatMap(({fromMs, toMs}) => [
		{...subject, atMs: fromMs, what: begins},
		{...subject, atMs: toMs, what: ends},
	]);
}

const covers = (spans: readonly Span[], atMs: number): boolean =>
	spans.some(({fromMs, toMs}) => fromMs <= atMs && atMs < toMs);

/** A line names the nodes unless it is true of all that run. */
function storeChanges({name: store, away, clients}: StoreInRun): readonly TimelineChange[] {
	const blockedAt = (atMs: number): readonly string[] =>
		clients.filter(({blocked}) => covers(lasting(blocked), atMs)).map(({node}) => node);
	const blockedText = (names: readonly string[], atMs: number): string =>
		`${store} blocked${covers(away, atMs) ? '' : ` for ${formatNameList(names.toSorted())}`}`;
	const usableText = (_names: readonly string[], atMs: number): string => {
		const left = blockedAt(atMs);
		return `${store} usable again${left.length === 0 ? '' : `, but not for ${formatNameList(left)}`}`;
	};
	return clients.flatMap(({node, blocked, idle}) => {
		const subject = {kind: `users of ${store}`, name: node} as const;
		return lasting(blocked).flatMap(({fromMs, toMs}) => [
			{...subject, atMs: fromMs, what: 'blocked', text: blockedText},
			// A node that goes down has not got its storage back.
			...(covers(idle, toMs) ? [] : [{...subject, atMs: toMs, what: 'usable', text: usableText}]),
		]);
	});
}

/** Says where a guest or a virtual IP went, if the claim is about its place. */
function placeChanges(run: ScenarioRun, {asked}: FailedClaim): readonly TimelineChange[] {
	if ((asked.kind !== 'service' && asked.kind !== 'address') || asked.at === 'any') {
		return [];
	}
	const {kind, name} = asked;
	return heldSpans(run, kind, name)
		.slice(1)
		.filter(({nodes}) => nodes.length === 1)
		.map(({fromMs, nodes}) => ({
			atMs: fromMs,
			kind: 'others',
			name,
			what: `on ${formatNameList(nodes)}`,
		}));
}

/** Says when running guests were cut off from their users. */
function userChanges(network: Network, {events}: ScenarioRun): readonly TimelineChange[] {
	const situation = followSituation(network);
	const cutOff = new Set<string>();
	return inTimeOrder(events).flatMap(event => {
		const now = situation.see(event);
		const guests =
			event.kind === 'fault' || concernsWorkload(event) ? network.workload.services : [];
		return guests.flatMap(({name}): readonly TimelineChange[] => {
			const running = runningGuest(network, name, now);
			const isCutOff = running !== null && whyCutOff(network, running, now) !== null;
			const hasChanged = isCutOff !== cutOff.has(name);
			cutOff[isCutOff ? 'add' : 'delete'](name);
			const what = isCutOff ? 'cut off from users' : 'reached by users again';
			return hasChanged && running !== null ? [{atMs: event.atMs, kind: 'guests', name, what}] : [];
		});
	});
}
