/** Schemas that parse a written quantity into a number. */
import * as z from 'zod';
import {duration, rate, ratio, size} from './fields.ts';
import {LINE_LIMITS, LINE_PHRASES} from './line-limits.ts';
import {parseDurationMs, parseRateBps, parseRatio, parseSizeBytes} from './units.ts';

/** A duration such as `1.2ms`, parsed into milliseconds. */
export const durationMsSchema = (description: string) =>
	read(duration(description), parseDurationMs);

/** A percentage such as `0.5%`, parsed into a ratio. */
export const share = (description: string) => read(ratio(description), parseRatio);

/** A cable's delay or jitter, parsed into milliseconds. */
export const lineDelayMs = (description: string) =>
	durationMsSchema(description).refine(ms => ms <= LINE_LIMITS.delayMsMax, {
		error: LINE_PHRASES.delay,
	});

/** A cable's rate such as `100Mbit`, parsed into bits per second. */
export const lineRateBps = (description: string) =>
	read(rate(description), parseRateBps).refine(
		bps => bps >= LINE_LIMITS.rateBpsMin && bps <= LINE_LIMITS.rateBpsMax,
		{error: LINE_PHRASES.rate},
	);

/** A queue size such as `64kB`, parsed into bytes. */
export const lineQueueBytes = (description: string) =>
	read(size(description), parseSizeBytes).refine(bytes => bytes <= LINE_LIMITS.queueBytesMax, {
		error: LINE_PHRASES.queue,
	});

/** Adds a parser to a schema. A well-formed value that is out of range, such as `200%`, gets the schema's own error message. */
function read(
	written: ReturnType<typeof duration>,
	parse: (text: string) => number | undefined,
): z.ZodPipe<z.ZodString, z.ZodTransform<number, string>> {
	return written.transform((text, context) => {
		const value = parse(text);
		if (value === undefined) {
			context.addIssue({code: 'custom', message: phraseOf(written)});
			return z.NEVER;
		}
		return value;
	});
}

function phraseOf(written: z.ZodString): string {
	const wrong = written.safeParse('');
	return wrong.error?.issues[0]?.message ?? 'another value';
}
