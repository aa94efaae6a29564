/** A check or a failure that does harm only because of what an import guessed has no answer yet: it asks the question instead of blaming the cluster. */
import {omit} from 'es-toolkit/object';
import {matchesAny} from '../../core/patterns.ts';
import type {CheckId} from '../../model/network/check-ids.ts';
import {askQuestion} from '../checks/_outcome.ts';
import {CONFIRM} from '../checks/_words.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {CheckResult, Result} from './result.types.ts';
import {findCheck} from '../checks/index.ts';
import type {Row} from '../../outcome/row.schema.ts';
import type {FindingDraft} from './findings/draft.ts';
import {withStatus} from '../../core/named-items.ts';

export function withOpenQuestions(
	results: readonly CheckResult[],
	{unconfirmed}: Network,
	rows: readonly Row[],
): readonly CheckResult[] {
	const open = unconfirmed.filter(({confirmed}) => !confirmed);
	const causes = withStatus(rows, 'violated').map(row =>
		open.find(entry => mayExplain(entry, row)),
	);
	// The checks that fail with the table are excused only if an open entry may explain every violated row.
	const entryForTable = causes.includes(undefined) ? undefined : causes[0];
	return results.map(result => {
		const entry =
			open.find(({checks}) => namesCheck(checks, result.id)) ??
			(findCheck(result.id)?.failsWithRows === true ? entryForTable : undefined);
		return result.status === 'fail' && entry !== undefined
			? {
					...result,
					status: 'unknown',
					...askBefore(result.reason, entry),
					remedy: CONFIRM,
					awaits: 'confirmation',
				}
			: result;
	});
}

type OpenEntry = Network['unconfirmed'][number];

const askBefore = (statement: string, {text}: OpenEntry) =>
	askQuestion(text, `As the design stands: ${statement}`);

/** Turns a finding into a question if guesses may explain all its failures, so that no repair is bought for it. It keeps its state and its points. */
export function withGuessedFailures(
	drafts: readonly FindingDraft[],
	network: Network,
	{rows, results}: {readonly rows: readonly Row[]; readonly results: readonly CheckResult[]},
): readonly FindingDraft[] {
	const guesses = guessedParts(network);
	// A mandatory check that finds a flaw of its own needs no failure to show it.
	const ownFlaws = results.filter(
		({id, gate, status}) => gate && status === 'fail' && findCheck(id)?.failsWithRows !== true,
	);
	return drafts.map(draft => {
		const {id, state, unanswered, checks, failures, text} = draft;
		const isClaim =
			id.startsWith('failures:') &&
			(state === 'blocks' || state === 'to-decide') &&
			unanswered !== true &&
			!ownFlaws.some(flaw => checks.includes(flaw.id));
		const causes = rows
			.filter(row => isClaim && failures.includes(row.id))
			.map(row => guesses.find(entry => mayExplain(entry, row)));
		const [entry] = causes;
		return entry === undefined || causes.includes(undefined)
			? draft
			: {
					...omit(draft, ['acceptance']),
					unanswered: true,
					text: askBefore(text, entry).reason,
					remedy: CONFIRM,
				};
	});
}

/** The open guesses that may be about particular parts. One that names every failure says only that a file is missing. */
const guessedParts = ({unconfirmed}: Network): readonly OpenEntry[] =>
	unconfirmed.filter(
		({kind, confirmed, failures}) => kind === 'guessed' && !confirmed && !failures.includes('*'),
	);

/** Whether a server may only stand for something that no file describes. */
export const isStandIn = (network: Network, server: string): boolean =>
	guessedParts(network).some(
		({worstCase, failures}) => !worstCase && matchesAny(failures, `server:${server}`),
	);

type Entry = {
	readonly confirmed?: boolean | undefined;
	readonly worstCase?: boolean | undefined;
	readonly failures?: readonly string[] | undefined;
	readonly checks?: readonly string[] | undefined;
};

/** Lists the entries of `unconfirmed` that keep a verdict inconclusive. One that already assumes the worst case counts only if it may explain a failure. */
export function awaitedEntries<Given extends Entry>(
	entries: readonly Given[],
	result: Result,
): readonly Given[] {
	const waiting = result.checks.filter(
		({id, gate, awaits}) => gate && awaits === 'confirmation' && id !== 'import-confirmed',
	);
	const violated = withStatus(result.consequences, 'violated');
	const explainsFailure = ({checks = [], failures = []}: Entry): boolean =>
		waiting.some(
			({id}) =>
				namesCheck(checks, id) ||
				(findCheck(id)?.failsWithRows === true &&
					violated.some(row => matchesAny(failures, row.id))),
		);
	return result.verdict === 'not-ready'
		? []
		: entries.filter(
				entry => entry.confirmed !== true && (entry.worstCase !== true || explainsFailure(entry)),
			);
}

/** A leading `!` excepts a check from the other patterns. */
const namesCheck = (patterns: readonly string[], id: CheckId): boolean =>
	matchesAny(patterns, id) && !patterns.includes(`!${id}`);

/** Whether a guess may explain a failed row. A guess about cables or guests cannot explain a lack of votes. */
function mayExplain({failures, checks}: OpenEntry, {id, cause}: Row): boolean {
	const lacksVotes = cause === 'votes' && isOfKind(id, 'server', 'cold-start');
	return (
		matchesAny(failures, id) &&
		(!lacksVotes || namesCheck(checks, 'quorum-through-every-single-failure'))
	);
}
