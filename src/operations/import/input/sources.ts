/** Of the files below /etc/network, only those count that `interfaces` includes with `source` (interfaces(5)). */
import type {SourcedText} from '../facts.types.ts';
import {factsIn, originOf, writtenLines} from '../formats/_lines.ts';
import {baseName, folderOf} from '../formats/_options.ts';
import {interfaces} from '../formats/interfaces.ts';
import {
	ANY_FAILURE,
	noteDropped,
	noteMinor,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import type {InputPiece} from './split.ts';

const MAIN = '/etc/network/interfaces';

/** The path of an included interfaces file, or `null` for the main file or one that was given by itself. */
export function includedPath({format, excerpt: {path}}: InputPiece): string | null {
	const below = /(?:^\/etc\/network\/|(?=interfaces\.d\/))(.+)$/.exec(path)?.[1];
	return format !== interfaces || below === undefined || path === MAIN
		? null
		: `/etc/network/${below}`;
}

export function followSources(pieces: readonly InputPiece[], notes: Notes): readonly InputPiece[] {
	const files = pieces.filter(({format}) => format === interfaces);
	const active = new Set(files.filter(piece => includedPath(piece) === null));
	if (active.size === 0) {
		// Without the main file, a paste counts, and so does interfaces.d. Leftovers in a copy of /etc/network do not.
		for (const piece of files) {
			if (!piece.isInPlace || piece.excerpt.path.includes('/interfaces.d/')) active.add(piece);
		}
	}
	for (const piece of active) {
		for (const {value: pattern, from} of patternsIn(piece)) {
			const found = files.filter(other => matches(pattern, other));
			for (const other of found) active.add(other);
			if (found.length === 0 && !/interfaces\.d\/(\*|sdn$|$)/.test(pattern)) {
				noteDropped(
					notes,
					`\`${pattern}\` is included by the interfaces file, but was not read. Copy it to the node’s folder.`,
					{from, ...ANY_FAILURE},
				);
			}
		}
	}
	for (const {excerpt} of files.filter(piece => !active.has(piece))) {
		noteMinor(
			notes,
			`${excerpt.path} is not in use: no \`source\` line includes it.`,
			originOf(excerpt),
		);
	}
	return pieces.filter(piece => piece.format !== interfaces || active.has(piece));
}

/** The absolute patterns that a file includes. Those of `source-directory` end with a slash. */
const patternsIn = (piece: InputPiece): readonly SourcedText[] =>
	factsIn(writtenLines(piece.excerpt), /^source(-directory|)\s+(\S+)/, (directory, written) => {
		const path = written.startsWith('/')
			? written
			: `${folderOf(includedPath(piece) ?? MAIN)}/${written.replace(/^\.\//, '')}`;
		return {value: directory === '' ? path : path.replace(/\/?$/, '/')};
	});

function matches(pattern: string, piece: InputPiece): boolean {
	const path = includedPath(piece);
	if (path === null) return baseName(pattern) === baseName(piece.excerpt.path);
	const parts = pattern
		.split(/\*+/, 4)
		.map(part => part.replaceAll(/[^\w/?]/g, '\\$&').replaceAll('?', '.'));
	return new RegExp(`^${parts.join('[^/]*')}${pattern.endsWith('/') ? '[\\w-]+' : ''}$`).test(path);
}
