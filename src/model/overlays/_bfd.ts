/** BFD of Open vSwitch on a tunnel: what a design says of it, resolved, and what that comes to. */
import * as z from 'zod';
import {exercised} from '../../core/key-marks.ts';
import {duration} from '../../core/fields.ts';
import {parseDurationMs} from '../../core/units.ts';
import {section} from '../../core/section.ts';

/** The defaults are Open vSwitch’s (ovs-vswitchd.conf.db(5), column `bfd` of the table Interface). */
export const bfdSchema = section(
	'BFD of Open vSwitch at both ends. `{}` notices a dead tunnel after 3 s. Default: none.',
	{
		minTx: exercised(
			duration('`min_tx`: the shortest interval at which it sends. Default: `100ms`.'),
		),
		minRx: exercised(
			duration('`min_rx`: the shortest interval at which it wants to receive. Default: `1s`.'),
		),
		multiplier: exercised(
			z
				.int()
				.min(1)
				.max(255)
				.describe('`mult`: missed messages after which the other end is down. Default: 3.'),
		),
	},
);

export type BfdOptions = {
	/** It sends no more often than this, and a message a second until the session is up. */
	readonly minTxMs: number;
	/** It asks not to be sent to more often than this. */
	readonly minRxMs: number;
	/** The number of missed messages after which the other end is declared down. */
	readonly multiplier: number;
};

/** Open vSwitch’s defaults (lib/bfd.c, bfd_configure); it counts in whole milliseconds. */
export function resolveBfd(spec: z.infer<typeof bfdSchema> | undefined): BfdOptions | null {
	return spec === undefined
		? null
		: {
				minTxMs: wholeMs(spec.minTx ?? '100ms'),
				minRxMs: wholeMs(spec.minRx ?? '1s'),
				multiplier: spec.multiplier ?? 3,
			};
}

function wholeMs(written: string): number {
	return Math.max(1, Math.round(parseDurationMs(written) ?? 0));
}

/** How long an end waits for the next message, if both have the same settings, before it gives the other up (RFC 5880, 6.8.4). */
export function bfdDetectionMs({minTxMs, minRxMs, multiplier}: BfdOptions): number {
	return multiplier * Math.max(minTxMs, minRxMs);
}

/** The keys and values of an interface's column `bfd`, as ovs-vsctl takes them. */
export function bfdColumns({minTxMs, minRxMs, multiplier}: BfdOptions): readonly string[] {
	return [
		'bfd:enable=true',
		`bfd:min_tx=${minTxMs}`,
		`bfd:min_rx=${minRxMs}`,
		`bfd:mult=${multiplier}`,
	];
}
