/** The table of a test's run. Its times count from the first step, as those of its timeline do. */
import type {Disruption, Outcome} from '../../outcome.types.ts';
import type {Ending} from '../test-harm.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type Runs, readAskedOutcome} from '../../history/asked.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {type Span, runTimeline} from '../../../engines/interface/timeline.ts';
import {type TableLine, listLines} from './lines.ts';
import {findEnding} from '../story-outages.ts';
import {firstStepMs} from '../../../engines/readings/faults/fault-words.ts';
import {hasState, isLasting, onlyFor} from '../../disruptions.ts';
import {intersects} from '../../../core/lists.ts';
import {isSplitBrain} from '../../severity.ts';
import {joined} from '../../../core/text.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {readOutcome} from '../../history/read.ts';
import {readWhereabouts} from '../../history/whereabouts.ts';
import {uniq} from 'es-toolkit/array';

const UNTIL: Readonly<Record<Ending, string>> = {
	'steps-end': 'the steps end',
	repair: 'the repair',
	'beyond-repair': 'after the repair',
};

const stepsSpanOf = (network: Network, run: ScenarioRun): Span => ({
	fromMs: firstStepMs(network, run),
	toMs: runTimeline(network, run).repairMs,
});

/** `harm` is what no expectation mentions in these runs, counted from the first step. */
export function listTestLines(
	network: Network,
	runs: Runs,
	harm: readonly Disruption[],
): readonly (TableLine & {readonly isHarm: boolean; readonly isDetail: boolean})[] {
	const [first] = runs;
	const isHarm = (entry: Disruption): boolean => harm.some(own => isPartOf(entry, own));
	const {outcome: ofSteps, evidence} = readAskedOutcome(network, runs, stepsSpanOf);
	const late = runs
		.flatMap(run => listAfterRepair(network, run))
		.filter(entry => isSplitBrain(entry) || isHarm(entry));
	const outcome = {...ofSteps, disruptions: [...ofSteps.disruptions, ...late]};
	const describeEnding = (entry: Disruption): string => {
		const run = runs.find(own => own.evidence === entry.evidence) ?? first;
		return UNTIL[findEnding({network, run, within: stepsSpanOf(network, run)}, entry)];
	};
	return listLines({
		network,
		evidence,
		outcome,
		outcomes: [outcome],
		...readWhereabouts(network, runs, {outcome, within: stepsSpanOf(network, first)}),
		verbose: false,
		isCutShort: runs.every(({endedEarly}) => endedEarly === true),
		describeLasting: entries => joined(uniq(entries.map(describeEnding)), 'or'),
	}).map(line => ({
		...line,
		isHarm: line.entries.some(isHarm),
		isDetail: line.entries.every(entry => isOutdone(entry, outcome)),
	}));
}

const GRAVER: Partial<Record<Disruption['state'], Disruption['state']>> = {
	'without-quorum': 'reset',
	paused: 'down',
	unreachable: 'down',
};

/** Whether its subject is in a graver state at another time. */
function isOutdone({state, ids}: Disruption, {disruptions}: Outcome): boolean {
	return disruptions.some(other => other.state === GRAVER[state] && intersects(other.ids, ids));
}

/** A watchdog that has given up fires even after the repair, and some damage shows only then. */
function listAfterRepair(network: Network, run: ScenarioRun): readonly Disruption[] {
	const steps = stepsSpanOf(network, run);
	const {disruptions} = readOutcome(network, run, {...steps, toMs: runTimeline(network, run).toMs});
	const before = readOutcome(network, run, steps).disruptions.filter(isLasting);
	return onlyFor(
		disruptions.filter(({fromMs}) => fromMs >= Math.round(lengthOf(steps))),
		(id, {state}) => !hasState(before, id, state),
	);
}

/** The cluster's loss of quorum shows in the lines of its nodes, and a guest's downtime in all that it consists of. */
function isPartOf(entry: Disruption, harm: Disruption): boolean {
	const isSame =
		harm.subject === 'cluster'
			? entry.state === 'without-quorum'
			: entry.subject === harm.subject &&
				intersects(entry.ids, harm.ids) &&
				(entry.state === harm.state || (entry.subject === 'guest' && harm.state !== 'unreachable'));
	return (
		isSame && entry.fromMs <= (harm.toMs ?? Infinity) && harm.fromMs <= (entry.toMs ?? Infinity)
	);
}
