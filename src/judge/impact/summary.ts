/** The harm in the runs that the table has no row for. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {explainFaultOrigin} from '../../outcome/words/fault-origin.ts';
import {markDisruptions} from './demands.ts';
import {type ObservedFault, observationsOf} from '../../outcome/history/single-fault.ts';
import {statesUsers} from '../../model/network/queries/users.ts';
import {failureFrom} from '../../outcome/catalogue/small-parts.ts';
import {about, durationMs, onlyFor, idsOf} from '../../outcome/disruptions.ts';
import {readOutcome} from '../../outcome/history/read.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {longestPassingMs} from '../../outcome/rows.ts';
import {describeOtherHarm} from '../../outcome/words/harm.ts';
import {summariseRunOutcome} from './row.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {
	isSplitBrain,
	recoversByItself,
	severityOf,
	worstConsequence,
} from '../../outcome/severity.ts';
import {readResets} from '../../outcome/history/lasting-harm.ts';

/** Lists the harm in runs without a row, the worst first. A node that is cut off and reset alone costs what its crash would, and is left out. */
export function listHarmOutsideTable(
	network: Network,
	runs: readonly ScenarioRun[],
	rows: readonly Row[],
) {
	const inTable = new Set(rows.flatMap(row => row.runs));
	return runs
		.filter(({id}) => !inTable.has(id))
		.flatMap(run => summariseHarm(network, run, longStallMs(rows)) ?? [])
		.sort((a, b) => severityOf(b) - severityOf(a) || b.resets.length - a.resets.length);
}

function summariseHarm(network: Network, run: ScenarioRun, longMs: number) {
	const resets = idsOf(readResets(network, run)).toSorted();
	const notable = observationsOf(network, [run])
		.filter(observation => !stopsEveryNode(network, observation))
		.flatMap(observation => listNotable(network, observation, longMs))
		.filter(({cause}) => resets.length > 1 || cause.kind !== 'no-memory');
	if (notable.length === 0 && resets.length < 2) {
		return null;
	}
	const heldTwice = idsOf(about(notable, 'addresses').filter(isSplitBrain));
	return {
		scenario: run.id,
		title: run.title,
		consequence: worstConsequence([
			...notable,
			...resets.map(() => ({consequence: 'interrupted'}) as const),
		]),
		text: describeOtherHarm(network, {resets, notable, outcome: readOutcome(network, run)}),
		how: explainFaultOrigin(network, run),
		resets,
		...(heldTwice.length > 0 && {heldTwice}),
		evidence: run.evidence,
	};
}

/** A power cut of the whole cluster stops it by intent; whether it starts again is a row of the table. */
function stopsEveryNode({cluster}: Network, {domain, fault}: ObservedFault): boolean {
	const stopped = new Set([
		...(domain?.devices ?? []),
		...fault.effects.flatMap(effect => (effect.kind === 'device' ? effect.device : [])),
	]);
	return cluster?.members.every(({device}) => stopped.has(device)) === true;
}

/** Stalls differ by this factor from run to run. */
const STALL_SPREAD = 1.25;

/** Returns the length above which a storage stall is reported: guests' disks time out, and no row of the table has one as long. */
function longStallMs(rows: readonly Row[]): number {
	const stalls = rows.flatMap(({outcome}) => about(outcome.disruptions, 'storage'));
	return Math.max(STALL_SPREAD * longestPassingMs(stalls), HARM_MS.diskTimeout);
}

/** What the strictest level would not allow, and long stalls. */
function listNotable(
	network: Network,
	observation: ObservedFault,
	longMs: number,
): readonly Disruption[] {
	const isStall = (entry: Disruption): boolean =>
		['paused', 'stalled'].includes(entry.state) && recoversByItself(entry);
	return markRun(network, observation).filter(
		entry => entry.mark !== undefined || (isStall(entry) && durationMs(entry) > longMs),
	);
}

/** What a run did, as the strictest level marks it. A guess of where the users are is left to the rows of silent failures. */
export function markRun(network: Network, {run, domain}: ObservedFault): readonly Disruption[] {
	const failure = failureFrom({
		id: 'together:',
		kind: 'combination',
		title: run.title,
		damage: {},
		steps: [],
	});
	const failed = {
		failure: {...failure, dead: new Set(domain?.devices), parts: [failure]},
		outcome: summariseRunOutcome(network, run),
	};
	const named = new Set(network.workload.services.filter(statesUsers).map(({name}) => name));
	return onlyFor(
		markDisruptions(network, failed, {demand: 'restart'}),
		(id, {state}) => state !== 'unreachable' || named.has(id),
	);
}
