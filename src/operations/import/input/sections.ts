/** The first cut through a report or a paste: at its headings, and at the ends of its code blocks. */
import {headingAt} from './headings.ts';
import type {Unwrapped} from './unwrap.ts';

/** The lines below one heading. */
export type ReportSection = {
	/** The command that printed them. `null`: they have no heading. Empty: the heading is only a title. */
	readonly command: string | null;
	/** The machine that a prompt or the output of `hostname` has named. */
	readonly host: string | null;
	/** The number of the first line in the file, counted from 1. */
	readonly firstLine: number;
	readonly lines: string[];
};

export function sectionsOf({lines, blockEnds}: Unwrapped): readonly ReportSection[] {
	let current: ReportSection = {command: null, host: null, firstLine: 1, lines: []};
	const sections = [current];
	for (const [index, line] of lines.entries()) {
		const nextLineNumber = index + 2;
		const heading = headingAt(lines, index, current.command);
		if (heading !== null) {
			const host = heading.command === 'hostname' ? printedHostname(lines, index) : heading.host;
			// A host stays in force until a later heading names another.
			current = {
				command: heading.command,
				host: host ?? current.host,
				firstLine: nextLineNumber,
				lines: [],
			};
			sections.push(current);
			continue;
		}
		current.lines.push(line);
		if (blockEnds.has(index) && hasText(current)) {
			current = {command: null, host: null, firstLine: nextLineNumber, lines: []};
			sections.push(current);
		}
	}
	return sections;
}

export const hasText = ({lines}: ReportSection): boolean => lines.some(line => line !== '');

/** A forum may put blank lines between the command and its output. */
const printedHostname = (lines: readonly string[], headingIndex: number): string | undefined =>
	lines
		.slice(headingIndex + 1, headingIndex + 4)
		.find(line => line !== '')
		?.trim();
