/** Judges a saved run again. The verdict stays the same unless the checks have changed. */
import {unlessSavedFaultMissed} from '../../engines/scenario/missed-faults.ts';
import type {ReportInput} from '../../report/report.types.ts';
import {judge, type Judgement} from '../../judge/scoring/judge.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {withPipeline} from '../../judge/scoring/pipeline.ts';
import {withRemedies} from '../advise/remedies.ts';
import {openDesign} from '../design/design.ts';
import {differences} from '../prove/differences.ts';
import {describeScope} from '../../judge/scoring/scope.ts';

export type Rechecked = ReportInput & {
	/** One line for each difference from the saved result. */
	readonly differences: readonly string[];
};

export function recheck(kept: ReportInput): Rechecked {
	const design = openDesign({
		file: kept.result.design.file,
		text: kept.designText,
		network: kept.network,
	});
	const runs = kept.runs.map(run => unlessSavedFaultMissed(design.network, run));
	const judgement = withRemedies(design, judge({network: design.network, runs}));
	const {
		afterNeededSteps: _after,
		afterAcceptingLatency: _accepted,
		silentRemedy: _remedy,
		migrated: _migrated,
		...saved
	} = kept.result;
	const result = withPipeline(
		{
			...saved,
			...judgement,
			...describeScope(design.network, judgement.consequences),
			...provenSteps(kept.result, judgement),
		},
		{},
	);
	return {...kept, result, differences: differences(kept.result, result, ['was', 'is'])};
}

/** A saved run has no histories of its repaired design. So steps that were simulated are kept for as long as the findings stay the same. */
function provenSteps(saved: Result, {findings, checks}: Judgement): Partial<Result> {
	const {nextSteps, afterNeededSteps, afterAcceptingLatency} = saved;
	const textsOf = (all: Result['findings']): string =>
		JSON.stringify(all.map(({id, state, text}) => [id, state, text]));
	if (afterNeededSteps?.evidence !== 'simulated' || textsOf(saved.findings) !== textsOf(findings)) {
		return {};
	}
	const remedies = new Map(saved.checks.map(({id, remedy}) => [id, remedy]));
	return {
		nextSteps,
		afterNeededSteps,
		...(afterAcceptingLatency && {afterAcceptingLatency}),
		findings: saved.findings,
		checks: checks.map(check =>
			check.status === 'fail' ? {...check, remedy: remedies.get(check.id) ?? check.remedy} : check,
		),
	};
}
