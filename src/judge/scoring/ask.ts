/** Evaluates one check on the runs that count for it. */
import type {Check, CheckInput, CheckOutcome} from '../checks/check.types.ts';
import {memoize, memoizeByList} from '../../core/memoize.ts';
import {isFillIn} from '../../engines/interface/fill-in.ts';
import type {Network} from '../../model/network/network.types.ts';
import {switchesOf} from '../checks/_switches.ts';

type Runs = CheckInput['runs'];

/**
 * A live proof can have simulated runs too. Where a scenario ran in both engines, the measured run answers if it can, but data at
 * risk counts whichever engine showed it. A scenario that was only simulated, as most are in a quick proof, always counts.
 */
export function outcomeOf(check: Check, {network, runs}: CheckInput): CheckOutcome {
	const ask = (asked: Runs): CheckOutcome => memoized(network)(asked)(check);
	const {measured, simulated, eachScenarioOnce} = byEngine(runs);
	if (check.readsTable === true || measured.length === 0 || simulated.length === 0) {
		return ask(runs);
	}
	const [live, modelled] = [ask(measured), ask(simulated)];
	const isDataAtRisk =
		check.category === 'split-brain' && modelled.status === 'fail' && live.status !== 'fail';
	const isUnanswered = live.evidence === 'static' || switchesOf(live).simulatorOnly === true;
	if (isUnanswered || isDataAtRisk) {
		return modelled;
	}
	const whole = eachScenarioOnce.length > measured.length ? ask(eachScenarioOnce) : live;
	return saysMore(check, whole, live) ? whole : live;
}

/**
 * A check of recovery states its longest time, and no split brain is ruled out by the lab's few scenarios alone. So both need all
 * scenarios even where those do not change their status.
 */
function saysMore(check: Check, whole: CheckOutcome, live: CheckOutcome): boolean {
	const worseBy = severityOf(check, whole) - severityOf(check, live);
	const isAboutAll =
		check.category === 'recovery' || (check.category === 'split-brain' && live.status === 'pass');
	return worseBy > 0 || (worseBy === 0 && isAboutAll);
}

function severityOf(check: Check, {status, gate = check.gate}: CheckOutcome): number {
	return {pass: 0, 'not-applicable': 0, unknown: 1, fail: gate ? 3 : 2}[status];
}

export function failsGate(check: Check, input: CheckInput): boolean {
	const {status, gate = check.gate} = outcomeOf(check, input);
	return status === 'fail' && gate;
}

const byEngine = memoize((runs: Runs) => ({
	measured: runs.filter(({evidence}) => evidence === 'measured'),
	simulated: runs.filter(({evidence}) => evidence !== 'measured'),
	eachScenarioOnce: runs.filter(run => !isFillIn(run)),
}));

const memoized = memoize((network: Network) =>
	memoizeByList((runs: Runs) => memoize((check: Check) => guarded(check, {network, runs}))),
);

/** Runs a check, and turns a crash into the status `unknown`, so that the other checks still run. */
function guarded(check: Check, input: CheckInput): CheckOutcome {
	try {
		return check.judge(input);
	} catch (error) {
		const message = error instanceof Error ? error.message : String(error);
		return {
			status: 'unknown',
			evidence: 'static',
			reason: `Check crashed: ${message}`,
			remedy: 'This is a bug in Ringproof; please report it and attach the run folder.',
			values: {},
		};
	}
}
