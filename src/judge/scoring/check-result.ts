/** A check's answer as a result stores it: its outcome, unless something that the check cannot see puts that in doubt. */
import type {Check, CheckInput, CheckOutcome} from '../checks/check.types.ts';
import type {CheckResult} from './result.types.ts';
import {FORM_FIRST, askForRun, untested} from '../checks/_outcome.ts';
import {askAboutBusyHost} from './trust.ts';
import {askAboutImport} from './unconfirmed.ts';
import {buildImpactTable} from '../impact/table.ts';
import {doubtTitle} from './findings/read.ts';
import {evaluateCheck} from './evaluate-check.ts';
import {findFailedStart} from './rules/not-up.ts';
import {listUsedAssumptions} from '../assumptions/index.ts';
import {listed} from '../../core/text.ts';
import {weighGuesses} from './assumed.ts';
import {withFrequency} from './timing-risks.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/** Answers all checks. A pass is withdrawn if one of its premises does not hold, which can depend on another check. */
export function answerChecks(input: CheckInput, checks: readonly Check[]): readonly CheckResult[] {
	const {network, runs} = input;
	const answered = checks.map(check => ({check, result: answerCheck(check, input)}));
	const failed = (id: CheckId) =>
		answered.find(({result}) => result.id === id && result.status === 'fail')?.result;
	return answered.map(({check, result}): CheckResult => {
		switch (result.status) {
			case 'pass': {
				// It has tested nothing. It gets no finding, because another check reports the cause.
				const [unmet] = (check.premises ?? []).flatMap(premise => premise({network, failed}) ?? []);
				return unmet === undefined ? result : untested(result, unmet);
			}
			case 'fail': {
				const asked = askAboutImport(result, network, () => buildImpactTable(network, runs) ?? []);
				return asked === undefined
					? result
					: {...result, ...asked, title: doubtTitle(check.titles.pass)};
			}
			case 'unknown':
				return {
					...result,
					title: doubtTitle(result.title),
					...(result.awaits === 'run' && askHowToRun(input, failed('cluster-forms') !== undefined)),
				};
			case 'not-applicable':
				return result;
		}
	});
}

/** No run helps while the cluster or its storage does not come up. */
function askHowToRun(
	input: CheckInput,
	isUnformed: boolean,
): Pick<CheckResult, 'remedy' | 'awaits'> {
	if (isUnformed) {
		return {remedy: FORM_FIRST, awaits: 'repair'};
	}
	const start = findFailedStart(input);
	return {
		remedy:
			start === null
				? askForRun(input.network)
				: `First fix what keeps ${listed(start.parts)} from coming up.`,
		awaits: 'run',
	};
}

/** Answers one check, with the doubts that need no other: rare timing, a busy host, and guessed values. */
export function answerCheck(check: Check, input: CheckInput): CheckResult {
	const {id, category, gate, source, titles} = check;
	const ask = (asked: CheckInput): CheckOutcome =>
		withFrequency(check, evaluateCheck(check, asked), asked);
	const outcome = ask(input);
	const doubt = askAboutBusyHost(category, outcome, {input, ask});
	const title =
		doubt === undefined
			? (outcome.title ?? (outcome.status === 'fail' ? titles.fail : titles.pass))
			: titles.pass;
	const result = {id, category, gate, source, ...(doubt ?? outcome), title};
	return weighGuesses(result, titles, listUsedAssumptions(input.network));
}
