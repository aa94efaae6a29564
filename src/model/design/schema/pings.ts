/** Round trips that were measured on hardware. */
import * as z from 'zod';
import {bool, duration, reference, text, wholeNumber} from './fields.ts';
import {required, section} from '../../../core/section.ts';

/** If none of n replies is slow, fewer than 3/n of all replies are, with 95 % confidence. For a p99 that takes 300. */
export const REPLIES_FOR_P99 = 300;

/** A reply that takes this long is counted under `slow`. */
export const SLOW_REPLY_MS = 2;

/** Returns the command that is enough for a p99. Without root, older versions of ping send at most five packets a second. */
export const settlingPing = (address: string): string => `ping -c 1000 -i 0.2 ${address}`;

export const PINGS_MAX = 1000;

const count = (description: string) => wholeNumber(description, {min: 1, max: 1_000_000_000});

const pingSchema = section('One ping. `ringproof ping` writes it from the program’s output.', {
	between: required(
		z
			.array(reference('A server or a site.'))
			.length(2, {error: 'two servers or two sites, such as `[pve1, pve2]`'})
			.describe(
				'Two servers, two sites, or one site twice for any two servers in it. A ping between servers of two sites stands for these sites.',
			),
	),
	over: reference(
		'The overlay that the ping went through, or the interface of the first server that it left by. ' +
			'Default: the path of corosync’s first link, beneath any tunnel.',
	),
	sent: count('Requests. Default: as many as were received.'),
	received: count(
		`Replies. Fewer than ${REPLIES_FOR_P99} prove no p99. Default: as many as were sent, or else one.`,
	),
	min: duration('The fastest round trip. Default: the mean.'),
	mean: required(duration('The average round trip.')),
	median: duration('The usual round trip: half of the replies came within it.'),
	p99: duration('The time within which 99 % of these replies came.'),
	p99AtLeast: duration(
		'The path’s p99 is at least this, with 95 % confidence. Default: the fastest round trip, or what a slow mean implies.',
	),
	p99AtMost: duration(
		`The path’s p99 is at most this, with 95 % confidence. Default: the slowest of ${REPLIES_FOR_P99} or more replies.`,
	),
	max: duration('The slowest round trip.'),
	slow: wholeNumber(`The replies that took ${SLOW_REPLY_MS} ms or more.`, {
		min: 0,
		max: 1_000_000_000,
	}),
	crossed: z
		.array(text('A medium, or a site, provider, line or tunnel, such as `site office`.'))
		.max(100)
		.describe(
			'What the path had when it was pinged. The ping is set aside if that changes. Default: what the path has now.',
		),
	addsUp: bool(
		'Whether it counts together with the entry before it of the same pair and path. Default: no, it replaces that.',
	),
	doubt: text(
		'Why the ping may not have run between this pair. It is set aside until you delete this key.',
	),
	source: text('Who measured it, when and with what.'),
});

export const pingsSchema = z
	.array(pingSchema)
	.max(PINGS_MAX)
	.describe(
		'Round trips that were measured on hardware. They replace the delays, jitter and published ranges of their paths.',
	);
