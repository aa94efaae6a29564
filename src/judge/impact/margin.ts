/** Measures how close a run came to a time limit. With other timing, a run that came close might have exceeded it. */
import {maxOf} from '../../core/lists.ts';
import {splitBrainSpans} from '../../engines/interface/quorum-time.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {clip, longestMsOf} from '../../engines/interface/spans.ts';
import {SAFE_STALL_MS} from '../../model/cluster/ha/times.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {allowedInterruptionMs, awaitedBootMs} from './demands.ts';
import {type ObservedFault, observationsOf} from '../../outcome/history/single-fault.ts';
import {isSlowestFailover} from '../../outcome/history/slowest-timing.ts';
import {durationMs} from '../../outcome/disruptions.ts';
import {longestPassingMs} from '../../outcome/rows.ts';
import {summariseRunOutcome} from './row.ts';
import {recoversByItself} from '../../outcome/severity.ts';

/** The largest share of a limit that the run used without exceeding it, from 0 to 1. */
export function ratioOfLimitUsed(network: Network, run: ScenarioRun): number {
	const shares = observationsOf(network, [run]).flatMap(observation => {
		const {timeline, fault, failures} = observation;
		const overlaps = clip(splitBrainSpans(timeline), {fromMs: fault.fromMs, toMs: timeline.toMs});
		const isSingle = failures.length > 0 || fault.effects.length === 1;
		return [
			longestMsOf(overlaps) / HARM_MS.noticed,
			...(isSingle ? outageLimitRatios(network, observation) : []),
		];
	});
	return maxOf(
		shares.filter(share => share <= 1),
		0,
	);
}

/** Divides a single failure's longest interruption, and its longest time without quorum, by each limit that applies to them. */
function outageLimitRatios(network: Network, observation: ObservedFault): readonly number[] {
	const {lines, survival} = network.requirements;
	const limitsOf = (name: string) =>
		lines.filter(({metric}) => metric === name).map(({value}) => value);
	const {disruptions} = summariseRunOutcome(network, observation.run);
	const bootMs = awaitedBootMs(network, disruptions);
	const interrupted = disruptions.filter(
		entry => recoversByItself(entry) && !isSlowestFailover(network, durationMs(entry)),
	);
	const awayMs = longestPassingMs(interrupted);
	const watchdogMs = movedGuests(network).length > 0 ? [SAFE_STALL_MS] : [];
	return [
		maxOf(
			interrupted.map(entry => durationMs(entry) / allowedInterruptionMs(entry, survival, bootMs)),
			0,
		),
		...limitsOf('service-away').map(limitMs => awayMs / limitMs),
		...[...watchdogMs, ...limitsOf('outage')].map(limitMs => observation.outageMs / limitMs),
	];
}
