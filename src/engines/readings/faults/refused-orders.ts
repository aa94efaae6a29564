/** Finds the steps that give the cluster an order, such as a migration, which it did not carry out. */
import {ofKind} from '../../../core/of-kind.ts';
import {askedMoves} from '../../interface/guests-by-hand.ts';
import {holderKey} from '../../interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf, movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {FaultEvent} from '../../interface/history.types.ts';
import {quorateSpans} from '../../interface/quorum-time.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {clip, lengthOf} from '../../interface/spans.ts';
import {runTimeline} from '../../interface/timeline.ts';
import {listChangesByHand} from '../guests-by-hand.ts';
import {formatNameList} from '../words.ts';

/** The `reason` is a clause. */
type RefusedOrder = {readonly reason: string; readonly isPartlyDone?: boolean};

/** Returns `null` if the fault that starts with this event took place, or is no order. */
export function findRefusedOrder(
	network: Network,
	run: ScenarioRun,
	start: FaultEvent,
): RefusedOrder | null {
	const [effect] = start.effects;
	if (effect?.kind === 'guests-moved') {
		return findRefusedMoves(network, run, start);
	}
	const timeline = runTimeline(network, run);
	const span =
		effect && isHaOrder(network, effect)
			? timeline.faults.find(({id}) => id === start.id)
			: undefined;
	if (span === undefined || lengthOf(span) === 0) {
		return null;
	}
	if (clip(quorateSpans(timeline), span).length === 0) {
		return {reason: 'the HA manager takes no orders without quorum'};
	}
	const isDisarmed = timeline.faults.some(
		({effects, fromMs, toMs}) =>
			effects[0]?.kind === 'ha-disarmed' && fromMs < span.fromMs && span.toMs <= toMs,
	);
	return effect?.kind === 'maintenance' && isDisarmed
		? {reason: 'a disarmed HA manager evacuates no node'}
		: null;
}

/** Whether the test says on which nodes a guest of this order has to run. That claim then shows whether a refusal was meant. */
export function isRefusalTested(
	{workload}: Network,
	{expectations = []}: ScenarioRun,
	{effects}: FaultEvent,
): boolean {
	const concerns = (effect: Effect, name: string): boolean => {
		if (effect.kind === 'maintenance') {
			return workload.services.some(guest => guest.name === name && guest.server === effect.device);
		}
		return 'guests' in effect && effect.guests.includes(name);
	};
	return expectations
		.flatMap(({claims}) => claims)
		.some(
			claim =>
				claim.kind === 'service' &&
				typeof claim.at !== 'string' &&
				effects.some(effect => concerns(effect, claim.name)),
		);
}

const isHaOrder = (network: Network, effect: Effect): boolean =>
	effect.kind === 'guests-off'
		? effect.guests.every(guest => movedGuests(network).some(({name}) => name === guest))
		: effect.kind === 'ha-disarmed' || effect.kind === 'maintenance';

function findRefusedMoves(
	network: Network,
	run: ScenarioRun,
	start: FaultEvent,
): RefusedOrder | null {
	const moves =
		listChangesByHand(network, run).find(({event}) => event === start)?.state.moves ?? [];
	const managed = [...askedMoves(start.effects)].filter(([name]) =>
		movedGuests(network).some(guest => guest.name === name),
	);
	if (moves.length + managed.length === 0) {
		return {reason: 'the guests were there already'};
	}
	const left = managed.flatMap(([name, {to}]) =>
		hasArrived(network, run, {start, name, to}) ? [] : name,
	);
	if (left.length > 0) {
		return {
			reason: `the cluster did not move ${formatNameList(left)}`,
			isPartlyDone: left.length < moves.length + managed.length,
		};
	}
	const stuck = moves.filter(({reach}) => reach === 'no').map(({guest}) => guest.name);
	return stuck.length === 0
		? null
		: {
				reason: `there was no path to migrate ${formatNameList(stuck)}`,
				isPartlyDone: stuck.length < moves.length,
			};
}

type Order = {readonly start: FaultEvent; readonly name: string; readonly to: string};

/** Whether an HA guest started on the node while the order stood. A run that shows no such guest leaves that to the other engine. */
function hasArrived(network: Network, run: ScenarioRun, {start, name, to}: Order): boolean {
	const {toMs = Infinity} = runTimeline(network, run).faults.find(({id}) => id === start.id) ?? {};
	return (
		(run.evidence === 'measured' && haManagerOf(network) !== 'pacemaker') ||
		ofKind(run.events, 'holder').some(
			({of, held, node, atMs}) =>
				of === holderKey('service', name) &&
				held &&
				node === to &&
				start.atMs <= atMs &&
				atMs <= toMs,
		)
	);
}
