/** What a design that is not ready needs, in the words of its own report, and which of two such designs that makes the choice. */
import {counted} from '../../core/text.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ReportInput} from '../report.types.ts';
import {shownSteps} from '../summary/steps.ts';
import type {Side} from './comparison.types.ts';

/** The needed steps with what they buy and their drawbacks, and then what the design is after them. It is empty if no step is needed, or none was sought. */
export function listNeededSteps(result: Result): readonly string[] {
	const {needed, outcome} = shownSteps(result);
	const steps = needed.map(({number, text, purchase, drawback}) =>
		[`${number}.`, text, purchase, drawback !== null && `Drawback: ${drawback}`]
			.filter(Boolean)
			.join(' '),
	);
	return steps.length === 0 ? [] : [...steps, ...outcome];
}

/** Says which of the designs that are not ready become so with their steps. Returns `null` if that is known of none. */
export function describeChoiceAfterSteps(
	pair: Side<ReportInput>,
	names: Side<string>,
): string | null {
	const [first = null, second = null] = pair.map(({result}) => describeAfterSteps(result));
	if (first !== null && second !== null) {
		return first === second
			? `With its needed steps, each ${first}.`
			: `With its needed steps, ${names[0]} ${first}. With its own, ${names[1]} ${second}.`;
	}
	const [name, after] = first === null ? [names[1], second] : [names[0], first];
	const isOtherStuck = pair.every(({result}) => result.verdict === 'not-ready');
	const other = isOtherStuck ? ' That is not known of the other.' : '';
	return after === null ? null : `With its needed steps, ${name} ${after}.${other}`;
}

function describeAfterSteps(result: Result): string | null {
	const {afterNeededSteps: after} = result;
	if (result.verdict !== 'not-ready' || after?.blocker !== null) {
		return null;
	}
	const verdict = after.evidence === 'simulated' ? 'is ready' : 'has no fatal flaw by the forecast';
	return after.risks === 0 ? verdict : `${verdict}, with ${counted(after.risks, 'risk')} to decide`;
}
