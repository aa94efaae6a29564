/** The law of every command that writes into a design: the layout changes nothing in the data, and what is not edited keeps its text. */
import test, {type ExecutionContext} from 'ava';
import {isMap, parse, parseDocument, type Node, type YAMLMap} from 'yaml';
import {proposalsFor, withProposals} from '../../src/app/design/changed-design.ts';
import {type Design, openDesign} from '../../src/app/design/design.ts';
import {addPing} from '../../src/app/ping/ping.ts';
import {createPrng, type Prng} from '../../src/core/prng.ts';
import {stableJson} from '../../src/core/stable-json.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {expanded} from '../../src/model/edit/fold.ts';
import {rewritten, parseYamlSource} from '../../src/model/edit/text/rewrite.ts';
import {isJson} from '../../src/model/edit/text/style.ts';
import {applyEdit} from '../../src/studio/edit/apply-edit.ts';
import {inDrawnLayout} from '../_support/layouts.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {DESIGN as BONDED} from '../operations/acceptance/_support/bonded.ts';
import {replay} from '../operations/acceptance/_support/replay.ts';
import {DRAWS} from './_draws.ts';

type Tree = Record<string, Record<string, unknown> | undefined>;

const dataOf = (text: string): Tree =>
	expanded(parse(text, {merge: true, maxAliasCount: -1})) as Tree;

const isSame = (a: unknown, b: unknown): boolean => stableJson(a ?? null) === stableJson(b ?? null);

/** Returns the text of each section and entry that holds the same data after the edit. A change of an anchor may reach its aliases. */
function untouched(before: string, after: Tree): readonly string[] {
	const old = parse(before, {merge: true, maxAliasCount: -1}) as Tree;
	const textOf = (key: Node, value: Node | null): string =>
		before.slice(key.range?.[0], value?.range?.[1]).trimEnd();
	return (parseDocument(before).contents as YAMLMap<Node, Node>).items.flatMap(({key, value}) => {
		const [was, is] = [old, after].map(tree => tree[String(key)]);
		if (isSame(expanded(was), is)) return textOf(key, value);
		const entries = isMap(value) ? (value as YAMLMap<Node, Node>).items : [];
		const stays = (name: unknown): boolean => isSame(was?.[String(name)], is?.[String(name)]);
		return entries
			.filter(entry => stays(entry.key))
			.map(entry => textOf(entry.key, entry.value))
			.filter(text => stays(entries[0]?.key) || !text.includes('*'));
	});
}

function holdsLaw(
	t: ExecutionContext,
	[before, after]: readonly [string, string],
	wanted: Tree,
): void {
	const both = `${before}\n=====\n${after}`;
	t.true(isSame(dataOf(after), wanted), both);
	t.deepEqual(
		untouched(before, wanted).filter(text => !after.includes(text)),
		[],
		both,
	);
	t.is(isJson(after), isJson(before), both);
	t.false(before.includes('\r\n') && /(?<!\r)\n/.test(after), both);
}

const PING = '64 bytes from 192.0.2.9: icmp_seq=1 ttl=64 time=0.9 ms';

function commandsOn({text, network}: Design): readonly ((design: Design) => string | undefined)[] {
	const between = network.cluster?.members.slice(0, 2).map(({device}) => device) ?? [];
	const [node = ''] = between;
	return [
		design => addPing(design, PING, {between}).design.text,
		...proposalsFor(text, network)
			.slice(0, 4)
			.map(proposal => (design: Design) => withProposals(design, [proposal])?.text),
		design => applyEdit(design, {kind: 'add-switch'}).text,
		design => applyEdit(design, {kind: 'rename', what: 'device', from: node, to: 'renamed'}).text,
	];
}

test('`ping`, `advise --apply` and the studio leave all else as it is written', t => {
	for (let seed = 0; seed < DRAWS; seed += 1) {
		const plain = openDesign(realisticDesign(seed));
		const drawn = openDesign(inDrawnLayout(plain.text, seed));
		t.is(
			editDesignData(drawn.text, () => undefined),
			drawn.text,
		);
		for (const command of commandsOn(plain)) {
			const wanted = command(plain);
			if (wanted !== undefined) holdsLaw(t, [drawn.text, command(drawn) ?? ''], dataOf(wanted));
		}
		const pinged = commandsOn(plain)[0]?.(drawn) ?? '';
		const lines = new Set(pinged.split(/,?\r?\n/));
		const gone = drawn.text.split(/,?\r?\n/).filter(line => !lines.has(line));
		t.true(gone.length === 0 || !drawn.text.trim().includes('\n'), gone.join('\n'));
	}
});

test('so does `audit --write-design`', async t => {
	const slower = BONDED.replaceAll('10Gbit', '25Gbit');
	const written = async (design: string) =>
		(await replay({design, withDesign: true})).measuredDesign ?? '';
	const plain = JSON.stringify(dataOf(slower));
	const wanted = dataOf(await written(plain));
	for (let seed = 0; seed < 6; seed += 1) {
		const drawn = inDrawnLayout(plain, seed);
		holdsLaw(t, [drawn, await written(drawn)], wanted);
	}
});

const NEW_VALUES = [
	7,
	'a, b: # c',
	'two\nlines',
	{},
	[],
	{long: Array.from({length: 9}, (_, index) => ({name: `entry number ${index}`}))},
];

/** Removes, adds, replaces or reorders something at a drawn depth. */
function mutate(tree: object, prng: Prng): void {
	const keys = Object.keys(tree);
	const key = keys[prng.below(Math.max(1, keys.length))] ?? '0';
	const inner: unknown = Reflect.get(tree, key);
	const fresh = structuredClone(NEW_VALUES[prng.below(NEW_VALUES.length)]);
	const way = prng.below(4);
	if (typeof inner === 'object' && inner !== null && prng.below(4) > 0) {
		mutate(inner, prng);
	} else if (Array.isArray(tree)) {
		tree.splice(Number(key), way % 2, ...(way < 2 ? [fresh] : []));
		if (way === 2) tree.reverse();
	} else if (way < 2) {
		Reflect.set(tree, way === 0 ? key : 'added', fresh);
	} else if (Reflect.deleteProperty(tree, key) && way === 3) {
		Reflect.set(tree, key, ['moved', inner]);
	}
}

test('so does any change of the data', t => {
	for (let seed = 0; seed < 10 * DRAWS; seed += 1) {
		const prng = createPrng(seed, 'changes');
		const drawn = inDrawnLayout(realisticDesign(seed), seed);
		const source = parseYamlSource(drawn);
		const wanted = JSON.parse(JSON.stringify(source.value)) as Tree;
		for (let count = 0; count < 3; count += 1) mutate(wanted, prng);
		holdsLaw(t, [drawn, rewritten(source, wanted)], wanted);
	}
});
