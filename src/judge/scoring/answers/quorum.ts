/** Does quorum hold in every single failure, and is split brain possible? */
import {hasCheck} from '../../../model/network/check-ids.ts';
import {losesQuorum, type Row, splitsQuorum, waitsForFence} from '../../impact/index.ts';
import {failuresText} from '../../impact/words/index.ts';
import {isFatal} from '../findings/draft.ts';
import {LINK_GAP} from '../findings/of-gaps.ts';
import {type Finding, isOpen, titleAsClause} from '../findings/read.ts';
import type {CheckResult} from '../result.types.ts';
import type {Judged} from './answers.types.ts';
import {decidingParts} from './part-names.ts';
import type {QuorumAnswer} from './schema.ts';
import {describeException, findQuorumException, qualifyYes} from './silent.ts';
import {
	denialAmong,
	findDenial,
	findingsOn,
	gravestOf,
	gravestSentence,
	isOutweighed,
	isUnformed,
	leadingQuestion,
	notAssured,
	type EarlierAnswers,
	type Sentence,
	type Sentences,
	standingOf,
	type State,
	toleratedText,
	withoutTable,
	worded,
} from './standing.ts';

type SplitBrain = QuorumAnswer['splitBrain'];

const SPLIT_SENTENCES: Readonly<Record<SplitBrain, string>> = {
	'ruled-out': 'No split brain.',
	possible: 'Split brain is possible.',
	'not-tested': 'Split brain is not tested yet.',
};

export function quorumAnswer(judged: Judged, earlier: EarlierAnswers): QuorumAnswer {
	const lost = judged.consequences.filter(losesQuorum);
	const splitBrain = lost.some(splitsQuorum) ? 'possible' : splitBrainOf(judged.checks);
	const unclear = judged.consequences.flatMap(({id, status}) => (status === 'unclear' ? id : []));
	const isBehind = ({questions, checks, failures}: Finding): boolean =>
		questions.includes('quorum') ||
		failures.some(id => unclear.includes(id)) ||
		(splitBrain === 'not-tested' && hasCheck(checks, 'split-brain-never'));
	const behind = judged.findings.filter(isBehind);
	const found = {lost, splitBrain, behind, survives: 'Survives any single failure.'};
	const standing = standingOf(ownState(judged, found), behind);
	const sentences = sentencesOf(standing.state, judged, found);
	const silent = findQuorumException(judged, findDenial(sentences));
	// It is part of the sentence on single failures where it is their only exception.
	const isOnlyException =
		silent?.refutes === true &&
		lost.length === 0 &&
		(standing.state === 'yes' || isOnlyUntested(standing.state, found));
	const withSilent = isOnlyException
		? sentencesOf(standing.state, judged, {
				...found,
				survives: `Survives any single failure, ${silent.dependsOnChance === true ? 'but perhaps not' : 'except'} ${silent.cause}.`,
			})
		: [...sentences, describeException(silent, standing.state)];
	return {
		...worded(qualifyYes(standing, silent), withSilent, earlier),
		exceptions: lost.map(({id}) => id),
		// No run has partitioned a cluster that never formed.
		splitBrain: splitBrain === 'ruled-out' && isUnformed(judged) ? 'not-tested' : splitBrain,
	};
}

/** The failed check about split brain, a mandatory one first. It may be about storage, guests or addresses, which can split while quorum does not. */
export const splitCheckOf = (checks: readonly CheckResult[]): CheckResult | undefined =>
	checks
		.filter(({category, status}) => category === 'split-brain' && status === 'fail')
		.sort((a, b) => Number(b.gate) - Number(a.gate))[0];

function splitBrainOf(checks: readonly CheckResult[]): SplitBrain {
	if (splitCheckOf(checks) !== undefined) {
		return 'possible';
	}
	const isRuledOut = checks.some(({id, status}) => id === 'split-brain-never' && status === 'pass');
	return isRuledOut ? 'ruled-out' : 'not-tested';
}

type Found = {
	readonly lost: readonly Row[];
	readonly splitBrain: SplitBrain;
	readonly behind: readonly Finding[];
	/** The sentence for a cluster that keeps quorum in every row of the table. */
	readonly survives: string;
};

const lacksLink = (behind: readonly Finding[]): boolean =>
	behind.some(({id}) => id === LINK_GAP.id);

const isOnlyUntested = (state: State, {behind}: Found): boolean =>
	state === 'unknown' && !behind.some(isOpen) && !lacksLink(behind);

function ownState(judged: Judged, found: Found): State {
	const {lost, splitBrain, behind} = found;
	const {length: all} = judged.consequences;
	if (isUnformed(judged)) {
		return 'no';
	}
	const isDenied = denialSentence(judged, found) !== null;
	const isUntested = splitBrain === 'not-tested' && !behind.some(isOpen);
	if (all === 0 || (!isDenied && (leadingQuestion(behind) !== undefined || isUntested))) {
		return 'unknown';
	}
	if (lost.length === all) {
		return 'no';
	}
	return isDenied || lost.length > 0 ? 'partly' : 'yes';
}

function sentencesOf(state: State, judged: Judged, found: Found): Sentences {
	const {lost, splitBrain, behind, survives} = found;
	const split = SPLIT_SENTENCES[splitBrain];
	if (state === 'yes') {
		return [survives, split];
	}
	if (isUnformed(judged)) {
		return ['The cluster does not form: not all nodes can join.'];
	}
	if (judged.consequences.length === 0) {
		return [withoutTable(behind)];
	}
	const losses = lostSentence(judged, lost);
	if (lacksLink(behind)) {
		return behind.some(isFatal)
			? [denialSentence(judged, found) ?? losses ?? gravestSentence(behind)]
			: ['Unknown: the design does not state the link that corosync uses.'];
	}
	if (state === 'unknown') {
		const open = gravestSentence(behind);
		return open === null
			? [split, losses ?? survives]
			: [open, denialSentence(judged, found) ?? losses];
	}
	return exceptionSentences(judged, found);
}

function exceptionSentences(judged: Judged, found: Found): Sentences {
	const {lost, splitBrain, behind} = found;
	const split = SPLIT_SENTENCES[splitBrain];
	const losses = lostSentence(judged, lost);
	const denial = denialSentence(judged, found);
	if (denial === null) {
		return [losses ?? gravestSentence(behind), split];
	}
	const told = isOutweighed(judged, lost, behind) ? null : losses;
	return [denial, told ?? (splitBrain === 'possible' ? null : split)];
}

/** What a check says against the answer, unless the lost failures say something as grave. */
function denialSentence(judged: Judged, {lost, behind}: Found): Sentence | null {
	const split = splitCheckOf(judged.checks);
	if (split !== undefined && (split.gate || !behind.some(isFatal))) {
		return `Split brain is possible: ${titleAsClause(split)}.`;
	}
	const open = findingsOn(judged, 'quorum').filter(one => isOpen(one) && one.unanswered !== true);
	// What is wrong before anything fails comes before any failure.
	const unreached = open.find(
		one =>
			isFatal(one) &&
			judged.checks.some(({id, category}) => id === one.id && category === 'reachability'),
	);
	if (unreached !== undefined) {
		return notAssured(unreached);
	}
	const denial = denialAmong(open) ?? (lost.length === 0 ? open[0] : undefined);
	const isAsGrave = ({state, failures}: Finding): boolean =>
		(state === 'blocks' || state === denial?.state) && lost.some(({id}) => failures.includes(id));
	return denial === undefined || open.some(isAsGrave) ? null : notAssured(denial);
}

function lostSentence(judged: Judged, lost: readonly Row[]): string | null {
	const {consequences: all} = judged;
	const [first, ...others] = gravestOf(judged, lost);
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
	const names = decidingParts(parts, all, lost);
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
