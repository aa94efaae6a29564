/** Tracks guests that an admin shut down or migrated. A planned stop is not an outage. */
import type {DeviceId} from '../../../core/ids.ts';
import {listChangesByHand} from '../../../engines/readings/guests-by-hand.ts';
import {CONTAINER_RESTART_MS} from '../../../engines/interface/guests-by-hand.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {touching} from '../../../engines/interface/spans.ts';

export type Stay = Span & {
	/** The guest's node, or `null` while it is shut down. */
	readonly host: DeviceId | null;
	/** The span in which a container restarted to move here. */
	readonly restart?: Span;
};

/** The time that the HA manager gets to start a guest after a planned stop. A longer wait counts as an outage. */
const START_MS_MAX = 60_000;

/** Returns each guest's consecutive stays. The map is empty if no guest was stopped or migrated by hand. */
export function staysByHand(
	network: Network,
	run: ScenarioRun,
): ReadonlyMap<string, readonly Stay[]> {
	const changes = listChangesByHand(network, run);
	const services = changes.length === 0 ? [] : network.workload.services;
	const stays = new Map<string, Stay[]>(
		services.map(({name, server}) => [name, [{fromMs: -Infinity, toMs: Infinity, host: server}]]),
	);
	for (const {event, state} of changes) {
		for (const {name, server, kind} of services) {
			const host = state.stopped.has(name) ? null : (state.hosts.get(name) ?? server);
			moveTo(stays.get(name) ?? [], {host, atMs: event.atMs, restarts: kind === 'container'});
		}
	}
	return stays;
}

type Move = {readonly host: DeviceId | null; readonly atMs: number; readonly restarts: boolean};

function moveTo(stays: Stay[], {host, atMs, restarts}: Move): void {
	const last = stays.at(-1);
	if (last === undefined || last.host === host) {
		return;
	}
	const isRestart = restarts && last.host !== null && host !== null;
	stays.splice(
		-1,
		1,
		{...last, toMs: atMs},
		{
			fromMs: atMs,
			toMs: Infinity,
			host,
			...(isRestart && {restart: {fromMs: atMs, toMs: atMs + CONTAINER_RESTART_MS}}),
		},
	);
}

/** Removes an HA guest's outages that began during a planned stop, unless it was started late. */
export function withoutPlannedStops(
	away: readonly Span[],
	stays: readonly Stay[],
): readonly Span[] {
	const stops = stays.filter(({host}) => host === null);
	return away.flatMap(span => {
		const stop = stops.find(touching(span.fromMs));
		if (stop === undefined) {
			return span;
		}
		return span.toMs <= stop.toMs + START_MS_MAX ? [] : {fromMs: stop.toMs, toMs: span.toMs};
	});
}
