/** What an outcome does not say of a run: where guests went, which were stopped on purpose, and which other devices were off. */
import type {Disruption, Outcome, WithOutcome} from '../outcome.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Runs} from './asked.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Span} from '../../engines/interface/timeline.ts';
import {countedFrom, outagesIn, timesOf} from './reading.ts';
import {disruptionsOf, isLasting} from '../disruptions.ts';
import {faultsSpanOf} from './read.ts';
import {groupBy} from '../../core/group-by.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {listDeviceSpans} from '../../engines/interface/device-spans.ts';
import {listGuestStays, listStoppedOnPurpose} from './places.ts';
import {nodeIds} from '../forecast/guests.ts';

export type Whereabouts = {
	/** Where the guests that have left their node run in the end. */
	readonly moved: readonly {readonly ids: readonly string[]; readonly node: string}[];
	/** The guests that a fault itself has shut down, which is no disruption. */
	readonly stoppedOnPurpose: readonly string[];
	/** When the devices that are no nodes, such as a QDevice or a switch, were off or frozen. */
	readonly devices: readonly Disruption[];
};

/** `within` is the time of the first run that the outcome covers. */
export function readWhereabouts(
	network: Network,
	runs: Runs,
	{outcome, within}: WithOutcome & {readonly within: Span},
): Whereabouts {
	const [run] = runs;
	return {
		moved: listMoved(network, runs.at(-1) ?? run, outcome),
		stoppedOnPurpose: listStoppedOnPurpose(network, run),
		devices: listStoppedDevices(network, run, within),
	};
}

/** An outcome has only nodes. A machine that is a guest has the lines of that guest. */
function listStoppedDevices(
	network: Network,
	run: ScenarioRun,
	within: Span,
): Whereabouts['devices'] {
	const reading = {network, run, within};
	const told = new Set([
		...nodeIds(network),
		...guestMachines(network).map(({machine}) => machine),
	]);
	return listDeviceSpans(run).flatMap(({device, state, ...span}) =>
		outagesIn(reading, told.has(device) ? [] : [span]).map(outage =>
			countedFrom(reading.within.fromMs, {
				subject: 'node',
				ids: [device],
				state,
				...timesOf(reading, outage),
				cause: {kind: 'fault'},
			}),
		),
	);
}

/** A migration is no disruption, so the outcome alone does not say where a guest ends up. */
function listMoved(
	network: Network,
	run: ScenarioRun,
	{disruptions}: Outcome,
): Whereabouts['moved'] {
	const {fromMs, toMs} = faultsSpanOf(network, run);
	const moves = [...listGuestStays(network, run)].flatMap(([{name, server}, stays]) => {
		const last = stays.findLast(stay => stay.fromMs < toMs && stay.toMs >= toMs);
		const hasMoved = stays.some(
			stay => stay.host !== server && stay.toMs > fromMs && stay.fromMs < toMs,
		);
		const isLost = disruptionsOf(disruptions, 'guests', name).some(
			entry => isLasting(entry) && (entry.state === 'down' || entry.state === 'runs-twice'),
		);
		return last === undefined || !hasMoved || isLost ? [] : {name, node: last.host};
	});
	return [...groupBy(moves, ({node}) => node)].map(([node, group]) => ({
		ids: group.map(({name}) => name),
		node,
	}));
}
