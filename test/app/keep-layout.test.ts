/** test/long/layouts.test.ts holds the law over drawn layouts. These examples show what new text looks like. */
import test from 'ava';
import {rewritten, parseYamlSource} from '../../src/model/edit/text/rewrite.ts';

type Tree = Record<string, Record<string, Record<string, unknown>>>;

function edited(text: string, edit: (tree: Tree) => unknown): string {
	const source = parseYamlSource(text);
	const tree = JSON.parse(JSON.stringify(source.value)) as Tree;
	edit(tree);
	return rewritten(source, tree);
}

const set = (section: string, name: string, changes: object) => (tree: Tree) =>
	Object.assign(tree[section] ?? {}, {[name]: {...tree[section]?.[name], ...changes}});

const LONG = 'x'.repeat(130);

test('new entries take the indentation, lists and braces of the file', t => {
	const text = 'a:\n    one: { x: 1 }   # first\n\n    # The second.\n    two:\n        - y\n';
	t.is(
		edited(text, set('a', 'three', {list: [LONG], short: {z: 1}})),
		`${text}\n    three:\n        list:\n            - ${LONG}\n        short: { z: 1 }\n`,
	);
});

test('a comment between brackets stays with its entry', t => {
	const text =
		'a:\n  b:\n    {\n      kind: bridge, # of the guests\n      mtu: 9000 # jumbo\n    } # behind it\n';
	t.is(
		edited(text, set('a', 'b', {stp: true})),
		text.replace('9000 # jumbo', '9000, # jumbo\n      stp: true'),
	);
});

test('the comment on a block’s last line stays with that line', t => {
	const text = 'a:\n  b:\n    x: 1 # one\n';
	t.is(edited(text, set('a', 'b', {y: 2})), `${text}    y: 2\n`);
});

test('a removed entry leaves the comment lines around it', t => {
	const text = 'a:\n  one: 1\n  # Rack 2\n  two: 2 # gone\n  three: 3\n';
	t.is(
		edited(text, tree => delete tree['a']?.['two']),
		text.replace('  two: 2 # gone\n', ''),
	);
});

const MERGED =
	'a:\n  one: &lan {end: 1, rate: 1G}\n  two:\n    <<: *lan # like the first\n    end: 2\n  three: *lan\n';

test('a change beside a merge or an alias keeps it', t => {
	t.is(
		edited(MERGED, set('a', 'two', {rate: '10G'})),
		MERGED.replace('end: 2', 'end: 2\n    rate: 10G'),
	);
	t.is(
		edited(MERGED, set('a', 'three', {end: 3})),
		MERGED.replace('three: *lan', 'three: {<<: *lan, end: 3}'),
	);
});

test('a change of an anchor reaches only the aliases that are meant', t => {
	const faster = (names: readonly string[]) =>
		edited(MERGED, tree => names.map(name => set('a', name, {rate: '10G'})(tree)));
	t.is(faster(['one', 'two', 'three']), MERGED.replace('1G', '10G'));
	t.is(
		faster(['one']),
		MERGED.replace('1G', '10G')
			.replace('end: 2', 'end: 2\n    rate: 1G')
			.replace('three: *lan', 'three: {<<: *lan, rate: 1G}'),
	);
	t.is(
		edited(MERGED, tree => delete tree['a']?.['one']),
		'a:\n  two:\n    rate: 1G # like the first\n    end: 2\n  three: {end: 1, rate: 1G}\n',
	);
});

test('JSON stays JSON', t => {
	const written = (tree: object): string => JSON.stringify(tree, null, 4);
	t.is(
		edited(written({a: {b: {c: 1}}}), set('a', 'd', {e: [2]})),
		written({a: {b: {c: 1}, d: {e: [2]}}}),
	);
});

test('a form that cannot be patched keeps its data', t => {
	t.deepEqual(
		parseYamlSource(
			edited('a:\n  ? b\n  : {c: 1}\n  ? d\n  : 2\n', tree => delete tree['a']?.['b']),
		).value,
		{a: {d: 2}},
	);
});
