/** The course of a run, in as few facts as the simulator and a live lab can be expected to share. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isQuorate} from '../interface/beliefs.ts';
import {isChange, isFaultStart, isFirstStep, onNewEvents} from '../interface/events.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {isReset} from '../interface/resets.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {aroundPhase} from '../interface/timeline.ts';
import {holderKey} from '../interface/workload-state.ts';
import {followSituation, type RunSituation} from '../readings/situation.ts';

type Course = {
	/** Who has quorum with whom, which stores those nodes lack, who holds each address and lease, and who was reset. Equal states have equal texts. */
	readonly state: string;
	/** The nodes that were reset since the first step. */
	readonly resets: ReadonlySet<DeviceId>;
	/** All that has gone wrong since the first step, even if it is over. */
	readonly troubles: ReadonlySet<string>;
};

/** Returns a function for a history that grows. Later calls change the sets that it has returned. */
export function followCourse(network: Network): (history: readonly HistoryEvent[]) => Course {
	const situation = followSituation(network);
	const [resets, troubles] = [new Set<DeviceId>(), new Set<string>()];
	let now = situation.read([]);
	const catchUp = onNewEvents(event => {
		now = situation.see(event);
		if (isFirstStep(event)) {
			resets.clear();
			troubles.clear();
		} else if (isReset(event)) {
			resets.add(event.node);
		}
		listTroubles(now, resets).forEach(trouble => troubles.add(trouble));
	});
	return history => {
		catchUp(history);
		const facts = [...listTroubledStores(now), ...listQuorums(now), ...listHolders(now)];
		return {state: [...facts, ...listResets(resets)].sort().join('; '), resets, troubles};
	};
}

/** Follows the course up to the first boot of a node that the last fault has reset. It `isFinal` if it stays the same from then on. */
export function readCourse(network: Network, run: ScenarioRun) {
	const events = aroundPhase(run.events, 'faults').upToEnd;
	const courseOf = followCourse(network);
	const faultIndex = events.findLastIndex(isFaultStart);
	const seen = events.slice(0, faultIndex + 1);
	const faultMs = seen.at(-1)?.atMs ?? 0;
	const booting = new Set<string>();
	let last = {state: courseOf(seen).state, afterMs: 0, resetCount: courseOf(seen).resets.size};
	let [hasBoot, isFinal] = [false, true];
	for (const event of events.slice(faultIndex + 1).filter(isChange)) {
		seen.push(event);
		if (isReset(event)) {
			booting.add(event.node);
		}
		hasBoot ||= event.kind === 'device' && event.state === 'running' && booting.has(event.device);
		const {state, resets} = courseOf(seen);
		if (hasBoot) {
			isFinal &&= state === last.state && !isReset(event);
		} else if (state !== last.state) {
			last = {state, afterMs: event.atMs - faultMs, resetCount: resets.size};
		}
	}
	return {...last, hasBoot, isFinal, troubles: [...courseOf(seen).troubles]};
}

const listTroubles = (now: RunSituation, resets: Course['resets']): readonly string[] => [
	...[...now.beliefs].flatMap(([node, {quorum}]) =>
		quorum === 'no' ? `${node} has no quorum` : [],
	),
	...listTroubledStores(now),
	...listResets(resets),
];

const listResets = (resets: Course['resets']): readonly string[] =>
	[...resets].map(node => `${node} was reset`);

const listQuorums = ({beliefs}: RunSituation): readonly string[] =>
	[...beliefs].flatMap(([node, belief]) =>
		isQuorate(belief)
			? `${node} has quorum with ${belief.members.toSorted((a, b) => a - b).join(' ')}`
			: [],
	);

/** A node without quorum starts no guest, so it does not matter whether it is off or lacks a store. */
const listTroubledStores = ({workload, beliefs}: RunSituation): readonly string[] =>
	[...workload.stores].flatMap(([store, views]) =>
		[...views].some(([node, {state}]) => state !== 'available' && isQuorate(beliefs.get(node)))
			? `${store} is not available`
			: [],
	);

/** Guests and their HA locks are left out, because no lab runs Proxmox VE's HA manager. */
const SHARED_HOLDERS = [holderKey('address', ''), holderKey('lease', '')];

const listHolders = ({workload}: RunSituation): readonly string[] =>
	[...workload.holders]
		.filter(([held]) => SHARED_HOLDERS.some(kind => held.startsWith(kind)))
		.flatMap(([held, nodes]) => [...nodes].map(node => `${node} holds ${held}`));
