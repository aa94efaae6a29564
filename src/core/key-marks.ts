/**
 * How a comparison of two designs sees each key. The schemas mark every key where they define it, and a test fails on one without a
 * mark. A key that `asDescription` marks needs no other.
 */
import * as z from 'zod';

/**
 * Which edit of a key may do harm in a fault that nothing has tried. It is a lost answer, unless it changes the forecast. A list has the weak
 * values of a choice or a switch, the weakest last. `lines-unread` is for copied lines, of which the models read only some.
 */
export type Weaker = 'higher' | 'lower' | 'lines-unread' | 'never' | readonly (string | boolean)[];

type Direction = {readonly weakerIf?: Weaker};

export type KeyMark = Direction & {readonly isExercised: boolean};

export const keyMarks = z.registry<KeyMark>();

const marking =
	(isExercised: boolean) =>
	<Schema extends z.ZodType>(schema: Schema, direction: Direction = {}): Schema => {
		keyMarks.add(schema, {isExercised, ...direction});
		return schema;
	};

/** The forecast, a run of every proof or a rule for protections depends on the key. `test/fixtures/keys/edits.yaml` has an edit that shows it. */
export const exercised = marking(true);

/** No forecast reads the key, so a comparison lists its edits as not judged. */
export const notJudged = marking(false);
