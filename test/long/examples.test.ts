/** The worked examples, followed as a reader would: each command is run, each edit is made, and each quoted line is printed. */
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'ava';
import {parse, stringify} from 'yaml';
import {EXIT} from '../../src/core/errors.ts';
import {mergePatch} from '../../src/core/merge-patch.ts';
import type {Mapping} from '../../src/core/ranges.ts';
import {ringproof} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

const STEP =
	/^ {4}ringproof (?<command>.+)$|^```yaml\n# in (?<file>\S+)\n(?<edit>[^]*?)^```|^```yaml\n(?<whole># (?<saved>\S+\.yaml)\n[^]*?)^```|^```text\n(?<quote>[^]*?)^```/gm;

const collapsed = (text: string): string => text.replace(/\s+/g, ' ').trim();

const EXAMPLES = [
	...readFileSync('docs/guide/examples.md', 'utf8').split(/^## /m).slice(1),
	readFileSync('docs/guide/first-design.md', 'utf8').replace(/^# /, ''),
];

for (const example of EXAMPLES) {
	test.serial(`the example prints what it quotes: ${example.split('\n', 1).join()}`, async t => {
		const cwd = await ownFolder(t);
		let printed = '';
		t.true(example.includes('```text'));
		for (const {groups = {}} of example.matchAll(STEP)) {
			const {command, file, edit = '', saved, whole = '', quote = ''} = groups;
			if (command !== undefined) {
				const {exitCode, stdout, stderr} = await ringproof(command.split(' '), {cwd});
				t.true(exitCode < EXIT.usage, stderr);
				printed = stdout;
			} else if (saved !== undefined) {
				writeFileSync(join(cwd, saved), whole);
			} else if (file !== undefined) {
				const design: unknown = parse(readFileSync(join(cwd, file), 'utf8'));
				writeFileSync(join(cwd, file), stringify(mergePatch(design, parse(edit) as Mapping)));
			}
			const missing = quote
				.split('\n')
				.filter(line => !collapsed(printed).includes(collapsed(line)));
			t.deepEqual(missing, [], printed);
		}
	});
}
