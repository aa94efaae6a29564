import {readdirSync, readFileSync} from 'node:fs';

import test from 'ava';

import type {Check} from '../../../src/judge/checks/check.types.ts';
import {CHECKS, isCheckId} from '../../../src/judge/checks/index.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import type {Scope} from '../../../src/model/draft/import-notes.ts';
import {draw} from '../../_support/drawn-network.ts';
import {CATEGORIES} from '../../../src/judge/scoring/findings/causes.ts';
import {listRules} from '../../../src/judge/scoring/rules/index.ts';
import {uniq} from 'es-toolkit/array';

test('every file in a room of checks is in the registry, under its own name and category', t => {
	const files = Object.keys(CATEGORIES).flatMap(category =>
		readdirSync(`src/judge/checks/${category}`)
			.filter(file => !file.startsWith('_'))
			.map(file => `${category}/${file}`),
	);
	t.deepEqual(CHECKS.map(({id, category}) => `${category}/${id}.ts`).sort(), files.sort());
	const typed = readFileSync('src/model/network/check-id.types.ts', 'utf8').match(
		/(?<=\| ')[^']+/g,
	);
	t.deepEqual(CHECKS.map(({id}) => id).sort(), typed);
});

test('a misspelt id is no check, and does not compile in the notes of an import', t => {
	const right = {checks: ['even-votes']} satisfies Scope;
	// @ts-expect-error -- The build fails if the compiler accepts this id.
	const misspelt = {checks: ['even-vote']} satisfies Scope;
	t.deepEqual([...right.checks, ...misspelt.checks].map(isCheckId), [true, false]);
});

test('every check belongs to a category that has a weight, and names its source', t => {
	const categories = Object.keys(CATEGORIES);
	for (const {id, category, source, titles} of CHECKS) {
		t.true(categories.includes(category), id);
		t.true(source.length > 0 && titles.pass.length > 0 && titles.fail !== titles.pass, id);
	}
});

test('a rule has at most ten keys, and its id is no other’s', t => {
	t.deepEqual(
		CHECKS.filter(check => Object.keys(check).length > 10),
		[],
	);
	const ids = listRules().map(({id}) => id);
	t.deepEqual(ids, uniq(ids));
});

test('a check that throws is unknown and leaves the others alone', t => {
	const even = CHECKS.find(({id}) => id === 'even-votes');
	if (even === undefined) {
		throw new Error('no check even-votes');
	}
	const broken: Check = {
		...even,
		id: 'cluster-forms',
		gate: true,
		judge: () => {
			throw new Error('out of order');
		},
	};
	const network = draw({servers: ['a', 'b', 'c'], cables: ['a-b', 'b-c']});
	const {checks, verdict} = judge({network, runs: []}, [broken, even]);
	t.deepEqual(
		checks.map(({status}) => status),
		['unknown', 'pass'],
	);
	t.regex(checks[0]?.reason ?? '', /out of order/);
	t.is(verdict, 'inconclusive');
});

test('a design without a cluster is asked nothing about one', t => {
	const network = {...draw({servers: ['a', 'b'], cables: ['a-b']}), cluster: null};
	const {checks, verdict} = judge({network, runs: []});
	t.deepEqual(
		checks.filter(({status}) => status !== 'not-applicable').map(({id, status}) => [id, status]),
		[['required-failures-survived', 'unknown']],
	);
	t.is(verdict, 'inconclusive');
});
