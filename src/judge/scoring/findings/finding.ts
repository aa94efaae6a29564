/** Makes one finding of the flaws with one cause. */
import type {CheckResult} from '../result.types.ts';
import type {Finding} from './schema.ts';
import {type Flaw, checkOf, flawOfCheck, gravestFirst, isFatalFlaw} from './flaw.ts';
import type {FlawGroup} from './group.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {causeOf} from './causes.ts';
import {harmOfRow, questionsOfRows} from './row-harm.ts';
import {rowsOfWeakSpot} from './relations.ts';
import {sum} from 'es-toolkit/math';
import {titleAsClause} from './read.ts';
import {uniq} from 'es-toolkit/array';
import {weightOfFlaw, weightOfRow} from './weights.ts';

export function toFinding(group: FlawGroup, network: Network): Finding {
	const {flaws} = group;
	const rowFlaws = flaws.filter(({rows}) => rows.length > 0);
	const ofRows = {
		questions: rowFlaws.flatMap(({rows}) => questionsOfRows(network, rows)),
		harms: rowFlaws.flatMap(({rows}) => rows.map(row => harmOfRow(network, row))),
		weight: sum(rowFlaws.flatMap(({rows}) => rows.map(row => weightOfRow(network, row)))),
	};
	return describe(group, ofRows);
}

/** The finding that a check would have by itself. */
export function findingOfCheck(check: CheckResult): Finding {
	const lead = flawOfCheck(check);
	return describe({lead, flaws: [lead], symptoms: []}, {questions: [], harms: [], weight: 0});
}

type OfRows = Pick<Finding, 'questions'> & {
	readonly harms: readonly Finding['harm'][];
	readonly weight: number;
};

const HARMS = ['data', 'every-guest', 'hidden-dependency'] as const;

function describe(group: FlawGroup, ofRows: OfRows): Finding {
	const {lead, flaws, symptoms} = group;
	const [gravest = lead] = [lead, ...symptoms].toSorted(gravestFirst);
	const harms = [...flaws.map(harmOf), ...ofRows.harms];
	const harm = HARMS.find(kind => harms.includes(kind));
	const cause = lead.rootCause ?? symptoms[0]?.rootCause;
	return {
		id: lead.id,
		state: gravest.state,
		...(gravest.isOpen && {unanswered: true}),
		...(flaws.some(found => found.cause === 'misses-2ms') && {missesTwoMs: true}),
		title: lead.title,
		...describeText(group),
		...describeRemedy(group),
		...(lead.accepted && {accepted: lead.accepted}),
		checks: uniq(flaws.flatMap(({checks}) => checks.map(({id}) => id))),
		...(symptoms.length > 0 && {explains: symptoms.map(({id}) => id)}),
		failures: flaws.flatMap(({rows}) => rows.map(({id}) => id)),
		...(cause !== undefined && {cause}),
		questions: uniq([...flaws.flatMap(questionsOf), ...ofRows.questions]),
		...(harm !== undefined && {harm}),
		weight: sum(flaws.map(weightOfFlaw)) + ofRows.weight,
	};
}

/** A weak spot opens the text of the failures that it makes harmful, and a cause is followed by its worst symptom. */
function describeText({
	lead,
	flaws,
	symptoms: [worst],
}: FlawGroup): Pick<Finding, 'text' | 'quotes' | 'evidence'> {
	const {reason, evidence} = lead;
	const weakSpot = flaws.find(
		found =>
			causeOf(found).follows?.includes(rowsOfWeakSpot) === true && rowsOfWeakSpot(lead, found),
	);
	if (weakSpot !== undefined) {
		return {text: `${weakSpot.reason} ${reason}`, quotes: [weakSpot.id], evidence};
	}
	// The check that reports some rows has their words already.
	if (worst === undefined || worst.checks[0] === checkOf(lead)) {
		return {text: reason, evidence};
	}
	const isOfCheck = checkOf(worst) !== undefined;
	// A cause that blocks by itself needs no figures from the run.
	if (isFatalFlaw(lead)) {
		return {
			text: isOfCheck && !worst.isOpen ? `${reason} As a result, ${titleAsClause(worst)}.` : reason,
			evidence,
		};
	}
	return {
		text: `${reason} ${worst.reason}`,
		...(isOfCheck && {quotes: [worst.id]}),
		evidence: worst.evidence,
	};
}

/** An open finding asks with the gravest request that also says what to do if the answer is bad. */
function describeRemedy({lead, flaws}: FlawGroup): Pick<Finding, 'remedy' | 'request'> {
	const {remedy, request} =
		flaws.toSorted(gravestFirst).find(found => lead.isOpen && found.request !== undefined) ?? lead;
	return {remedy, ...(request && {request})};
}

function questionsOf(found: Flaw): Finding['questions'] {
	const {bearsOn = [], denies = []} = causeOf(found);
	const ofHarm = harmOf(found) === 'every-guest' ? (['users'] as const) : [];
	return [...bearsOn, ...(isFatalFlaw(found) ? denies : []), ...ofHarm];
}

/** That a dependency is unknown hides it too. */
function harmOf(found: Flaw): Finding['harm'] {
	const {harm} = causeOf(found);
	return checkOf(found)?.status === 'unknown' && harm !== 'hidden-dependency' ? undefined : harm;
}
