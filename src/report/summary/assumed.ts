/** What a result assumed, and whether its answer depends on that. */
import {difference, uniq} from 'es-toolkit/array';
import {joined, oneOrMany} from '../../core/text.ts';
import {intersects} from '../../core/lists.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {weightyGuesses} from '../../model/network/compile/answered.ts';
import type {ReportInput} from '../report.types.ts';
import {decidesVerdict} from '../../judge/scoring/deciding-guess.ts';
import {type Finding, isFatal} from '../../judge/scoring/findings/read.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

type Guess = {
	readonly name: string;
	/** Whether another value may remove a finding, or make it worse. Only limits that are met are tried at other values. */
	readonly affects: (finding: Finding) => boolean;
};

const defineGuess = (name: string, ids: readonly CheckId[]): Guess => ({
	name,
	affects: ({checks, questions}) =>
		intersects(ids, checks) || (ids.includes('ring-latency') && questions.includes('latency')),
});

const BUFFERS = defineGuess('buffers', ['ring-under-load']);
const DELAYS = defineGuess('delays', ['ring-latency', 'figures-after-failure', 'storage-latency']);
const MEMORY = defineGuess('memory overhead', [
	'capacity-with-one-node-down',
	'guests-fit-in-memory',
]);

/** The assumptions that are forecast at the unfavourable end of their range. */
const TRIED: Readonly<Record<string, Guess>> = {
	'switch-buffer': BUFFERS,
	'server-queue': BUFFERS,
	'cable-delay': DELAYS,
	'line-delay': DELAYS,
	'tunnel-delay': DELAYS,
	'cable-rate': defineGuess('speeds', [
		'ring-under-load',
		'ring-and-storage',
		'storage-rate',
		'jobs-finish-in-time',
	]),
	takeover: defineGuess('takeover time', [
		'hung-storage-vs-watchdog',
		'services-outlive-their-storage',
	]),
	'host-memory': MEMORY,
	'osd-memory': MEMORY,
};

type Assumed = NonNullable<Result['assumed']>;

const names = (assumed: Assumed): string[] =>
	uniq(assumed.flatMap(({id}) => TRIED[id]?.name ?? []));

/** Names the guesses, such as `guessed buffers and delays`, or returns `null` if there are none. */
const guessedText = (assumed: Assumed): string | null =>
	names(assumed).length === 0 ? null : `guessed ${joined(names(assumed))}`;

/** Whether `dependenceText` can be a warning about the verdict itself, and not only about a finding. */
export const mayRestOnGuess = (result: Result): boolean =>
	result.verdict === 'not-ready' ||
	result.assumed.some(guess => isOpen(guess) && decidesVerdict(guess, result));

const isOpen = ({matters}: Assumed[number]): boolean =>
	matters !== undefined && matters.isNote !== true;

/**
 * Says whether the verdict depends on guesses, or returns `null` if nothing was guessed. A guess is tried only at its worse
 * end, so none makes a design ready that is not. For such a design, the text names the assumptions of its own that a blocker rests on.
 */
export function dependenceText(
	result: Pick<Result, 'assumed' | 'verdict' | 'findings' | 'decidingGuesses'>,
	subject = 'This',
): string | null {
	const {assumed, verdict, findings, decidingGuesses = []} = result;
	if (verdict === 'not-ready') {
		return premisesText(assumed, findings.filter(isFatal));
	}
	const open = assumed.filter(isOpen);
	const deciding = guessedText(open.filter(guess => decidesVerdict(guess, result)));
	if (deciding !== null) {
		return `${subject} depends on ${deciding}.`;
	}
	const others = guessedText(open);
	if (others !== null) {
		const checks = new Set(open.map(({matters}) => matters?.check));
		return `${oneOrMany(checks.size, 'One finding depends', 'Some findings depend')} on ${others}.`;
	}
	const doubted = names(
		assumed.filter(
			({id, matters}) =>
				matters !== undefined ||
				decidingGuesses.some(({assumption}) => assumption === id) ||
				findings.some(finding => TRIED[id]?.affects(finding) === true),
		),
	);
	const harmless = difference(names(assumed), doubted);
	return harmless.length === 0
		? null
		: `${subject} does not depend on guessed ${joined(harmless, 'or')}.`;
}

/**
 * Names the guesses of `init` that decide the verdict. Only its own run tries their other values, so a later one only asks to confirm
 * them. Those values are the worse ones, so they matter only for a design that is ready, or will be after its steps.
 */
export function decidingGuessText({
	result: {decidingGuesses, verdict, afterNeededSteps},
	network,
}: Pick<ReportInput, 'result' | 'network'>): string | null {
	const texts = decidingGuesses?.map(({text}) => text) ?? weightyGuesses(network);
	if (texts.length === 0 || (verdict === 'not-ready' && afterNeededSteps?.blocker !== null)) {
		return null;
	}
	const outcome = verdict === 'not-ready' ? 'the outcome of the steps' : 'the verdict';
	const why = decidingGuesses === undefined ? `${outcome} may depend` : 'the verdict depends';
	return `Ringproof assumed ${joined(texts)}. Confirm that first, since ${why} on it.`;
}

function premisesText(assumed: Assumed, blockers: Result['findings']): string | null {
	const sentences = assumed.flatMap(({text, checks = []}) => {
		const blocker = blockers.find(finding => intersects(finding.checks, checks));
		return blocker === undefined ? [] : `“${blocker.title}” rests on an assumption: ${text}`;
	});
	return sentences.join(' ') || null;
}
