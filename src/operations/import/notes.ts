/** The notes that only an import makes: its questions, and the origin of its values. */
import type {DocumentPath} from '../../core/places.ts';
import {comment, formatOrigin, type Notes, type Question} from '../../model/draft/import-notes.ts';
import type {Origin} from './facts.types.ts';

export function ask({questions}: Notes, text: string, question: Omit<Question, 'text'>): void {
	questions.push({...question, text});
}

/** Names the file and line that the value at this path comes from. */
export function cite(notes: Notes, path: DocumentPath, from: Origin | null = null): void {
	if (from !== null) comment(notes, path, formatOrigin(from));
}
