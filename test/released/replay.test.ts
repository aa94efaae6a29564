/** The calls of the last two releases give the same exit codes and values today, apart from the listed corrections. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {COMMAND_LINES, LIBRARY_CALLS} from './_support/replay/calls.ts';
import {comparable} from './_support/replay/comparable.ts';
import {
	type Correction,
	formatByPath,
	holdAgainst,
	missingInChangelog,
} from './_support/replay/corrections.ts';
import {findDifferences} from './_support/replay/differences.ts';
import {makeCalls, readRecording} from './_support/replay/recordings.ts';
import {REPLAYED} from './_support/releases.ts';
import {CORRECTED_RESULTS} from './corrected-results.ts';

const REPLAY_TIMEOUT_MS = 20 * 60_000;

test('each difference from the last two releases is a listed correction (long)', async t => {
	t.timeout(REPLAY_TIMEOUT_MS);
	const today = await makeCalls('.');
	const differences = Object.entries(REPLAYED).map(
		([version, commit]) => [version, findDifferences(readRecording(commit), today)] as const,
	);
	const {unlisted, unused} = holdAgainst(CORRECTED_RESULTS, Object.fromEntries(differences));
	const complaints = [
		...(unlisted.length > 0
			? ['Fix these, or list them in test/released/corrected-results.ts:', formatByPath(unlisted)]
			: []),
		...unused.map(entry => `Nothing differs any more at ${entry}.`),
	];
	t.is(complaints.length, 0, complaints.join('\n'));
});

test('the changelog has a line for each correction', t => {
	t.deepEqual(missingInChangelog(CORRECTED_RESULTS, readFileSync('docs/changelog.md', 'utf8')), []);
});

test('both releases were recorded with today’s calls', t => {
	for (const commit of Object.values(REPLAYED)) {
		t.deepEqual(Object.keys(readRecording(commit)), [
			...COMMAND_LINES,
			...Object.keys(LIBRARY_CALLS),
		]);
	}
});

test('the recordings show the two breaks of 0.12.0, and nothing else that is not listed (long)', t => {
	const differences = findDifferences(readRecording('ad4ad552'), readRecording('1b0705a6'));
	const ofThatRelease = CORRECTED_RESULTS.filter(({version}) => version === '0.12.0');
	const {unlisted} = holdAgainst(ofThatRelease, {'0.11.0': differences});
	const [ramp, others] = [true, false].map(isRamp =>
		unlisted.filter(({call}) => call.includes('week-long-ramp') === isRamp),
	);
	t.like(
		ramp?.find(({path}) => path === 'exitCode'),
		{before: 0, after: 65},
	);
	t.true(
		others?.some(
			({path, after}) => path === 'pipeline.acceptable[failure:server:pve1]' && after === undefined,
		),
	);
	// The `regressions` of an advice are that same list.
	t.is(
		formatByPath(others?.filter(({path}) => !/(?:acceptable|regressions)\[/.test(path)) ?? []),
		'',
	);
});

const ANSWER = {
	exitCode: 0,
	startedAt: '2027-01-01T00:00:00Z',
	durationMs: 900,
	notes: ['One note.'],
	acceptable: ['a: 3 min'],
	checks: [
		{id: 'a', status: 'pass', reason: 'It holds.', durationMs: 20},
		{id: 'b', status: 'fail', reason: 'It fails.', harm: 'some'},
	],
};

function differencesAfter(from: string, to: string) {
	const text = JSON.stringify(ANSWER);
	if (!text.includes(from)) throw new Error(`The answer has no ${from}`);
	return findDifferences(
		{call: comparable(ANSWER)},
		{call: comparable(JSON.parse(text.replace(from, to)))},
	);
}

test('new wording, a new field and the wall clock are no difference', t => {
	for (const [from, to] of [
		['It holds.', 'Holds.'],
		['"One note."', '"A note.","And another."'],
		['"id":"a"', '"id":"a","basis":"forecast"'],
		['2027', '2028'],
		['900', '901'],
	] as const) {
		t.deepEqual(differencesAfter(from, to), [], to);
	}
});

test('ids, marks, numbers, order and the presence of a field are compared', t => {
	const [first = '', second = ''] = ANSWER.checks.map(check => JSON.stringify(check));
	for (const [from, to, ...paths] of [
		['"pass"', '"fail"', 'checks[a].status'],
		['"pass"', '"it passes"', 'checks[a].status'],
		[':20}', ':21}', 'checks[a].durationMs'],
		['"It holds."', 'null', 'checks[a].reason'],
		[',"harm":"some"', '', 'checks[b].harm'],
		['"id":"a"', '"id":"a","harm":"some"', 'checks[a].harm'],
		['"id":"a"', '"id":"c"', 'checks[a]', 'checks[c]'],
		[`${first},${second}`, `${second},${first}`, 'checks.order'],
		['3 min', '4 min', 'acceptable[a: 3 min]', 'acceptable[a: 4 min]'],
	] as const) {
		t.deepEqual(
			differencesAfter(from, to).map(({path}) => path),
			[...paths],
		);
	}
});

const CORRECTION: Correction = {
	version: '0.10.0',
	changelog: 'A check fails',
	paths: ['checks[*]'],
};

test('a correction covers its paths and calls in earlier releases, and is named once it covers nothing', t => {
	const failed = differencesAfter('"pass"', '"fail"');
	const countsOf = (correction: Correction, release: string) =>
		Object.values(holdAgainst([correction], {[release]: failed})).map(list => list.length);
	t.deepEqual(countsOf(CORRECTION, '0.9.0'), [0, 0]);
	t.deepEqual(countsOf(CORRECTION, '0.10.0'), [1, 1]);
	t.deepEqual(countsOf({...CORRECTION, calls: /other/}, '0.9.0'), [1, 1]);
	t.deepEqual(countsOf({...CORRECTION, paths: ['*.status', 'check']}, '0.9.0'), [0, 1]);
});

test('a new exit code can be a correction, but a refusal cannot', t => {
	const unlistedWith = (exitCode: number) =>
		holdAgainst([{...CORRECTION, paths: ['exitCode']}], {
			'0.9.0': differencesAfter('"exitCode":0', `"exitCode":${exitCode}`),
		}).unlisted;
	t.deepEqual(unlistedWith(1), []);
	t.is(
		formatByPath(unlistedWith(65)),
		'exitCode: 1 from 0.9.0, in 1 call\n    exitCode: 0 → 65    call',
	);
});

test('a call that works again differs only in its exit code', t => {
	const released = {'call a': {exitCode: 65}, 'call b': comparable(ANSWER)};
	const today = {...released, 'call a': comparable(ANSWER)};
	t.deepEqual(findDifferences(released, today), [
		{call: 'call a', path: 'exitCode', before: 65, after: 0},
	]);
});

test('a line counts only in the section of its own release', t => {
	const line = '- **A check\n  fails** sooner.';
	t.deepEqual(missingInChangelog([CORRECTION], `## 0.10.0 (today)\n${line}`), []);
	t.deepEqual(missingInChangelog([CORRECTION], `## 0.10.0\n## 0.9.0\n${line}`), [
		'0.10.0: A check fails',
	]);
});
