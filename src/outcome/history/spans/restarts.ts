/**
 * A guest that is not migrated live stops and boots, however soon its new copy is started. Without fencing, the new
 * copy may even be started before the old one ends. Its users still wait for the boot.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import {slowestMs} from '../../../model/network/times.ts';
import type {Held} from '../../../engines/interface/guest-spans.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {inTimeOrder} from '../../../engines/interface/timeline.ts';
import {holderKey} from '../../../engines/interface/workload-state.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {ofKind} from '../../../core/of-kind.ts';

type History = Pick<ScenarioRun, 'events'>;

type Boot = {readonly node: DeviceId; readonly atMs: number};

/** The shortest stop of a guest that restarts. It only has to be long enough to count as an outage. */
const STOP_MS_MIN = 2 * HARM_MS.outage;

/** Returns each start of an HA guest, other than by a live migration. */
export function bootsOf(network: Network, {events}: History, guest: string): readonly Boot[] {
	// Pacemaker migrates only with `allow-migrate`, which no design has.
	const canMigrate = haManagerOf(network) !== 'pacemaker';
	const changes = holderChanges(events).get(holderKey('service', guest)) ?? [];
	return changes.filter(({held, node, atMs}, index) => {
		const before = changes[index - 1];
		const isHandedOver = before?.held === false && before.atMs === atMs && before.node !== node;
		return held && !(canMigrate && isHandedOver);
	});
}

const holderChanges = memoize((events: History['events']) =>
	groupBy(inTimeOrder(ofKind(events, 'holder')), ({of}) => of),
);

/** Returns a guest's holders, with a span without any at each restart. */
export function withStops(
	network: Network,
	spans: readonly Held[],
	boots: readonly Boot[],
): readonly Held[] {
	const bootMs = slowestMs(network, 'guest-boot');
	return boots.reduce((known, boot) => withStop(known, boot, bootMs), spans);
}

/** Inserts a stop of `STOP_MS_MIN` before the span in which the booted copy runs alone, unless the history shows a longer one. */
function withStop(spans: readonly Held[], {node, atMs}: Boot, bootMs: number): readonly Held[] {
	const index = spans.findIndex(({fromMs, nodes}) => fromMs >= atMs && nodes.length < 2);
	const alone = spans[index];
	if (alone?.nodes[0] !== node || alone.fromMs > atMs + bootMs) {
		return spans;
	}
	const oldIndex = spans.slice(0, index).findLastIndex(({nodes}) => nodes.length > 0);
	const stoppedMs = spans[oldIndex]?.toMs ?? -Infinity;
	const backMs = stoppedMs + STOP_MS_MIN;
	return backMs <= alone.fromMs || backMs >= alone.toMs
		? spans
		: [
				...spans.slice(0, oldIndex + 1),
				{fromMs: stoppedMs, toMs: backMs, nodes: []},
				{...alone, fromMs: backMs},
				...spans.slice(index + 1),
			];
}
