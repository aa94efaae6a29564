/**
 * Finds where a simulated run does something that the lab's run of the same scenario does not act out. From such a departure on, the
 * lab's history is that of another cluster, as far as the departure reaches.
 */
import {uniq} from 'es-toolkit/array';
import {memoize} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {runsPacemaker} from '../../../model/network/queries/needed-daemons.ts';
import {resetterOf} from '../../../model/network/queries/moved-guests.ts';
import {type GuestMachine, guestMachines} from '../../../model/workload/guest-machines.ts';
import {effectiveDevice} from '../../interface/effective.ts';
import {isFaultStart, notesOnTopic} from '../../interface/events.ts';
import {recordsGuests} from '../../interface/guest-spans.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {REHEARSED_END} from '../../interface/stored-words.ts';
import {aroundPhase} from '../../interface/timeline.ts';
import {holderKey} from '../../interface/workload-state.ts';
import {situationAfter} from '../situation.ts';
import {EVERYTHING, type Gap, HA_GUESTS, reportedStores} from './gaps.ts';
import {isReset} from '../../interface/resets.ts';

/** `atMs` is on the simulator's clock. */
export type Departure = Gap & {readonly atMs: number};

type Runs = {
	readonly network: Network;
	readonly live: ScenarioRun;
	readonly simulated: ScenarioRun;
};

export const findDepartures = (
	network: Network,
	live: ScenarioRun,
	simulated: ScenarioRun,
): readonly Departure[] => cached(network)(live)(simulated);

const cached = memoize((network: Network) =>
	memoize((live: ScenarioRun) =>
		memoize((simulated: ScenarioRun) =>
			[ofResets, ofEarlyEnd, ofMachines, ofStores, ofHaGuests].flatMap(find =>
				find({network, live, simulated}),
			),
		),
	),
);

const fromFirstStep = ({events}: ScenarioRun): readonly HistoryEvent[] =>
	events.slice(aroundPhase(events, 'faults').before.length);

/**
 * Where the lab runs no real fencing, a reset that it has not done by the next expectation was left out. One that only the lab has is real
 * corosync's doing, unless the HA manager had disarmed that node, which the lab's watchdog does not follow.
 */
function ofResets({network, live, simulated}: Runs): readonly Departure[] {
	if (recordsGuests(live)) {
		return [];
	}
	const [inLab, inSimulator] = [numberedResets(live), numberedResets(simulated)];
	const missed = inSimulator
		.filter(({id, marks}) => !inLab.some(other => other.id === id && other.marks <= marks))
		.map(({node, atMs}) => ({
			text: `the lab left out the reset of ${node} by ${resetterOf(network)}`,
			touches: EVERYTHING,
			atMs,
		}));
	const unarmed = inLab
		.filter(({id}) => !inSimulator.some(other => other.id === id))
		.flatMap(({node}) => {
			const disarming = fromFirstStep(simulated).find(event =>
				event.kind === 'holder'
					? event.of === holderKey('ha-lock', node) && !event.held
					: event.kind === 'device' && event.device === node && event.state !== 'running',
			);
			const text = `the lab reset ${node}, whose watchdog the HA manager had disarmed`;
			return disarming ? {text, touches: EVERYTHING, atMs: disarming.atMs, misleads: true} : [];
		});
	// A real Pacemaker without guests may not have elected its controller in time, so a reset that it has missed still counts.
	return runsPacemaker(network) ? missed : [...missed, ...unarmed];
}

/** Lists a run's resets, each with an id for its node and turn, and with the number of expectations before it. */
function numberedResets({events}: ScenarioRun) {
	const resets = events.filter(isReset);
	return resets.map(({node, atMs, seq}) => ({
		node,
		atMs,
		id: `${node} ${resets.filter(other => other.node === node && other.seq < seq).length}`,
		marks: events.filter(event => event.kind === 'expectation' && event.seq < seq).length,
	}));
}

/** A lab that has gone as its rehearsal did waits for no boot and no loop under the last fault. */
function ofEarlyEnd({live, simulated}: Runs): readonly Departure[] {
	const faultMs = simulated.events.findLast(isFaultStart)?.atMs ?? 0;
	return notesOnTopic(live.events, REHEARSED_END).map(({values}) => {
		const afterMs = Number(values['afterMs']);
		const text = `the lab watched the last fault for only ${formatDurationMs(afterMs)}`;
		return {text, touches: EVERYTHING, atMs: faultMs + afterMs};
	});
}

/** In the lab, a server that is a guest follows its own host. It follows neither the HA manager nor the guest's disk. */
function ofMachines({network, simulated: {events}}: Runs): readonly Departure[] {
	const hasOtherCause = ({machine, server}: GuestMachine, index: number): boolean => {
		const {idle, broken} = situationAfter(network, events.slice(0, index));
		return idle.has(server) || effectiveDevice(machine, broken.effects) !== 'running';
	};
	return guestMachines(network).flatMap(guest => {
		const {name, machine, server} = guest;
		const move = events.find(event =>
			event.kind === 'fault'
				? event.effects.some(
						effect => effect.kind === 'guests-moved' && effect.guests.includes(name),
					)
				: event.kind === 'holder' &&
					event.of === holderKey('service', name) &&
					event.node !== server,
		);
		const stop = events.find(
			(event, index) =>
				event.kind === 'device' &&
				event.device === machine &&
				event.state === 'killed' &&
				!hasOtherCause(guest, index),
		);
		const departure = (what: string, {atMs}: HistoryEvent) => ({
			text: `the lab left out the ${what} of the guest ${name}, which is the server ${machine}`,
			touches: EVERYTHING,
			atMs,
		});
		return [
			...(move ? [{...departure('move', move), misleads: true}] : []),
			...(stop ? [departure('stop', stop)] : []),
		];
	});
}

/** The kernel's NFS client drops its connection after this time, and libnfs does not. */
const NFS_RECONNECTS_MS = 180_000;

/** The lab runs some stores not at all. For others it lacks the kernel's client, which fails requests, changes paths and reconnects. */
function ofStores({network, live, simulated}: Runs): readonly Departure[] {
	const reports = fromFirstStep(simulated).filter(event => event.kind === 'storage');
	return uniq(reports.map(({store}) => store)).flatMap(store => {
		const disk = network.workload.sharedDisks.find(shared => shared.store === store);
		const ofStore = reports.filter(report => report.store === store);
		const isLong = ({node, atMs, seq}: (typeof reports)[number]): boolean =>
			(ofStore.find(next => next.node === node && next.seq > seq)?.atMs ?? Infinity) >
			atMs + NFS_RECONNECTS_MS;
		const isRun = reportedStores(live).has(store);
		const hasKernelClient = disk?.initiator === 'open-iscsi' || disk?.initiator === 'nfs';
		const troubles = ofStore.filter(({state}) => state !== 'available');
		const first = troubles.find(
			report =>
				!isRun ||
				(hasKernelClient &&
					(report.state === 'failed' ||
						disk.multipath !== null ||
						(disk.initiator === 'nfs' && isLong(report)))),
		);
		const text = isRun
			? `the lab left out how the kernel’s client reacts when it loses ${store}`
			: `the lab does not run ${store}`;
		return first ? {text, touches: store, atMs: first.atMs} : [];
	});
}

function ofHaGuests({live, simulated}: Runs): readonly Departure[] {
	const first = fromFirstStep(simulated).find(
		event => event.kind === 'holder' && event.of.startsWith('service:'),
	);
	return first === undefined || recordsGuests(live)
		? []
		: [{text: 'the lab has no HA manager', touches: HA_GUESTS, atMs: first.atMs}];
}
