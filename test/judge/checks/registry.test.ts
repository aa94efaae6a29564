import {readdirSync, readFileSync} from 'node:fs';

import test from 'ava';

import type {Check} from '../../../src/judge/checks/check.types.ts';
import {CHECK_IDS, isCheckId} from '../../../src/judge/checks/_check-ids.ts';
import {CHECKS} from '../../../src/judge/checks/index.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {CATEGORY_WEIGHTS} from '../../../src/judge/scoring/weights.ts';
import {ABOUT_THE_PATH} from '../../../src/model/network/delays/open-path.ts';
import {draw} from '../../_support/drawn-network.ts';

test('every file in a room of checks is in the registry, under its own name and category', t => {
	const files = CATEGORY_WEIGHTS.flatMap(({category}) =>
		readdirSync(`src/judge/checks/${category}`)
			.filter(file => !file.startsWith('_'))
			.map(file => `${category}/${file}`),
	);
	t.deepEqual(CHECKS.map(({id, category}) => `${category}/${id}.ts`).sort(), files.sort());
	t.deepEqual(CHECKS.map(({id}) => id).sort(), CHECK_IDS.toSorted());
});

test('the parts that may not import the ids write only existing ones into a design', t => {
	const sources = ['src/model/draft', 'src/operations/import'].flatMap(folder =>
		readdirSync(folder, {recursive: true, encoding: 'utf8'})
			.filter(name => name.endsWith('.ts'))
			.map(name => readFileSync(`${folder}/${name}`, 'utf8')),
	);
	const lists = sources.flatMap(text => text.match(/\bchecks(?::| =) \[[^\]]*\]/g) ?? []);
	const ids = lists.flatMap(list => list.match(/(?<='!?)[\w-]+(?=')/g) ?? []);
	t.true(ids.includes('even-votes'));
	t.deepEqual(
		[...ids, ABOUT_THE_PATH].filter(id => !isCheckId(id)),
		[],
	);
});

test('every check belongs to a category that has a weight, and names its source', t => {
	const categories = CATEGORY_WEIGHTS.map(({category}) => category);
	for (const {id, category, source, titles} of CHECKS) {
		t.true(categories.includes(category), id);
		t.true(source.length > 0 && titles.pass.length > 0 && titles.fail !== titles.pass, id);
	}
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
