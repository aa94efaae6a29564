/** Decides the second answer of a result: does quorum hold in every single failure, and is split brain possible? */
import {hasCheck} from '../../../model/network/check-ids.ts';
import {losesQuorum, type Row, splitsQuorum, waitsForFence} from '../../impact/index.ts';
import {failuresText} from '../../impact/words/index.ts';
import {isFatal} from '../findings/draft.ts';
import {LINK_GAP} from '../findings/of-gaps.ts';
import {type Finding, isOpenFinding, titleAsClause} from '../findings/read.ts';
import type {CheckResult} from '../result.types.ts';
import type {AnswerInput} from './answers.types.ts';
import {nameDecidingParts} from './part-names.ts';
import type {QuorumAnswer} from './schema.ts';
import {describeException, findQuorumException, qualifyYes} from './silent.ts';
import {
	findDenyingFinding,
	findDenial,
	findingsOn,
	keepWorstRows,
	describeWorstFinding,
	isOutweighed,
	isUnformed,
	findLeadingQuestion,
	describeNotAssured,
	type EarlierAnswers,
	type AnswerSentence,
	type AnswerSentences,
	decideStateAndMark,
	type AnswerState,
	toleratedText,
	answerWithoutTable,
	addAnswerText,
} from './state-and-mark.ts';

type SplitBrain = QuorumAnswer['splitBrain'];

const SPLIT_SENTENCES: Readonly<Record<SplitBrain, string>> = {
	'ruled-out': 'No split brain.',
	possible: 'Split brain is possible.',
	'not-tested': 'Split brain is not tested yet.',
};

export function decideQuorumAnswer(judged: AnswerInput, earlier: EarlierAnswers): QuorumAnswer {
	const lost = judged.consequences.filter(losesQuorum);
	const splitBrain = lost.some(splitsQuorum) ? 'possible' : splitBrainOf(judged.checks);
	const unclear = judged.consequences.flatMap(({id, status}) => (status === 'unclear' ? id : []));
	const isBehind = ({questions, checks, failures}: Finding): boolean =>
		questions.includes('quorum') ||
		failures.some(id => unclear.includes(id)) ||
		(splitBrain === 'not-tested' && hasCheck(checks, 'split-brain-never'));
	const behind = judged.findings.filter(isBehind);
	const facts = {lost, splitBrain, behind, survives: 'Survives any single failure.'};
	const unworded = decideStateAndMark(stateFromFailures(judged, facts), behind);
	const sentences = sentencesOf(unworded.state, judged, facts);
	const silent = findQuorumException(judged, findDenial(sentences));
	// If a silent failure (one with the links up) is the only exception, it goes into the first sentence: `Survives any single failure, except if …`.
	const isOnlyException =
		silent?.refutes === true &&
		lost.length === 0 &&
		(unworded.state === 'yes' || isOnlyUntested(unworded.state, facts));
	const withSilent = isOnlyException
		? sentencesOf(unworded.state, judged, {
				...facts,
				survives: `Survives any single failure, ${silent.dependsOnChance === true ? 'but perhaps not' : 'except'} ${silent.cause}.`,
			})
		: [...sentences, describeException(silent, unworded.state)];
	return {
		...addAnswerText(qualifyYes(unworded, silent), withSilent, earlier),
		exceptions: lost.map(({id}) => id),
		// No run has partitioned a cluster that never formed.
		splitBrain: splitBrain === 'ruled-out' && isUnformed(judged) ? 'not-tested' : splitBrain,
	};
}

/** The failed check about split brain, a mandatory one first. It may be about storage, guests or addresses, which can split while quorum does not. */
export const findFailedSplitBrainCheck = (
	checks: readonly CheckResult[],
): CheckResult | undefined =>
	checks
		.filter(({category, status}) => category === 'split-brain' && status === 'fail')
		.sort((a, b) => Number(b.gate) - Number(a.gate))[0];

function splitBrainOf(checks: readonly CheckResult[]): SplitBrain {
	if (findFailedSplitBrainCheck(checks) !== undefined) {
		return 'possible';
	}
	const isRuledOut = checks.some(({id, status}) => id === 'split-brain-never' && status === 'pass');
	return isRuledOut ? 'ruled-out' : 'not-tested';
}

type QuorumFacts = {
	/** The rows of the impact table in which quorum is lost. */
	readonly lost: readonly Row[];
	readonly splitBrain: SplitBrain;
	/** The findings that bear on this answer, the most severe first. */
	readonly behind: readonly Finding[];
	/** The sentence for a cluster that keeps quorum in every row of the table. */
	readonly survives: string;
};

const lacksLink = (behind: readonly Finding[]): boolean =>
	behind.some(({id}) => id === LINK_GAP.id);

/** Whether the answer is unknown only because split brain has not been tested. */
const isOnlyUntested = (state: AnswerState, {behind}: QuorumFacts): boolean =>
	state === 'unknown' && !behind.some(isOpenFinding) && !lacksLink(behind);

/** The state by the failures and the open questions alone. `decideStateAndMark` makes it worse if a finding blocks. */
function stateFromFailures(judged: AnswerInput, facts: QuorumFacts): AnswerState {
	const {lost, splitBrain, behind} = facts;
	const {length: rowCount} = judged.consequences;
	if (isUnformed(judged)) {
		return 'no';
	}
	const isDenied = denialSentence(judged, facts) !== null;
	const isUntested = splitBrain === 'not-tested' && !behind.some(isOpenFinding);
	if (rowCount === 0 || (!isDenied && (findLeadingQuestion(behind) !== undefined || isUntested))) {
		return 'unknown';
	}
	if (lost.length === rowCount) {
		return 'no';
	}
	return isDenied || lost.length > 0 ? 'partly' : 'yes';
}

function sentencesOf(state: AnswerState, judged: AnswerInput, facts: QuorumFacts): AnswerSentences {
	const {lost, splitBrain, behind, survives} = facts;
	const split = SPLIT_SENTENCES[splitBrain];
	if (state === 'yes') {
		return [survives, split];
	}
	if (isUnformed(judged)) {
		return ['The cluster does not form: not all nodes can join.'];
	}
	if (judged.consequences.length === 0) {
		return [answerWithoutTable(behind)];
	}
	const losses = describeQuorumLosses(judged, lost);
	if (lacksLink(behind)) {
		return behind.some(isFatal)
			? [denialSentence(judged, facts) ?? losses ?? describeWorstFinding(behind)]
			: ['Unknown: the design does not state the link that corosync uses.'];
	}
	if (state === 'unknown') {
		const open = describeWorstFinding(behind);
		return open === null
			? [split, losses ?? survives]
			: [open, denialSentence(judged, facts) ?? losses];
	}
	return exceptionSentences(judged, facts);
}

function exceptionSentences(judged: AnswerInput, facts: QuorumFacts): AnswerSentences {
	const {lost, splitBrain, behind} = facts;
	const split = SPLIT_SENTENCES[splitBrain];
	const losses = describeQuorumLosses(judged, lost);
	const denial = denialSentence(judged, facts);
	if (denial === null) {
		return [losses ?? describeWorstFinding(behind), split];
	}
	const namedLosses = isOutweighed(judged, lost, behind) ? null : losses;
	return [denial, namedLosses ?? (splitBrain === 'possible' ? null : split)];
}

/** What a finding says against the answer. Returns `null` if there is none, or if the failures that lose quorum have a finding that is as severe. */
function denialSentence(judged: AnswerInput, {lost, behind}: QuorumFacts): AnswerSentence | null {
	const split = findFailedSplitBrainCheck(judged.checks);
	if (split !== undefined && (split.gate || !behind.some(isFatal))) {
		return `Split brain is possible: ${titleAsClause(split)}.`;
	}
	const open = findingsOn(judged, 'quorum').filter(
		finding => isOpenFinding(finding) && finding.unanswered !== true,
	);
	// What is wrong before anything fails comes before any failure.
	const unreached = open.find(
		finding =>
			isFatal(finding) &&
			judged.checks.some(({id, category}) => id === finding.id && category === 'reachability'),
	);
	if (unreached !== undefined) {
		return describeNotAssured(unreached);
	}
	const denial = findDenyingFinding(open) ?? (lost.length === 0 ? open[0] : undefined);
	const isAsSevere = ({state, failures}: Finding): boolean =>
		(state === 'blocks' || state === denial?.state) && lost.some(({id}) => failures.includes(id));
	return denial === undefined || open.some(isAsSevere) ? null : describeNotAssured(denial);
}

function describeQuorumLosses(judged: AnswerInput, lost: readonly Row[]): string | null {
	const {consequences: all} = judged;
	const [first, ...others] = keepWorstRows(judged, lost);
	if (first === undefined) {
		return null;
	}
	const parts = [first, ...others].filter(row => row.class !== 'cold-start');
	const tolerated = toleratedText(judged, ...(parts.length > 0 ? parts : [first, ...others]));
	if (parts.length === 0) {
		const start = `a ${failuresText([first, ...others], all)}`;
		return tolerated === null
			? `No quorum in ${start}.`
			: `Survives any single failure, but not ${start}${tolerated}.`;
	}
	const names = nameDecidingParts(parts, all, lost);
	if (tolerated !== null) {
		return `Survives any single failure except ${names}${tolerated}.`;
	}
	if (parts.every(splitsQuorum)) {
		return `Both sides keep quorum if ${names} fails.`;
	}
	if (parts.every(waitsForFence)) {
		return `Both sides keep quorum if ${names} fails, but neither can fence the other and take over.`;
	}
	if (parts.every(({isQuorumIgnored}) => isQuorumIgnored === true)) {
		return `Lost if ${names} fails, which Pacemaker is set to ignore.`;
	}
	const nodes = all.filter(({part}) => part === 'node');
	const needed = nodes.filter(row => parts.includes(row) && row.cause === 'votes');
	if (nodes.length !== 2 || needed.length === 0) {
		return `Lost if ${names} fails.`;
	}
	return needed.length === 2
		? 'Lost if either node fails: the other has no majority alone, and can start no guest.'
		: `Lost if ${names} fails: no guest can then be started.`;
}
