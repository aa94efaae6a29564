import {execFileSync} from 'node:child_process';
import test from 'ava';
import {printFailure} from '../../../src/cli/text/failure.ts';
import {shellLine} from '../../../src/app/shell-line.ts';
import {EXIT, invalidInput, unavailable} from '../../../src/core/errors.ts';
import {memoryTerminal} from '../../_support/terminal.ts';

test('a shell reads the command line as the very words that it was made of', t => {
	const words = [
		'prove',
		"it's $(id) `id`.yaml",
		'--out',
		'',
		'-x',
		'a\nb',
		'"',
		'\\',
		'*',
		'~',
		'#',
	];
	const printed = execFileSync('/bin/sh', [
		'-c',
		shellLine([
			process.execPath,
			'-e',
			'console.log(JSON.stringify(process.argv.slice(1)))',
			'--',
			...words,
		]),
	]);
	t.deepEqual(JSON.parse(printed.toString()), words);
	t.is(
		shellLine(['ringproof', 'prove', 'topology/a-b_c.yaml']),
		'ringproof prove topology/a-b_c.yaml',
	);
});

test('every problem is reported, with its code and remedy, and the error’s own exit code is given', t => {
	const {terminal, written} = memoryTerminal();
	const place = {file: 'a.yaml', line: 3, column: 7};
	const error = invalidInput([
		{code: 'unknown-name', message: 'First.', remedy: 'Mend it.', place},
		{code: 'address-in-use', message: 'Second.'},
	]);
	t.is(printFailure(error, terminal), EXIT.invalidInput);
	t.is(
		written.err,
		'a.yaml:3:7: error[unknown-name]: First. Mend it.\nerror[address-in-use]: Second.\n',
	);
	t.is(printFailure(unavailable('docker-unavailable', 'x'), terminal), EXIT.unavailable);
});

test('ten thousand problems are cut to a number that can be read', t => {
	const {terminal, written} = memoryTerminal();
	const problems = Array.from({length: 10_000}, () => ({code: 'x', message: 'Y.'}));
	printFailure(invalidInput(problems), terminal);
	t.is(written.err.split('\n').length, 50 + 2);
	t.regex(written.err, /and 9950 more\n$/);
});

test('a fault of the tool is reported briefly and without a stack', t => {
	const {terminal, written} = memoryTerminal();
	t.is(printFailure(new Error('the ring has no member \u001B[2J'), terminal), EXIT.internal);
	t.regex(written.err, /^internal error: the ring has no member �\[2J\n/);
	t.notRegex(written.err, /at .*\.js:\d+/);
});
