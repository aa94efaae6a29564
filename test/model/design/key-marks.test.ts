/** Every key of a design says how a comparison sees it, and what it says is true. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {parse} from 'yaml';
import * as z from 'zod';
import {groupBy} from '../../../src/core/group-by.ts';
import {keyMarks} from '../../../src/core/key-marks.ts';
import {memoize} from '../../../src/core/memoize.ts';
import {designSchema} from '../../../src/model/design/schema/design.ts';
import {effectAt} from '../../../src/model/design/schema/key-effects.ts';
import {type Changes, compiled, historyOf, withKeys} from '../../_support/key-edits.ts';
import {changesForecast} from '../../../src/app/compare/edit-alone.ts';
import {isSameJson} from '../../../src/core/merge-patch.ts';

type Schema = z.core.$ZodType;

/** `schema` is what carries the mark. Keys that several sections share have the same one. */
type Key = {readonly name: string; readonly schema: Schema | null};

function keysIn(schema: Schema, path: readonly string[]): readonly Key[] {
	if (keyMarks.has(schema)) {
		return [{name: path.join('.'), schema}];
	}
	if (effectAt(schema, []) === 'description') {
		return [];
	}
	if (schema instanceof z.ZodObject) {
		const entries = Object.entries<Schema>(schema.shape);
		return entries.flatMap(([key, inner]) => keysIn(inner, [...path, key]));
	}
	if (schema instanceof z.ZodOptional) {
		return keysIn(schema.unwrap(), path);
	}
	if (schema instanceof z.ZodUnion) {
		return schema.options.flatMap(option => keysIn(option, path));
	}
	if (schema instanceof z.ZodRecord || schema instanceof z.ZodArray) {
		return keysIn(schema instanceof z.ZodArray ? schema.element : schema.valueType, [...path, '*']);
	}
	return [{name: path.join('.'), schema: null}];
}

const KEYS = keysIn(designSchema, []);
const markOf = ({schema}: Key) => (schema === null ? undefined : keyMarks.get(schema));

test('every key is marked as exercised or as not judged', t => {
	t.true(KEYS.length > 300);
	t.deepEqual(
		KEYS.filter(({schema}) => schema === null).map(({name}) => name),
		[],
	);
	const unread = KEYS.filter(
		key => key.schema !== null && keyMarks.has(key.schema) && !markOf(key),
	);
	t.deepEqual(unread, []);
	t.deepEqual(keysIn(z.strictObject({added: z.string().optional()}), []), [
		{name: 'added', schema: null},
	]);
});

test('every choice and switch of the cluster says which of its values are the weak ones', t => {
	for (const key of KEYS.filter(one => markOf(one)?.isExercised === true)) {
		const {schema} = key;
		const inner = schema instanceof z.ZodOptional ? schema.unwrap() : schema;
		const options = inner instanceof z.ZodUnion ? inner.options : [inner];
		const isChoice = options.some(one => one instanceof z.ZodEnum || one instanceof z.ZodBoolean);
		const {weakerIf} = markOf(key) ?? {};
		if (isChoice && effectAt(designSchema, key.name.split('.')) === undefined) {
			t.not(weakerIf, undefined, key.name);
		}
		for (const value of typeof weakerIf === 'object' ? weakerIf : []) {
			t.true(schema !== null && z.safeParse(schema, value).success, `${key.name}: ${value}`);
		}
	}
});

type Edit = {
	readonly design: string;
	readonly given?: Changes;
	readonly change: Changes;
	readonly shows?: string;
};

const EDITS = parse(readFileSync('test/fixtures/keys/edits.yaml', 'utf8')) as Record<string, Edit>;

test('every key has an edit that shows what reads it', t => {
	const without = [...groupBy(KEYS, ({schema}) => schema).values()].filter(same =>
		same.every(({name}) => !Object.hasOwn(EDITS, name)),
	);
	t.deepEqual(
		without.map(([{name}]) => name),
		[],
	);
	for (const [name, {shows}] of Object.entries(EDITS)) {
		const marks = KEYS.filter(key => key.name === name).map(key => markOf(key)?.isExercised);
		t.true(marks.includes(shows !== 'nothing'), name);
	}
});

const byBase = groupBy(Object.entries(EDITS), ([, {design}]) => design);

for (const [design, edits] of byBase) {
	test(`the edits of ${design} change the forecast, a run or nothing, as their keys say (long)`, async t => {
		const text = readFileSync(design, 'utf8');
		const plain = withKeys(text, {});
		const compiledOnce = memoize((source: {text: string}) => compiled(source.text));
		const unchanged = {text: plain};
		for (const [name, {given, change, shows}] of edits) {
			const source = given === undefined ? unchanged : {text: withKeys(plain, given)};
			const [before, edited] = [compiledOnce(source), withKeys(source.text, change)];
			if (shows === 'refused') {
				t.throws(() => compiled(edited), {name: 'RingproofError'}, name);
			} else if (shows === 'nothing') {
				// The network has the value, so that a comparison tells it from its default.
				t.false(isSameJson(before, compiled(edited)), name);
				t.false(changesForecast(before, compiled(edited)), name);
			} else if (shows === undefined) {
				t.true(changesForecast(before, compiled(edited)), name);
			} else {
				const [was, is] = [
					await historyOf(before, shows),
					await historyOf(compiled(edited), shows),
				];
				t.true(was !== is, name);
			}
		}
	});
}
