/** Where a long shell line is folded on paper, so that it still means the same when it is typed in or taken from a PDF. */

/**
 * How the line is continued. `words`: a backslash and an indent. `word`: a backslash alone, within a word or double quotes.
 * `quoted`: the single quotes are closed, and opened again after the backslash. `comment`: a new comment.
 */
type Fold = 'words' | 'word' | 'quoted' | 'comment';

export type FoldedPiece = {readonly text: string; readonly fold: Fold | null};

/** With its indent and its backslash, a piece of this length fits an A4 page at the largest size of the print style. */
const PIECE_LENGTH = 88;

export function foldedLine(line: string): readonly FoldedPiece[] {
	const folds = foldsOf(line);
	const pieces: FoldedPiece[] = [];
	let start = 0;
	while (line.length - start > PIECE_LENGTH) {
		const places = Array.from({length: PIECE_LENGTH / 2}, (_, back) => start + PIECE_LENGTH - back);
		const end =
			places.find(place => folds[place] === 'words') ??
			places.find(place => folds[place] !== null && line[place - 1] === ' ') ??
			places.find(place => folds[place] !== null);
		if (end === undefined) {
			break;
		}
		pieces.push({text: line.slice(start, end), fold: folds[end] ?? null});
		start = end;
	}
	return [...pieces, {text: line.slice(start), fold: null}];
}

/** Returns the fold that is allowed before each character. None is allowed before a space, which a PDF's text would lose. */
function foldsOf(line: string): readonly (Fold | null)[] {
	const folds: (Fold | null)[] = [];
	/** The open quotes, parentheses and comment, the innermost last. */
	const open: string[] = [];
	let isEscaped = false;
	/** The last character that was not escaped. */
	let before = '';
	for (let index = 0; index < line.length; index += 1) {
		const character = line.charAt(index);
		const isBarred = isEscaped || /[\s\uDC00-\uDFFF]/.test(character);
		folds.push(isBarred ? null : foldWithin(open.at(-1), before));
		if (isEscaped) {
			isEscaped = false;
		} else if (character === '\\' && open.at(-1) !== "'") {
			isEscaped = true;
			before = character;
		} else {
			follow(open, before, character);
			before = character;
		}
	}
	return folds;
}

function foldWithin(innermost: string | undefined, before: string): Fold {
	if (innermost === "'" || innermost === '#') {
		return innermost === "'" ? 'quoted' : 'comment';
	}
	return innermost !== '"' && before === ' ' ? 'words' : 'word';
}

const CLOSING: Readonly<Record<string, string>> = {"'": "'", '"': '"', '(': ')'};

function follow(open: string[], before: string, character: string): void {
	const innermost = open.at(-1) ?? '';
	if (character === CLOSING[innermost]) {
		open.pop();
	} else if (opens(innermost, before, character)) {
		open.push(character);
	}
}

function opens(innermost: string, before: string, character: string): boolean {
	if (innermost === "'" || innermost === '#') {
		return false;
	}
	return innermost === '"'
		? before + character === '$('
		: character in CLOSING || (character === '#' && before.trim() === '');
}
