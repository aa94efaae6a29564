import {readdirSync} from 'node:fs';
import {basename} from 'node:path';

/** The files below `src/judge/advice` that each hold a kind of repair. */
export const listRepairFiles = (): readonly string[] =>
	readdirSync('src/judge/advice', {recursive: true, encoding: 'utf8'}).filter(
		path => path.endsWith('.ts') && path !== 'index.ts' && !basename(path).startsWith('_'),
	);
