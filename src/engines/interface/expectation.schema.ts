/** A scenario's expectations, resolved for a network. They are saved with the run, so that it can be judged again. */
import * as z from 'zod';
import {
	amountSchema,
	countSchema,
	deviceSchema,
	devicesSchema,
	flagSchema,
	nullableMs,
	placeSchema,
	textsSchema,
	variantSchema,
} from './parts.schema.ts';

export const claimBodySchema = z.discriminatedUnion('kind', [
	variantSchema('command', {
		container: z.string(),
		node: deviceSchema,
		words: textsSchema,
		/**
		 * `once` runs the command at once, and `until-met` repeats it. `job` looks at a command in the background, and `no-failure`
		 * asks of that only that it has not failed by itself.
		 */
		way: z.enum(['once', 'until-met', 'job', 'no-failure']),
		job: z.string().nullable(),
		/** With `null`, the command may still run. */
		exitCode: z.int().nullable(),
		/** The whole standard output, without white space at its ends. */
		output: z.string().nullable(),
		outputMatches: z.string().nullable(),
	}),
	// Exactly these nodes have quorum, in one membership. An empty list means that no node has.
	variantSchema('quorate', {nodes: devicesSchema}),
	// Exactly these nodes were reset by their watchdogs since the first step.
	variantSchema('reset', {nodes: devicesSchema}),
	// A `service` runs, or an `address` is held, on exactly one of the nodes in `at`. A `storage` is usable from all of them.
	// `users` reach the named guest wherever it runs.
	z.object({
		kind: z.enum(['service', 'address', 'storage', 'users']),
		name: z.string(),
		/** The expected nodes. `any` allows every node, and for storage requires every running server that uses it. */
		at: z.union([z.enum(['any', 'none']), devicesSchema]),
	}),
	// No member went through more memberships than this since the first step.
	variantSchema('memberships', {countMax: countSchema}),
	// The longest time since the first step in which no member was quorate.
	variantSchema('without-quorum', {durationMsMax: amountSchema}),
	// The time since the first step in which users could not use a guest, or its longest wait for its disk.
	z.object({
		kind: z.enum(['downtime', 'stall']),
		durationMsMax: amountSchema,
		/** If set, a `downtime` limits the writes that these guests lose instead. The published kinds of claim cannot grow. */
		lostWritesOf: textsSchema.optional(),
		/** If set, a `downtime` limits only the longest stop. */
		isOfStops: z.literal(true).optional(),
	}),
	// Whether the last edit was written, and every listed node has the shared corosync.conf and runs it.
	variantSchema('config', {isApplied: z.boolean()}),
	// `links`: all links of the shared corosync.conf are connected. `mtu`: no cable drops full-size packets.
	z.object({kind: z.enum(['links', 'mtu'])}),
	// Since the first step, no two partitions had quorum, no guest ran twice, no copies diverged, and no address had two holders.
	variantSchema('split-brain', {}),
	// The 99th percentile between any two running nodes, on any corosync link that is not cut.
	variantSchema('round-trip', {rttMsMax: amountSchema}),
]);

export const writtenClaimSchema = z.object({
	/** The key, such as `quorate` or `services.vm1..10`. */
	key: z.string(),
	/** The key with its value, such as `services: running`. */
	text: z.string(),
	place: placeSchema.nullable(),
});

export const expectationSchema = z.object({
	/** The moment's name in the history and in reports, such as `step 3` or `after the repair`. */
	moment: z.string().max(300),
	/** The time limit from the last change. With `null`, it is as long as the cluster takes to settle. */
	withinMs: nullableMs,
	claims: z.array(claimBodySchema.and(z.object({key: z.string().optional()}))).max(20_000),
	/** The position in the scenario's file, or `null` without a file. */
	place: placeSchema.nullable(),
	/** The keys as they were written, each of which can stand for several claims. */
	written: z.array(writtenClaimSchema).optional(),
	/** The current target, if the scenario takes its targets in turn. `moment` then ends in `for NAME`. */
	turn: z.string().optional(),
	/** If set, durations count from the run's first expectation instead of its first step. */
	since: z.literal('first-expect').optional(),
	/** Set for a step `expect`, which is judged under the faults of its step and watched to the next change. */
	isAboutActiveFaults: flagSchema,
	/** The end of a fault with a duration neither hurries its moment nor restarts its deadline, so it may be judged after that fault. */
	ignoresEnds: flagSchema,
	/** Its watch, if that is given and does not follow from the history. Each `seq` is that of the last event that is watched. */
	watch: z
		.object({
			statesUntilSeq: z.int().nullable(),
			limitsUntilSeq: z.int().nullable(),
			/** The subjects of the claims that are not watched. */
			except: textsSchema,
			/** Whether a state has to last even if it came true only after the last change. */
			hasLateStates: z.boolean(),
		})
		.optional(),
});
