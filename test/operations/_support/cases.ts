/** The folders of test/fixtures/imports, and what an import and a check make of them. */
import {readdirSync, readFileSync} from 'node:fs';
import {join, relative} from 'node:path';
import type {InputFile} from '../../../src/operations/import/import.ts';
import {imported} from './reports.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

export const CASES = 'test/fixtures/imports';

export const caseFiles = (name: string, part = 'in'): readonly InputFile[] =>
	filesIn(join(CASES, name, part));

export function filesIn(folder: string): readonly InputFile[] {
	return readdirSync(folder, {recursive: true, withFileTypes: true})
		.filter(entry => entry.isFile())
		.map(entry => join(entry.parentPath, entry.name))
		.toSorted()
		.map(path => ({name: relative(folder, path), text: readFileSync(path, 'utf8')}));
}

/** The same files with a replacement in each, or in those whose name matches. */
export const changed = (
	files: readonly InputFile[],
	[from, to]: readonly [string | RegExp, string],
	where = /./,
): readonly InputFile[] =>
	files.map(({name, text}) => ({name, text: where.test(name) ? text.replaceAll(from, to) : text}));

export function judged(files: readonly InputFile[]) {
	const made = imported(files);
	const result = withoutAdvice(made.text ?? '');
	return {
		...made,
		...made.spec,
		result,
		checks: Object.fromEntries(result.checks.map(({id, status}) => [id, status])),
		rows: Object.fromEntries(result.consequences.map(({id, status}) => [id, status])),
		ash: made.spec.servers['ash']?.interfaces,
		record: (made.spec.unconfirmed ?? []).map(({kind, text}) => `${kind}: ${text}`).join('\n'),
	};
}
