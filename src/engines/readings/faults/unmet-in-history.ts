/** Holds a postcondition against what an engine has recorded. That needs no model of the network, and also shows an engine that did not act. */
import {difference} from 'es-toolkit/array';
import {hasKind, ofKind} from '../../../core/of-kind.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {effectsOfAll} from '../../interface/effect-lists.ts';
import type {FaultEvent} from '../../interface/history.types.ts';
import type {Postcondition} from '../../interface/postcondition.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {type FaultSpan, runTimeline} from '../../interface/timeline.ts';
import {findRefusedOrder, isRefusalTested} from './refused-orders.ts';
import {findUnmetByEffects, pairsAcross} from './unmet-by-effects.ts';
import {findUnmetOnCable} from './unmet-on-cable.ts';

type Recorded = {readonly network: Network; readonly run: ScenarioRun; readonly start: FaultEvent};

/** Returns a clause that says what happened instead, or `null` if the history does not contradict the postcondition. */
export function findUnmetInHistory(wanted: Postcondition, recorded: Recorded): string | null {
	const {network, run, start} = recorded;
	if (wanted.kind === 'apart') {
		return findRejoined(wanted, recorded) ?? findUnnoticed(wanted, recorded);
	}
	if (wanted.kind === 'device') {
		return findRunning(wanted, recorded);
	}
	if (
		wanted.kind === 'dead-cable' ||
		wanted.kind === 'impaired-cable' ||
		wanted.kind === 'no-multicast-on-cable'
	) {
		return findUnmetOnCable(wanted, recorded);
	}
	return wanted.kind === 'carried-out' && !isRefusalTested(network, run, start)
		? (findRefusedOrder(network, run, start)?.reason ?? null)
		: null;
}

const spanOf = ({network, run, start}: Recorded): FaultSpan | undefined =>
	runTimeline(network, run).faults.find(({id}) => id === start.id);

/** Another fault can open a way between the sides, as swapped plugs do. */
function findRejoined(wanted: Postcondition<'apart'>, recorded: Recorded): string | null {
	const {network, run} = recorded;
	const own = spanOf(recorded);
	const {faults} = runTimeline(network, run);
	for (const other of faults.filter(fault => fault !== own)) {
		const atMs = Math.max(other.fromMs, own?.fromMs ?? Infinity);
		const inForce = faults.filter(({fromMs, toMs}) => fromMs <= atMs && atMs < toMs);
		const contact =
			inForce.includes(other) && inForce.some(fault => fault === own)
				? findUnmetByEffects(wanted, {network, effects: effectsOfAll(inForce)})
				: null;
		if (contact !== null) {
			return `${contact} under “${other.title}”`;
		}
	}
	return null;
}

/** A busy host delays a live corosync's timers and its log. It is a guess. */
const NOTICE_MARGIN_MS = 10_000;

/** No token gets around sides that are apart. So corosync has to lose it, unless a node on no side passes it on. */
function findUnnoticed(wanted: Postcondition<'apart'>, recorded: Recorded): string | null {
	const {network, run} = recorded;
	const fault = spanOf(recorded);
	const hasAllNodes = difference(memberIds(network), wanted.sides.flat()).length === 0;
	// An edit of corosync.conf can add a link, or lengthen the token's timeout.
	const isComplete =
		hasAllNodes && wanted.networks !== 'outside-tunnels' && !hasKind(run.events, 'config');
	if (network.cluster === null || fault === undefined || !isComplete) {
		return null;
	}
	const {effectiveTokenMs, consensusMs} = network.cluster.totem;
	const {nodes} = runTimeline(network, run);
	const losses = ofKind(run.events, 'token-lost');
	const staysWith = ([node, peer]: readonly [string, string]): boolean => {
		const {nodeid = 0} = nodes.find(other => other.node === peer) ?? {};
		const {spans = []} = nodes.find(other => other.node === node) ?? {};
		return spans.some(({state, members, fromMs, toMs}) => {
			const dueMs =
				Math.max(fromMs, fault.fromMs) + effectiveTokenMs + consensusMs + NOTICE_MARGIN_MS;
			return (
				state === 'running' &&
				members.includes(nodeid) &&
				dueMs < Math.min(toMs, fault.toMs) &&
				!losses.some(({atMs}) => fromMs <= atMs && atMs <= dueMs)
			);
		});
	};
	const pair = pairsAcross(wanted).find(staysWith);
	return pair === undefined ? null : `corosync on ${pair[0]} never lost ${pair[1]}`;
}

/** An orderly shutdown is left out, because the cluster may hold it up. */
function findRunning(
	{device, state}: Postcondition<'device'>,
	{run: {events}, start}: Recorded,
): string | null {
	const end = ofKind(events, 'fault').find(({id, seq}) => id === start.id && seq > start.seq);
	const changes = ofKind(events, 'device').filter(
		event => event.device === device && event.seq < (end?.seq ?? Infinity),
	);
	const lastBefore = changes.findLastIndex(({seq}) => seq < start.seq);
	const hasHalted = changes.slice(Math.max(0, lastBefore)).some(event => event.state !== 'running');
	return hasHalted || state === 'stopped' ? null : `${device} kept running`;
}
