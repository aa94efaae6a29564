/** Decides whether the host's stalls have left any result in doubt. Waiting for a processor only adds delay, so what has passed remains valid. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {figuresOf} from '../../judge/checks/_figures.ts';
import {toActOn} from '../../judge/scoring/findings/read.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {isTest} from '../../judge/scoring/tests/assess-run.ts';
import type {Network} from '../../model/network/network.types.ts';

type Runs = {readonly runs: readonly ScenarioRun[]; readonly stalled: readonly ScenarioRun[]};

export function leavesDoubt(network: Network, {runs, stalled}: Runs): boolean {
	if (stalled.some(run => isTest(run) || run.status !== 'completed')) {
		return true;
	}
	const withAllRuns = judge({network, runs});
	const known = toActOn(judge({network, runs: runs.filter(run => !stalled.includes(run))}));
	const isNew = ({id, state}: (typeof known)[number]): boolean =>
		known.every(other => other.id !== id || other.state !== state);
	return (
		withAllRuns.checks.some(check => figuresOf(check).untrusted === true) ||
		toActOn(withAllRuns).some(finding => finding.unanswered !== true && isNew(finding))
	);
}
