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
import {type Changes, compiled, forecastOf, historyOf, withKeys} from '../../_support/key-edits.ts';
import {PROTECTION_RULES} from '../../../src/judge/compare/protections.ts';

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

test('every key is marked as exercised, as a protection, or as not judged', t => {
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

test('the keys name exactly the protections that a comparison has rules for', t => {
	const named = new Set(KEYS.flatMap(key => markOf(key)?.protections ?? []));
	t.deepEqual([...named].toSorted(), Object.keys(PROTECTION_RULES).toSorted());
});

type Edit = {
	readonly design: string;
	readonly given?: Changes;
	readonly change: Changes;
	readonly shows?: string;
};

const EDITS = parse(readFileSync('test/fixtures/keys/edits.yaml', 'utf8')) as Record<string, Edit>;

test('exactly the exercised keys have an edit that shows it', t => {
	const exercised = KEYS.filter(key => markOf(key)?.isExercised === true);
	const without = [...groupBy(exercised, ({schema}) => schema).values()].filter(same =>
		same.every(({name}) => !Object.hasOwn(EDITS, name)),
	);
	t.deepEqual(
		without.map(([{name}]) => name),
		[],
	);
	t.deepEqual(
		Object.keys(EDITS).filter(name => exercised.every(key => key.name !== name)),
		[],
	);
});

const byBase = groupBy(Object.entries(EDITS), ([, {design}]) => design);

for (const [design, edits] of byBase) {
	test(`the edits of ${design} change the forecast or a run (long)`, async t => {
		const text = readFileSync(design, 'utf8');
		const plain = withKeys(text, {});
		const compiledOnce = memoize((source: {text: string}) => compiled(source.text));
		const unchanged = {text: plain};
		for (const [name, {given, change, shows}] of edits) {
			const source = given === undefined ? unchanged : {text: withKeys(plain, given)};
			const [before, edited] = [compiledOnce(source), withKeys(source.text, change)];
			if (shows === 'refused') {
				t.throws(() => compiled(edited), {name: 'RingproofError'}, name);
			} else if (shows === undefined) {
				t.true(forecastOf(compiled(edited)) !== forecastOf(before), name);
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
