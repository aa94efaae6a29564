/**
 * What keeps a ready design from exit code 0: the answers on latency, quorum and split brain that are at risk or unknown. An exception that the
 * design accepts or allows has another mark, and so is not among them.
 */
import {intersects} from '../../core/lists.ts';
import type {AnswerInput} from './answers/answers.types.ts';
import {listStatements} from './answers/statements/index.ts';
import {type Statement, toSentence} from './answers/statements/statement.ts';
import {listSplittingRows} from './answers/statements/split-brain.ts';
import {type Finding, listOpenFindings} from './findings/read.ts';
import type {Result} from './result.types.ts';

export type Answered = AnswerInput & Pick<Result, 'verdict' | 'answers' | 'storageLatency'>;

type Question = Exclude<Statement['question'], 'users'>;

type UndecidedAnswer = {
	readonly question: Question;
	readonly mark: 'risk' | 'unknown';
	readonly text: string;
	/** The open findings behind it. */
	readonly findings: readonly Finding[];
};

export const listUndecidedAnswers = (judged: Answered): readonly UndecidedAnswer[] =>
	listStatements(judged, judged.answers, {storageLatency: judged.storageLatency}).flatMap(
		statement => {
			const {question, mark} = statement;
			return question === 'users' || (mark !== 'risk' && mark !== 'unknown')
				? []
				: {
						question,
						mark,
						text: toSentence(statement),
						findings: listOpenFindings(judged).filter(isBehind(question, judged)),
					};
		},
	);

function isBehind(question: Question, judged: Answered): (finding: Finding) => boolean {
	if (question === 'split-brain') {
		const checks = judged.checks.filter(({category}) => category === question).map(({id}) => id);
		const failures = listSplittingRows(judged).map(({id}) => id);
		return finding =>
			intersects<string>(finding.checks, checks) || intersects(finding.failures, failures);
	}
	const {latency = judged.storageLatency, quorum} = judged.answers;
	const {findings = []} = {latency, quorum}[question] ?? {};
	return ({id}) => findings.includes(id);
}
