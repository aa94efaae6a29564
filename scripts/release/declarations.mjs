/** Keeps out of a package the declarations that its two entries do not lead to. They are nine in ten, and each takes a block of the disk. */
import {readFileSync, writeFileSync} from 'node:fs';
import {join, posix} from 'node:path';

const ENTRIES = ['app/index.d.ts', 'app/node.d.ts'];

const IMPORTED = /(?:from |import ?\(?)['"](\.[^'"]+)\.[jt]s['"]/g;

/** Adds its rules to those that the build has written, in place of any from an earlier call. */
export function packOnlyUsedDeclarations(root) {
	const folder = join(root, 'build/src');
	const used = new Set(ENTRIES);
	for (const file of used) {
		for (const [, path] of readFileSync(join(folder, file), 'utf8').matchAll(IMPORTED)) {
			used.add(posix.join(posix.dirname(file), `${path}.d.ts`));
		}
	}
	const ignore = join(folder, '.npmignore');
	const others = readFileSync(ignore, 'utf8')
		.split('\n')
		.filter(rule => rule !== '' && !rule.endsWith('.d.ts'));
	const rules = [...others, '*.d.ts', ...[...used].map(file => `!/${file}`)];
	writeFileSync(ignore, `${rules.join('\n')}\n`);
}
