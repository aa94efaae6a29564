/** The checks as rules: each returns its own failure, and one more rule returns those that have no answer. */
import type {Check} from '../../checks/check.types.ts';
import type {CheckResult} from '../result.types.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, flawOfCheck, isFatalFlaw, question} from '../findings/flaw.ts';
import {UNTESTED, awaitsRun, findCheckWith} from '../findings/read.ts';
import {askForRun} from '../../checks/_outcome.ts';
import {counted} from '../../../core/text.ts';
import {describeFailedStart} from './not-up.ts';
import {formatCommand} from '../../../core/design-commands.ts';
import {markAsUntried} from '../findings/untried.ts';
import {partition, uniq} from 'es-toolkit/array';
import {withStatus} from '../../../core/named-items.ts';

export const ruleOfCheck = (check: Check): Rule => ({
	...check,
	find({checks}) {
		const result = findCheckWith({checks}, check.id, 'fail');
		// No forecast has tried a check's own remedy. A note keeps it as untried advice, since no repair is searched for a note.
		const advice = result?.isNote === true ? result.remedy : null;
		return result === undefined
			? []
			: [
					{
						...flawOfCheck(result),
						remedy: advice === null || result.gate ? null : markAsUntried(advice),
					},
				];
	},
});

export const checksAnswered: Rule = {
	id: 'untested',
	titles: {pass: 'Every check has an answer'},
	category: 'configuration',
	source: 'What is unknown never passes.',
	gate: true,
	find: findUnanswered,
};

/** The checks that wait for a run are one flaw. In a failed design they all wait, because its blockers come first. */
function findUnanswered(facts: Facts, earlier: readonly Flaw[]): readonly Flaw[] {
	const isDecided = earlier.some(isFatalFlaw);
	const notUp = describeFailedStart(facts);
	const waits = (check: CheckResult): boolean =>
		!earlier.some(({checks}) => checks.includes(check)) &&
		((isDecided && !outlastsRepairs(check)) ||
			((facts.runs.length === 0 || notUp !== null) && awaitsRun(check)));
	const [waiting, others] = partition(withStatus(facts.checks, 'unknown'), waits);
	const open = others.map(flawOfCheck);
	if (waiting.length === 0) {
		return open;
	}
	const all = flawOfWaiting(facts, waiting, [...earlier, ...open]);
	const state = waiting.some(({gate}) => gate) ? 'blocks' : 'to-decide';
	return [...open, isDecided || notUp === null ? all : {...all, ...notUp, state}];
}

/**
 * The question of load on corosync's links stays open whatever else is repaired, and so do an unknown spare link and a round trip that probably
 * misses its limit.
 */
const outlastsRepairs = ({id, gate, flaw: kind}: CheckResult): boolean =>
	(id === 'ring-under-load' && !gate) || id === 'spare-links' || kind === 'likely-too-slow';

function flawOfWaiting(
	{network}: Facts,
	checks: readonly CheckResult[],
	others: readonly Flaw[],
): Flaw {
	const has = (state: Flaw['state']): boolean => others.some(found => found.state === state);
	// A missing run keeps the verdict open, but it is no flaw of the design.
	const isNote = others.some(isFatalFlaw) || checks.some(({gate}) => gate);
	const hasOthers = others.some(found => found.isOpen && found.checks.length > 0);
	const open = `${counted(checks.length, 'check')} without an answer`;
	const remedies = checks.flatMap(({awaits, remedy}) =>
		awaits === 'simulator' ? askForRun(network) : (remedy ?? []),
	);
	return question({
		id: UNTESTED,
		cause: 'unanswered-checks',
		state: isNote ? 'note' : 'to-decide',
		title: checks.every(awaitsRun) ? 'The failures are not tested yet' : open,
		reason: has('blocks')
			? `The result ${hasOthers ? 'also ' : ''}has ${open}.`
			: `No ${has('to-decide') ? 'fatal ' : ''}flaw found so far. \`${formatCommand('prove', network)}\` tests the failures.`,
		remedy: uniq(remedies).join(' '),
		checks,
	});
}

export const somethingShown: Rule = {
	id: 'nothing-shown',
	titles: {pass: 'A mandatory check applies to the design'},
	category: 'configuration',
	source: 'What is unknown never passes.',
	gate: true,
	find: ({checks}) =>
		checks.some(({gate, status}) => gate && status !== 'not-applicable') ? [] : [NOTHING_SHOWN],
};

const NOTHING_SHOWN = question({
	id: 'nothing-shown',
	cause: 'not-tested',
	state: 'blocks',
	title: 'Nothing was shown',
	reason: 'No mandatory check applies to this design.',
	remedy: 'Describe the cluster under `stack`, and its guests under `services`.',
});
