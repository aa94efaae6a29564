/** What a test did to each of its targets: a line for each, and the table of the worst. */
import type {AssessedRun} from './assess-run.ts';
import {FILL_IN_SUFFIX} from '../../../engines/interface/fill-in.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {TestResult} from './schema.ts';
import {briefFaultsOf} from '../../../engines/readings/faults/fault-lines.ts';
import {counted} from '../../../core/text.ts';
import {countedFrom} from '../../../outcome/history/reading.ts';
import {describeClusterBriefly} from '../../../outcome/words/story.ts';
import {firstStepMs} from '../../../engines/readings/faults/fault-words.ts';
import {groupBy} from '../../../core/group-by.ts';
import {judgeRunOutcome, worstOf} from './run-ranking.ts';
import {labelOf} from './run-names.ts';
import {listTestLines} from '../../../outcome/words/table/of-test.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import {withStatus} from '../../../core/named-items.ts';
import {worstHarm} from './worst-harm.ts';

type Assessed = readonly [AssessedRun, ...AssessedRun[]];

export function describeTargets(
	network: Network,
	all: Assessed,
	worst: AssessedRun,
): Pick<TestResult, 'targets' | 'disruptions'> {
	const others = [...groupBy(all, ({run}) => run.test?.target).values()]
		.filter(runs => !runs.includes(worst))
		.map(worstOf);
	const own = withOtherEngine(worst, all);
	const pairs = [own, ...others.map(assessed => withOtherEngine(assessed, all))].filter(([{run}]) =>
		hasSteps(network, run),
	);
	const faults = pairs.map(([{run}]) => briefFaultsOf(network, run));
	const isShared = (title: string): boolean =>
		faults.length > 1 && faults.every(some => some.some(fault => fault.title === title));
	return {
		targets: pairs.map((pair, index) => {
			const headlines = (faults[index] ?? [])
				.filter(({title, touchedNothing}) => touchedNothing || !isShared(title))
				.map(({headline}) => headline);
			return describeTarget(network, pair, headlines);
		}),
		disruptions: pairs.includes(own) ? listDisruptions(network, own) : [],
	};
}

const hasSteps = (network: Network, run: ScenarioRun): boolean =>
	runTimeline(network, run).steps !== null;

/** Returns a lab's run with the simulator's repeat of it, or the one run that there is. */
function withOtherEngine(assessed: AssessedRun, all: Assessed): Assessed {
	const {id} = assessed.run;
	const inLab = all.find(({run}) => run.id + FILL_IN_SUFFIX === id);
	const fillIn = all.find(({run}) => run.id === id + FILL_IN_SUFFIX);
	if (inLab !== undefined) {
		return [inLab, assessed];
	}
	return fillIn === undefined ? [assessed] : [assessed, fillIn];
}

const FAULTS_NAMED_MAX = 2;

function describeTarget(
	network: Network,
	pair: Assessed,
	headlines: readonly string[],
): TestResult['targets'][number] {
	const [{run}] = pair;
	const worst = worstOf(pair);
	const more =
		headlines.length > FAULTS_NAMED_MAX
			? [counted(headlines.length - FAULTS_NAMED_MAX, 'more fault')]
			: [];
	const unmet = [...withStatus(worst.rows, 'fail'), ...withStatus(worst.rows, 'unknown')];
	const harm = pair.flatMap(assessed => assessed.harm);
	const further = worstHarm(harm.filter(({kind}) => kind !== 'quorum' && kind !== 'reset'));
	return {
		run: worst.run.id,
		title:
			[...headlines.slice(0, FAULTS_NAMED_MAX), ...more].join('; ') || labelOf(run) || run.title,
		outcome: judgeRunOutcome(worst),
		hasHarm: harm.length > 0,
		cluster: describeClusterBriefly(network, run).join('; '),
		worst: unmet[0]?.found ?? further?.text ?? null,
	};
}

function listDisruptions(network: Network, pair: Assessed): TestResult['disruptions'] {
	const harm = pair.flatMap(({run, harm}) =>
		harm
			.flatMap(({entries = []}) => entries)
			.map(entry => countedFrom(firstStepMs(network, run), entry)),
	);
	const [first, ...others] = pair;
	const lines = listTestLines(network, [first.run, ...others.map(({run}) => run)], harm);
	return lines.map(({cells: [what, happens, from, until], names, isHarm, isDetail}) => ({
		what,
		...(names !== undefined && {names}),
		happens,
		from,
		until,
		isHarm,
		isDetail,
	}));
}
