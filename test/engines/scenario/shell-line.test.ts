/** What the real `sh` makes of a command's text. */
import {spawnSync} from 'node:child_process';
import test from 'ava';
import {shellWords, wordsToRun} from '../../../src/engines/scenario/commands/shell-line.ts';
import {NOT_FOUND_LINE} from '../../../src/engines/readings/commands.ts';

function ran(words: readonly string[]) {
	const [program = '', ...rest] = words;
	const {status, stdout, stderr} = spawnSync(program, rest, {encoding: 'utf8'});
	return {status, stdout, isMissing: NOT_FOUND_LINE.test(`${stdout}\n${stderr}`)};
}

const asLine = (text: string) => ran(wordsToRun(shellWords(text)));
const asList = (text: string) => ran(wordsToRun(['sh', '-c', text]));

test('a command that does not exist shows, also behind `!` and with its output redirected', t => {
	for (const text of [
		'! no-such-program a2',
		'! no-such-program "a; b" >/dev/null 2>&1',
		'! timeout 3 no-such-program 2>/dev/null',
		'! no-such-program | grep -q up',
		'true\n  ! no-such-program 2>&-\ntrue',
		'no-such-program || true',
	]) {
		t.like(asList(text), {status: 0, isMissing: true}, text);
	}
	t.like(asList('echo "key: not found"'), {isMissing: false});
});

test('several lines stop at the first that fails, also at a negated one', t => {
	for (const text of ['false\necho on', '! true\necho on']) {
		t.like(asList(text), {status: 0, stdout: 'on\n'});
		t.like(asLine(text), {status: 1, stdout: ''});
	}
	t.like(asLine('! false\necho on\n'), {status: 0, stdout: 'on\n'});
	t.like(asLine('for try in 1 2; do false; echo $try; done'), {status: 0, stdout: '1\n2\n'});
});

test('every other text does what the shell would do with it', t => {
	for (const text of [
		'! true',
		'! false',
		'! false && echo both',
		'! true || echo other',
		'! false; echo next',
		'! echo a | grep b # a comment',
		'! test 1 \\\n= 2',
		'echo "one\n! two\nthree"',
		'cat <<END\n! text\nEND',
		'if\n! false\nthen echo yes; fi',
		'true &&\n! false',
		'! (exit 3)',
		'x=$(\n! echo inner\n)\necho $x',
		'! echo \'it\' "${HOME:+is}"',
	]) {
		t.deepEqual(asList(text), ran(['sh', '-c', text]), text);
	}
});
