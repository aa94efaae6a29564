/** Evaluates one check on the runs that count for it. */
import type {Check, CheckInput, CheckOutcome} from '../checks/check.types.ts';
import {memoize, memoizeByList} from '../../core/memoize.ts';
import {fillInOf, isFillIn} from '../../engines/interface/fill-in.ts';
import {findDepartures} from '../../engines/readings/left-out/departures.ts';
import {type Gap, HA_GUESTS} from '../../engines/readings/left-out/gaps.ts';
import type {Network} from '../../model/network/network.types.ts';
import {unknown} from '../checks/_outcome.ts';
import {readsTable} from '../checks/index.ts';

type Runs = CheckInput['runs'];

/**
 * Evaluates a check. A proof in the live lab can have simulated runs too. Where a scenario ran in both engines, the measured run answers for what it
 * acted out, but a split brain counts whichever engine showed it. A scenario that was only simulated always counts.
 */
export function evaluateCheck(check: Check, {network, runs}: CheckInput): CheckOutcome {
	const ask = (asked: Runs): CheckOutcome => cachedOutcomes(network)(asked)(check);
	const {measured, simulated, eachScenarioOnce, corrected} = byEngine(network)(runs);
	if (readsTable(check) || simulated.length === 0 || simulated.length === runs.length) {
		return ask(runs);
	}
	const [live, ofSimulator] = [ask(measured), ask(simulated)];
	const isDataAtRisk =
		check.category === 'split-brain' && ofSimulator.status === 'fail' && live.status !== 'fail';
	const isUnanswered = live.evidence === 'static' || live.awaits === 'simulator';
	if (isUnanswered || isDataAtRisk) {
		return ofSimulator;
	}
	const overAllScenarios = eachScenarioOnce.length > measured.length ? ask(eachScenarioOnce) : live;
	const outcome = isMoreInformative(check, overAllScenarios, live) ? overAllScenarios : live;
	return severityOf(check, ask(corrected)) > severityOf(check, outcome) ? ask(corrected) : outcome;
}

/**
 * Whether the outcome over all scenarios should replace that of the lab's runs alone. It does if it is worse. If both are equally severe, it still
 * does for a check of recovery, which states its longest time, and for a passed check of split brain, which the lab's few scenarios cannot rule out.
 */
function isMoreInformative(
	check: Check,
	overAllScenarios: CheckOutcome,
	live: CheckOutcome,
): boolean {
	const worseBy = severityOf(check, overAllScenarios) - severityOf(check, live);
	const needsAllScenarios =
		check.category === 'recovery' || (check.category === 'split-brain' && live.status === 'pass');
	return worseBy > 0 || (worseBy === 0 && needsAllScenarios);
}

function severityOf(check: Check, {status, gate = check.gate}: CheckOutcome): number {
	return {pass: 0, 'not-applicable': 0, unknown: 1, fail: gate ? 3 : 2}[status];
}

/** Whether the check fails and blocks. An outcome may overrule the check's own `gate`. With no runs, this asks whether the design alone fails it. */
export function failsGate(check: Check, input: CheckInput): boolean {
	const {status, gate = check.gate} = evaluateCheck(check, input);
	return status === 'fail' && gate;
}

/** In `corrected`, the simulator's run replaces each one in which the lab left out more than HA guests. One that misleads counts nowhere. */
const byEngine = memoize((network: Network) =>
	memoize((runs: Runs) => {
		const onceEach = (isLeftOut: (gap: Gap) => boolean): Runs =>
			runs
				.filter(run => !isFillIn(run))
				.map(run => {
					const fillIn = run.evidence === 'measured' ? fillInOf(run, runs) : undefined;
					return fillIn && findDepartures(network, run, fillIn).some(isLeftOut) ? fillIn : run;
				});
		const eachScenarioOnce = onceEach(({misleads}) => misleads === true);
		return {
			measured: eachScenarioOnce.filter(({evidence}) => evidence === 'measured'),
			simulated: runs.filter(({evidence}) => evidence !== 'measured'),
			eachScenarioOnce,
			corrected: onceEach(({touches}) => touches !== HA_GUESTS),
		};
	}),
);

/** Caches each outcome by network, list of runs and check. */
const cachedOutcomes = memoize((network: Network) =>
	memoizeByList((runs: Runs) =>
		memoize((check: Check) => runCatchingCrashes(check, {network, runs})),
	),
);

/** Runs a check, and turns a crash into the status `unknown`, so that the other checks still run. */
function runCatchingCrashes(check: Check, input: CheckInput): CheckOutcome {
	try {
		return check.judge(input);
	} catch (error) {
		const message = error instanceof Error ? error.message : String(error);
		return unknown(
			`Check crashed: ${message}`,
			'This is a bug in Ringproof; please report it and attach the run folder.',
		);
	}
}
