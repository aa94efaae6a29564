/** A table of failures that was saved with cells says the same from its outcomes. */
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import test from 'ava';
import {compare} from '../../src/app/index.ts';
import {parseResultDocument} from '../../src/cli/runs/read-result.ts';
import {RESULT_SCHEMA_VERSION, resultSchema} from '../../src/judge/scoring/result.schema.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {quorumStateOf, resetsNodes} from '../../src/outcome/quorum.ts';
import {resumesByHand, splitsGateway} from '../../src/outcome/rows.ts';
import {consequenceOf} from '../../src/outcome/severity.ts';
import {shortTable} from '../../src/report/summary/short-table.ts';
import {terminalSummary} from '../../src/report/terminal.ts';
import {cellRowSchema} from '../../src/stored/cells.schema.ts';
import {isNewerResult, migrateResult} from '../../src/stored/result.ts';
import {migrateRow} from '../../src/stored/rows.ts';
import {testSomeCases} from '../report/_support/claims/some-cases.ts';
import {FIXTURES} from './_support/releases.ts';

const tar = (...words: string[]) =>
	execFileSync('tar', ['-zf', join(FIXTURES, 'tables.tar.gz'), ...words], {encoding: 'utf8'});

const NAMES = tar('-t').match(/[\w-]+(?=\.json$)/gm) ?? [];

const savedAs = (name: string) => JSON.parse(tar('-xO', `tables/${name}.json`)) as Result;

const screenOf = (result: Result, verbose = false) =>
	terminalSummary(result, {width: 100, colour: false, reportPath: null, verbose});

/** The words of the tables on a first screen, however they are wrapped. */
const wordsOf = (table: string) => table.split(/\s+/).filter(Boolean).sort();

const tablesOn = (screen: string) =>
	(screen.match(/^ {4}(If this fails|Rarer).*\n( {2}[^ K].*\n| {4,}.*\n)+/gm) ?? []).join('');

/** 0.13.0 put quotes into a title that ends in the risk's name. */
const OWNERS_TITLE = ['the storage “box”', 'the storage box'] as const;

/** The loss of the third site restarts nobody, so the sites have a line of their own. */
const SITES_APART = [/any node or (one of 3 sites) +(holds[^✓]+)/, 'any node $2 ✓ $1 $2'] as const;

const UNREACHABLE = ['pause', 'are unreachable'] as const;

/** Where 0.13.0 said less than the result holds: it did not read the lost data, or the texts that tell a restart or a lost path from a pause. */
const NOW_MORE: Record<string, readonly (readonly [string | RegExp, string])[]> = {
	'0ed41ada-two-nodes-and-a-pi': [['(no HA)', '(no HA), losing up to 15 min of data']],
	'1b0705a6-two-rooms': [SITES_APART],
	'd00a1ce6-two-rooms': [SITES_APART],
	'1dfc3c7e-full-mesh-ceph': [
		['both back within 4 min', '1 restarts within 4 min; others pause for up to 30 s'],
	],
	'1dfc3c7e-san-two-controllers': [
		[/back within 15 s/g, 'pause for 15 s'],
		['up to 2 back within 4 min', '1 restarts within 4 min'],
	],
	'3c70676-san-two-controllers': [
		[/back within 15 s/g, 'pause for 15 s'],
		['back within 4 min', 'restarts within 4 min'],
	],
	'3c70676-two-firewalls': [UNREACHABLE],
	'6214bcc8-two-firewalls': [UNREACHABLE],
	'b9e41a9a9-two-firewalls': [UNREACHABLE],
	'b9e41a9a9-two-rooms': [[/until\s+it\s+is\s+back/, 'until the repair']],
	'6214bcc8-drbd-pair': [[/an\s+unknown time/, 'up to 15 s']],
};

for (const name of NAMES) {
	test(`the table of ${name} reads as it did`, t => {
		const saved = savedAs(name);
		const result = parseResultDocument(saved, name);
		const printed = [OWNERS_TITLE, ...(NOW_MORE[name] ?? [])].reduce(
			(text, [was, is]) => text.replace(was, is),
			tar('-xO', `tables/${name}.txt`),
		);
		// 0.13.0 did not say where a line's worst case is that of only some of its failures, so the rows decide that.
		const table = tablesOn(screenOf(result)).replaceAll(/in\s+some\s+cases,/g, '');
		t.deepEqual(wordsOf(table), wordsOf(printed));
		const {columns, lines, outsideLines} = shortTable(result);
		const claims = [...lines, ...outsideLines].flatMap(({cells, rows}) =>
			testSomeCases(cells[columns.indexOf('Guests')] ?? '', rows),
		);
		t.deepEqual(
			claims.filter(({isTrue}) => !isTrue),
			[],
		);
		t.like(result, {verdict: saved.verdict, score: saved.score});
		t.deepEqual(
			result.consequences.map(row => [row.id, row.status, consequenceOf(row)]),
			cellRowSchema
				.array()
				.parse(saved.consequences)
				.map(row => [row.id, row.status, row.consequence]),
		);
		t.notRegex(screenOf(result, true), /#\d/, 'guests that were only counted have no names');
		t.deepEqual(migrateResult(JSON.parse(JSON.stringify(result))), resultSchema.parse(result));
	});
}

test('what a result does not hold is said once, from one field', t => {
	const lacksOf = (name: string) => migrateResult(savedAs(name)).migrated?.lacks;
	t.deepEqual(lacksOf('b9e41a9a9-two-rooms'), ['outcomes']);
	t.deepEqual(lacksOf('d00a1ce6-two-rooms'), ['guest-names', 'scope', 'outcomes']);
	const screen = screenOf(migrateResult(savedAs('d00a1ce6-two-rooms'))).replaceAll(/\s+/g, ' ');
	t.is(screen.split('earlier release').length, 2);
	t.regex(screen, /no names of the guests that a failure hits.*`ringproof recheck`/);
});

test('the library compares results that a program has stored', t => {
	const [first, second] = [savedAs('1b0705a6-two-rooms'), savedAs('b9e41a9a9-two-rooms')];
	t.deepEqual(compare(first, second), compare(migrateResult(first), migrateResult(second)));
});

const rowWith = (cell: object, facts: object = {}) =>
	migrateRow(
		cellRowSchema.parse({
			id: 'switch:lan',
			class: 'component',
			title: 'lan',
			demand: 'run',
			status: 'violated',
			consequence: 'frozen',
			evidence: 'static',
			runs: [],
			reason: null,
			cells: [{aspect: 'management', consequence: 'frozen', lastsMs: null, text: 'lost', ...cell}],
			...facts,
		}),
		{guests: []},
	);

test('the flags of a row become causes, also where only its text had them', t => {
	const split = {cause: 'split-brain'};
	t.is(quorumStateOf(rowWith({}, split)), 'split');
	t.is(quorumStateOf(rowWith({awaitsFence: true}, split)), 'awaits-fence');
	const text = 'both sides keep quorum, but neither can fence the other';
	t.is(quorumStateOf(rowWith({text}, split)), 'awaits-fence');
	t.is(quorumStateOf(rowWith({}, {...split, resetsNodes: true})), 'lost');
	t.deepEqual(
		[{}, {resetsNodes: true}].map(facts => resetsNodes(rowWith({}, facts))),
		[false, true],
	);
	t.true(resumesByHand(rowWith({}, {cause: 'votes', resumesByHand: true})));
	t.is(rowWith({}).reason, 'lost, so no guest can be started, moved or changed');
	const address = {aspect: 'addresses', consequence: 'down'};
	t.true(splitsGateway(rowWith({...address, text: 'fw1 and fw2 both answer for 10.0.0.1'})));
	t.false(splitsGateway(rowWith({...address, text: '10.0.0.1 is unreachable'})));
});

test('the guests of the first release are counted from its sentences', t => {
	const countIn = (text: string) =>
		rowWith({aspect: 'guests', consequence: 'down', text}).outcome.disruptions[0]?.ids.length;
	const texts = ['a is down', 'a and b are down', 'a, b and c are down; d did not start again'];
	t.deepEqual([...texts, 'a, b and 5 more are down'].map(countIn), [1, 2, 4, 7]);
});

const VERSION_ONE = JSON.parse(
	readFileSync('test/fixtures/results/version-1.json', 'utf8'),
) as object;

test('a result of version 1 says what it did not keep or judge, and points to recheck', t => {
	t.false(resultSchema.safeParse(VERSION_ONE).success, 'it is really an older one');
	const {requirements, verdict, checks, scenarios, answers, migrated} = migrateResult(VERSION_ONE);
	t.deepEqual(requirements, {profile: '', purpose: null, lines: []});
	t.is(verdict, 'not-ready');
	t.true(checks.length > 10);
	t.true(scenarios.length > 0 && scenarios.every(({untrusted}) => untrusted === null));
	t.like(answers, {latency: {state: 'unknown', idle: null}, quorum: {state: 'no'}});
	t.regex(answers.latency?.text ?? '', /ringproof recheck/);
	const {title = ''} = checks.find(({id}) => id === answers.quorum?.findings[0]) ?? {};
	t.false(answers.quorum?.text.includes(title.slice(1)), 'a passing title is no cause');
	t.like(migrated, {from: 1, lacks: ['failures', 'findings', 'scope', 'outcomes']});
});

test('a result of a later version, and a damaged one, get an error that says so', t => {
	t.true(isNewerResult({schemaVersion: RESULT_SCHEMA_VERSION + 1}));
	const saved = savedAs('d00a1ce6-two-rooms');
	const damaged = [
		{...saved, consequences: [{}]},
		{...saved, users: {...saved.users, guests: 1e9}},
		{...saved, scenarios: null},
		{schemaVersion: 1},
	];
	for (const value of [null, 1, 'x', [], {}, {schemaVersion: '1'}, ...damaged]) {
		t.false(isNewerResult(value));
		t.throws(() => parseResultDocument(value, 'result.json'), {message: /not a result that can/});
	}
});

test('what a release stored in fields that are gone is kept in those that remain', t => {
	const saved = savedAs('1b0705a6-two-rooms');
	const [finding] = saved.findings;
	const blocker = {id: `finding:${finding?.id}`, status: 'fail', reason: 'It is new.'};
	const key = `${blocker.id} => fails`;
	const harm = {scenario: 'a', title: 'A', consequence: 'down', text: 'x', resets: []};
	const {pipeline, otherHarm, requirements} = migrateResult({
		...saved,
		otherHarm: [{...harm, evidence: 'simulated', how: 'It hangs.', helps: 'Watch it.'}],
		pipeline: {
			rule: 'baseline',
			exitCode: 1,
			blockers: [blocker],
			acceptable: [key],
			accepted: [{...blocker, because: 'Known.', covers: key}],
		},
		requirements: {
			...saved.requirements,
			lines: [{text: 'rtt: p99 < 3ms', source: 'requirements.maxRtt'}],
		},
	});
	t.deepEqual(pipeline?.causes, [{key, blockers: [blocker], findings: [finding?.id]}]);
	t.like(pipeline?.accepted, [
		{reason: `It is new. The entry sets no limit, and has covered \`${key}\`.`},
	]);
	t.like(otherHarm, [{how: 'It hangs. Watch it.'}]);
	t.like(requirements.lines, [{metric: 'rtt', value: 3, origin: 'max-rtt-key'}]);
});
