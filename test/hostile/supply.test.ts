/** What a reader of the repository is promised, held against its files. */
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import test from 'ava';

test('packages are never installed with their scripts, which would run as root', t => {
	const lines = execFileSync(
		'git',
		['grep', '-nE', 'npm (ci|install)\\b', '--', ':!docs/licences.md', ':!test'],
		{
			encoding: 'utf8',
		},
	)
		.trim()
		.split('\n');
	t.true(lines.length > 3);
	t.deepEqual(
		lines.filter(line => !line.includes('--ignore-scripts')),
		[],
	);
	t.regex(readFileSync('lab/setup/packages.mjs', 'utf8'), /'ci',\s*'--ignore-scripts'/);
});

test('`files` has no pattern for many files, with which npm 12 takes minutes to pack', t => {
	const {files} = JSON.parse(readFileSync('package.json', 'utf8')) as {files: string[]};
	t.deepEqual(
		files.filter(entry => /^!?build\/.*\*/.test(entry)),
		[],
	);
});

test('the licence is the one that package.json names, and holes have an address', t => {
	const {license} = JSON.parse(readFileSync('package.json', 'utf8')) as {license: string};
	t.is(license, 'MIT');
	t.regex(readFileSync('LICENSE', 'utf8'), /^MIT License\n\nCopyright .* The Ringproof authors\n/);
	t.regex(readFileSync('SECURITY.md', 'utf8'), /Reporting a vulnerability/);
});
