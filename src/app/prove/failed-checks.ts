/** Finds out which measured scenario each failed check comes from, so that a report can link a finding to its logs. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {CHECKS, readsTable} from '../../judge/checks/index.ts';
import {evaluateCheck} from '../../judge/scoring/evaluate-check.ts';
import type {ReportInput} from '../../report/report.types.ts';

/**
 * Adds to each run with logs the checks that it fails. Checks that only read the impact table are left out, as its rows already
 * name their scenarios.
 */
export function withFailedChecks({result, network, runs}: ReportInput): readonly ScenarioRun[] {
	const failed = result.checks
		.filter(({status, evidence}) => status === 'fail' && evidence !== 'static')
		.flatMap(({id}) => CHECKS.find(check => check.id === id && !readsTable(check)) ?? []);
	return runs.map(run => {
		if (run.logs === undefined) {
			return run;
		}
		const alone = [run];
		const failedChecks = failed.filter(check => {
			const {status, evidence} = evaluateCheck(check, {network, runs: alone});
			return status === 'fail' && evidence === 'measured';
		});
		return {...run, logs: {...run.logs, failedChecks: failedChecks.map(({id}) => id)}};
	});
}
