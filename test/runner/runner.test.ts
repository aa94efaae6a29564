import {existsSync, readdirSync} from 'node:fs';
import {resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import test from 'ava';
import {ROOMS} from '../rooms/rooms.ts';

type TapTest = {readonly title: string; readonly passed: boolean; readonly details: string[]};
type Outcome = {
	readonly passed: number;
	readonly failures: {readonly title: string; readonly text: string; readonly stall?: string}[];
	readonly skipped?: Outcome['failures'];
	readonly unsteady?: Outcome['failures'];
};
type Step = {
	readonly title: string;
	readonly command: string[];
	readonly limitMinutes: number;
	readonly tap?: boolean;
	readonly folder?: string;
};
type TapModule = {
	tapReader: (onTest: (test: TapTest) => void) => {
		line: (text: string) => void;
		sawPlan: () => boolean;
	};
};
type StepModule = {runStep: (step: Step, onTest: (test: TapTest) => void) => Promise<Outcome>};

type SecondTryModule = {
	secondTry: (
		step: Step & {folder: string},
		first: Outcome & {seconds: number},
		onTest: () => void,
	) => Promise<Outcome & {unsteady: Outcome['failures']}>;
};

type Listed = readonly {readonly files: readonly string[]}[];
type RepeatableModule = Record<'REPEATABLE' | 'REPEATING_THEMSELVES', Listed> & {
	reasonIn: (list: Listed, file: string) => string | undefined;
};

/** The runner is plain JavaScript that the compiler does not see, so it is loaded by path. */
const load = async (path: string): Promise<unknown> =>
	import(pathToFileURL(resolve('test/runner', path)).href);

const {tapReader} = (await load('tap.mjs')) as TapModule;
const {runStep} = (await load('step.mjs')) as StepModule;
const {secondTry} = (await load('second-try.mjs')) as SecondTryModule;
const {reasonIn, REPEATABLE, REPEATING_THEMSELVES} = (await load(
	'repeatable.mjs',
)) as RepeatableModule;

const read = (text: string): {tests: TapTest[]; sawPlan: boolean} => {
	const tests: TapTest[] = [];
	const reader = tapReader(found => tests.push(found));
	text.split('\n').forEach(reader.line);
	return {tests, sawPlan: reader.sawPlan()};
};

/** A step whose command is a Node process that runs the given source. */
const nodeStep = async (source: string, step: Partial<Step> = {}): Promise<Outcome> =>
	runStep(
		{title: 'step', command: [process.execPath, '-e', source], limitMinutes: 1, ...step},
		() => undefined,
	);

const printing = (...lines: string[]): string =>
	lines.map(line => `console.log(${JSON.stringify(line)});`).join('');

test('a failed test carries the whole block of details below it', t => {
	const {tests, sawPlan} = read(
		[
			'TAP version 13',
			'not ok 1 - ring › forms',
			'  ---',
			'    message: alone',
			"    output: 'ok 7 - printed by the test, no result'",
			'  ...',
			'ok 2 - ring › heals',
			'1..2',
		].join('\n'),
	);
	t.true(sawPlan);
	t.deepEqual(
		tests.map(({title, passed}) => ({title, passed})),
		[
			{title: 'ring › forms', passed: false},
			{title: 'ring › heals', passed: true},
		],
	);
	t.deepEqual(tests[0]?.details, [
		'    message: alone',
		"    output: 'ok 7 - printed by the test, no result'",
	]);
});

test('a skipped test and a test still to be written have not passed', t => {
	const {tests} = read('ok 1 - a # SKIP\nnot ok 2 - b # TODO\nok 3 - costs 5 # of them\n1..3');
	t.deepEqual(
		tests.map(({title, passed}) => [title, passed]),
		[
			['a (skip)', false],
			['b (todo)', false],
			['costs 5 # of them', true],
		],
	);
});

test('a command that fails is one failed test with all it printed', async t => {
	const {passed, failures} = await nodeStep(`${printing('line 3 is wrong')}process.exit(2)`);
	t.is(passed, 0);
	t.deepEqual(failures, [{title: 'step', text: 'line 3 is wrong\nended with exit code 2'}]);
});

test('a test that this host cannot run is neither passed nor failed', async t => {
	const text = '#   skipped on this host: it has no IPv6';
	const outcome = await nodeStep(printing('ok 1 - a', text, 'ok 2 - b', '1..2'), {tap: true});
	t.is(outcome.passed, 1);
	t.deepEqual(outcome.failures, []);
	t.deepEqual(outcome.skipped, [{title: 'a', text}]);
});

test('a command that succeeds is one passed test', async t => {
	const {passed, failures} = await nodeStep('');
	t.is(passed, 1);
	t.deepEqual(failures, []);
});

test('a test that says it needed a second try of its own has passed, and is named with what it said', async t => {
	const {passed, unsteady} = await nodeStep(
		printing('ok 1 - a', '#   passed at the second try only; before:', '#   x', 'ok 2 - b', '1..2'),
		{tap: true},
	);
	t.is(passed, 2);
	t.deepEqual(unsteady, [{title: 'a', text: '#   passed at the second try only; before:\n#   x'}]);
});

test('a test process that cannot be started has failed', async t => {
	const {passed, failures} = await nodeStep('', {command: ['./no-such-command'], tap: true});
	t.is(passed, 0);
	t.is(failures.length, 1);
});

test('a test process that runs no test has failed, whatever its exit code', async t => {
	const {passed, failures} = await nodeStep(printing('TAP version 13', '1..0'), {tap: true});
	t.is(passed, 0);
	t.is(failures[0]?.title, 'step: no test ran');
});

test('a test process that dies before its plan has failed beside the tests it finished', async t => {
	const {passed, failures} = await nodeStep(
		`${printing('ok 1 - a')}console.error('out of memory');process.exit(3)`,
		{tap: true},
	);
	t.is(passed, 1);
	t.deepEqual(failures, [
		{
			title: 'step: the run was cut short (ended with exit code 3)',
			text: 'out of memory',
		},
	]);
});

test('a test process that exits with an error though every test passed has failed', async t => {
	const {passed, failures} = await nodeStep(`${printing('ok 1 - a', '1..1')}process.exit(1)`, {
		tap: true,
	});
	t.is(passed, 1);
	t.is(failures.length, 1);
});

test('passed and failed tests are counted each by itself', async t => {
	const {passed, failures} = await nodeStep(
		`${printing('ok 1 - a', 'not ok 2 - b', 'ok 3 - c', '1..3')}process.exit(1)`,
		{tap: true},
	);
	t.is(passed, 2);
	t.deepEqual(
		failures.map(({title}) => title),
		['b'],
	);
});

test('a command that outlives its limit is ended and has failed', async t => {
	const {failures} = await nodeStep('setInterval(() => {}, 1000)', {limitMinutes: 0.5 / 60});
	t.regex(failures[0]?.text ?? '', /took longer than/);
});

/** A first run in which these failed, and a second one that prints the lines. */
async function triedAgain(failed: readonly string[], ...lines: string[]) {
	const first = {
		passed: 7,
		failures: failed.map(title => ({
			title,
			text: title.includes('open') ? '# the lab could not tell: a stall' : 'once',
			...(!title.includes('quiet') && {stall: '2 s'}),
		})),
		seconds: 1,
	};
	const command = [process.execPath, '-e', printing(...lines), '--'];
	return secondTry(
		{title: 'live', command, limitMinutes: 1, tap: true, folder: 'test/live'},
		first,
		() => undefined,
	);
}

test('what passes at the second try has passed, and is named with what it said first', async t => {
	const outcome = await triedAgain(['ceph › x'], 'ok 1 - ceph › w', 'ok 2 - ceph › x', '1..2');
	t.like(outcome, {passed: 8, failures: []});
	const reason = reasonIn(REPEATABLE, 'test/live/ceph.test.ts');
	t.deepEqual(outcome.unsteady, [{title: 'ceph › x', text: 'once', stall: '2 s', reason}]);
});

for (const [what, ...lines] of [
	['is absent'],
	['is skipped', 'ok 2 - x # SKIP'],
	['skips itself', 'ok 2 - x', '# skipped on this host: no Docker'],
] as const) {
	test(`a failure stands if its second try ${what}`, async t => {
		const {passed, failures, unsteady} = await triedAgain(
			['ceph › x'],
			'ok 1 - w',
			...lines,
			'1..2',
		);
		t.deepEqual([passed, failures[0]?.title, unsteady], [7, 'ceph › x', []]);
	});
}

test('the tests of a second try take turns', async t => {
	const script = `console.log((process.argv.includes('--serial') ? '' : 'not ') + 'ok 1 - x\\n1..1')`;
	const command = [process.execPath, '-e', script, '--'];
	const outcome = await secondTry(
		{title: 'live', command, limitMinutes: 1, tap: true, folder: 'test/live'},
		{passed: 0, failures: [{title: 'ceph › x', text: 'once', stall: '2 s'}], seconds: 1},
		() => undefined,
	);
	t.like(outcome, {passed: 1, failures: []});
});

test('a test that is not listed is not repeated, whatever the host did', async t => {
	const lines = ['ok 1 - ceph › x', 'ok 2 - commands › x', '1..2'];
	const outcome = await triedAgain(['commands › x', 'ceph › x'], ...lines);
	t.like(outcome, {passed: 8, failures: [{title: 'commands › x'}]});
	t.is(outcome.unsteady.length, 1);
});

test('a test that expects a verdict is repeated if that was open, and not if it was wrong', async t => {
	const failed = ['main-job › open', 'main-job › wrong'];
	const outcome = await triedAgain(failed, 'ok 1 - open', 'ok 2 - wrong', '1..2');
	t.like(outcome, {passed: 8, failures: [{title: failed[1]}], unsteady: [{title: failed[0]}]});
});

test('only a listed test may try twice by itself', async t => {
	const unsteady = ['agreement › x', 'ceph › x'].map(title => ({title, text: ''}));
	const outcome = await secondTry(
		{title: 'contract', command: ['false'], limitMinutes: 1, folder: 'test/contract'},
		{passed: 2, failures: [], unsteady, seconds: 1},
		() => undefined,
	);
	t.like(outcome, {passed: 1, failures: [unsteady[1]], unsteady: [unsteady[0]]});
});

test('each file that may be repeated exists, and has one reason', t => {
	const names = [...REPEATABLE, ...REPEATING_THEMSELVES].flatMap(({files}) => files);
	t.deepEqual(names, [...new Set(names.filter(name => existsSync(`test/${name}.test.ts`)))]);
});

test('a test that failed on a quiet host is not repeated', async t => {
	const outcome = await triedAgain(['ceph › quiet'], 'ok 1 - ceph › quiet', '1..1');
	t.like(outcome, {passed: 7, failures: [{title: 'ceph › quiet'}]});
});

test('a failure without a stall stands, even where its file is repeated for another test', async t => {
	const outcome = await triedAgain(
		['ceph › quiet', 'ceph › x'],
		'ok 1 - quiet',
		'ok 2 - x',
		'1..2',
	);
	t.like(outcome, {
		passed: 8,
		failures: [{title: 'ceph › quiet'}],
		unsteady: [{title: 'ceph › x'}],
	});
});

test('a stall counts for the tests that ran while a lab recorded it', async t => {
	const {failures} = await nodeStep(
		`import('./build/src/engines/docker/stalls.js').then(async ({logStall}) => {
			const pause = () => new Promise(done => setTimeout(done, 20));
			const before = new Date().toISOString();
			logStall('2 s');
			await pause();
			const after = new Date().toISOString();
			console.log('not ok 1 - during');
			console.log('not ok 2 - beside it\\n# started at ' + before);
			console.log('not ok 3 - later\\n# started at ' + after);
			console.log('not ok 4 - next\\n1..4');
		})`,
		{tap: true, folder: 'test/live'},
	);
	t.deepEqual(
		failures.map(({stall}) => stall),
		['2 s', '2 s', undefined, undefined],
	);
});

test('what fails twice has failed, also where another test of its file fails the second time', async t => {
	// The file is not named where it is the only one.
	const outcome = await triedAgain(['ceph › x'], 'not ok 1 - w', 'not ok 2 - x', '1..2');
	t.is(outcome.passed, 7);
	t.deepEqual(
		outcome.failures.map(({title}) => title),
		['ceph › w', 'ceph › x'],
	);
	t.deepEqual(outcome.unsteady, []);
});

test('a second try that is cut short, or says nothing, mends nothing', async t => {
	for (const lines of [['ok 1 - ceph › x'], []]) {
		const outcome = await triedAgain(['ceph › x'], ...lines);
		t.is(outcome.failures.length, 2);
		t.deepEqual(outcome.unsteady, []);
	}
});

test('failures everywhere, or of the run itself, get no second try', async t => {
	const everywhere = ['bfd', 'bonds', 'ceph', 'gluster', 'iscsi', 'leases'].map(
		file => `${file} › x`,
	);
	for (const failed of [everywhere, ['live: the run was cut short']]) {
		const outcome = await triedAgain(failed, 'ok 1 - ceph › x', '1..1');
		t.is(outcome.failures.length, failed.length);
		t.is(outcome.passed, 7);
	}
});

test('every room has its file, so that no folder’s tests are left out', t => {
	const files = readdirSync('test/rooms').filter(name => name.endsWith('.room.ts'));
	t.deepEqual(
		files.map(name => name.replace('.room.ts', '')),
		[...Object.keys(ROOMS), 'sweeps'].sort(),
	);
});

test('a step that is ended early keeps its failures, and has none for having been ended', async t => {
	const early = new AbortController();
	const source = `${printing('ok 1 - a', 'not ok 2 - b')}setInterval(() => {}, 1000)`;
	const command = [process.execPath, '-e', source];
	const step = {title: 'step', command, limitMinutes: 1, tap: true, signal: early.signal};
	const outcome = await runStep(step, ({passed}) => {
		if (!passed) early.abort();
	});
	t.like(outcome, {passed: 1, isCutShort: true});
	t.deepEqual(outcome.failures, [{title: 'b', text: ''}]);
});
