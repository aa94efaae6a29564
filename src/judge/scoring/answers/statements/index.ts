/** What a result's answers say. This reads only what a result stores, so a saved run gets today's words. */
import {isOfCheck} from '../../findings/read.ts';
import type {AnswerInput, UnwordedAnswers} from '../answers.types.ts';
import type {Answers, StorageLatency} from '../schema.ts';
import {findGuestsDown, findUnformedCluster} from './broken.ts';
import {stateGuests} from './guests.ts';
import {stateLatency, stateStorageLatency} from './latency.ts';
import {stateQuorum} from './quorum.ts';
import {stateSplitBrain} from './split-brain.ts';
import {type Statement, type StatementOn, toSentence} from './statement.ts';
import {FORMS} from '../../../../outcome/words/forms.ts';

type Setting = {
	readonly storageLatency?: StorageLatency | undefined;
	readonly isAboveTable?: boolean;
};

/** Lists the statements in the order of their questions: latency, quorum, split brain and guests. Above the table of failures, they do not repeat its lines. */
export function listStatements(
	judged: AnswerInput,
	{latency, quorum, guests}: UnwordedAnswers,
	{storageLatency, isAboveTable = false}: Setting = {},
): readonly Statement[] {
	const unformed = findUnformedCluster(judged);
	const ofQuorum: StatementOn<'quorum'> | undefined =
		quorum &&
		(unformed === undefined
			? stateQuorum(judged, quorum, latency)
			: {question: 'quorum', mark: quorum.mark, word: 'never complete', ...unformed});
	return [
		latency && stateLatency(judged, latency),
		storageLatency && stateStorageLatency(storageLatency),
		ofQuorum,
		stateSplitBrain(judged, quorum),
		guests && stateGuestsAfter(judged, {latency, guests, isAboveTable}, ofQuorum),
	].filter(statement => statement !== undefined);
}

function stateGuestsAfter(
	judged: AnswerInput,
	{
		latency,
		guests,
		isAboveTable,
	}: UnwordedAnswers & {readonly guests: object; readonly isAboveTable: boolean},
	ofQuorum: StatementOn<'quorum'> | undefined,
): StatementOn<'users'> {
	const base = {question: 'users', mark: guests.mark} as const;
	const access = guests.isAccessUnchecked === true ? [FORMS.remark('access-unknown')] : [];
	if (ofQuorum?.isBroken === true) {
		const cause = FORMS.reason('no-cluster');
		return {...base, word: 'at risk', cause, remarks: access, finding: ofQuorum.finding};
	}
	const down = judged.users.guests === 0 ? undefined : findGuestsDown(judged);
	return down === undefined || guests.mark === 'pass'
		? stateGuests(judged, guests, {latency, ofQuorum: ofQuorum?.finding, isAboveTable})
		: {...base, word: 'unavailable', ...down, remarks: [...down.remarks, ...access]};
}

/** Gives each answer its text, which follows from its decided mark and so cannot contradict it. */
export function addAnswerTexts(judged: AnswerInput, answers: UnwordedAnswers): Answers {
	const statements = listStatements(judged, answers);
	const wordsOf = (...questions: readonly Statement['question'][]) => {
		const said = statements.filter(({question}) => questions.includes(question));
		const reason = said
			.flatMap(({finding}) => finding ?? [])
			.find(finding => isOfCheck(finding) && finding.unanswered !== true);
		return {text: said.map(toSentence).join(' '), ...(reason && {deniedBy: reason.id})};
	};
	const {latency, quorum, guests} = answers;
	const {text} = wordsOf('latency');
	return {
		...(latency && {latency: {...latency, text}}),
		...(quorum && {quorum: {...quorum, ...wordsOf('quorum', 'split-brain')}}),
		...(guests && {guests: {...guests, ...wordsOf('users')}}),
	};
}
