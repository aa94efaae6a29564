/** The schemas of the results of probes. */
import * as z from 'zod';
import {
	amountSchema,
	countSchema,
	deviceSchema,
	flagSchema,
	membersSchema,
	nullableMs,
	variantSchema,
} from './parts.schema.ts';

/**
 * Where a probe's packets travel: `ring:0` on corosync's own path, `underlay` beneath the overlays, `servers` between the
 * servers of a design without corosync.
 */
export type ProbePath = `ring:${number}` | 'underlay' | 'servers';

export const pathSchema = z
	.string()
	.regex(/^(ring:\d|underlay|servers)$/)
	.transform(path => path as ProbePath);

const pairSchema = z.object({from: deviceSchema, to: deviceSchema});

const roundTripsSchema = z.object({
	sent: countSchema,
	received: countSchema,
	minMs: nullableMs,
	p50Ms: nullableMs,
	p95Ms: nullableMs,
	p99Ms: nullableMs,
	maxMs: nullableMs,
});

/**
 * How a live lab took its own work out of a pair's round trips. The pair's figures are then the cables' plus `tunnelMs` and
 * `beyondCables`.
 */
const slowMotionSchema = z.object({
	/** Delays were so many times as long. */
	factor: z.number().min(1),
	/**
	 * The time that the lab's software added to a round trip. The figures include it divided by `factor`, and the lower
	 * bounds exclude it.
	 */
	labMs: amountSchema,
	/** The delay that the design states for the tunnels on the path. Every figure includes it. */
	tunnelMs: amountSchema,
	/** Waiting for a processor only adds time, so the pair's figures are upper bounds. These are the lower bounds. */
	atLeast: z.object({p50Ms: nullableMs, p95Ms: nullableMs, p99Ms: nullableMs, maxMs: nullableMs}),
	/** The round trips at real speed, as `ping` would show them, with the lab's own work. */
	realSpeed: roundTripsSchema.optional(),
	/** What real speed showed beyond the cables and the lab's own work, such as a queue or a relay. The figures include it. */
	beyondCables: z
		.object({
			p50Ms: amountSchema,
			p99Ms: amountSchema,
			/** Whether the host cannot explain it. */
			isCertain: z.boolean(),
		})
		.optional(),
});

export const probeResultSchema = z.discriminatedUnion('kind', [
	variantSchema('rtt', {
		path: pathSchema,
		pairs: z.array(
			pairSchema.extend({
				...roundTripsSchema.shape,
				slowMotion: slowMotionSchema.optional(),
				/** Without slow motion: the most that a live lab itself may have added to the fastest round trip, on its host. */
				labMsMax: amountSchema.optional(),
				/** Bulk traffic would fill a tunnel's queue on this path. The live lab cannot, so the figures are too low. */
				missesTunnelQueue: flagSchema,
			}),
		),
	}),
	variantSchema('multicast', {
		path: pathSchema,
		/**
		 * For each ordered pair, how much `to` received of what `from` sent to the group. `sent` counts from the first to
		 * the last packet received, because receivers and senders do not start and stop together. Both are 0 where nothing was counted.
		 */
		pairs: z.array(
			pairSchema.extend({
				heard: z.boolean(),
				sent: countSchema.default(0),
				received: countSchema.default(0),
			}),
		),
	}),
	variantSchema('mtu', {
		path: pathSchema,
		/** The largest IP packet with the don't-fragment bit that came back, or `null` if none did. */
		pairs: z.array(pairSchema.extend({mtuBytes: countSchema.nullable()})),
	}),
	/** The rates of bulk flows. `rateBps` is TCP's payload at the design's cable rates, or `null` if the engine cannot tell. */
	variantSchema('flows', {
		flows: z.array(pairSchema.extend({id: z.string(), rateBps: nullableMs})),
	}),
	variantSchema('names', {
		answers: z.array(
			z.object({at: deviceSchema, name: deviceSchema, address: z.string().nullable()}),
		),
	}),
	variantSchema('quorum', {
		nodes: z.array(
			z.object({
				node: deviceSchema,
				running: z.boolean(),
				quorate: z.boolean(),
				members: membersSchema,
				expectedVotes: countSchema.nullable(),
				totalVotes: countSchema.nullable(),
				quorumVotes: countSchema.nullable(),
			}),
		),
	}),
]);
