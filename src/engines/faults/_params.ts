/** Parameters that several faults have in common. */
import * as z from 'zod';

export const directionSchema = z
	.enum(['both', 'aToB', 'bToA'])
	.default('both')
	.describe("Which way the cable is affected; a and b are its ends in the design's order.");

export const linkLossSchema = z
	.enum(['silent', 'no-carrier'])
	.describe(
		'silent: frames are lost while the interfaces stay up. no-carrier: both ends see the link go down, as with a pulled plug.',
	);

export const networksSchema = z
	.enum(['corosync', 'all'])
	.default('corosync')
	.describe(
		'corosync, the default: only the networks of corosync’s links are parted, so a separate storage network stays connected. all: every network is.',
	);

/** A setting for a fault's title, such as `loss 5 %`. There is none if the step leaves it out. */
export const setting = <Value>(
	name: string,
	value: Value | undefined,
	format: (value: Value) => string,
): readonly string[] => (value === undefined ? [] : [`${name} ${format(value)}`]);

export const shareText = (ratio: number): string => `${Number((100 * ratio).toPrecision(3))} %`;

export const bytesText = (bytes: number): string => `${bytes} bytes`;
