/**
 * How a comparison of two designs sees each key. The schemas mark every key where they define it, and a test fails on one without a
 * mark. A key that `asDescription` marks needs no other.
 */
import * as z from 'zod';

/** What no single failure shows the worth of. `judge/compare/protections.ts` says in which direction each gets weaker. */
export type Protection =
	| 'anti-affinity'
	| 'backup'
	| 'shutdown-policy'
	| 'evacuation'
	| 'replicas'
	| 'replication-time'
	| 'ceph-copies'
	| 'start-retries'
	| 'encryption'
	| 'path-wait'
	| 'peer-keepalive'
	| 'tie-breaker'
	| 'storm-control';

export type KeyMark = {
	/** No mark is empty, because zod's registry can take an empty one for none. */
	readonly isExercised?: boolean;
	readonly isUnmodelled?: true;
	readonly protections?: readonly Protection[];
};

export const keyMarks = z.registry<KeyMark>();

function marked<Schema extends z.ZodType>(schema: Schema, mark: KeyMark): Schema {
	keyMarks.add(schema, {...keyMarks.get(schema), ...mark});
	return schema;
}

/** The forecast or a run of every proof depends on the key. `test/fixtures/keys/edits.yaml` has an edit that shows it. */
export const exercised = <Schema extends z.ZodType>(schema: Schema): Schema =>
	marked(schema, {isExercised: true});

/** An edit of the key can weaken these protections. It may be exercised too. */
export const protecting = <Schema extends z.ZodType>(
	protections: readonly Protection[],
	schema: Schema,
): Schema => marked(schema, {protections});

/** The key changes what the cluster does, but no model reads it. So an edit of it is a lost answer, which a pipeline does not pass. */
export const unmodelled = <Schema extends z.ZodType>(schema: Schema): Schema =>
	marked(schema, {isUnmodelled: true});

/** The key only describes the cluster or names a thing, so a comparison just lists its edits as not judged. */
export const notJudged = <Schema extends z.ZodType>(schema: Schema): Schema =>
	marked(schema, {isExercised: false});
