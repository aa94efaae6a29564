/** A check or a failure that does harm only because of what an import guessed has no answer yet: it asks the question instead of blaming the cluster. */
import {matchesAny} from '../../core/patterns.ts';
import {askQuestion} from '../checks/_outcome.ts';
import {CONFIRM} from '../checks/_words.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {CheckResult, Result} from './result.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {withStatus} from '../../core/named-items.ts';
import {causeOfCheck} from './findings/causes.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/** Returns the question that a failed check asks instead, if an open entry may explain it. */
export function askAboutImport(
	result: CheckResult,
	{unconfirmed}: Network,
	listRows: () => readonly Row[],
): Partial<CheckResult> | undefined {
	const open = unconfirmed.filter(({confirmed}) => !confirmed);
	const entry =
		open.find(({checks}) => namesCheck(checks, result.id)) ??
		(failsWithRows(result) ? findGuessBehind(open, withStatus(listRows(), 'violated')) : undefined);
	return (
		entry && {
			status: 'unknown',
			...askBefore(result.reason, entry),
			remedy: CONFIRM,
			awaits: 'confirmation',
		}
	);
}

const failsWithRows = (check: CheckResult): boolean => causeOfCheck(check).failsWithRows === true;

/** Returns the entry behind the first row, provided that an entry may explain every one. */
export function findGuessBehind(
	entries: readonly OpenEntry[],
	rows: readonly Row[],
): OpenEntry | undefined {
	const causes = rows.map(row => entries.find(entry => mayExplain(entry, row)));
	return causes.includes(undefined) ? undefined : causes[0];
}

type OpenEntry = Network['unconfirmed'][number];

export const askBefore = (statement: string, {text}: OpenEntry) =>
	askQuestion(text, `As the design stands: ${statement}`);

/** The open guesses that may be about particular parts. One that names every failure says only that a file is missing. */
export const guessedParts = ({unconfirmed}: Network): readonly OpenEntry[] =>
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
			check =>
				namesCheck(checks, check.id) ||
				(failsWithRows(check) && violated.some(row => matchesAny(failures, row.id))),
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
