/** Gathers the answer of a what-if from its runs. It decides nothing. */
import {groupBy} from '../../core/group-by.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {briefFaultsOf} from '../../engines/readings/faults/fault-lines.ts';
import type {Network} from '../../model/network/network.types.ts';
import {disruptionsOf, isLasting} from '../../outcome/disruptions.ts';
import {faultsSpanOf} from '../../outcome/history/read.ts';
import {outagesIn, timesOf, countedFrom} from '../../outcome/history/reading.ts';
import {nodeIds} from '../../outcome/forecast/guests.ts';
import {listDeviceSpans} from '../../engines/interface/device-spans.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {findRebuilds} from '../../engines/readings/ceph/rebuilds.ts';
import {awaitsCopies} from './rebuild.ts';
import type {Outcome} from '../../outcome/outcome.types.ts';
import type {Design} from '../design/design.ts';
import {identityOf} from '../design/identity.ts';
import {judgeAskedFaults, type Runs} from './asked-row.ts';
import {findLimits} from './limits.ts';
import type {WhatIf} from './what-if.types.ts';
import {keyEvents} from '../../outcome/words/key-events.ts';
import {listGuestStays, listStoppedOnPurpose} from '../../outcome/history/places.ts';

export function answerOf(design: Design, runs: Runs) {
	const {network} = design;
	const [run] = runs;
	const {outcome, row} = judgeAskedFaults(network, runs);
	const {limits, unseen} = findLimits(network, runs, {outcome, row});
	const {toMs} = faultsSpanOf(network, run);
	const {assumptions: _, ...identity} = identityOf(design);
	const timeline = keyEvents(network, run, {untilMs: toMs, failed: []});
	const answer = {
		schemaVersion: 2,
		design: identity,
		evidence: run.evidence,
		faults: briefFaultsOf(network, run),
		outcome: {...outcome, unseen: [...outcome.unseen, ...unseen]},
		moved: listMoved(network, runs.at(-1) ?? run, outcome),
		stoppedOnPurpose: listStoppedOnPurpose(network, run),
		devices: listStoppedDevices(network, run),
		isRebuilding: awaitsCopies(network, outcome) && findRebuilds(run).isUnderWay,
		stops: row?.stops ?? [],
		timeline: timeline.map(({atMs, text}) => ({
			atMs: Math.round(atMs - (timeline[0]?.atMs ?? 0)),
			text,
		})),
		limits,
	} as const;
	return {answer, isViolated: row?.status === 'violated'};
}

/** An outcome has only nodes. A machine that is a guest has the lines of that guest. */
function listStoppedDevices(network: Network, run: ScenarioRun): WhatIf['devices'] {
	const reading = {network, run, within: faultsSpanOf(network, run)};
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
function listMoved(network: Network, run: ScenarioRun, {disruptions}: Outcome): WhatIf['moved'] {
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
