/** Finds what is broken before anything fails. It leaves no sense in the answers and rows about failures. */
import {hasCheck} from '../../../../model/network/check-ids.ts';
import {findCheckFigures} from '../../../checks/_figures.ts';
import {findCheckWith, gistOf} from '../../findings/read.ts';
import type {CheckResult} from '../../result.types.ts';
import type {AnswerInput} from '../answers.types.ts';
import {findUnreachedCheck} from '../guest-availability.ts';
import type {Statement} from './statement.ts';
import {FORMS} from '../../../../outcome/words/forms.ts';

type Broken = Required<Pick<Statement, 'isBroken' | 'remarks'>> & Pick<Statement, 'finding'>;

/** A finding that has merged the check as its symptom names the real cause. */
function explain(judged: AnswerInput, check: CheckResult | undefined): Broken | undefined {
	const finding = check && judged.findings.find(({checks}) => hasCheck(checks, check.id));
	const text = finding === undefined ? check?.reason : gistOf(finding, judged);
	return text === undefined
		? undefined
		: {isBroken: true, remarks: [FORMS.quoted({text})], finding};
}

export const findUnformedCluster = (judged: AnswerInput): Broken | undefined =>
	explain(judged, findCheckWith(judged, 'cluster-forms', 'fail'));

/** A loop takes the network before anything fails. One that only a run has shown may need a failure to start. */
export const findFlood = ({checks}: Pick<AnswerInput, 'checks'>): CheckResult | undefined =>
	checks.find(
		({id, status, evidence}) =>
			id === 'broadcast-loops' && status === 'fail' && evidence === 'static',
	);

/** Finds why guests cannot start, or cannot be reached. */
export function findGuestsDown(judged: AnswerInput): Broken | undefined {
	const storage = findCheckWith(judged, 'storage-reachable', 'fail');
	const {guestsWithoutDisk = 0} = findCheckFigures(judged.checks, 'storage-reachable');
	return explain(
		judged,
		findFlood(judged) ?? (guestsWithoutDisk > 0 ? storage : findUnreachedCheck(judged)),
	);
}
