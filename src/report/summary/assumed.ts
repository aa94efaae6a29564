/** What a result assumed, and whether its answer depends on that. */
import {joined, oneOrMany} from '../../core/text.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {weightyGuesses} from '../../model/network/compile/answered.ts';
import type {ReportInput} from '../report.types.ts';
import {decidesVerdict} from '../../judge/scoring/deciding-guess.ts';

/** The assumptions that are forecast at both ends, or at the unfavourable one. */
const TRIED: Readonly<Record<string, string>> = {
	'switch-buffer': 'buffers',
	'server-queue': 'buffers',
	'cable-delay': 'delays',
	'line-delay': 'delays',
	'tunnel-delay': 'delays',
	'cable-rate': 'speeds',
	takeover: 'takeover time',
	'host-memory': 'memory overhead',
	'osd-memory': 'memory overhead',
};

type Assumed = NonNullable<Result['assumed']>;

const names = (assumed: Assumed): string[] => [
	...new Set(assumed.flatMap(({id}) => TRIED[id] ?? [])),
];

/** Names the guesses, such as `guessed buffers and delays`, or returns `null` if there are none. */
const guessedText = (assumed: Assumed): string | null =>
	names(assumed).length === 0 ? null : `guessed ${joined(names(assumed))}`;

/**
 * Says whether the verdict depends on guesses, or returns `null` if nothing was guessed or the result is older. A guess is tried only
 * at its worse end, so none makes a design ready that is not. Such a design is told which of its own assumptions a blocker rests on.
 */
export function dependenceText(
	result: Pick<Result, 'assumed' | 'verdict' | 'findings' | 'decidingGuesses'>,
	subject = 'This',
): string | null {
	const {assumed = [], verdict, findings, decidingGuesses = []} = result;
	if (verdict === 'not-ready') {
		return premisesText(assumed, findings.filter(isFatal));
	}
	const open = assumed.filter(({matters}) => matters !== undefined && matters.isNote !== true);
	const deciding = guessedText(open.filter(guess => decidesVerdict(guess, result)));
	if (deciding !== null) {
		return `${subject} depends on ${deciding}.`;
	}
	const others = guessedText(open);
	if (others !== null) {
		const checks = new Set(open.map(({matters}) => matters?.check));
		return `${oneOrMany(checks.size, 'One finding depends', 'Some findings depend')} on ${others}.`;
	}
	const harmless = names(
		assumed.filter(({id}) => !decidingGuesses.some(({assumption}) => assumption === id)),
	);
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
	const [guesses, them] = texts.length === 1 ? ['a guess', 'it'] : ['guesses', 'them'];
	const lead =
		decidingGuesses === undefined
			? `Confirm ${oneOrMany(texts, 'this guess', 'these guesses')} first, since no other value was tried`
			: `The verdict rests on ${guesses}, so confirm ${them} first`;
	return `${lead}: ${texts.join('; ')}.`;
}

function premisesText(assumed: Assumed, blockers: Result['findings']): string | null {
	const sentences = assumed.flatMap(({text, checks = []}) => {
		const blocker = blockers.find(one => one.checks.some(id => checks.includes(id)));
		return blocker === undefined ? [] : `“${blocker.title}” rests on an assumption: ${text}`;
	});
	return sentences.join(' ') || null;
}
