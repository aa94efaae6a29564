/** The sentences of an explanation that the studio uses too. */
import {compact} from 'es-toolkit/array';
import type {
	Explanation,
	FirstCause,
	LoggedProgram,
	ChainStep,
} from '../../operations/explain/explanation.types.ts';
import {isUnderstood, detectLoggedStack} from '../../operations/explain/reading/programs.ts';

const FIRST_TITLES: Readonly<Record<FirstCause['certainty'], string>> = {
	sure: 'The first thing that went wrong',
	likely: 'The likely cause',
	'cannot-tell': 'Cannot tell the cause; the first sign',
};

/** The heading of the first cause. A fault without any visible effect is not called a cause. */
export function firstTitle({outage, unrest}: Explanation, first: FirstCause): string {
	const hasEffect = outage !== null || unrest?.lost.some(line => line !== first.text) === true;
	return hasEffect || first.cause === null
		? FIRST_TITLES[first.certainty]
		: 'The fault that these lines show';
}

export const runnersUpTitle = (first: FirstCause | null): string =>
	(first?.cause ?? null) === null ? 'Possible, but not shown to be the cause' : 'Less likely';

const hasUnknownLines = ({unknownCount}: LoggedProgram): boolean => unknownCount > 0;

/** The headline where no outage was found. It gives an all-clear only for logs in which every line was understood. */
export function noLossText({
	isAllClear,
	unrest,
	warnings,
	open,
	planned,
	logs: {programs},
}: Explanation): string {
	if (isAllClear) {
		return 'Nothing was lost and nothing went wrong, as far as these logs go.';
	}
	if (programs.some(hasUnknownLines)) {
		return 'Cannot tell whether anything was lost: some lines of the cluster or its storage were not understood.';
	}
	const noLoss = noLossSentence(programs, planned);
	if (programs.some(({errorCount}) => errorCount > 0)) {
		return `${noLoss} That is no all-clear: some lines look like errors, and were not understood.`;
	}
	if (warnings.length > 0) {
		return `${noLoss} That is no all-clear: they hold warnings.`;
	}
	const understood = programs.filter(isUnderstood);
	return unrest !== null || open.length > 0 || understood.length === 0
		? noLoss
		: `${noLoss} No trouble was logged by ${namesOf(understood)}. The other programs are not cleared.`;
}

const noLossSentence = (
	programs: readonly LoggedProgram[],
	planned: Explanation['planned'],
): string =>
	programs.length === 0 || planned.length > 0 || detectLoggedStack(programs).hasCorosync
		? `These lines show no ${planned.length > 0 ? 'unplanned ' : ''}loss of quorum or of a node.`
		: 'These lines cannot show whether the cluster lost quorum or a node.';

const NAMES_MAX = 12;
const ERRORS_MAX = 5;

function namesOf(programs: readonly LoggedProgram[]): string {
	const names = programs.slice(0, NAMES_MAX).map(({name}) => name);
	const more = programs.length - names.length;
	return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Lists the programs whose lines were not understood. They are left out if the outage has a certain cause, as they would only distract. */
export function unreadParts({
	outage,
	logs: {programs},
}: Explanation): readonly Pick<ChainStep, 'text' | 'quote'>[] {
	if (outage?.first?.certainty === 'sure') {
		return [];
	}
	const failing = programs.filter(({errorCount}) => errorCount > 0);
	const quoted = failing.slice(0, ERRORS_MAX);
	const rest = failing.slice(ERRORS_MAX);
	const unread = programs.filter(({isRead, errorCount}) => !isRead && errorCount === 0);
	const partlyRead = programs.filter(
		({isRead, errorCount, skippedCount}) => isRead && errorCount === 0 && skippedCount > 0,
	);
	return [
		...programs.filter(hasUnknownLines).flatMap(unknownParts),
		...quoted.map(({name, errorCount, firstError}) => ({
			text: `${name} logged ${errorCount === 1 ? 'a line that looks like an error' : `${errorCount} lines that look like errors, first this one`}:`,
			quote: firstError,
		})),
		...compact([
			rest.length > 0 && `So did ${namesOf(rest)}.`,
			unread.length > 0 && `Ringproof does not read the lines of ${namesOf(unread)}.`,
			partlyRead.length > 0 && `Ringproof knows only some of the lines of ${namesOf(partlyRead)}.`,
		]).map(text => ({text, quote: null})),
	];
}

const WORDINGS_MAX = 5;

function unknownParts({
	name,
	unknownCount,
	unknownLines,
}: LoggedProgram): readonly Pick<ChainStep, 'text' | 'quote'>[] {
	const lines = unknownCount === 1 ? 'a line' : `${unknownCount} lines`;
	const more = unknownLines.length > WORDINGS_MAX ? ' (`--json` has more)' : '';
	const text = `${name} logged ${lines} that Ringproof does not know${more}:`;
	return unknownLines
		.slice(0, WORDINGS_MAX)
		.map((quote, index) => ({text: index === 0 ? text : '', quote}));
}
